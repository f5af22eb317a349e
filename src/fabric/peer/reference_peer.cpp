// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/reference_peer.hpp"

#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

constexpr auto kRoundTimeout = std::chrono::seconds(60);

}  // namespace

ReferencePeer::ReferencePeer(PeerContext& context, const BlockSource& channel, std::string address,
                             ForkDetector::Lookup own)
    : context_(context),
      channel_(channel),
      address_(std::move(address)),
      own_(std::move(own)),
      compared_height_(context.service.metrics.gauge(
          "hanse_channel_compared_height",
          "Height up to which a Fabric channel matches the reference peer set in compare_with.",
          {{"channel", channel.config()->id}, {"peer", address_}})),
      next_(std::max(channel.height() - 1, channel.first_block())) {}

void ReferencePeer::tick() {
  if (stream_ || next_ >= channel_.height() || !difference_.empty()) return;
  const ConfigPtr config = channel_.config();
  const Organisation* own = config->organisation(context_.msp_id());
  const auto client = own ? context_.dialer.client(address_, config->tls_authorities({*own}))
                          : fail(Code::not_found, "this peer's organisation is not in the channel yet");
  if (!client) {
    end_round(client.error().text);
    return;
  }
  last_.reset();
  stream_ = (*client)->open(kPeerDeliver, kRoundTimeout);
  stream_->on_message = [this](const std::string& message) {
    on_response(decode<DeliverResponse>(message).value_or(DeliverResponse()));
  };
  stream_->on_end = [this, stream = stream_.get(), first = next_](const GrpcStatus& status) {
    if (stream == stream_.get()) end_round(next_ > first ? "" : "the call ended: " + status.message);
  };
  send(seek_newest_header());
}

void ReferencePeer::send(const SeekInfo& seek) {
  const std::string& channel_id = channel_.config()->id;
  stream_->send(encode(seek_envelope(context_.signer, channel_id, context_.dialer.certificate_hash(), seek)));
}

void ReferencePeer::on_response(const DeliverResponse& response) {
  if (!stream_ || response.status == Status::success) return;
  if (response.block) {
    const auto block = decode<Block>(*response.block);
    if (!block) end_round("it sent a malformed block");
    else if (last_) compare(*block);
    else on_newest(*block);
  } else if (last_ && next_ < *last_ && response.status == Status::not_found) {
    next_ = *last_;  // The peer has joined by snapshot. A later commit hash covers the blocks that it lacks.
    end_round("");
  } else {
    end_round(fmt::format("received status {}", name_of(response.status.value_or(Status()))));
  }
}

void ReferencePeer::on_newest(const Block& newest) {
  last_ = std::min(newest.header.number, channel_.height() - 1);
  if (*last_ < next_) {
    end_round("");
    return;
  }
  SeekInfo seek = seek_blocks(next_, *last_);
  seek.headers_only = true;
  send(seek);
}

void ReferencePeer::compare(const Block& block) {
  const CommitSummary theirs = summary_in(block);
  const auto own = own_(next_);
  if (!own || theirs.block != next_ || (theirs.codes.empty() && next_ > 0)) {
    end_round(fmt::format("it did not send the validation codes of block {}", next_));
    return;
  }
  if (const std::string difference = describe_difference(theirs, *own); !difference.empty()) {
    difference_ = fmt::format("peer {} has {}", address_, difference);
    end_round("");
    return;
  }
  compared_height_.set(static_cast<double>(++next_));
  if (next_ > last_) end_round("");
}

void ReferencePeer::end_round(const std::string& why) {
  problem_ = why.empty() ? "" : fmt::format("cannot compare blocks with peer {}: {}", address_, printable(why));
  if (stream_) std::exchange(stream_, nullptr)->cancel();
}

}  // namespace hanse::fabric
