// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gets the blocks that a damaged ledger lacks, from the node's archive or else from any connected member.
#pragma once

#include <map>

#include "node/archive/running_group.hpp"

namespace hanse::node::repair {

struct BlockSources {
  std::string archive_folder;  // It may be empty.
  std::function<std::vector<NodeId>()> members;
  std::function<Result<Bytes>(const NodeId& member, Bytes request, const std::stop_token& stop)> ask;
};

struct FetchedBlock {
  archive::Block block;
  archive::CheckedBlock checked;
};

class BlockFetcher {
 public:
  // Returns the block's header if it is authentic.
  using CheckHeader = std::function<Result<proof::ProvenHeader>(const archive::Block&)>;

  BlockFetcher(BlockSources sources, std::stop_token stop) : sources_(std::move(sources)), stop_(std::move(stop)) {}

  // Returns the block, with its contents verified against its header. `config` is that of the block's epoch. Rising
  // numbers are fastest. Errors: not_found, if no source has an intact copy.
  Result<FetchedBlock> fetch(BlockNumber number, const GroupConfig& config, const CheckHeader& check_header);
  std::uint64_t count() const { return count_; }

 private:
  Result<void> read_archive(BlockNumber number);
  Result<void> ask(const NodeId& member, BlockNumber first, BlockNumber last);

  const BlockSources sources_;
  const std::stop_token stop_;
  std::map<BlockNumber, archive::Block> received_;
  BlockNumber run_first_ = 0, run_end_ = 0;  // The consecutive blocks that were fetched last.
  NodeId preferred_;                         // The member that responded last.
  std::uint64_t count_ = 0;
};

}  // namespace hanse::node::repair
