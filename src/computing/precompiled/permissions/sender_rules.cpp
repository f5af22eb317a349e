// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/permissions/sender_rules.hpp"

#include <algorithm>
#include <ranges>

#include "codec/tars.hpp"
#include "computing/precompiled/permissions/permissions.hpp"

namespace hanse::precompiled {
namespace {

constexpr Address kActsContract = built_in(0x1005);
constexpr std::size_t kFreeInputMax = 256u << 10;  // holds an act with the signatures of kSealerCountMax sealers

std::optional<Code> rejection_in(const std::optional<BytesView>& row, const Moment& now) {
  if (!row) return std::nullopt;
  const auto permissions = tars::decode<Permissions>(*row);
  const AccountStatus status = permissions ? permissions->status_at(now) : AccountStatus::abolished;
  if (status == AccountStatus::normal) return std::nullopt;
  return status == AccountStatus::frozen ? Code::sender_frozen : Code::sender_abolished;
}

bool is_exempt_sender(const GroupConfig& config, const Transaction& tx, const std::optional<BytesView>& committee_row) {
  if (tx.to == kActsContract)
    return std::ranges::any_of(sealers_and_candidates(config),
                               [&](const Sealer& one) { return address_of(config.suite, one.node) == tx.sender; });
  if (!committee_row) return false;
  const auto committee = tars::decode<Committee>(*committee_row);
  return committee && governor_for(*committee, tx.sender) != nullptr;
}

}  // namespace

std::optional<Code> sender_rejection(const Address& sender, const Moment& now, state::Journal& journal) {
  if (!journal.is_restricted(sender)) return std::nullopt;
  const auto row = journal.row(kPermissionTable, sender);
  return row ? rejection_in(*row, now) : std::nullopt;
}

Result<std::optional<Code>> sender_rejection(const Address& sender, const Moment& now,
                                             const state::StateReader& state) {
  const auto row = TRY(state.get(state::table_key(kPermissionTable, sender)));
  return rejection_in(row, now);
}

std::vector<std::pair<Address, Code>> blocked_accounts(const state::StateDiff& diff, const Moment& now) {
  const Bytes prefix = state::table_key(kPermissionTable, {});
  const auto indices = std::views::iota(std::size_t{0}, diff.size());
  const auto is_before = [&](std::size_t i) { return std::ranges::lexicographical_compare(diff[i].key, prefix); };
  std::vector<std::pair<Address, Code>> blocked;
  for (auto at = std::ranges::partition_point(indices, is_before); at != indices.end(); ++at) {
    const auto [key, row] = diff[*at];
    if (key.size() != prefix.size() + Address::kSize || !equal(key.first(prefix.size()), prefix)) break;
    if (const auto code = rejection_in(row, now)) blocked.emplace_back(Address::of(key.last(Address::kSize)), *code);
  }
  return blocked;
}

bool is_governance_call(const GroupConfig& config, const Transaction& tx) {
  if (!tx.to || read_be<std::uint64_t>(tx.to->bytes.data()) != 0) return false;  // not a built-in contract
  if (!config.features.has(Feature::execution_v2) || !tx.value.is_zero() || !tx.authorizations.empty()) return false;
  if (tx.input.size() < Selector::kSize || tx.input.size() > kFreeInputMax) return false;
  if (tx.to == kActsContract)
    return equal(BytesView(tx.input).first(Selector::kSize), selector(config.suite, "carryOutAct(string,bytes[])"));
  return is_governed(config) &&
         (is_committee_contract(*tx.to) || tx.to == account_manager().address || tx.to == balance().address);
}

bool is_fee_exempt(const GroupConfig& config, const Transaction& tx, state::Journal& journal) {
  if (!is_governance_call(config, tx)) return false;
  const auto row = journal.row(kCommitteeTable, {});
  return row && is_exempt_sender(config, tx, *row);
}

Result<bool> is_fee_exempt(const GroupConfig& config, const Transaction& tx, const state::StateReader& state) {
  if (!is_governance_call(config, tx)) return false;
  const auto row = TRY(state.get(state::table_key(kCommitteeTable, {})));
  return is_exempt_sender(config, tx, row);
}

}  // namespace hanse::precompiled
