// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/block_body.hpp"

#include "computing/precompiled/permissions/sender_rules.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/created_address.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "protocol/status.hpp"
#include "storage/commitment/list_trie.hpp"

namespace hanse::light {
namespace {

Transaction leaf_fields_only(Transaction tx) {
  if (tx.kind == TransactionKind::web3) return tx;
  return {.kind = tx.kind,
          .hash = tx.hash,
          .sender = tx.sender,
          .to = tx.to,
          .value = tx.value,
          .input = std::move(tx.input)};
}

// Mirrors the executor's pricing. A transaction rejected before execution uses no gas and has no price.
U256 price_paid(const GroupConfig& config, const Transaction& tx, const Receipt& receipt) {
  if (config.gas_price.is_zero() || receipt.gas_used == 0) return {};
  if (precompiled::is_governance_call(config, tx)) return {};  // not proven: it depends on the committee
  return tx.type < 2 ? tx.gas_price : std::min(tx.gas_price, tx.max_priority_fee);
}

// EIP-1559. An older transaction's fee cap and tip are both its price.
U256 old_price_paid(const ImportedBlockInfo& old, const Transaction& tx) {
  U256 price = tx.max_priority_fee;
  return add_to(price, old.base_fee.value_or(U256())) ? std::min(price, tx.gas_price) : tx.gas_price;
}

}  // namespace

Result<Transaction> decode_either_kind(Suite suite, BytesView encoded) {
  auto web3 = decode_transaction(suite, TransactionKind::web3, encoded);
  return web3 ? web3 : decode_transaction(suite, TransactionKind::native, encoded);
}

Receipt receipt_of(proof::ProvenReceipt proven) {
  return {.status = number_of(proven.succeeded ? TransactionStatus::none : TransactionStatus::unknown),
          .cumulative_gas_used = proven.cumulative_gas_used,
          .logs = std::move(proven.logs)};
}

Result<Body> check_body(const Block& block, Body claimed) {
  const BlockNumber number = block.header.number;
  const auto wrong = [&](std::string_view what) {
    return fail(Code::bad_encoding, "the {} do not match the header of block {}", what, number);
  };
  if (claimed.transactions.size() != claimed.receipts.size()) return wrong("receipts");
  std::vector<const Transaction*> ran;
  ran.reserve(claimed.transactions.size());
  for (Transaction& tx : claimed.transactions) ran.push_back(&(tx = leaf_fields_only(std::move(tx))));
  const Suite suite = block.config.suite;
  if (commitment::list_root(suite, commitment::transaction_leaves(ran)) != block.extra.transactions_trie)
    return wrong("transactions");
  Bloom bloom;
  if (commitment::list_root(suite, commitment::receipt_leaves(ran, claimed.receipts, bloom)) !=
      block.extra.receipts_trie)
    return wrong("receipts");
  if (const auto head = ethereum_head_of(block.header);
      head && !block.old_chain_id && ethereum_hash(block.header, *head, bloom, mix_hash_of(block.header)) != head->hash)
    return wrong("fields");
  complete_receipts(block, claimed);
  return claimed;
}

void complete_receipts(const Block& block, Body& body) {
  std::uint64_t gas_before = 0;
  std::uint32_t logs_before = 0;
  const auto old = imported_block_of(block.header);
  for (std::uint32_t index = 0; index < body.receipts.size(); ++index) {
    const Transaction& tx = body.transactions[index];
    Receipt& receipt = body.receipts[index];
    receipt.block_number = block.header.number;
    receipt.transaction_index = index;
    receipt.gas_used = receipt.cumulative_gas_used - std::exchange(gas_before, receipt.cumulative_gas_used);
    receipt.first_log_index = logs_before;
    logs_before += static_cast<std::uint32_t>(receipt.logs.size());
    receipt.effective_gas_price = old ? old_price_paid(*old, tx) : price_paid(block.config, tx, receipt);
    if (tx.to || receipt.status != 0) continue;
    // The address of a Liquid deployment follows from its path, which is not in the transaction's leaf.
    const bool may_have_path = tx.kind == TransactionKind::native && block.config.features.has(Feature::wasm);
    if (may_have_path && decode_liquid_deployment(tx.input)) continue;
    // That of a 2.x deployment follows from the sender's nonce, which is in the state.
    if (tx.kind == TransactionKind::native && block.config.features.has(Feature::fisco2_addresses)) continue;
    const Suite suite = block.config.suite;
    receipt.contract_address = tx.kind == TransactionKind::web3 ? created_address(suite, tx.sender, tx.nonce)
                                                                : created_address(suite, tx.sender, tx.hash, tx.input);
  }
}

bool is_price_proven(const Block& block, const Transaction& tx) {
  if (block.old_chain_id || block.config.gas_price.is_zero()) return true;
  return tx.kind == TransactionKind::web3 && !precompiled::is_governance_call(block.config, tx);
}

}  // namespace hanse::light
