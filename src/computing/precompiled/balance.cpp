// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Balance: reads balances, and lets registered callers create, destroy and move coins. A group enables the contract
// with feature_balance_precompiled. Callers exist only in a governed group with Feature::execution_v2. As in FISCO
// BCOS, the governors are callers from the start, and each of them can register and unregister callers.
#include <algorithm>

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

template <Result<void> (*run)(Call&)>
Result<void> if_on(Call& call) {
  constexpr std::string_view kFlag = "feature_balance_precompiled";
  return setting_of(call.config, kFlag) ? run(call) : fail(Code::not_supported, "Call address error. {} is off", kFlag);
}

Result<void> get_balance(Call& call) {
  const auto address = TRY(call.arguments.number());
  const auto balance = TRY(call.balance(address_in(address)));
  return set_results(call, {balance});
}

Result<void> not_a_caller(Call&) {
  return fail(Code::refused, "Permission denied. Please use \"listBalanceGovernor\" to check which account(or contract) can do this");
}
Result<void> no_committee(Call&) { return fail(Code::refused, "Get committee failed."); }
Result<void> no_callers(Call&) { return fail(Code::not_found, "caller table is empty."); }

constexpr std::string_view kCallersTable = "balance callers";  // empty key → CallerList
constexpr std::size_t kCallersMax = 500;

// Governors are not stored as callers, so a governor that leaves the committee loses the right.
struct CallerList {
  std::vector<Address> registered;
  std::vector<Address> excluded;  // governors that were unregistered

  static void fields(auto& self, auto&& field) { field(1, self.registered), field(2, self.excluded); }
};

struct Callers {
  CallerList stored;
  std::vector<Address> governors;  // accounts that cast a governor's vote on their own
  std::vector<Address> all;
};

bool is_among(const std::vector<Address>& accounts, const Address& account) {
  return std::ranges::find(accounts, account) != accounts.end();
}

Result<Callers> load_callers(Call& call) {
  const auto committee = TRY(committee_of(call));
  const auto row = TRY(call.row(kCallersTable, {}));
  const auto stored = TRY(row ? tars::decode<CallerList>(*row) : CallerList());
  Callers callers{stored, {}, stored.registered};
  for (const Governor& governor : committee.governors) {
    if (governor.signers.empty()) callers.governors.push_back(governor.account);
    if (governor.signers_needed > 1) continue;
    for (const Signer& signer : governor.signers) callers.governors.push_back(signer.account);
  }
  for (const Address& account : callers.governors)
    if (!is_among(stored.excluded, account) && !is_among(stored.registered, account)) callers.all.push_back(account);
  return callers;
}

// The arguments are the account to debit if `debits`, the account to credit if `credits`, and the amount.
template <bool debits, bool credits>
Result<void> move_coins(Call& call, Callers& callers) {
  if (!is_among(callers.all, call.callee.from)) return not_a_caller(call);
  const U256 from = TRY(debits ? call.arguments.number() : U256());
  const U256 to = TRY(credits ? call.arguments.number() : U256());
  const U256 amount = TRY(call.arguments.number());
  if (debits) TRY(call.subtract_balance(address_in(from), amount));
  if (credits) TRY(call.add_balance(address_in(to), amount));
  return answer(call, 0);
}

Result<void> add_caller(Callers& callers, const Address& account) {
  if (is_among(callers.all, account)) return fail(Code::refused, "caller already exists: {}", to_hex0x(account));
  if (callers.all.size() >= kCallersMax) return fail(Code::refused, "there can be at most {} callers", kCallersMax);
  std::erase(callers.stored.excluded, account);
  if (!is_among(callers.governors, account)) callers.stored.registered.push_back(account);
  return {};
}

Result<void> remove_caller(Callers& callers, const Address& account) {
  if (!is_among(callers.all, account)) return fail(Code::refused, "{} is not a caller", to_hex0x(account));
  if (callers.all.size() == 1) return fail(Code::refused, "the last caller cannot be unregistered");
  std::erase(callers.stored.registered, account);
  if (is_among(callers.governors, account)) callers.stored.excluded.push_back(account);
  return {};
}

// FISCO BCOS checks the transaction's origin here, which lets any contract that a governor calls register itself.
template <Result<void> (*change)(Callers&, const Address&)>
Result<void> change_callers(Call& call, Callers& callers) {
  if (!is_among(callers.governors, call.callee.from))
    return fail(Code::refused, "only governors of the committee can register and unregister callers");
  const auto account = TRY(call.arguments.number());
  TRY(change(callers, address_in(account)));
  Bytes row = tars::encode(callers.stored);
  TRY(call.set_row(kCallersTable, {}, row.empty() ? std::nullopt : std::optional(std::move(row))));
  return answer(call, 0);
}

Result<void> list_callers(Call& call, Callers& callers) {
  std::ranges::sort(callers.all);
  return set_results(call, {address_list(callers.all)});
}

// Runs `without` in a group that cannot have callers.
template <Result<void> (*run)(Call&, Callers&), Result<void> (*without)(Call&)>
Result<void> with_callers(Call& call) {
  if (!is_governed(call.config) || !call.config.features.has(Feature::execution_v2)) return without(call);
  auto callers = TRY(load_callers(call));
  return run(call, callers);
}

constexpr Function kBalanceFunctions[] = {
    {"getBalance(address)", 0, if_on<get_balance>},
    {"addBalance(address,uint256)", 0, if_on<with_callers<move_coins<false, true>, not_a_caller>>, true},
    {"subBalance(address,uint256)", 0, if_on<with_callers<move_coins<true, false>, not_a_caller>>, true},
    {"transfer(address,address,uint256)", 0, if_on<with_callers<move_coins<true, true>, not_a_caller>>, true},
    {"registerCaller(address)", 0, if_on<with_callers<change_callers<add_caller>, no_committee>>},
    {"unregisterCaller(address)", 0, if_on<with_callers<change_callers<remove_caller>, no_committee>>},
    {"listCaller()", 0, if_on<with_callers<list_callers, no_callers>>},
};

}  // namespace

Contract balance() { return {built_in(0x1011), kBalanceFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
