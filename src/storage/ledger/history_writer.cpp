// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/history_writer.hpp"

#include <numeric>

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "storage/ledger/genesis_block.hpp"
#include "storage/ledger/proposed_rows.hpp"
#include "storage/ledger/run_rows.hpp"

namespace hanse::ledger {
namespace {

constexpr std::size_t kImportLatestBytes = 16u << 20;

std::shared_ptr<const GroupConfig> import_config() {
  GroupConfig config;
  config.features.set(Feature::state_trie);
  config.features.set(Feature::ethereum_header);
  return std::make_shared<const GroupConfig>(std::move(config));
}

Bytes empty_account_key(const Address& address) {
  Bytes key = key_of(Tag::empty_account);
  append(key, address);
  return key;
}

// Another account with the hash of empty code would have the right root, but differ from a snapshot's copy of it.
Result<void> note_empty_accounts(kv::WriteBatch& batch, const state::StateDiff& diff) {
  for (const auto& [key, value] : diff) {
    const auto address = state::account_in(key);
    if (!address) break;
    if (!value) continue;
    const auto account = TRY(tars::decode<state::Account>(*value));
    if (account == empty_account()) batch.put(empty_account_key(*address), {});
    else if (account.code_hash == empty_account().code_hash)
      return fail(Code::malformed, "account {} is not empty, but has the hash of empty code", to_hex0x(*address));
  }
  return {};
}

Result<void> collect_slots(const commitment::Trie& tries, const Address& owner, const commitment::Child& child,
                           Bytes nibbles, std::vector<Hash>& slots) {
  if (child.kind == commitment::Child::leaf) slots.push_back(Hash::of(child.key));
  if (child.kind != commitment::Child::branch) return {};
  commitment::Descent descent(tries, owner);
  commitment::Children children;
  TRY(descent.open(child, nibbles, children));
  nibbles.push_back(0);
  for (const commitment::Child& below : children) {
    TRY(collect_slots(tries, owner, below, nibbles, slots));
    ++nibbles.back();
  }
  return {};
}

}  // namespace

void add_imported_rows(kv::WriteBatch& batch, const BlockHeader& header, const Hash& hash,
                       std::span<const Transaction> transactions, std::span<const Receipt> receipts) {
  add_header(batch, hash, header);
  if (header.number == 0) return;
  const Proposal proposal = imported_proposal(header, transactions);
  std::vector<const Transaction*> all;
  all.reserve(transactions.size());
  for (const Transaction& tx : transactions) all.push_back(&tx);
  std::vector<std::uint32_t> run(all.size());
  std::iota(run.begin(), run.end(), 0);
  batch.put(key_of(Tag::proposal, header.number), tars::encode(proposal.head));
  ProposedRows().add(batch, proposal, all);
  batch.append(rows_of({header.number, Suite::standard, all, run, receipts, state::StateDiff()}).rows);
}

HistoryWriter::HistoryWriter(std::unique_ptr<kv::KvStore> store, std::size_t trie_bytes_max)
    : store_(std::move(store)),
      latest_(std::make_shared<LatestRows>(kImportLatestBytes)),
      config_(import_config()),
      tries_(trie_bytes_max) {}

Result<std::unique_ptr<HistoryWriter>> HistoryWriter::open(std::unique_ptr<kv::KvStore> store,
                                                           std::size_t trie_bytes_max) {
  std::unique_ptr<HistoryWriter> writer(new HistoryWriter(std::move(store), trie_bytes_max));
  TRY(writer->load());
  return writer;
}

Result<void> HistoryWriter::load() {
  if (TRY(store_->get(key_of(Tag::head))))
    return fail(Code::refused, "the database is a group's ledger, so no blocks can be imported into it");
  if (const auto row = TRY(store_->get(key_of(Tag::import_progress)))) {
    auto progress = tars::decode<ImportProgress>(*row);
    if (!progress) return fail(Code::corrupt, "cannot decode the import's progress: {}", progress.error().text);
    progress_ = std::move(*progress);
  }
  publish();
  TRY(tries_.restore(*view_));
  publish();
  return {};
}

void HistoryWriter::publish() {
  tries_.written();
  Head head{.number = -1};
  if (progress_)
    head = {.number = progress_->number,
            .header = progress_->header_hash,
            .time_ms = progress_->time_ms,
            .transaction_count = progress_->transaction_count,
            .failed_transaction_count = progress_->failed_transaction_count,
            .ethereum_hash = progress_->ethereum_hash};
  head = genesis_.value_or(head);
  view_ =
      std::make_shared<const LedgerView>(store_, head, config_, head.number, latest_,
                                         LedgerView::Kept{0, tries_.root(), tries_.cache(), tries_.cache()->version()});
}

Result<void> HistoryWriter::write(const kv::WriteBatch& batch, bool sync) {
  TRY(store_->write(batch, sync));
  publish();
  return {};
}

// The trie's leaves contain their keys, and a scan of the flat state would have to sort the write buffer.
Result<std::vector<Hash>> HistoryWriter::slots_of(const Address& address) const {
  std::vector<Hash> slots;
  const auto tries = view_->tries();
  if (!tries) return slots;
  const Hash root = TRY(commitment::storage_root(*tries, address));
  commitment::Descent descent(*tries, address);
  TRY(collect_slots(*tries, address, TRY(descent.top(root)), {}, slots));
  std::ranges::sort(slots);
  return slots;
}

Result<Hash> HistoryWriter::state_root_after(const state::StateDiff& diff) {
  if (next_tries_ && diff == next_diff_) return next_tries_->root;
  next_tries_.reset();
  next_tries_ = TRY(commit_after(*view_, {}, diff));
  next_diff_ = diff;
  return next_tries_->root;
}

Result<void> HistoryWriter::check_follows(const BlockHeader& header, const state::StateDiff& diff) {
  const BlockNumber expected = view_->head().number + 1;
  if (header.number != expected)
    return fail(Code::malformed, "expected block {}, but got block {}", expected, header.number);
  if (progress_ && ethereum_head_of(header).value_or(EthereumHead()).parent_hash != progress_->ethereum_hash)
    return fail(Code::malformed, "the parent hash of block {} is not the hash of block {}", expected, expected - 1);
  const Hash root = TRY(state_root_after(diff));
  if (root == header.state_root) return {};
  return fail(Code::malformed, "block {} has the state root {}, but its state gives {}", expected,
              to_hex0x(header.state_root), to_hex0x(root));
}

Result<void> HistoryWriter::add(ImportedBlock block, const state::StateDiff& diff, BytesView importer_data) {
  CHECK(!genesis_);
  const Head last = view_->head();
  const Hash skip_hash = progress_ ? TRY(view_->header_hash(skip_target(last.number + 1))) : Hash();
  const auto header = TRY(make_imported_header(block, last.header, skip_hash));
  TRY(check_follows(header, diff));
  kv::WriteBatch batch;
  TRY(note_empty_accounts(batch, diff));
  const auto failed = std::ranges::count_if(block.receipts, [](const Receipt& one) { return one.status != 0; });
  progress_ =
      ImportProgress{.number = header.number,
                     .ethereum_hash = block.ethereum_hash,
                     .header_hash = header_hash(Suite::standard, header),
                     .state_root = header.state_root,
                     .time_ms = header.timestamp_ms,
                     .transaction_count = last.transaction_count + block.receipts.size(),
                     .importer_data = to_bytes(importer_data),
                     .failed_transaction_count = last.failed_transaction_count + static_cast<std::uint64_t>(failed)};
  add_imported_rows(batch, header, progress_->header_hash, block.transactions, block.receipts);
  add_state(batch, diff);
  latest_->change(diff);
  tries_.add(batch, header.number, *std::exchange(next_tries_, nullptr));
  batch.put(key_of(Tag::import_progress), tars::encode(*progress_));
  return write(batch, false);
}

Result<void> HistoryWriter::flush() { return store_->write({}, true); }

Result<void> HistoryWriter::settle() {
  kv::WriteBatch batch;
  if (progress_) tries_.save(batch, view_->head().number);
  TRY(write(batch, true));
  store_->settle();
  return {};
}

Result<void> HistoryWriter::copy_to(const std::string& folder) {
  TRY(settle());
  return store_->copy_to(folder);
}

Result<std::vector<Address>> HistoryWriter::once_empty_accounts() const {
  std::vector<Address> addresses;
  const Bytes end{static_cast<std::uint8_t>(std::to_underlying(Tag::empty_account) + 1)};
  TRY(view_->snapshot().scan(key_of(Tag::empty_account), end, [&](BytesView key, BytesView) {
    if (key.size() == 1 + Address::kSize) addresses.push_back(Address::of(key.subspan(1)));
    return true;
  }));
  return addresses;
}

Result<std::vector<Address>> HistoryWriter::empty_accounts() const {
  const Bytes empty = tars::encode(empty_account());
  const auto candidates = TRY(once_empty_accounts());
  std::vector<Address> addresses;
  for (const Address& address : candidates)
    if (TRY(view_->get(state::account_key(address))) == empty) addresses.push_back(address);
  return addresses;
}

Result<state::StateDiff> HistoryWriter::genesis_diff(const Genesis& genesis) const {
  TRY(check_can_import(genesis));
  if (!progress_) return fail(Code::not_found, "no block has been imported yet");
  const auto addresses = TRY(empty_accounts());
  state::StateDiff dropped;
  for (const Address& address : addresses) dropped.erase(state::account_key(address));
  return state::StateDiff::merged(dropped, make_genesis_block(genesis).diff);
}

Result<ImportedHistory> HistoryWriter::history_for(const Genesis& genesis) const {
  const auto diff = TRY(genesis_diff(genesis));
  const auto tries = TRY(commit_after(*view_, {}, diff));
  return ImportedHistory{progress_->number, progress_->ethereum_hash, progress_->header_hash, tries->root};
}

Result<void> HistoryWriter::finish(const Genesis& genesis) {
  CHECK(!genesis_);
  Genesis expected = genesis;
  expected.imported = TRY(history_for(genesis));
  if (genesis.imported != expected.imported)
    return fail(Code::wrong_genesis, "the genesis does not continue the imported blocks: {}",
                genesis_difference(expected.to_text(), genesis.to_text()));
  if (genesis.timestamp_ms < progress_->time_ms)
    return fail(Code::wrong_genesis, "the genesis has an earlier timestamp than block {}", progress_->number);
  const auto diff = TRY(genesis_diff(genesis));
  const auto tries = TRY(commit_after(*view_, {}, diff));
  const auto once_empty = TRY(once_empty_accounts());
  const GenesisBlock block = make_genesis_block(genesis);
  genesis_ = block.head();
  genesis_->transaction_count = progress_->transaction_count;
  genesis_->failed_transaction_count = progress_->failed_transaction_count;
  kv::WriteBatch batch;
  add_state(batch, diff);
  latest_->change(diff);
  tries_.add(batch, genesis.number(), *tries);
  block.add_rows(batch);
  batch.put(key_of(Tag::head), tars::encode(*genesis_));
  batch.erase(key_of(Tag::import_progress));
  for (const Address& address : once_empty) batch.erase(empty_account_key(address));
  TRY(write(batch, true));
  TRY(settle());
  kv::WriteBatch format;  // It comes last, because a trie checkpoint also sets the version.
  kv::put_format(format, kv::kImportedHistoryFormatVersion);
  return write(format, true);
}

}  // namespace hanse::ledger
