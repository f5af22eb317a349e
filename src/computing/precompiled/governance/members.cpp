// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/members.hpp"

#include <algorithm>
#include <limits>

#include "base/hex.hpp"
#include "base/parse_int.hpp"

namespace hanse::precompiled {
namespace {

Weight weight_of(const std::vector<Sealer>& sealers) {
  Weight sum = 0;
  for (const Sealer& sealer : sealers) sum += sealer.weight;
  return sum;
}

// With 3f + 1 votes, f may be missing.
bool tolerates_loss_of(Weight weight, Weight total) { return 3 * weight < total; }

std::string suspension_key(const NodeId& node) { return std::string(kSuspended) + to_hex(node); }

void forget_suspension(GroupConfig& config, const NodeId& node) {
  std::erase_if(config.settings, [key = suspension_key(node)](const Setting& one) { return one.key == key; });
}

MemberRefusal remove_sealer(GroupConfig& config, const NodeId& node) {
  if (config.sealers.size() + config.candidates.size() == 1) return MemberRefusal::last_sealer;
  for (auto* list : {&config.sealers, &config.candidates})
    std::erase_if(*list, [&](const Sealer& sealer) { return sealer.node == node; });
  if (config.sealers.empty()) {  // nobody would be left to decide a claim
    config.sealers.push_back(config.candidates.front());
    config.candidates.erase(config.candidates.begin());
  }
  return MemberRefusal::none;
}

// The working sealers among which `node` would weigh most, itself first. Without rotation these are all sealers.
std::vector<Sealer> lightest_committee(const GroupConfig& config, const NodeId& node) {
  std::vector<Sealer> sealers = sealers_and_candidates(config);
  std::ranges::sort(sealers, {}, [&](const Sealer& one) { return std::pair(one.node != node, one.weight); });
  if (config.rotation && sealers.size() > config.rotation->seats) sealers.resize(config.rotation->seats);
  return sealers;
}

}  // namespace

std::string_view text_of(MemberRefusal refusal) {
  switch (refusal) {
    case MemberRefusal::none:
      return "";
    case MemberRefusal::bad_node_id:
      return "invalid node ID: expected 128 hex digits";
    case MemberRefusal::last_sealer:
      return "the group would have no sealers left";
    case MemberRefusal::bad_weight:
      return "a sealer's weight must be between 1 and 1048576";
    case MemberRefusal::no_such_node:
      return "the node is not a member of the group";
    case MemberRefusal::not_an_observer:
      return "a node must be added as an observer first, and then as a sealer";
  }
  return "";
}

std::optional<NodeId> node_in(std::string_view text) {
  if (text.size() != 2 * NodeId::kSize) return std::nullopt;
  const auto node = fixed_from_hex<NodeId::kSize>(text);
  return node ? std::optional(*node) : std::nullopt;
}

std::optional<Weight> weight_in(const U256& number) {
  return number.fits_u64() && number.limbs[0] <= kSealerWeightMax ? std::optional(number.limbs[0]) : std::nullopt;
}

Sealer* sealer_of(GroupConfig& config, const NodeId& node) {
  for (auto* list : {&config.sealers, &config.candidates})
    if (const auto found = std::ranges::find(*list, node, &Sealer::node); found != list->end()) return &*found;
  return nullptr;
}

bool is_observer(const GroupConfig& config, const NodeId& node) {
  return std::ranges::find(config.observers, node) != config.observers.end();
}

MemberRefusal add_sealer(GroupConfig& config, const NodeId& node, Weight weight, Weight term_weight) {
  if (weight == 0) return MemberRefusal::bad_weight;
  forget_suspension(config, node);
  if (Sealer* sealer = sealer_of(config, node)) {
    *sealer = {node, weight, term_weight};
    return MemberRefusal::none;
  }
  if (std::erase(config.observers, node) == 0) return MemberRefusal::not_an_observer;
  (config.rotation ? config.candidates : config.sealers).push_back({node, weight, term_weight});
  return MemberRefusal::none;
}

MemberRefusal add_observer(GroupConfig& config, const NodeId& node) {
  forget_suspension(config, node);
  if (is_observer(config, node)) return MemberRefusal::none;
  if (sealer_of(config, node))
    if (const MemberRefusal refusal = remove_sealer(config, node); refusal != MemberRefusal::none) return refusal;
  config.observers.push_back(node);
  return MemberRefusal::none;
}

MemberRefusal remove_member(GroupConfig& config, const NodeId& node) {
  forget_suspension(config, node);
  if (sealer_of(config, node)) return remove_sealer(config, node);
  return std::erase(config.observers, node) == 0 ? MemberRefusal::no_such_node : MemberRefusal::none;
}

std::optional<Suspension> read_suspension(const Setting& setting) {
  if (!setting.key.starts_with(kSuspended)) return std::nullopt;
  const auto node = node_in(std::string_view(setting.key).substr(kSuspended.size()));
  std::uint64_t numbers[3] = {};
  std::string_view text = setting.value;
  for (std::uint64_t& number : numbers) {
    const std::size_t end = std::min(text.find(' '), text.size());
    const auto read = parse_int<std::uint64_t>(text.substr(0, end));
    if (!node || !read || !std::in_range<std::int64_t>(*read)) return std::nullopt;
    number = *read;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  const std::uint64_t written_s = parse_int<std::uint64_t>(text).value_or(0);
  const auto time_s = static_cast<std::int64_t>(written_s <= Deadline::kTimeMax ? written_s : 0);
  return Suspension{*node, {static_cast<BlockNumber>(numbers[0]), time_s}, numbers[1], numbers[2]};
}

std::vector<Suspension> suspensions_of(const GroupConfig& config) {
  std::vector<Suspension> all;
  for (const Setting& setting : config.settings)
    if (const auto one = read_suspension(setting)) all.push_back(*one);
  return all;
}

MemberRefusal suspend(GroupConfig& config, const NodeId& node, BlockNumber first_block, const Deadline& end) {
  const Sealer* sealer = sealer_of(config, node);
  if (sealer == nullptr) return MemberRefusal::no_such_node;
  Setting setting{suspension_key(node), fmt::format("{} {} {}", end.last_block, sealer->weight, sealer->term_weight),
                  first_block};
  if (end.is_timed()) setting.value += fmt::format(" {}", end.time_s);
  if (const MemberRefusal refusal = add_observer(config, node); refusal != MemberRefusal::none) return refusal;
  config.settings.insert(std::ranges::upper_bound(config.settings, setting.key, {}, &Setting::key), std::move(setting));
  return MemberRefusal::none;
}

// A sealer stays an observer if restoring it would make the configuration invalid.
std::optional<GroupConfig> after_suspensions(const GroupConfig& config, const Moment& now) {
  std::optional<GroupConfig> next;
  for (const Suspension& one : suspensions_of(config)) {
    if (!one.end.has_passed({now.number + 1, now.time_s + 1})) continue;
    if (!next) next = config;
    forget_suspension(*next, one.node);
    GroupConfig with_it = *next;
    if (add_sealer(with_it, one.node, one.weight, one.term_weight) == MemberRefusal::none && check_config(with_it))
      next = std::move(with_it);
  }
  return next;
}

Result<void> check_weight_of(const NodeId& sealer, const GroupConfig& before, const GroupConfig& after,
                             std::uint8_t committee_rules) {
  const std::vector<Sealer> committee = lightest_committee(after, sealer);
  if (committee.size() < 2 || committee.front().node != sealer) return {};
  const Weight weight = committee.front().weight, total = weight_of(committee);
  const auto heaviest = std::ranges::max(before.sealers, {}, &Sealer::weight);
  const bool must_tolerate = committee_rules == 0 && tolerates_loss_of(heaviest.weight, weight_of(before.sealers));
  if (2 * weight <= total && (!must_tolerate || tolerates_loss_of(weight, total))) return {};
  return fail(Code::refused,
              "the group would stall if that sealer failed: its weight would be {} of {}; use a lower weight", weight,
              total);
}

}  // namespace hanse::precompiled
