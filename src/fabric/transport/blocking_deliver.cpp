// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/transport/blocking_deliver.hpp"

#include <future>

namespace hanse::fabric {
namespace {

constexpr std::size_t kBatchBytesMax = 8U << 20;

struct DeliverCall {
  std::vector<std::string> responses;
  std::size_t bytes = 0;
  std::promise<GrpcStatus> ended;
};

}  // namespace

Result<std::unique_ptr<BlockingDeliver>> BlockingDeliver::open(const Target& target, Signer signer) {
  auto opened = std::make_unique<BlockingDeliver>(target.channel_id, std::move(signer));
  Dialer dialer(opened->loop_, target.tls, {{target.certified_address, target.address}});
  opened->certificate_hash_ = dialer.certificate_hash();
  opened->client_ = TRY(dialer.client(target.certified_address, target.authorities));
  return opened;
}

BlockingDeliver::Batch BlockingDeliver::fetch(const char* path, const SeekInfo& seek,
                                              std::chrono::milliseconds timeout) {
  const std::string request = encode(seek_envelope(signer_, channel_id_, certificate_hash_, seek));
  const auto call = std::make_shared<DeliverCall>();  // The stream's handlers are the other owners.
  auto ended = call->ended.get_future();
  loop_.run_and_wait([&] {
    const auto stream = client_->open(path, timeout);
    stream->on_message = [call, stream](std::string message) {
      call->bytes += message.size();
      call->responses.push_back(std::move(message));
      if (call->bytes >= kBatchBytesMax) stream->cancel();
    };
    stream->on_end = [call](const GrpcStatus& status) { call->ended.set_value(status); };
    stream->send(request);
    stream->finish();
  });
  GrpcStatus status = ended.get();
  return {std::move(call->responses), std::move(status)};
}

}  // namespace hanse::fabric
