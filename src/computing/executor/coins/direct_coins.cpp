// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/coins/direct_coins.hpp"

#include <set>

#include "computing/executor/coins/may_call.hpp"
#include "computing/executor/run_transaction.hpp"
#include "protocol/status.hpp"
#include "protocol/transactions/any_sender.hpp"

namespace hanse::executor {
namespace {

using CalledFunction = std::pair<Address, std::optional<std::uint32_t>>;  // The recipient and the selector.

// Returns nothing if the transaction may change code, names its recipient by a path, or ended in an unusual way.
std::optional<CalledFunction> called_function(const Transaction& tx, const Receipt& receipt) {
  if (!tx.to || !tx.path.empty() || !tx.authorizations.empty()) return std::nullopt;
  if (receipt.status != 0 && receipt.status != number_of(TransactionStatus::revert_instruction)) return std::nullopt;
  if (tx.input.size() < sizeof(std::uint32_t)) return CalledFunction{*tx.to, std::nullopt};
  return CalledFunction{*tx.to, read_be<std::uint32_t>(tx.input.data())};
}

// The parent's code applies throughout the block, as long as no transaction of the block creates or delegates.
Result<bool> may_move_coins(const CalledFunction& function, Workspace& workspace, const state::StateReader& parent) {
  const auto& [to, selector] = function;
  if (workspace.evm.route_of(to) != vm::Route::evm) return true;
  const auto* account = workspace.journal.peek_account(to);
  if (account == nullptr) return std::unexpected(*workspace.journal.error());
  if (account->code_hash.is_zero()) return false;
  const auto code = TRY(parent.get(state::code_key(account->code_hash)));
  return !code || may_call(*code, selector);
}

}  // namespace

Result<std::optional<BlockCoins>> direct_coins(const BlockContext& context, const state::StateReader& parent,
                                               std::span<const Transaction> ran, std::span<const Receipt> receipts) {
  // A development chain can change its state without a transaction.
  if (ran.size() != receipts.size() || context.config->features.has(kAnySender)) return std::nullopt;
  Workspace workspace(context, parent);
  std::set<CalledFunction> checked;
  BlockCoins coins;
  for (std::uint32_t i = 0; i < ran.size(); ++i) {
    const Transaction& tx = ran[i];
    const auto function = called_function(tx, receipts[i]);
    if (!function) return std::nullopt;
    const bool is_new = checked.insert(*function).second;
    if (is_new && TRY(may_move_coins(*function, workspace, parent))) return std::nullopt;
    if (receipts[i].status == 0 && !tx.value.is_zero() && tx.sender != *tx.to)
      coins.movements.push_back({i, MovementKind::transaction, tx.sender, tx.to, tx.value});
    U256 fee = receipts[i].effective_gas_price;
    std::ignore = multiply_by(fee, receipts[i].gas_used);  // A price has at most 128 bits.
    if (!fee.is_zero()) coins.movements.push_back({i, MovementKind::fee, tx.sender, workspace.block.beneficiary, fee});
  }
  return std::optional(std::move(coins));
}

}  // namespace hanse::executor
