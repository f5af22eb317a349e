// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/base_fetch.hpp"

#include "fabric/transport/deliver.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr TimeMs kRetryMs = 1'000, kSilenceMsMax = 20'000;

}  // namespace

BaseFetch::BaseFetch(BlockImport import, ReportedBase target, ConfigPtr config, Dialer& dialer, const Signer& signer,
                     SignatureCache& cache)
    : import_(std::move(import)),
      target_(std::move(target)),
      config_(std::move(config)),
      dialer_(dialer),
      signer_(signer),
      cache_(cache) {}

void BaseFetch::hang_up() {
  if (!stream_) return;
  stream_->on_end = {};
  std::exchange(stream_, nullptr)->cancel();
}

// Block 0 is not signed, so a source can supply a whole false chain. That shows only when a later hash differs.
void BaseFetch::drop_source(const Error& error) {
  hang_up();
  problem_ = address_.empty() ? error.text : fmt::format("{}: {}", address_, error.text);
  if (error.code == Code::io) status_ = std::unexpected(error);
  if (error.code == Code::wrong_genesis) status_ = import_.discard();
}

Result<bool> BaseFetch::tick(TimeMs steady_ms, TimeMs wall_ms) {
  if (!status_) return pass(status_);
  if (import_.height() > target_.base.number) {
    hang_up();
    if (import_.last_hash() == target_.base.hash && import_.check_base()) {
      TRY(import_.finish(wall_ms));
      return true;
    }
    drop_source({Code::wrong_genesis, "the blocks do not lead to the base that the consenters report"});
    return false;
  }
  if (std::exchange(seen_height_, import_.height()) != import_.height()) progressed_ms_ = steady_ms;
  if (stream_ && steady_ms - progressed_ms_ > kSilenceMsMax) drop_source({Code::unreachable, "request timed out"});
  if (!stream_ && (request_count_ == 0 || steady_ms - progressed_ms_ > kRetryMs)) request(steady_ms);
  return false;
}

void BaseFetch::request(TimeMs steady_ms) {
  progressed_ms_ = steady_ms;
  address_ = target_.addresses[request_count_++ % target_.addresses.size()];
  const auto client = dialer_.client(address_, config_->tls_authorities(config_->orderers));
  if (!client) {
    problem_ = client.error().text;
    return;
  }
  client_ = *client;
  stream_ = client_->open(kOrdererDeliver);
  stream_->on_end = [this](const GrpcStatus& status) {
    problem_ = fmt::format("{}: {}", address_, status.message);
    stream_.reset();
  };
  stream_->on_message = [this](const std::string& message) {
    if (const auto handled = on_response(message); !handled) drop_source(handled.error());
  };
  const SeekInfo seek = seek_blocks(import_.height(), target_.base.number);
  stream_->send(encode(seek_envelope(signer_, config_->id, dialer_.certificate_hash(), seek)));
}

Result<void> BaseFetch::on_response(const std::string& message) {
  if (import_.height() > target_.base.number) return {};
  const auto response = TRY(decode<DeliverResponse>(message));
  if (!response.block) return fail(Code::refused, "received status {}", name_of(response.status.value_or(Status())));
  const auto block = TRY(decode<Block>(*response.block));
  return import_.add(block, cache_);
}

std::string BaseFetch::describe() const {
  return fmt::format("fetched {} of the {} blocks that precede the hand-over{}{}", import_.height(),
                     target_.base.number + 1, problem_.empty() ? "" : "; last error: ", problem_);
}

}  // namespace hanse::fabric
