// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/rotation_watch.hpp"

#include <algorithm>
#include <map>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "crypto/ecvrf.hpp"
#include "protocol/bound_hash.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::whole {
namespace {

Bytes seed_and(const GroupConfig& config, std::uint64_t number) {
  Bytes bytes = to_bytes(config.rotation->seed);
  append_be(bytes, number);
  return bytes;
}

std::map<NodeId, Sealer> by_node(const std::vector<Sealer>& sealers) {
  std::map<NodeId, Sealer> all;
  for (const Sealer& sealer : sealers) all[sealer.node] = sealer;
  return all;
}

void expect_rotation(GroupConfig& config, const Hash& value, BlockNumber number) {
  Rotation& rotation = *config.rotation;
  rotation.seed = value;
  rotation.rotated_at = number;
  std::erase_if(rotation.missed, [&](const MissedTurn& one) { return one.last_round == rotation.round; });
  ++rotation.round;
  auto waiting = by_node(sealers_and_candidates(config));
  if (config.sealers.size() == rotation.seats) config.sealers.pop_back();
  config.sealers.insert(config.sealers.begin(), config.candidates.front());
  for (const Sealer& working : config.sealers) waiting.erase(working.node);
  config.candidates.clear();
  for (const int misses : {0, 1}) {
    std::vector<Sealer> tickets;
    for (const auto& [node, sealer] : waiting)
      if (std::ranges::count(rotation.missed, node, &MissedTurn::node) == misses)
        tickets.insert(tickets.end(), sealer.term_weight == 0 ? 1 : sealer.term_weight, sealer);
    while (!tickets.empty()) {
      const Hash random = hash_of(config.suite, seed_and(config, config.candidates.size()));
      config.candidates.push_back(tickets[read_be<std::uint64_t>(random.bytes.data()) % tickets.size()]);
      std::erase(tickets, config.candidates.back());
    }
  }
}

void expect_missed_turn(GroupConfig& config) {
  const Sealer late = config.candidates.front();
  std::erase(config.candidates, late);
  config.candidates.push_back(late);
  auto& missed = config.rotation->missed;
  std::erase_if(missed, [&](const MissedTurn& one) { return one.node == late.node || !is_member(config, one.node); });
  missed.push_back({late.node, config.rotation->round + 2 * sealers_and_candidates(config).size()});
}

// What no rotation changes.
auto terms_of(const GroupConfig& config) {
  const Rotation& rotation = *config.rotation;
  return std::tuple(by_node(sealers_and_candidates(config)), rotation.seats, rotation.period, rotation.turn_ms);
}

std::string seating_of(const GroupConfig& config) {
  const Rotation& rotation = *config.rotation;
  std::string text = fmt::format("round {}, seed {:.8}, {} missed turns, working", rotation.round,
                                 to_hex(rotation.seed), rotation.missed.size());
  for (const Sealer& sealer : config.sealers) text += fmt::format(" {:.4}", to_hex(sealer.node));
  text += ", waiting";
  for (const Sealer& sealer : config.candidates) text += fmt::format(" {:.4}", to_hex(sealer.node));
  return text;
}

}  // namespace

bool seat_is_open(const GroupConfig& config, BlockNumber number) {
  if (config.candidates.empty()) return false;
  const BlockNumber since = number - 1 - config.rotation->rotated_at;
  return config.sealers.size() < config.rotation->seats ||
         (since >= config.rotation->period && since > config.empty_blocks);
}

void RotationWatch::begin_block(const GroupConfig& config, BlockNumber number, TimeMs time_ms) {
  config_ = expected_ = config;
  number_ = number;
  refusal_.reset();
  other_changes_ =
      std::ranges::any_of(config.settings, [](const Setting& one) { return one.key.starts_with("suspended."); });
  is_open_ = seat_is_open(config, number);
  if (!is_open_ || config.candidates.size() == 1 || !turn_ends(time_ms)) return;
  probes_.hit(Probe::turn_missed);
  turn_.reset();
  is_open_ = false;
  expect_missed_turn(expected_);
}

bool RotationWatch::turn_ends(TimeMs time_ms) {
  const BlockNumber leaders = std::ssize(config_.sealers) * config_.leader_period;
  const std::pair whose(config_.rotation->round, config_.candidates.front().node);
  if (!turn_ || turn_->whose != whose) turn_ = Turn{whose, number_ + leaders, {}, {}};
  if (!turn_->time_ends && number_ >= turn_->clock_starts) turn_->time_ends = time_ms + config_.rotation->turn_ms;
  if (!turn_->ends && turn_->time_ends && time_ms >= *turn_->time_ends) turn_->ends = number_ + leaders;
  return turn_->ends && number_ >= *turn_->ends;
}

std::optional<Hash> RotationWatch::value_of(const Transaction& claim) const {
  if (!is_open_) return std::nullopt;
  const NodeId& entrant = config_.candidates.front().node;
  const Hash wanted = bound_hash(config_.suite, "hanse.rotation.v1", config_.chain_id, config_.group_id,
                                 seed_and(config_, config_.rotation->round));
  abi::Reader arguments(BytesView(claim.input).subspan(4));
  const auto key = arguments.text(), input = arguments.text(), proof = arguments.text();
  if (claim.sender != address_of(config_.suite, entrant) || key != as_text(entrant) || input != as_text(wanted) ||
      !proof)
    return std::nullopt;
  return ecvrf::verify(ecvrf::curve_of(config_.suite), entrant, wanted, as_bytes(*proof));
}

void RotationWatch::ran(const Transaction& tx, const Receipt& receipt) {
  if (!config_.rotation) return;
  if (tx.nonce_text.starts_with("rpbft-seat/") && !tx.nonce_text.contains(to_hex(tx.sender)))
    violations_.add("rotation", "block {}: another sender has used the nonce {}", number_, tx.nonce_text);
  if (tx.to != built_in(0x100b)) {
    const bool may_govern = tx.to < built_in(0x20000) || config_.features.has(Feature::governance);
    if (may_govern && receipt.status == 0 && !tx.input.empty()) ++other_changes_;
    return;
  }
  const auto value = value_of(tx);
  if (receipt.status != 0) {
    probes_.hit(Probe::claim_refused);
    if (value) refusal_ = receipt.message;
    return;
  }
  if (!value) return violations_.add("rotation", "block {} takes a claim that the rules refuse", number_);
  probes_.hit(config_.sealers.size() < config_.rotation->seats ? Probe::vacancy_filled : Probe::rotated);
  is_open_ = false;
  expect_rotation(expected_, *value, number_);
}

void RotationWatch::end_block(const GroupConfig& next) {
  if (!config_.rotation) return probes_.hit(Probe::rotation_switched_on, next.rotation.has_value());
  // Two changes may undo one another, but for the order of the line.
  if (other_changes_ > 1 || (other_changes_ == 1 && terms_of(next) != terms_of(config_))) return;
  if (refusal_) violations_.add("rotation", "block {} refuses a good claim: {}", number_, *refusal_);
  if (next.sealers != expected_.sealers || next.candidates != expected_.candidates ||
      next.rotation != expected_.rotation)
    violations_.add("rotation", "after block {}: {}; the rules say {}", number_, seating_of(next),
                    seating_of(expected_));
}

}  // namespace hanse::whole
