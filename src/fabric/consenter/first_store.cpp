// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/first_store.hpp"

#include <algorithm>

namespace hanse::fabric {
namespace {

constexpr TimeMs kObjectWithinMs = 1'000;

bool is_consenter(const ChannelConfig& config, const NodeId& node) {
  return std::ranges::count(config.consenters, node, &ConsenterEntry::vote_key) > 0;
}

}  // namespace

StoreId KnownStores::first_of(const NodeId& consenter) const {
  const auto found = std::ranges::find(first_stores, consenter, &std::pair<NodeId, StoreId>::first);
  return found == first_stores.end() ? 0 : found->second;
}

bool is_dispensable(const ChannelConfig& config, const NodeId& consenter) {
  const std::size_t count = config.consenters.size();
  return is_consenter(config, consenter) && quorum_weight(config.consensus, count) < count;
}

bool Witnesses::record_response(const NodeId& from, const Introduction& response, TimeMs now_ms) {
  if (response.your_first_store == 0) return false;
  Response& kept = responses_.try_emplace(from, Response{true, response.height, now_ms}).first->second;
  kept.height = std::min(kept.height, response.height);
  return response.your_first_store != store_ && std::exchange(kept.confirms, false);
}

// A consenter may lose blocks that it reported in a crash, so it is queried until this one has caught up with it.
bool Witnesses::is_awaited(const NodeId& consenter, std::uint64_t height) const {
  const auto found = responses_.find(consenter);
  return consenter != self_ && (found == responses_.end() || found->second.height > height);
}

bool Witnesses::may_vote(const ChannelConfig& config, std::uint64_t height, bool was_dispensable, TimeMs now_ms) const {
  if (!is_consenter(config, self_)) return false;
  std::size_t caught_up = 0, confirming = 0, objecting = 0;
  TimeMs last_ms = 0;
  for (const auto& [consenter, response] : responses_) {
    if (!is_consenter(config, consenter)) continue;
    caught_up += response.height <= height;
    confirming += response.height <= height && response.confirms;
    objecting += !response.confirms;
    last_ms = std::max(last_ms, response.at_ms);
  }
  const std::size_t count = config.consenters.size(), quorum = quorum_weight(config.consensus, count);
  // As in a group, a member that every quorum has always needed must vote, or the channel would stall permanently.
  if (quorum == count && !was_dispensable) return caught_up + 1 == count;
  if (confirming + 1 < quorum) return false;
  if (config.consensus != ConsensusKind::raft) return true;
  if (objecting > 0) return false;
  if (2 * confirming >= count) return true;
  // Two bare majorities of an odd count may share only this consenter, which could then start a history with each.
  // So only one fixed bare majority may start a channel: the first consenters of the configuration. The pause lets the
  // others object if an older version, which accepted any majority, started the channel.
  const auto confirms = [&](const ConsenterEntry& one) { return !is_awaited(one.vote_key, height); };
  return height == first_height_ && now_ms - last_ms >= kObjectWithinMs &&
         std::ranges::all_of(std::span(config.consenters).first(quorum), confirms);
}

}  // namespace hanse::fabric
