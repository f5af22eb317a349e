// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/block_puller.hpp"

#include <algorithm>

#include "fabric/peer/leader_election.hpp"

namespace hanse::fabric {
namespace {

constexpr std::uint64_t kAhead = 16;  // Limits the blocks queued for the committer, and the blocks per request.
constexpr TimeMs kWithheldAfterMs = 3'000, kHeaderWithinMs = 10'000, kSilentAfterMs = 60'000;
// After it drops a leader, a peer uses the orderers for a while. That also happens whenever the leader has been silent
// for kSilentAfterMs, so a leader that withholds blocks cannot hold up its organisation for long.
constexpr TimeMs kAvoidLeaderMs = 5'000;
constexpr TimeMs kProbeOrdererEveryMs = 5'000;
constexpr std::uint64_t kLeaderLagMax = 4 * kAhead;  // In blocks, behind those that this peer has received.

// Returns the node's own orderer, unless it has archived the block.
SourcePtr own_orderer_with(const PeerContext& context, const std::string& channel_id, std::uint64_t number) {
  SourcePtr own = context.own_orderer(channel_id);
  return own && (number >= own->height() || own->opened_block(number)) ? own : nullptr;
}

}  // namespace

Counter& BlockPuller::received_counter(const char* source) const {
  return context_.service.metrics.counter(
      "hanse_channel_received_blocks_total",
      "Blocks of a Fabric channel that this peer received from an orderer or a peer.",
      {{"channel", state_.config->id}, {"source", source}});
}

OrdererLink BlockPuller::orderer_link() const {
  if (own_) return OrdererLink::local;
  return stream_ && !source_peer_ && !awaits_header_ ? OrdererLink::remote : OrdererLink::none;
}

std::optional<RemotePeer> BlockPuller::find_leader() const {
  if (!context_.elects_leader || own_ || context_.runtime.steady_ms() < avoids_leader_until_ms_) return std::nullopt;
  const std::vector<RemotePeer> peers = discovery_.alive();
  const RemotePeer* leader = choose_leader(context_.signer.identity(), orderer_link(), peers, recent_height_);
  return leader ? std::optional(*leader) : std::nullopt;
}

// Drops a remote source if the election has another result. That is not a failure, so the rotation stays as it is.
void BlockPuller::follow_election() {
  if (!stream_) return;
  const std::optional<RemotePeer> leader = find_leader();
  const bool is_current = leader ? follows_leader_ && leader->status.address == source_ : !follows_leader_;
  if (is_current) return;
  follows_leader_ = false;
  drop_source("");
  --rotation_;
}

// A false claim only makes this peer switch to the next source, so the header's signatures are not verified.
void BlockPuller::check_for_withholding() {
  const ChannelConfig& config = *state_.config;
  const TimeMs now_ms = context_.runtime.steady_ms();
  if (config.consensus == ConsensusKind::raft || config.origin == Origin::hanse ||
      orderer_link() != OrdererLink::remote || now_ms - probed_ms_ < kProbeOrdererEveryMs)
    return;
  probed_ms_ = now_ms;
  const bool is_starved = next_ == state_.view->head.height && now_ms - heard_ms_ > kWithheldAfterMs;
  if (std::exchange(claimed_height_, 0) > next_ && is_starved) {
    drop_source("another orderer has newer blocks");
    return;
  }
  std::vector<std::string> others;
  for (const Organisation& one : config.orderers)
    std::ranges::remove_copy(one.addresses, std::back_inserter(others), source_);
  if (others.empty()) return;
  const auto client =
      context_.dialer.client(others[probe_count_++ % others.size()], config.tls_authorities(config.orderers));
  if (!client) return;
  const Envelope seek =
      seek_envelope(context_.signer, config.id, context_.dialer.certificate_hash(), seek_newest_header());
  (*client)->call(kOrdererDeliver, encode(seek), std::chrono::milliseconds(kProbeOrdererEveryMs - kWithheldAfterMs),
                  [this](const net::GrpcAnswer& answer) {
                    const auto response = decode<DeliverResponse>(answer.value_or("")).value_or(DeliverResponse());
                    claimed_height_ = decode<Block>(response.block.value_or("")).value_or(Block()).header.number + 1;
                  });
}

void BlockPuller::tick(std::uint64_t recent_height) {
  recent_height_ = recent_height;
  const TimeMs now_ms = context_.runtime.steady_ms();
  const SourcePtr own =
      own_ ? context_.own_orderer(state_.config->id) : own_orderer_with(context_, state_.config->id, next_);
  const bool is_waiting = next_ < state_.view->head.height + kAhead;
  const auto is_ahead = [this](const RemotePeer& one) { return one.status.height > next_; };
  if (!is_waiting || (own_ && std::ranges::none_of(discovery_.alive(), is_ahead))) heard_ms_ = now_ms;
  if (own_ && own_ != own) drop_source("it has lost its quorum or is no longer a consenter");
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
  check_for_withholding();
  follow_election();
  if (!own_ && !stream_) choose_source();
  pull();
  track_head();
}

// A peer without any source accepts the reports of all peers, because it would fetch a new block from any of them.
// Fabric's peers report only a height, which counts only while this peer has never reached an orderer.
void BlockPuller::track_head() {
  const TimeMs now_ms = context_.runtime.steady_ms();
  if (const SourcePtr own = context_.own_orderer(state_.config->id))
    head_.add(Confirmation::of(own->head_report(), now_ms));
  if (orderer_link() == OrdererLink::none) {
    for (const RemotePeer& one : discovery_.alive()) {
      if (source_peer_ && source_peer_->fingerprint != one.identity->fingerprint) continue;
      if (one.confirmation) head_.add(*one.confirmation);
      else if (!head_.has_reached_orderer() && one.status.height >= next_) head_.add({one.status.height, now_ms});
    }
  }
  const HeadTracker::Ledger ledger{state_.view->head.height, next_, orderer_link() == OrdererLink::remote};
  if (stream_ && head_.misses_blocks(ledger, now_ms) && now_ms - heard_ms_ > kWithheldAfterMs)
    drop_source("another orderer has newer blocks");
  if (const auto probe = head_.next_probe(ledger, now_ms)) probe_orderer(*probe);
}

void BlockPuller::probe_orderer(const HeadTracker::Probe& probe) {
  const ChannelConfig& config = *state_.config;
  std::vector<std::string> addresses;
  for (const Organisation& one : config.orderers) std::ranges::copy(one.addresses, std::back_inserter(addresses));
  if (addresses.empty()) return;
  const auto client =
      context_.dialer.client(addresses[probe.orderer % addresses.size()], config.tls_authorities(config.orderers));
  if (!client) return;
  const Envelope seek = seek_envelope(context_.signer, config.id, context_.dialer.certificate_hash(), probe.seek);
  (*client)->call(kOrdererDeliver, encode(seek), std::chrono::milliseconds(kHeaderWithinMs),
                  [this, probe](const net::GrpcAnswer& answer) {
                    if (answer) head_.on_response(probe, *answer);
                  });
}

void BlockPuller::choose_source() {
  const ChannelConfig& config = *state_.config;
  heard_ms_ = context_.runtime.steady_ms();
  if (SourcePtr own = own_orderer_with(context_, config.id, next_); own && (rotation_ == 0 || own->height() > next_)) {
    own_ = std::move(own);
    source_ = "the local orderer";
    if (std::exchange(followed_, own_) != own_)
      own_->follow([this, known = own_.get()] {
        pull();
        return followed_.get() == known;
      });
    return;
  }
  if (const std::optional<RemotePeer> leader = find_leader()) {
    log_.debug("following the leader {}", leader->status.address);
    follows_leader_ = true;
    connect(*leader);
    return;
  }
  std::vector<RemotePeer> sources;
  for (const Organisation& one : config.orderers)
    for (const std::string& address : one.addresses) sources.push_back({.status = {address}});
  for (const RemotePeer& one : discovery_.alive())
    if (one.status.height > next_) sources.push_back(one);
  if (failure_count_ >= sources.size()) is_served_ = false;
  if (sources.empty()) {
    problem_ = "the channel configuration has no orderer addresses";
    return;
  }
  connect(sources[rotation_ % sources.size()]);
}

void BlockPuller::connect(const RemotePeer& source) {
  const ChannelConfig& config = *state_.config;
  const std::string& address = source.status.address;
  const ClientPtr& peer = source.client;
  source_peer_ = source.identity;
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
    on_newest_header(decode<Block>(*response.block).value_or(Block()).header.number);
  } else if (response.block) {
    auto block = decode<Block>(*response.block);
    if (follows_leader_ && block && block->header.number < next_) return;
    if (next_ < requested_up_to_) handle_block(std::move(block), false);
    else drop_source("it sent a block that was not requested");
  } else if (response.status != Status::success) {
    drop_source(fmt::format("received status {}", name_of(response.status.value_or(Status()))));
  }
}

