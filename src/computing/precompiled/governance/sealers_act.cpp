// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/sealers_act.hpp"

#include <algorithm>
#include <limits>
#include <set>

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "computing/precompiled/frozen_text.hpp"
#include "computing/precompiled/governance/act_file.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "protocol/bound_hash.hpp"
#include "protocol/committee_plant.hpp"

namespace hanse::precompiled {
namespace {

constexpr const char *kAct = "act", *kCommitteeSection = "committee", *kSuspension = "suspension";
constexpr std::uint64_t kNumberMax = std::numeric_limits<std::int64_t>::max();

std::optional<std::uint64_t> parse_positive(std::string_view text, std::uint64_t max) {
  const auto number = parse_int<std::uint64_t>(text);
  return number && *number >= 1 && *number <= max ? number : std::nullopt;
}

// Returns an error about one key, in both wordings (base/released_wording.hpp).
template <class... Args>
std::unexpected<Error> fail_at(const ActFile& file, std::string_view section, std::string_view key,
                               fmt::format_string<Args...> text, Args&&... args) {
  return std::unexpected(
      file.error_at(section, key, fail(Code::bad_config, text, std::forward<Args>(args)...).error()));
}

Result<std::string> required(const ActFile& file, const char* section, const char* key) {
  auto text = file.find(section, key);
  if (text) return std::move(*text);
  return fail_at(file, section, key, "is missing");
}

Result<std::uint64_t> required_number(const ActFile& file, const char* section, const char* key, std::uint64_t max) {
  const auto text = TRY(required(file, section, key));
  const auto number = parse_positive(text, max);
  if (number) return *number;
  return fail_at(file, section, key, "must be a number from 1 to {}", max);
}

Result<Governor> read_governor(const ActFile& file, const std::string& key, std::string_view text) {
  const std::size_t colon = std::min(text.find(':'), text.size());
  const auto account = fixed_from_hex<Address::kSize>(text.substr(0, colon));
  const auto weight = parse_positive(text.substr(std::min(colon + 1, text.size())), kGovernorWeightMax);
  if (account && weight) return Governor{*account, static_cast<std::uint32_t>(*weight)};
  return fail_at(file, kCommitteeSection, key, "must have the form <address>:<weight>, with a weight from 1 to {}",
                 kGovernorWeightMax);
}

Result<void> read_committee(const ActFile& file, SealersAct& act) {
  for (std::size_t i = 0; i < kGovernorCountMax; ++i) {
    const std::string key = fmt::format("governor.{}", i);
    const auto text = file.find(kCommitteeSection, key);
    if (!text) break;
    act.governors.push_back(TRY(read_governor(file, key, *text)));
  }
  return {};
}

// Returns the last block, unless the act has a time instead.
Result<std::uint64_t> read_expiry(const ActFile& file, SealersAct& act, bool has_times) {
  const auto text = has_times ? file.find(kAct, "expires") : std::nullopt;
  if (!text) return required_number(file, kAct, "last_block", kNumberMax);
  act.expires_s = parse_block_time(*text).value_or(0);
  if (act.expires_s > 0 && act.expires_s <= Deadline::kTimeMax) return 0;
  return fail_at(file, kAct, "expires", "must be a time such as 2030-01-31T12:00:00Z");
}

Result<void> read_suspended(const ActFile& file, SealersAct& act, bool has_times) {
  const auto node = required(file, kSuspension, "node");
  const bool is_timed = has_times && file.find(kSuspension, "seconds");
  const auto length = is_timed ? required_number(file, kSuspension, "seconds", kActSecondsMax)
                               : required_number(file, kSuspension, "blocks", kActBlocksMax);
  if (!node || !length) return node ? pass(length) : pass(node);
  const auto id = node_in(*node);
  if (!id) return fail_at(file, kSuspension, "node", "must be a node ID of 128 hex digits");
  act.node = *id;
  (is_timed ? act.seconds : act.blocks) = static_cast<std::int64_t>(*length);
  return {};
}

}  // namespace

std::string SealersAct::to_text() const {
  std::string text = expires_s != 0 ? fmt::format("[act]\nchain_id = {}\ngroup_id = {}\nnumber = {}\nexpires = {}\n",
                                                  chain_id, group_id, number, expiry().text())
                                    : fmt::format("[act]\nchain_id = {}\ngroup_id = {}\nnumber = {}\nlast_block = {}\n",
                                                  chain_id, group_id, number, last_block);
  if (seconds != 0) return text + fmt::format("\n[suspension]\nnode = {}\nseconds = {}\n", to_hex(node), seconds);
  if (suspends()) return text + fmt::format("\n[suspension]\nnode = {}\nblocks = {}\n", to_hex(node), blocks);
  text += "\n[committee]\n";
  for (std::size_t i = 0; i < governors.size(); ++i)
    text += fmt::format("governor.{} = {}:{}\n", i, to_hex0x(governors[i].account), governors[i].weight);
  return text;
}

Result<SealersAct> SealersAct::read(std::string_view saved, const std::string& name, bool has_times) {
  const auto file = TRY(ActFile::parse(saved, name));
  const auto chain = required(file, kAct, "chain_id"), group = required(file, kAct, "group_id");
  if (!chain || !group) return chain ? pass(group) : pass(chain);
  SealersAct act{*chain, *group, TRY(required_number(file, kAct, "number", kNumberMax)), 0, {}, {}, 0};
  act.last_block = static_cast<BlockNumber>(TRY(read_expiry(file, act, has_times)));
  TRY(file.has_keys(kCommitteeSection) ? read_committee(file, act) : read_suspended(file, act, has_times));
  return act;
}

Result<SealersAct> SealersAct::parse(std::string_view text, bool has_times) {
  auto act = read(text, kAct, has_times);
  if (!act) return act;
  return act->to_text() == text
             ? std::move(act)
             : fail(Code::not_canonical, "the act is not in canonical form; submit it exactly as it was generated");
}

Hash digest_of(Suite suite, const SealersAct& act) {
  return bound_hash(suite, "hanse.sealers-act.v1", act.chain_id, act.group_id, as_bytes(act.to_text()));
}

Electorate electorate_of(const GroupConfig& config, const SealersAct& act) {
  Electorate electorate{.sealers = sealers_and_candidates(config)};
  Weight total = 0;
  for (const Sealer& sealer : electorate.sealers) total += sealer.weight;
  for (const Suspension& one : suspensions_of(config)) total += one.weight;
  electorate.quorum =
      PLANTED_IN_COMMITTEE(act_by_few) ? (total - 1) / 3 + 1 : quorum_weight(consensus_of(config), total);
  if (act.suspends()) std::erase_if(electorate.sealers, [&](const Sealer& sealer) { return sealer.node == act.node; });
  return electorate;
}

// Stops at the first invalid signature, so that forged signatures cost only one verification.
Result<Weight> weight_of_signatures(Suite suite, const SealersAct& act, const Electorate& electorate,
                                    std::span<const BytesView> signatures) {
  const Hash digest = digest_of(suite, act);
  std::set<NodeId> signers;
  Weight weight = 0;
  for (const BytesView signature : signatures) {
    const auto signer = recover(suite, digest, signature);
    const auto sealer =
        signer ? std::ranges::find(electorate.sealers, *signer, &Sealer::node) : electorate.sealers.end();
    if (sealer == electorate.sealers.end())
      return fail(Code::refused, "signature {} is not from a sealer that is eligible to sign this act",
                  signers.size() + 1);
    if (!signers.insert(*signer).second && !PLANTED_IN_COMMITTEE(act_signed_twice))
      return fail(Code::refused, "node {} has signed twice", to_hex(*signer));
    weight += sealer->weight;
  }
  return weight;
}

}  // namespace hanse::precompiled
