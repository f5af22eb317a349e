// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fills an empty store with a ledger that begins at a later block: its state, the ends of all epochs, and of the last
// blocks what a member must know to refuse a transaction that has run. The caller has checked all of it. The store is
// a ledger only after finish().
#pragma once

#include "protocol/proof/verifier.hpp"
#include "storage/ledger/rows.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::ledger {

class SnapshotWriter {
 public:
  SnapshotWriter(std::unique_ptr<kv::KvStore> store, Genesis genesis, BlockNumber number, std::size_t trie_bytes_max)
      : store_(std::move(store)), genesis_(std::move(genesis)), number_(number), tries_(trie_bytes_max) {}

  // `next_config` is empty unless the block ends an epoch.
  void add_signed(const proof::ProvenHeader& block, const proof::SignedHeader& signed_header, BytesView next_config);
  // `nonce_keys`: of its native transactions that ran.
  void add_recent(const BlockHeader& header, const Proposal& proposal, BytesView nonce_keys);
  void add_refused(BytesView keys);  // kRefusedBytes each
  Result<void> add_state(const state::StateDiff& rows);
  Result<void> add_marks(std::vector<Address> restricted);  // once all accounts are there
  Result<void> flush();

  // Errors: corrupt where the state does not give `state_root`. `begun_ms`: ledger.hpp.
  Result<std::unique_ptr<kv::KvStore>> finish(const Head& head, const Hash& state_root, TimeMs begun_ms);

 private:
  std::unique_ptr<kv::KvStore> store_;
  const Genesis genesis_;
  const BlockNumber number_;
  TrieRows tries_;
  kv::WriteBatch batch_;
};

}  // namespace hanse::ledger
