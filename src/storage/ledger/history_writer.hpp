// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the ledger of a group with imported history, block by block, while an importer replays the old chain. The
// importer's database is the future ledger, so finish() takes a time that depends neither on the length of the chain
// nor on the size of the state. Each block is one batch, so a crash leaves the database at a block boundary. It is a
// valid ledger only after finish(). One thread calls the writer; any thread may read a view.
//
// Until then, an account that exists but is empty, such as before EIP-161, is stored as empty_account(). That gives it
// Ethereum's leaf. No other account may have the hash of empty code: an account without code has no code hash.
#pragma once

#include "protocol/ethereum/imported_block.hpp"
#include "storage/ledger/ledger_view.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::ledger {

inline state::Account empty_account() { return {.code_hash = hash_of_nothing(Suite::standard)}; }

// The last block that was added.
struct ImportProgress {
  BlockNumber number = 0;
  Hash ethereum_hash, header_hash, state_root;
  TimeMs time_ms = 0;
  std::uint64_t transaction_count = 0;
  Bytes importer_data;  // As given to add().
  std::uint64_t failed_transaction_count = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.ethereum_hash), field(3, self.header_hash), field(4, self.state_root);
    field(5, self.time_ms), field(6, self.transaction_count), field(7, self.importer_data);
    field(8, self.failed_transaction_count);
  }
};

// Adds the entries of an imported block whose receipts are complete, except for its state.
void add_imported_rows(kv::WriteBatch& batch, const BlockHeader& header, const Hash& hash,
                       std::span<const Transaction> transactions, std::span<const Receipt> receipts);

class HistoryWriter {
 public:
  // Opens an empty database, or one that an earlier writer left. Fails with refused if it is a ledger.
  static Result<std::unique_ptr<HistoryWriter>> open(std::unique_ptr<kv::KvStore> store, std::size_t trie_bytes_max);

  const std::optional<ImportProgress>& progress() const { return progress_; }  // Unset until block 0 is added.
  // The state after the last block, as a StateReader, and all blocks so far. Ignore its config() and genesis_number().
  // Each add() makes a new view.
  const std::shared_ptr<const LedgerView>& view() const { return view_; }
  // Returns the keys of an account's slots after the last block, in ascending order.
  Result<std::vector<Hash>> slots_of(const Address& address) const;

  // Returns the root that the state would have after `diff`, which applies to view() and needs no previous values. It
  // changes nothing, so it can be called after each transaction. add() reuses the last result if its diff is equal.
  Result<Hash> state_root_after(const state::StateDiff& diff);
  // Writes the next block, starting with block 0, together with `importer_data`. Fails with malformed if the block's
  // number, parent hash or state root does not fit, and then changes nothing. After any other error, open it again.
  Result<void> add(ImportedBlock block, const state::StateDiff& diff, BytesView importer_data = {});
  Result<void> flush();  // Makes all blocks durable.
  // Also saves the tries, which makes the next open() fast. Call it before closing.
  Result<void> settle();
  // Calls settle(), and copies the database to a new directory on the same file system, using hard links.
  Result<void> copy_to(const std::string& folder);

  Result<std::vector<Address>> empty_accounts() const;  // Returns those that finish() would drop, in order.
  // Returns the section [import] with which `genesis` continues from the last block. It ignores genesis.imported.
  Result<ImportedHistory> history_for(const Genesis& genesis) const;
  // Drops the empty accounts, adds the committee, and writes the genesis block. Call it on a copy, because no block can
  // be added afterwards. Fails with wrong_genesis unless genesis.imported is history_for(genesis) and the genesis is no
  // older than the last block. The caller must drop its views to close the database.
  Result<void> finish(const Genesis& genesis);

 private:
  HistoryWriter(std::unique_ptr<kv::KvStore> store, std::size_t trie_bytes_max);
  Result<void> load();
  Result<void> write(const kv::WriteBatch& batch, bool sync);
  void publish();
  Result<void> check_follows(const BlockHeader& header, const state::StateDiff& diff);
  Result<std::vector<Address>> once_empty_accounts() const;
  Result<state::StateDiff> genesis_diff(const Genesis& genesis) const;

  const std::shared_ptr<kv::KvStore> store_;  // Views share it.
  const std::shared_ptr<LatestRows> latest_;  // The same.
  const std::shared_ptr<const GroupConfig> config_;
  TrieRows tries_;
  std::optional<Head> genesis_;  // Set by finish().
  std::optional<ImportProgress> progress_;
  std::shared_ptr<const LedgerView> view_;
  state::StateDiff next_diff_;  // The last argument of state_root_after(), and its result.
  commitment::TrieDiffPtr next_tries_;
};

}  // namespace hanse::ledger
