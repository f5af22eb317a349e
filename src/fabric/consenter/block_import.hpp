// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fills an orderer's database with blocks that other consenters ordered, usually Fabric's.
//
// Those blocks have no proposals or certificates, so they are stored verbatim and only Deliver serves them. The last
// one becomes the base: the consensus core starts there, as it otherwise does at the genesis block. The channel must be
// in maintenance mode there, which shows that the previous consenters order no more transactions.
//
// From the first added block until finish(), the database cannot run a consenter, and its votes are erased. An
// interrupted import can be continued. One thread makes all calls, and no consenter may use the store meanwhile.
#pragma once
#include "fabric/consenter/ordered_blocks.hpp"

namespace hanse::fabric {

class BlockImport {
 public:
  // Continues after the store's last block, and writes nothing. Errors: io, corrupt.
  static Result<BlockImport> open(kv::KvStore& store, std::string channel_id);

  std::uint64_t height() const { return config_ ? last_.number + 1 : 0; }
  Hash last_hash() const;
  std::uint64_t last_config() const { return last_.last_config; }
  const ConfigPtr& config() const { return config_; }  // Null while the store has no block.

  // Verifies the next block and writes it without a sync. Block 0 is trusted. Errors: wrong_genesis (the block belongs
  // to another chain), refused (its content or signatures are invalid), bad_config, not_supported, io.
  Result<void> add(const Block& block, SignatureCache& cache);
  // Fails with refused unless the last block can be a base.
  Result<void> check_base() const;
  // Durably makes the last block the base. Errors: those of check_base(), io.
  Result<void> finish(TimeMs now_ms);
  // Removes all blocks, so that the import starts again at block 0.
  Result<void> discard();

 private:
  BlockImport(kv::KvStore& store, std::string channel_id) : store_(&store), channel_id_(std::move(channel_id)) {}

  Result<ConfigPtr> verify(const Block& block, SignatureCache& cache) const;
  Result<void> retire_consenter(kv::WriteBatch& batch) const;

  kv::KvStore* store_;
  std::string channel_id_;
  BlockSeal last_;
  ConfigPtr config_;
  bool is_finished_ = false;  // True if the store can run a consenter.
};

}  // namespace hanse::fabric
