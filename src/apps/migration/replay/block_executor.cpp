// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/block_executor.hpp"

#include "base/hex.hpp"
#include "protocol/created_address.hpp"
#include "protocol/status.hpp"
#include "storage/commitment/list_trie.hpp"

namespace hanse::replay {
namespace {

constexpr std::uint64_t kWeiPerGwei = 1'000'000'000;

// Privacy marker transactions go to these precompiled contracts, which use no gas and leave the public state alone.
bool is_privacy_marker(const Transaction& tx) {
  const U256 to = U256::from_be(tx.to.value_or(Address()));
  return to == 0x7a || to == 0x7c || to == 0x7d || to == 0x7e;
}

U256 effective_gas_price(const Transaction& tx, const ImportedBlockInfo& header) {
  U256 price = header.base_fee.value_or(U256());
  return tx.type >= 2 && add_to(price, tx.max_priority_fee) ? std::min(price, tx.gas_price) : tx.gas_price;
}

}  // namespace

Result<void> BlockExecutor::run_system_call(const Address& contract, BytesView input) {
  if (const auto account = TRY(state_.account(contract)); account && account->code_hash)
    TRY(evm_.call(contract, input, false));
  return {};
}

// The public effect is the same on every node: the sender's nonce rises, and it pays for the intrinsic gas. The receipt
// shows a success that used no gas.
Result<OldEvm::Outcome> BlockExecutor::run_private(const OldBlock& block, const Transaction& tx) {
  const Fork fork = block.rules.fork;
  const auto zeros = static_cast<std::uint64_t>(std::ranges::count(tx.input, 0));
  const std::uint64_t gas = (!tx.to && fork >= Fork::homestead ? 53'000 : 21'000) + 4 * zeros +
                            (fork >= Fork::istanbul ? 16 : 68) * (tx.input.size() - zeros);
  state::Account sender = TRY(state_.account(tx.sender)).value_or(state::Account());
  if (sender.nonce != tx.nonce) return fail(Code::execution_failed, "nonce {}, expected {}", tx.nonce, sender.nonce);
  ++sender.nonce;
  U256 fee = tx.gas_price;
  if (!multiply_by(fee, gas) || !subtract_from(sender.balance, fee))
    return fail(Code::execution_failed, "the sender cannot pay the fee");
  TRY(state_.set_account(tx.sender, sender));
  // A node that is not a party pays the fee of a call to the proposer, whatever the beneficiary mode.
  TRY(evm_.credit(tx.to ? block.proposer : block.rules.beneficiary.value_or(block.proposer), fee));
  return OldEvm::Outcome{.succeeded = true};
}

Result<Receipt> BlockExecutor::run_transaction(const OldBlock& block, const Transaction& tx, Totals& totals) {
  const bool is_private_tx = is_private(config_, tx);
  auto outcome = is_private_tx ? run_private(block, tx) : evm_.transact(tx);
  if (!outcome && outcome.error().code == Code::execution_failed)
    return fail(outcome.error(),
                "transaction {} ({}) is invalid under the rules of {}: {}. Check the forks in the "
                "genesis file",
                block.stored.receipts.size(), to_hex0x(tx.hash), name_of(block.rules.fork), outcome.error().text);
  if (!outcome) return pass(outcome);

  Receipt receipt{.status = outcome->succeeded ? 0 : number_of(TransactionStatus::revert_instruction),
                  .gas_used = outcome->gas_used,
                  .logs = std::move(outcome->logs),
                  .effective_gas_price = effective_gas_price(tx, block.header)};
  if (!tx.to) receipt.contract_address = created_address(Suite::standard, tx.sender, tx.nonce);
  if (block.rules.fork < Fork::byzantium) receipt.post_state = TRY(writer_.state_root_after(state_.diff()));

  ++totals.transactions;
  totals.logs += receipt.logs.size();
  totals.private_transactions += is_private_tx || is_privacy_marker(tx) ? 1 : 0;
  totals.blob_transactions += tx.type == 3 ? 1 : 0;
  totals.priced_transactions += receipt.effective_gas_price.is_zero() ? 0 : 1;
  totals.unprotected_transactions += tx.chain_id ? 0 : 1;
  totals.destroyed_contracts += outcome->destroyed_contracts;
  totals.tx_gas_limit_max = std::max(totals.tx_gas_limit_max, tx.gas_limit);
  totals.tx_gas_used_max = std::max(totals.tx_gas_used_max, receipt.gas_used);
  return receipt;
}

Result<void> BlockExecutor::pay_rewards(const OldBlock& block) {
  if (block.header.withdrawals) {
    for (const Withdrawal& withdrawal : *block.header.withdrawals) {
      U256 amount = withdrawal.amount_gwei;
      CHECK(multiply_by(amount, kWeiPerGwei));
      TRY(evm_.credit(withdrawal.address, amount));
    }
  }
  if (block.rules.block_reward.is_zero()) return {};
  const Address beneficiary = block.rules.beneficiary.value_or(block.proposer);
  for (const ImportedBlockInfo& uncle : block.uncles) {
    const std::uint64_t reward = block.rules.block_reward.limbs[0];  // Only ethash has uncles, and its reward fits.
    TRY(evm_.credit(uncle.beneficiary, reward / 8 * (8 + uncle.number - block.header.number)));
    TRY(evm_.credit(beneficiary, reward / 32));
  }
  return evm_.credit(beneficiary, block.rules.block_reward);
}

Result<ExecutedBlock> BlockExecutor::execute(OldBlock& block, Totals& totals, bool has_system_calls) {
  static const Address kBeaconRoots = *fixed_from_hex<Address::kSize>("000F3df6D732807Ef1319fB7B8bB8522d0Beac02");
  static const Address kBlockHashes = *fixed_from_hex<Address::kSize>("0000F90827F1C53a10cb7A02335B175320002935");
  const ImportedBlockInfo& header = block.header;
  const bool is_prague = has_system_calls && block.rules.fork >= Fork::prague;
  TRY(evm_.start_block(header, block.rules, block.proposer));
  if (has_system_calls && header.parent_beacon_root)
    TRY(run_system_call(kBeaconRoots, *header.parent_beacon_root));       // EIP-4788
  if (is_prague) TRY(run_system_call(kBlockHashes, header.parent_hash));  // EIP-2935

  ExecutedBlock executed;
  std::vector<const Transaction*> transactions;
  block.stored.receipts.clear();
  block.stored.receipts.reserve(block.stored.transactions.size());
  for (const Transaction& tx : block.stored.transactions) {
    Receipt receipt = TRY(run_transaction(block, tx, totals));
    executed.gas_used += receipt.gas_used;
    receipt.cumulative_gas_used = executed.gas_used;
    block.stored.receipts.push_back(std::move(receipt));
    transactions.push_back(&tx);
  }
  TRY(pay_rewards(block));
  if (is_prague)  // EIP-7002 and EIP-7251
    for (const Address& contract : config_.request_contracts) TRY(run_system_call(contract, {}));
  const Consensus consensus = block.rules.consensus;
  totals.unsealed_blocks += consensus == Consensus::ethash || consensus == Consensus::proof_of_stake ? 1 : 0;

  const Messages leaves = commitment::receipt_leaves(transactions, block.stored.receipts, executed.bloom);
  executed.receipts_root = commitment::list_root(Suite::standard, leaves);
  executed.diff = state_.diff();
  executed.state_root = TRY(writer_.state_root_after(executed.diff));
  return executed;
}

Result<std::vector<Address>> BlockExecutor::read_validator_contract(const Address& contract,
                                                                    const ImportedBlockInfo& header,
                                                                    const Rules& rules) {
  TRY(evm_.start_block(header, rules, header.beneficiary));
  const auto outcome = TRY(evm_.call(contract, Bytes{0xb7, 0xab, 0x4d, 0xb5}, true));
  // The ABI encoding of address[]: an offset, the count and one word for each address.
  const std::size_t words = outcome.output.size() / Hash::kSize;
  const auto word = [&](std::size_t index) { return outcome.output.subspan(index * Hash::kSize, Hash::kSize); };
  if (!outcome.succeeded || words < 2 || U256::from_be(word(0)) != Hash::kSize || U256::from_be(word(1)) > words - 2)
    return fail(Code::bad_signature, "getValidators() of the validator contract {} does not return a list of addresses",
                to_hex0x(contract));
  std::vector<Address> validators(U256::from_be(word(1)).limbs[0]);
  for (std::size_t i = 0; i < validators.size(); ++i) validators[i] = Address::of(word(2 + i).last(Address::kSize));
  return validators;
}

Result<void> compare_with_header(const ChainConfig& config, const OldBlock& block, const ExecutedBlock& executed) {
  const auto differs = [&](std::string_view field, const std::string& in_header, const std::string& computed,
                           std::string_view keys) {
    return mismatch(
        Code::execution_failed, field, in_header, computed,
        fmt::format("It applied {}'s rules for {} and {}. Probably {} in the genesis file differs from what "
                    "the chain's nodes use, or `init` needs --client",
                    name_of(config.client), name_of(block.rules.consensus), name_of(block.rules.fork), keys));
  };
  const ImportedBlockInfo& header = block.header;
  constexpr std::string_view kExecutionKeys = "a fork or the code size limit";
  if (header.gas_used != executed.gas_used)
    return differs("gasUsed", std::to_string(header.gas_used), std::to_string(executed.gas_used), kExecutionKeys);
  if (header.receipts_root != executed.receipts_root)
    return differs("receiptsRoot", to_hex0x(header.receipts_root), to_hex0x(executed.receipts_root), kExecutionKeys);
  if (header.bloom != executed.bloom)
    return differs("logsBloom", to_hex0x(header.bloom), to_hex0x(executed.bloom), kExecutionKeys);
  if (header.state_root != executed.state_root)
    return differs("stateRoot", to_hex0x(header.state_root), to_hex0x(executed.state_root),
                   "the block reward, the beneficiary or a fork");
  return {};
}

}  // namespace hanse::replay
