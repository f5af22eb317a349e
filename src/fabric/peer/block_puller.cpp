// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/block_puller.hpp"

#include <algorithm>

namespace hanse::fabric {
namespace {

constexpr std::uint64_t kAhead = 16;  // Limits the blocks queued for the committer, and the blocks per request.
constexpr TimeMs kWithheldAfterMs = 3'000, kHeaderWithinMs = 10'000, kSilentAfterMs = 60'000;

}  // namespace

void BlockPuller::tick() {
  const TimeMs now_ms = context_.runtime.steady_ms();
  const SourcePtr own = context_.own_orderer(state_.config->id);
  const bool is_waiting = next_ < state_.view->head.height + kAhead;
  const auto is_ahead = [this](const RemotePeer& one) { return one.status.height > next_; };
  if (!is_waiting || (own_ && std::ranges::none_of(discovery_.alive(), is_ahead))) heard_ms_ = now_ms;
  if (own_ && own_ != own) drop_source("it is no longer an orderer of the channel");
  else if (stream_ && own && own->height() >= next_ && now_ms - heard_ms_ < kWithheldAfterMs) {
    drop_source("");
    rotation_ = 0;
  } else if (now_ms - heard_ms_ > kWithheldAfterMs && std::ranges::any_of(discovery_.alive(), is_ahead))
    drop_source("other peers have newer blocks");
  else if (stream_ && awaits_header_ && now_ms - heard_ms_ > kHeaderWithinMs) drop_source("request timed out");
  else if (now_ms - heard_ms_ > kSilentAfterMs) drop_source("");
  const bool has_source = own ? own->height() == next_ : stream_ && !awaits_header_;
  if (!problem_.empty() && has_source && std::ranges::none_of(discovery_.alive(), is_ahead))
    problem_.clear();  // the channel is idle
  if (!own_ && !stream_) choose_source();
  pull();
}

void BlockPuller::choose_source() {
  const ChannelConfig& config = *state_.config;
  heard_ms_ = context_.runtime.steady_ms();
  if (SourcePtr own = context_.own_orderer(config.id); own && (rotation_ == 0 || own->height() > next_)) {
    own_ = std::move(own);
    source_ = "the local orderer";
    if (std::exchange(followed_, own_) != own_)
      own_->follow([this, known = own_.get()] {
        pull();
        return followed_.get() == known;
      });
    return;
  }
  std::vector<RemotePeer> sources;  // An orderer has only an address.
  for (const Organisation& one : config.orderers)
    for (const std::string& address : one.addresses) sources.push_back({.status = {address}});
  for (const RemotePeer& one : discovery_.alive())
    if (one.status.height > next_) sources.push_back(one);
  if (failure_count_ >= sources.size()) is_served_ = false;
  if (sources.empty()) {
    problem_ = "the channel configuration has no orderer addresses";
    return;
  }
  const RemotePeer& chosen = sources[rotation_ % sources.size()];
  const std::string& address = chosen.status.address;
  const ClientPtr& peer = chosen.client;
  source_peer_ = chosen.identity;
  const auto client = peer ? peer : context_.dialer.client(address, config.tls_authorities(config.orderers));
  source_ = address;
  if (!client) return drop_source(client.error().text);
  client_ = *client;
  requested_up_to_ = next_;
  stream_ = client_->open(peer ? kPeerDeliver : kOrdererDeliver);
  stream_->on_end = [this, stream = stream_.get()](const GrpcStatus& status) {
    if (stream == stream_.get()) drop_source(status.message);
  };
  stream_->on_message = [this](const std::string& message) {
    on_response(decode<DeliverResponse>(message).value_or(DeliverResponse()));
  };
  awaits_header_ = true;
  request_blocks(seek_newest_header());
}

void BlockPuller::request_blocks(const SeekInfo& seek) {
  stream_->send(encode(seek_envelope(context_.signer, state_.config->id, context_.dialer.certificate_hash(), seek)));
}

void BlockPuller::on_response(const DeliverResponse& response) {
  if (response.block && std::exchange(awaits_header_, false)) {
    const std::uint64_t newest = decode<Block>(*response.block).value_or(Block()).header.number;
    if (newest < next_ - 1) return drop_source(fmt::format("it is behind, at block {}", newest));
    is_served_ = true;
    failure_count_ = 0;
  } else if (response.block && next_ < requested_up_to_) {
    handle_block(decode<Block>(*response.block), false);
  } else if (response.status != Status::success) {
    drop_source(fmt::format("received status {}", name_of(response.status.value_or(Status()))));
  }
}

void BlockPuller::drop_source(const std::string& why) {
  if (const std::string problem = fmt::format("cannot fetch blocks from {}: {}", source_, why);
      !why.empty() && problem_.empty())
    log_.warn("{}", problem_ = problem);
  if (stream_) std::exchange(stream_, nullptr)->cancel();
  own_ = nullptr;
  source_peer_ = nullptr;
  ++rotation_;
  failure_count_ += why.empty() ? 0 : 1;
}

void BlockPuller::pull() {
  const std::uint64_t room_up_to = state_.view->head.height + kAhead;
  while (own_ && next_ < std::min(own_->height(), room_up_to)) {
    auto block = own_->opened_block(next_);
    if (block) handle_block(std::move(block), true);
    else drop_source(block.error().text);
  }
  if (!stream_ || requested_up_to_ > room_up_to) return;
  request_blocks(seek_blocks(requested_up_to_, requested_up_to_ + kAhead - 1));
  requested_up_to_ += kAhead;
}

void BlockPuller::handle_block(Result<Block> block, bool is_trusted) {
  if (!block || !block->data || block->header.number != next_)
    return drop_source(fmt::format("unexpected response to the request for block {}", next_));
  ++next_;
  heard_ms_ = context_.runtime.steady_ms();
  problem_.clear();
  if (source_peer_) forks_.record_report(*source_peer_, source_, summary_in(*block), heard_ms_);
  committer_.push(Committer::NextBlock{std::move(*block), is_trusted});
}

void BlockPuller::halt() {
  drop_source("");
  problem_.clear();
  next_ = state_.view->head.height;
}

void BlockPuller::on_rejected(const Error& why) {
  drop_source(why.text);
  next_ = state_.view->head.height;
}

}  // namespace hanse::fabric
