// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An orderer's store for one channel: decided blocks, and the records of its core (docs/internals/storage/fabric.md).
// The envelopes of a proposal are written once, when it is first voted for, and become the block's if it is decided.
//
// One thread makes all calls, and any other may sync the store. Errors: io, corrupt.
#pragma once
#include <functional>
#include <set>

#include "fabric/consenter/cut_block.hpp"
#include "fabric/consenter/expiring_collections.hpp"
#include "fabric/consenter/first_store.hpp"
#include "scheduling/group/events.hpp"
#include "storage/ledger/consensus_log.hpp"

namespace hanse::fabric {

struct OrderedBlock {
  Proposal proposal;
  Certificate certificate;
  BlockSeal seal;
  std::vector<std::uint32_t> left_out;
  std::string signatures;
  std::vector<std::uint32_t> deferred;

  // Returns the hashes of the proposal's envelopes that were not deferred.
  std::vector<Hash> settled() const;
  static void fields(auto& self, auto&& field) {
    field(1, self.proposal), field(2, self.certificate), field(3, self.seal), field(4, self.left_out),
        field(5, self.signatures), field(6, self.deferred);
  }
};

using ProposalKey = std::pair<BlockNumber, Hash>;  // A proposal's number and payload hash.
using EnvelopeList = std::vector<EnvelopeBytes>;

inline ProposalKey key_of(const Proposal& proposal) { return {proposal.head.number, proposal.head.payload_hash}; }

// The last block that the current consenters did not order themselves (block_import.hpp). Both fields are zero if that
// is the genesis block.
struct ChannelBase {
  std::uint64_t number = 0;
  Hash hash;
  auto operator<=>(const ChannelBase&) const = default;
};

class OrderedBlocks {
 public:
  // The state from which a consenter starts.
  struct Loaded {
    group::Restored restored;
    ConfigPtr config;
    BlockSeal head;
    Hash chain_id;  // The hash of the base, or of the genesis block.
    std::map<ProposalKey, EnvelopeList> proposed;
    std::vector<BlockSeal> voted_for;
    StoreId store_id = 0;
    KnownStores stores;
  };
  // The newest block and the configuration that follows it.
  struct Tip {
    BlockSeal seal;
    ConfigPtr config;
  };

  // Initialises an empty store with the genesis block. has_begun() tells whether that has been done.
  static Result<void> begin(kv::KvStore& store, const Block& genesis, TimeMs now_ms);
  static Result<bool> has_begun(const kv::KvStore& store);
  static Result<bool> has_import(const kv::KvStore& store);  // The import need not be finished.

  explicit OrderedBlocks(kv::KvStore& store) : store_(store) {}
  // Reads the store. Call it before the functions below.
  Result<Loaded> load();
  // Like load(), for a caller that only reads blocks. It also works during an import. Returns nothing for a store
  // without blocks.
  Result<std::optional<Tip>> load_tip();

  const ChannelBase& base() const { return base_; }
  bool has_records() const { return log_.next_position() > 1; }

  // These three write without a sync.
  Result<void> save(const KnownStores& stores);
  Result<void> add_record(const group::Persist& persist, const BlockSeal& seal, const EnvelopeList& envelopes);
  Result<void> add_block(const OrderedBlock& block, const EnvelopeList& envelopes);

  // Returns true unless all blocks below `height` are known to define no private data that expires.
  bool may_have_expiring_data(std::uint64_t height) const { return !expiry_.excludes_expiry(height); }
  // Searches some of the blocks that add_block() has not seen. At one that it cannot read, it fails with not_found
  // once, and then does nothing until serve_from() is called.
  Result<void> continue_expiry_search(std::uint64_t height);

  // Returns the block as an encoded Fabric Block.
  Result<std::string> block(std::uint64_t number) const;
  // Returns the decoded block. The envelopes are read from the store unless `find_cached` returns them.
  Result<Block> opened_block(std::uint64_t number,
                             const std::function<std::optional<EnvelopeList>(const Proposal&)>& find_cached = {}) const;
  // Returns the block in the form that a consenter fetches to catch up.
  Result<CertifiedBlock> certified(BlockNumber number) const;
  // Returns what the consenters decided for a block above the base, without its envelopes.
  Result<OrderedBlock> ordered(BlockNumber number) const;

  // The functions below archive and restore envelopes (archived_blocks.cpp). Reading an archived block fails with
  // not_found. Block 0, configuration blocks and imported blocks stay available.
  BlockNumber first_block() const { return first_block_; }
  // Returns true if `bytes` encode this ledger's block, which may have been archived.
  Result<bool> is_own_block(std::uint64_t number, const std::string& bytes) const;
  // Must be called for each block before discard_below() passes it.
  Result<void> prepare_discard(BlockNumber number);
  Result<void> discard_below(BlockNumber number);
  // Stores a block for which is_own_block() holds. Blocks are served again once serve_from() has passed them.
  Result<void> restore_block(BlockNumber number, const std::string& bytes);
  Result<void> serve_from(BlockNumber number);

 private:
  Result<std::vector<std::string>> envelopes(const ProposalKey& key) const;
  Result<std::optional<std::string>> unordered_block(std::uint64_t number) const;
  Result<void> write(kv::WriteBatch& batch);
  void add_envelopes(kv::WriteBatch& batch, const ProposalKey& key, const EnvelopeList& envelopes);
  Result<void> load_records(Loaded& loaded);

  kv::KvStore& store_;
  std::string channel_id_;
  ChannelBase base_;
  bool has_import_ = false;
  TimeMs begun_ms_ = 0;
  BlockNumber first_block_ = 0;
  ExpirySearch expiry_;
  bool is_search_blocked_ = false;
  ledger::ConsensusLog log_;
  std::set<ProposalKey> undecided_;  // The undecided proposals whose envelopes have been written.
};

}  // namespace hanse::fabric
