// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ledger as of one block: everything read through one view belongs together, whatever is appended meanwhile. Values,
// read from any thread. What must be there and is not, or cannot be read, is corrupt (named); what a client may ask for
// in vain is not_found.
#pragma once

#include <memory>

#include "protocol/genesis.hpp"
#include "protocol/ports/block_requests.hpp"
#include "storage/commitment/node_cache.hpp"
#include "storage/commitment/trie.hpp"
#include "storage/kv/kv_store.hpp"
#include "storage/ledger/latest_rows.hpp"
#include "storage/ledger/rows.hpp"
#include "storage/state/state.hpp"

namespace hanse::ledger {

class LedgerView final : public state::StateReader {
 public:
  struct Kept {
    BlockNumber first_whole;                             // Tag::first_whole
    std::optional<Hash> trie_root;                       // none: the ledger has no tries
    std::shared_ptr<const commitment::NodeCache> nodes;  // shared with the ledger
    commitment::NodeCache::Version nodes_version;
  };

  // `store` is shared: a reader may still hold a view while its group is being stopped.
  // The state can be asked for from block `oldest_state` on.
  LedgerView(std::shared_ptr<const kv::KvStore> store, Head head, std::shared_ptr<const GroupConfig> config,
             BlockNumber oldest_state, std::shared_ptr<LatestRows> latest = std::make_shared<LatestRows>(0),
             Kept kept = {});

  const Head& head() const { return head_; }
  const GroupConfig& config() const { return *config_; }              // of the epoch of head().number + 1
  const std::shared_ptr<const GroupConfig>& shared_config() const { return config_; }

  // The blocks below this number are imported (protocol/ethereum/imported_block.hpp). It is 0 if there are none.
  BlockNumber genesis_number() const { return head_.genesis_number; }
  // Fails with not_supported while the node waits for a snapshot of the imported state. So does each read of the state.
  Result<void> has_state() const;

  struct HashedHeader { BlockHeader header; Hash hash; std::size_t size = 0; };
  Result<HashedHeader> header(BlockNumber number) const;              // not_found
  Result<Hash> header_hash(BlockNumber number) const;                 // not_found
  Result<Hash> web3_hash(BlockNumber number) const;              // not_found; protocol/ethereum/ethereum_header.hpp
  Result<BlockNumber> number_of(const Hash& header_hash) const;  // by either hash; not_found
  Result<ProposalHead> proposal_head(BlockNumber number) const;       // empty for genesis
  Result<Proposal> proposal(BlockNumber number) const;                // the same
  Result<Certificate> certificate(BlockNumber number) const;          // empty up to the genesis
  Result<std::vector<IndexedSignature>> header_signatures(BlockNumber number) const;
  Result<GroupConfig> config_at(BlockNumber number) const;
  Result<std::string> genesis_text() const;

  // Of the transactions that ran, in order: what clients know them by, and what scheduling does.
  Result<std::vector<Hash>> run_hashes(BlockNumber number) const;
  Result<std::vector<Hash>> run_identities(BlockNumber number) const;
  Result<std::optional<Place>> place_of(const Hash& transaction) const;
  // A web3 transaction whose nonce is unused ran only if it was refused. Such are few and found out at once, where a hash
  // that is new has to be looked for among all that ever were.
  struct Sought {
    Hash transaction;
    bool nonce_unused = false;
  };
  Result<std::vector<bool>> have_run(std::span<const Sought> transactions) const;
  Result<StoredTransaction> transaction(const Place& place) const;
  Result<std::vector<StoredTransaction>> transactions(BlockNumber number) const;   // of the payload, in order
  Result<Receipt> receipt(BlockNumber number, std::uint32_t index) const;
  Result<std::vector<Receipt>> receipts(BlockNumber number) const;
  Result<std::vector<Hash>> nonce_keys(BlockNumber number) const;     // of the native ones that ran
  // A decided block as another node receives it.
  Result<CertifiedBlock> certified_block(BlockNumber number) const;

  // log_search.cpp. Errors: too_large where the blocks have more than query.limit logs, or than one answer should hold,
  // or where `has_time` says no more; the text names a range that will do. What one block has is always answered.
  Result<std::vector<port::GetLogs::Entry>> logs(const port::GetLogs& query,
                                                 const std::function<bool()>& has_time = {}) const;

  // Whether the transactions and receipts of that block are here. Errors: not_supported.
  Result<void> keeps_whole(BlockNumber number) const;
  BlockNumber first_whole() const { return kept_.first_whole; }

  // Those after head().number, valid with this view. Their nodes go when the chain has moved on a few blocks.
  std::optional<commitment::Trie> tries() const;
  // The same tries, readable for as long as this view lives. Unset if the chain has already moved on too far.
  std::optional<commitment::Trie> pinned_tries() const;

  // Whether StateAt (state_history.hpp) can answer for that block. Errors: not_found, not_supported.
  Result<void> keeps_state_of(BlockNumber number) const;

  // The state after head().number.
  Result<std::optional<Bytes>> get(BytesView state_key) const override;
  Result<kv::Values> get_all(std::span<const Bytes> state_keys) const override;

  const kv::Snapshot& snapshot() const { return *snapshot_; }

 private:
  std::unexpected<Error> not_kept(BlockNumber number) const;
  std::optional<LatestRows::Value> cached(BytesView state_key) const;
  Result<Bytes> row(Tag tag, BlockNumber number, std::string_view what) const;
  // The values in the rows of a tag that belong to one block, in order, until an error.
  Result<void> each_sized(Tag tag, BlockNumber number, const std::function<Result<void>(BytesView value)>& visit) const;

  std::shared_ptr<const kv::KvStore> store_;
  std::unique_ptr<kv::Snapshot> snapshot_;
  Head head_;
  std::shared_ptr<const GroupConfig> config_;   // the views of an epoch share it
  BlockNumber oldest_state_;
  const std::shared_ptr<LatestRows> latest_;
  const LatestRows::Version version_;           // of the state
  const Kept kept_;
};

}  // namespace hanse::ledger