// A leader serves only committed blocks, so under load it is a few blocks behind a peer that switches to it.
// Deliver cannot start beyond the source's height, so those blocks are requested again and ignored.
void BlockPuller::on_newest_header(std::uint64_t newest) {
  const std::uint64_t lag = next_ - 1 - std::min(newest, next_ - 1);
  if (lag > (follows_leader_ ? kLeaderLagMax : 0)) {
    drop_source(fmt::format("it is lagging: its latest block is {}", newest));
    return;
  }
  is_served_ = true;
  failure_count_ = 0;
  if (!follows_leader_) return;
  requested_up_to_ = next_ - lag;
  pull();
}

void BlockPuller::drop_source(const std::string& why) {
  if (std::exchange(follows_leader_, false)) avoids_leader_until_ms_ = context_.runtime.steady_ms() + kAvoidLeaderMs;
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
  if (!stream_ || (follows_leader_ && awaits_header_) || requested_up_to_ > room_up_to) return;
  const std::uint64_t end = std::max(requested_up_to_, next_) + kAhead;
  request_blocks(seek_blocks(requested_up_to_, end - 1));
  requested_up_to_ = end;
}

void BlockPuller::handle_block(Result<Block> block, bool is_trusted) {
  if (!block || !block->data || block->header.number != next_)
    return drop_source(fmt::format("unexpected response to the request for block {}", next_));
  ++next_;
  (source_peer_ ? from_peers_ : from_orderers_).add();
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
