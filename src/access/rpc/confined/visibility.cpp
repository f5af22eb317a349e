// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/confined/visibility.hpp"

#include <algorithm>

#include "codec/rlp.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::rpc::confined {
namespace {

constexpr std::size_t kPlaceholderTopics = 5;  // One more than a contract can emit.

bool names_account(const auth::Confinement& confinement, const Hash& topic) {
  const bool is_address = FixedBytes<Hash::kSize - Address::kSize>::of(topic).is_zero();
  return is_address && owns(confinement, Address::of(BytesView(topic).last(Address::kSize)));
}

// Returns HeaderExtra::imported without the withdrawals, and with zeros in place of the bloom and the roots.
Bytes redacted_import(const ImportedBlockInfo& old, const Hash& transactions_root) {
  constexpr int kStateRoot = 3, kTransactionsRoot = 4, kBloom = 6, kWithdrawalsRoot = 16;
  Bytes fields;
  rlp::Reader in(old.header_rlp);
  in.enter_list();
  for (int index = 0; in.more(); ++index) {
    Bytes field = to_bytes(in.read_bytes());
    if ((index >= kStateRoot && index <= kBloom) || index == kWithdrawalsRoot) std::ranges::fill(field, 0);
    rlp::put_bytes(fields, index == kTransactionsRoot ? BytesView(transactions_root) : BytesView(field));
  }
  Bytes uncles, items, block;
  for (const Bytes& uncle : old.uncles) append(uncles, uncle);
  rlp::put_list(items, fields);
  rlp::put_list(items, uncles);
  if (old.withdrawals) rlp::put_list_head(items, 0);
  rlp::put_list(block, items);
  return block;
}

}  // namespace

bool owns(const auth::Confinement& confinement, const Address& account) {
  return !account.is_zero() && std::ranges::find(confinement.accounts, account) != confinement.accounts.end();
}

std::vector<Hash> account_topics(const auth::Confinement& confinement) {
  std::vector<Hash> topics;
  for (const Address& account : confinement.accounts)
    if (!account.is_zero()) topics.push_back(U256::from_be(account).to_be());
  return topics;
}

bool is_visible(const auth::Confinement& confinement, const LogEntry& log) {
  return std::ranges::any_of(log.topics, [&](const Hash& topic) { return names_account(confinement, topic); });
}

bool is_visible(const auth::Confinement& confinement, const Transaction& transaction, bool is_committed) {
  if (owns(confinement, transaction.sender)) return true;
  return is_committed && transaction.to && !transaction.value.is_zero() && owns(confinement, *transaction.to);
}

void redact_receipt(const auth::Confinement& confinement, Receipt& receipt) {
  receipt.output.clear();
  receipt.message.clear();
  receipt.post_state.reset();
  std::vector<LogEntry> shown;
  for (std::size_t i = 0; i < receipt.logs.size(); ++i) {
    LogEntry& log = receipt.logs[i];
    if (!is_visible(confinement, log)) continue;
    shown.resize(i, LogEntry{log.address, std::vector<Hash>(kPlaceholderTopics, log.topics.front()), {}});
    shown.push_back(std::move(log));
  }
  receipt.logs = std::move(shown);
}

bool is_placeholder(const LogEntry& log) { return log.topics.size() == kPlaceholderTopics; }

void redact_header(BlockHeader& header, const Hash& transactions_root) {
  if (header.number == 0 && !is_imported(header)) return;
  HeaderExtra shown{.epoch = tars::decode<HeaderExtra>(header.extra_data).value_or(HeaderExtra()).epoch,
                    .transactions_trie = transactions_root};
  if (const auto head = ethereum_head_of(header)) {
    shown.ethereum_hash = head->hash;
    shown.ethereum_parent = head->parent_hash;
    shown.gas_limit = head->gas_limit;
  }
  if (const auto old = imported_block_of(header)) shown.imported = redacted_import(*old, transactions_root);
  header.transactions_root = transactions_root;
  header.receipts_root = {};
  header.state_root = {};
  header.extra_data = tars::encode(shown);
}

void redact_block(Suite suite, const auth::Confinement& confinement, bool is_committed, port::BlockView& block) {
  std::erase_if(block.transactions, [&](const Transaction& tx) { return !is_visible(confinement, tx, is_committed); });
  block.transaction_hashes.clear();
  for (const Transaction& tx : block.transactions) block.transaction_hashes.push_back(tx.hash);
  block.certificate = {};
  redact_header(block.header, merkle_root(suite, block.transaction_hashes));
}

}  // namespace hanse::rpc::confined
