// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/summarize.hpp"

#include <algorithm>

#include "base/plant.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/permissions/sender_rules.hpp"
#include "protocol/fees.hpp"
#include "protocol/limits.hpp"
#include "protocol/rotation.hpp"
#include "protocol/transactions/any_sender.hpp"
#include "storage/state/payment_records.hpp"

namespace hanse::node {
namespace {

// A delegation (EIP-7702) is code that does not make its account a contract.
Result<bool> is_contract(const state::Account& account, const ledger::LedgerView& view) {
  constexpr std::uint8_t kDelegation[] = {0xef, 0x01, 0x00};
  if (!account.code_hash) return false;
  const auto code = TRY(view.get(state::code_key(*account.code_hash)));
  return code && !code->empty() && !(code->size() == 23 && equal(BytesView(*code).first(3), kDelegation));
}

// This node may be a block behind the claimant, so the claim of any candidate counts. Execution has the exact rule.
bool may_be_seat_claim(const GroupConfig& config, const Transaction& tx) {
  if (!config.rotation || tx.to != kWorkingSealerManager || tx.kind != TransactionKind::native) return false;
  return std::ranges::any_of(sealers_and_candidates(config),
                             [&](const Sealer& one) { return address_of(config.suite, one.node) == tx.sender; });
}

// Checks what execution checks before a transaction starts, apart from the nonce.
Result<void> check_sender(const Transaction& tx, const state::Account& account, const ledger::LedgerView& view,
                          TimeMs now_ms, TxSummary& summary) {
  const GroupConfig& config = view.config();
  summary.is_fee_exempt = may_be_seat_claim(config, tx);
  if (summary.is_fee_exempt) return {};
  if (precompiled::is_governance_call(config, tx))
    summary.is_fee_exempt = TRY(precompiled::is_fee_exempt(config, tx, view));
  if (account.is_restricted) {
    const precompiled::Moment next{view.head().number + 1, std::max(view.head().time_ms, now_ms) / 1000};
    summary.rejection = TRY(precompiled::sender_rejection(tx.sender, next, view));
  }
  if (!summary.rejection && tx.kind == TransactionKind::native && usable_gas_limit(config, tx) < intrinsic_gas(tx))
    summary.rejection = Code::intrinsic_gas_too_low;
  if (summary.rejection || summary.is_fee_exempt) return {};
  summary.rejection = price_rejection(config, effective_gas_price(config, tx));
  summary.balance_too_low = !can_pay(config, tx, account.balance);
  return {};
}

std::uint64_t saturated(const U256& value) { return value.fits_u64() ? value.limbs[0] : ~std::uint64_t{0}; }

// Only the sender could cause a collision, so the hash need not be cryptographic.
std::uint64_t call_key_of(const Transaction& tx) {
  const auto hash = [](BytesView bytes) { return std::hash<std::string_view>()(as_text(bytes)); };
  return (hash(tx.input) * 31 + (tx.to ? hash(*tx.to) : 0)) * 31 + hash(tx.value.to_be());
}

// Returns the gas that the pool sets aside in a block, and of the sender's balance. Where clients declare limits far
// above what they use, each transaction would fill a block. While gas is free, it therefore gets an equal share, as a
// native one does, and execution postpones those that do not fit.
std::uint64_t reserved_gas(const GroupConfig& config, const Transaction& tx) {
  if (tx.gas_limit > adjusted_limit(config, kDeclaredGasLimitKey)) return tx.gas_limit;
  const std::uint64_t gas = std::min(tx.gas_limit, config.tx_gas_limit);
  return config.gas_price.is_zero() ? std::min(gas, config.block_gas_limit / config.tx_count_limit) : gas;
}

Result<TxSummary> summary_of(const Transaction& tx, const std::optional<Bytes>& row, const ledger::LedgerView& view,
                             TimeMs now_ms) {
  TxSummary summary;
  summary.hash = tx.identity;
  summary.sender = tx.sender;
  summary.kind = tx.kind;
  summary.nonce = tx.nonce;
  summary.fee_cap = saturated(tx.gas_price);
  summary.tip = tx.kind == TransactionKind::native || tx.type < 2 ? summary.fee_cap : saturated(tx.max_priority_fee);
  if (tx.kind == TransactionKind::native) summary.nonce_key = ledger::nonce_key_of(view.config().suite, tx.nonce_text);
  if (tx.has_identity_v2) summary.hash_key = tx.hash;
  summary.call_key = call_key_of(tx);
  summary.is_cancellation = is_cancellation(tx);
  const auto tag = effective_payment_tag(view.config().features, tx);
  if (tag) summary.payment_key = read_be<std::uint64_t>(tag->key.bytes.data());
  summary.block_limit = tx.block_limit;
  summary.gas_limit = reserved_gas(view.config(), tx);
  summary.size = static_cast<std::uint32_t>(tx.encoded.size());
  summary.read_at = view.head().number;
  state::Account account;
  if (row) {
    auto stored = tars::decode<state::Account>(*row);
    if (!stored) return fail(Code::corrupt, "ledger: cannot decode an account: {}", stored.error().text);
    account = std::move(*stored);
  }
  summary.account_nonce = account.nonce;
  summary.balance = account.balance;
  summary.value = tx.value;
  TRY(check_sender(tx, account, view, now_ms, summary));
  // The first transaction may have spent the balance. Its duplicate moves nothing, and must not stall later nonces.
  if (tag && !tx.value.is_zero() && TRY(state::find_payment(view, tx.sender, tag->key))) {
    summary.value = {};
    summary.balance_too_low = false;
  }
  const auto contract = TRY(is_contract(account, view));
  summary.sender_is_contract = contract && !view.config().features.has(kAnySender);
  return summary;
}

}  // namespace

Result<std::vector<TxSummary>> summarize(std::span<const Transaction* const> transactions,
                                         const ledger::LedgerView& view, TimeMs now_ms) {
  std::vector<Bytes> keys;
  keys.reserve(transactions.size());
  for (const Transaction* tx : transactions) keys.push_back(to_bytes(state::account_key(tx->sender)));
  const auto accounts = TRY(view.get_all(keys));
  std::vector<TxSummary> summaries;
  std::vector<ledger::LedgerView::Sought> sought;
  summaries.reserve(transactions.size()), sought.reserve(transactions.size());
  for (std::size_t i = 0; i < transactions.size(); ++i) {
    const Transaction& tx = *transactions[i];
    auto summary = TRY(summary_of(tx, accounts[i], view, now_ms));
    sought.push_back({tx.hash, tx.kind == TransactionKind::web3 && tx.nonce >= summary.account_nonce});
    summaries.push_back(std::move(summary));
  }
  const auto have_run = TRY(view.have_run(sought));
  for (std::size_t i = 0; i < summaries.size(); ++i)
    summaries[i].in_ledger = have_run[i] && !PLANTED(restart_forgets_run);
  return summaries;
}

}  // namespace hanse::node
