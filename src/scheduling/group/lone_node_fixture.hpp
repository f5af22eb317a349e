// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: one GroupCore of four, whose peers, disk and executions are the test's. It leads no block before the
// fourth.
#pragma once

#include <algorithm>
#include <iterator>
#include <optional>
#include <type_traits>

#include "scheduling/group/cluster_fixture.hpp"
#include "scheduling/group/payload.hpp"

namespace hanse::group {

class LoneNode {
 public:
  explicit LoneNode(std::vector<Record> records = {}) {
    const std::uint64_t next_position = records.size() + 1;
    core_.emplace(Restored{config(),
                           node_id(0),
                           {0, named("genesis"), named("genesis"), 1, {}},
                           {},
                           std::move(records),
                           next_position},
                  GroupLimits{});
    tell(Tick{now_});
    for (std::size_t i = 1; i < 4; ++i) tell(PeerChanged{node_id(i), true});
  }
  Effects tell(const Event& event) {
    Effects effects;
    core_->step(event, effects);
    return effects;
  }
  Effects tick(TimeMs ms) {
    Effects effects;
    for (const TimeMs end = now_ + ms; now_ < end;)
      std::ranges::move(tell(Tick{now_ += 10}), std::back_inserter(effects));
    return effects;
  }
  GroupStatus status() const { return core_->status(); }

  static std::vector<Hash> hashes(std::uint64_t count) {
    std::vector<Hash> out;
    out.reserve(count);
    for (std::uint64_t i = 0; i < count; ++i) out.push_back(transfer(i).hash);
    return out;
  }
  // By the node whose turn it is.
  static Proposal proposal(BlockNumber number, const Hash& parent, const std::vector<Hash>& hashes) {
    const Bytes payload = payload_of(hashes);
    return {{0, number, parent, kStart + number, static_cast<NodeIndex>(number % 4), 0,
             payload_hash_of(config().suite, payload)},
            payload};
  }
  static Hash hash_of(const Proposal& proposal) {
    return proposal_hash(config().suite, config().chain_id, config().group_id, proposal.head);
  }

 private:
  static constexpr TimeMs kStart = 1'000'000;
  static GroupConfig config() {
    GroupConfig config;
    for (std::size_t i = 0; i < 4; ++i) config.sealers.push_back({node_id(i), 1});
    config.tx_count_limit = 20'000;
    return config;
  }

  std::optional<GroupCore> core_;
  TimeMs now_ = kStart;
};

template <class Kind, class... Kinds>
consteval bool is_one_of(std::type_identity<std::variant<Kinds...>>) {
  return (std::is_same_v<Kind, Kinds> || ...);
}

// Effects of one kind, or the votes or messages of that kind that were sent.
template <class Kind>
std::vector<Kind> those(const Effects& effects) {
  std::vector<Kind> out;
  for (const Effect& effect : effects) {
    const Kind* one = nullptr;
    if constexpr (is_one_of<Kind>(std::type_identity<Effect>())) {
      one = std::get_if<Kind>(&effect);
    } else if constexpr (is_one_of<Kind>(std::type_identity<ordering::Message>())) {
      if (const auto* sent = std::get_if<SendVote>(&effect)) one = std::get_if<Kind>(&sent->message);
    } else if (const auto* sent = std::get_if<SendPeer>(&effect)) {
      one = std::get_if<Kind>(&sent->message);
    }
    if (one) out.push_back(*one);
  }
  return out;
}

}  // namespace hanse::group
