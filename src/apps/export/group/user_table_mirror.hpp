// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Mirrors the current rows of a group's user tables. The mirror has its own connection and its own cursor, which starts
// at the chain's head. It applies each block's writes from there, and in between reads the existing rows in pages, each
// as of the cursor. A snapshot of any size therefore stays within the node's state history.
//
// Like a Mapper, it is created from the committed State and must be discarded if a commit fails. It is not thread-safe.
#pragma once

#include <limits>
#include <set>

#include "apps/export/group/group_source.hpp"
#include "apps/export/model/batch.hpp"

namespace hanse::exporter {

class ExportClient;

struct UserTableOptions {
  bool is_enabled = false;
  std::set<std::string> names;   // without /tables/; empty selects all
  std::uint64_t generation = 1;  // Each generation has its own destination table and cursor.
};

// Reads `user_tables` and `user_tables_generation` in [tables]. Errors: bad_config.
Result<UserTableOptions> read_user_table_options(ConfigFile& file);

class UserTableMirror {
 public:
  // Returns null if the mirror is disabled, or if the source is an archive, which has no state. Errors: bad_config if a
  // mirrored table is no longer selected, and newer_data.
  static Result<std::unique_ptr<UserTableMirror>> open(const UserTableOptions& options,
                                                       const GroupSourceOptions& source, const State& state);
  static Result<std::unique_ptr<UserTableMirror>> open(const UserTableOptions& options,
                                                       std::unique_ptr<ExportClient> client, const State& state);
  ~UserTableMirror();

  const TablePtr& table() const;
  // Returns the last block whose writes were added to a batch.
  BlockNumber block() const;

  // Adds up to a few megabytes of rows and the new cursor to the batch, or nothing if there is no progress. It does not
  // wait for blocks or set the batch's block range. Returns true once the snapshot is complete and the cursor has
  // reached the chain's head or `last`. An error changes neither the batch nor the mirror. Errors: those of a Source,
  // not_found if the node no longer has the state at the cursor, and wrong_genesis if the chain was replaced.
  Result<bool> advance(Batch& batch, BlockNumber last = std::numeric_limits<BlockNumber>::max());

 private:
  struct Impl;
  explicit UserTableMirror(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::exporter
