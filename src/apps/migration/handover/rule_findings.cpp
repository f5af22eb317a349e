// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include "apps/migration/handover/findings.hpp"
#include "base/hex.hpp"
#include "protocol/limits.hpp"

namespace hanse::handover {
namespace {

using replay::Fork;

// The changes that can affect a contract or an application that already exists.
constexpr std::pair<Fork, std::string_view> kForkChanges[] = {
    {Fork::homestead, "signatures with a high s are rejected"},
    {Fork::tangerine_whistle, "calls and state reads cost more (EIP-150)"},
    {Fork::istanbul, "SLOAD and BALANCE cost more, which can break calls with fixed gas (EIP-1884)"},
    {Fork::berlin, "the first access to an account or slot costs more (EIP-2929)"},
    {Fork::london, "gas refunds are smaller (EIP-3529)"},
    {Fork::shanghai, "init code is limited to twice the code size limit (EIP-3860)"},
    {Fork::cancun, "SELFDESTRUCT no longer deletes an existing contract (EIP-6780)"},
    {Fork::prague,
     "calldata costs up to 40 gas per byte (EIP-7623), and an account can delegate to code, so that "
     "tx.origin == msg.sender no longer excludes contracts (EIP-7702)"},
    {Fork::osaka, "MODEXP costs more, and its operands are limited to 1,024 bytes (EIP-7823, EIP-7883)"},
};

void add_execution_findings(const replay::MigrationStatus& status, const GroupConfig& config, Findings& out) {
  const replay::Totals& totals = status.totals;
  const Fork new_fork = config.features.has(Feature::evm_osaka) ? Fork::osaka : Fork::prague;
  std::vector<std::string_view> changes;
  for (const auto& [fork, change] : kForkChanges)
    if (fork > status.rules.fork && fork <= new_fork) changes.push_back(change);
  if (!changes.empty())
    out.push_back({Severity::warning, "fork",
                   fmt::format("the rules change from {} to {}: {}", name_of(status.rules.fork), name_of(new_fork),
                               fmt::join(changes, "; ")),
                   "estimate gas instead of using fixed limits, and test your applications in a rehearsal"});
  if (totals.destroyed_contracts > 0)
    out.push_back({Severity::warning, "destroyed_contracts",
                   fmt::format("SELFDESTRUCT has deleted {} contract(s), but will no longer delete code or storage",
                               totals.destroyed_contracts),
                   "disable contracts with a flag, and do not deploy again at the same CREATE2 address"});
  if (totals.tx_gas_limit_max > declared_gas_limit(config) || totals.tx_gas_used_max > config.tx_gas_limit)
    out.push_back(
        {Severity::warning, "gas_limit",
         fmt::format("transactions have asked for up to {} gas and used up to {}, but the new group will reject "
                     "more than {} and stop at {}",
                     totals.tx_gas_limit_max, totals.tx_gas_used_max, declared_gas_limit(config), config.tx_gas_limit),
         "raise declared_gas_limit, or gas_limit and block_gas_limit, in the new genesis"});
  if (status.rules.fork >= Fork::osaka)
    out.push_back({Severity::warning, "gas_cap",
                   fmt::format("the EIP-7825 cap of 16777216 gas is replaced by the limit {}", config.tx_gas_limit),
                   "lower the setting tx_gas_limit after the move if you rely on the cap"});
  if (const std::size_t limit = code_size_limit(config, TransactionKind::web3); status.rules.code_size_max > limit)
    out.push_back(
        {Severity::warning, "code_size_limit",
         fmt::format("the old chain accepts larger contracts than the new group, whose limit is {} bytes", limit),
         "split new contracts that are larger; existing ones keep running"});
  if (totals.unprotected_transactions > 0)
    out.push_back({Severity::warning, "unprotected_transactions",
                   fmt::format("the chain has {} transaction(s) without a chain ID, and Hanse accepts no new ones",
                               totals.unprotected_transactions),
                   "give the chain ID to each client that signs transactions"});
  if (totals.blob_transactions > 0)
    out.push_back(
        {Severity::warning, "blobs",
         fmt::format("the chain has {} blob transaction(s), and Hanse accepts no new ones", totals.blob_transactions),
         "send the data as calldata"});
}

void add_fee_findings(const replay::MigrationStatus& status, const GroupConfig& config, Findings& out) {
  if (status.totals.priced_transactions > 0 || !config.gas_price.is_zero())
    out.push_back(
        {Severity::warning, "gas_price",
         fmt::format("{} transaction(s) had a gas price; the new group's price is {} wei",
                     status.totals.priced_transactions, config.gas_price.to_decimal()),
         "set gas_price in the new genesis to charge for gas; with 0, no transaction pays, whatever it offers"});
  if (const U256 base_fee = status.header.base_fee.value_or(U256()); !base_fee.is_zero())
    out.push_back({Severity::warning, "base_fee",
                   fmt::format("the base fee of {} wei becomes 0, so no fee is burnt", base_fee.to_decimal()),
                   "check applications that compute their fees from baseFeePerGas"});
  if (!status.rules.block_reward.is_zero())
    out.push_back({Severity::warning, "block_reward",
                   fmt::format("the block reward of {} wei ends", status.rules.block_reward.to_decimal()),
                   "create coins by proposal if you need more; see docs/develop/transactions.md#create-coins"});
  if (status.rules.beneficiary)
    out.push_back({Severity::warning, "beneficiary",
                   fmt::format("fees go to each block's proposer instead of {}", to_hex0x(*status.rules.beneficiary)),
                   "transfer them from the accounts of the node keys"});
}

void add_consensus_findings(const replay::ChainConfig& chain, const replay::MigrationStatus& status, Findings& out) {
  if (status.validators.empty())
    out.push_back(
        {Severity::blocker, "no_validators",
         fmt::format("a {} chain has no validators who could sign the manifest", name_of(status.rules.consensus)),
         "only Clique, IBFT and QBFT chains can move"});
  if (replaces_validators_next(chain, status))
    out.push_back({Severity::blocker, "validators_replaced",
                   fmt::format("the genesis file replaces the validators right after block {}", status.last_block),
                   "choose a later last block, which the new validators have sealed"});
  if (chain.chain_id == 0 || chain.chain_id > kWeb3ChainIdMax)
    out.push_back({Severity::blocker, "chain_id",
                   fmt::format("the chain ID {} is not between 1 and {}", chain.chain_id, kWeb3ChainIdMax),
                   "give the old chain a chainId in that range"});
  if (status.rules.block_period_s > 0)
    out.push_back(
        {Severity::warning, "block_period",
         fmt::format("the old chain has a block every {} s; Hanse makes none while idle, and many per second "
                     "under load, which can share a timestamp",
                     status.rules.block_period_s),
         "measure deadlines in seconds, and wait for one confirmation, or create the chain with --empty-blocks"});
  if (status.rules.uses_validator_contract)
    out.push_back(
        {Severity::warning, "validator_contract",
         fmt::format("the contract {} will no longer choose the validators", to_hex0x(status.rules.validator_contract)),
         "change members by proposal; see docs/operate/governance.md"});
  constexpr auto kLast = std::numeric_limits<std::uint64_t>::max();
  if (const std::string key = chain.rules_at(kLast, kLast).unsupported_key; !key.empty())
    out.push_back({Severity::warning, "unsupported_fork",
                   fmt::format("the genesis file schedules {}, whose blocks cannot be imported", key),
                   "move before that fork, or postpone it"});
}

}  // namespace

bool replaces_validators_next(const replay::ChainConfig& chain, const replay::MigrationStatus& status) {
  const auto number = static_cast<std::uint64_t>(status.last_block) + 1;
  const replay::Rules next = chain.rules_at(number, status.header.timestamp);
  const bool keeps_contract =
      status.rules.uses_validator_contract && status.rules.validator_contract == next.validator_contract;
  return next.uses_validator_contract ? !keeps_contract : chain.validator_sets.contains(number);
}

Findings find_rule_differences(const replay::ChainConfig& chain, const replay::MigrationStatus& status,
                               const GroupConfig& config) {
  Findings findings;
  add_consensus_findings(chain, status, findings);
  add_execution_findings(status, config, findings);
  add_fee_findings(status, config, findings);
  if (status.totals.private_transactions > 0)
    findings.push_back(
        {Severity::warning, "private_transactions",
         fmt::format("the chain has {} private transaction(s); their markers move, but their payloads and "
                     "all private contracts are left behind",
                     status.totals.private_transactions),
         "keep the old nodes as an archive, and deploy private contracts again in separate groups"});
  findings.push_back(
      {Severity::warning, "node_settings",
       "account and node allowlists, plugins and authentication are in the old nodes' own settings, which do not move",
       "recreate them as an access policy; see docs/operate/access-control.md"});
  return findings;
}

}  // namespace hanse::handover
