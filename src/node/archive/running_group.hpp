// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ledger of a running group, as its archiver sees it. It reads the ledger's views directly, and reaches the writer
// and the other members through callbacks.
#pragma once

#include "node/archive/archiver.hpp"
#include "node/archive/files.hpp"

namespace hanse::node::archive {

// The messages with which a member fetches old blocks (docs/internals/wire/peers.md §5).
inline constexpr std::uint8_t kOldBlocksRequestKind = 0x42, kOldBlocksResponseKind = 0x43;

Bytes encode_old_blocks_request(BlockNumber last, BlockNumber first = 0);
// Returns the unverified blocks of the response to a request for `last`. Errors: not_found (it has none), bad_encoding.
Result<std::vector<Block>> decode_old_blocks(BytesView message, BlockNumber last);
// Returns the archive's file with that block, if there is one. `folder` may be empty or missing.
Result<std::optional<ListedFile>> find_file_with(const std::string& folder, BlockNumber number);
// Returns the response, which has the blocks from the requested one downwards. It has none if the view lacks that
// block.
Result<Bytes> serve_old_blocks(const ledger::LedgerView& view, BytesView request);

struct GroupRoutes {
  // Writes the batch as GroupHost::write_old_blocks() does, and waits for it.
  std::function<Result<void>(kv::WriteBatch, std::optional<BlockNumber> first_whole, const std::stop_token&)> write;
  // Requests the blocks from `last` downwards from a member, and waits for the response.
  std::function<Result<Bytes>(BlockNumber last, const std::stop_token&)> request;
  std::function<std::vector<Hold>()> holds;
};

class RunningGroup final : public RunningLedger {
 public:
  // `ledger` must outlive this object. `keys_file` is as in ArchiverContext, and `keep_s` as in ArchiveConfig.
  RunningGroup(const ledger::Ledger& ledger, const Genesis& genesis, std::string keys_file, GroupRoutes routes,
               std::int64_t keep_s = 0)
      : ledger_(ledger),
        origin_(genesis),
        keys_file_(std::move(keys_file)),
        routes_(std::move(routes)),
        keep_ms_(keep_s * 1000) {}

  Result<std::optional<LedgerFacts>> inspect() override;
  Result<std::optional<BlockNumber>> archived_before(const std::string& folder, BlockNumber first) override;
  Result<void> archive(const std::string& folder, BlockNumber below, const std::stop_token& stop) override;
  Result<void> backfill(const std::string& folder, const std::stop_token& stop) override;

 private:
  const ledger::Ledger& ledger_;
  const Origin origin_;
  const std::string keys_file_;
  const GroupRoutes routes_;
  const TimeMs keep_ms_;
};

}  // namespace hanse::node::archive
