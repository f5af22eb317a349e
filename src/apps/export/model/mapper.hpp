// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns blocks into rows, without I/O. A mapper is created from the configuration and the committed State, and records
// its progress in each batch's state changes. If a commit fails, the caller discards the mapper.
//
// Parts of the mapping can be at different blocks, for example after an ABI is added. The mapper then asks for the
// earliest block that any part needs, and emits only the rows that are not yet stored.
#pragma once

#include <set>
#include <span>

#include "apps/export/model/batch.hpp"
#include "apps/export/model/source.hpp"

namespace hanse::exporter {

// Where the stored rows of a replayed block may rightly differ, because they depend on the source or on an earlier
// configuration or release.
struct Tolerance {
  Batch optional_rows;                   // Each may or may not be stored.
  std::set<std::string> unknown_tables;  // The source cannot supply this block's rows.
};

class Mapper {
 public:
  virtual ~Mapper() = default;

  // Returns every table that the configuration produces.
  virtual std::vector<TablePtr> tables() const = 0;
  // Returns the block that add_block() expects next.
  virtual BlockNumber next_block() const = 0;
  // Does the part of the mapping that can fail. It must succeed before each call to add_block(). `blocks` starts with
  // next_block(); the mapper may work ahead on the others, but fails only because of the first. Errors: bad_config.
  virtual Result<void> prepare(std::span<const SourceBlock> /*blocks*/) { return {}; }
  // Appends the block's rows. Nothing that a transaction can carry makes it fail.
  virtual void add_block(const SourceBlock& block, Batch& batch) = 0;
  // Records the progress since the last call in the batch's state changes.
  virtual void finish_batch(Batch& batch) = 0;
  // Makes the mapper emit all rows from `block` on, whether they are stored or not, for comparison with a sink. It
  // keeps the table names and the children of factories. The resulting batches must not be committed.
  // They include the rows that were kept from earlier configurations, possibly in tables that tables() omits.
  virtual void replay_from(BlockNumber block) = 0;
  // Returns the tolerance for the block that was replayed last.
  virtual Tolerance take_tolerance() { return {}; }
  // Returns the first block from which any configuration has stored rows, if the mapper records that.
  virtual std::optional<BlockNumber> first_stored_block() const { return std::nullopt; }
  // Returns what the blocks from next_block() on must include.
  virtual ReadExtras extras() const { return {}; }
  // Returns the contract's other tables, configured or not, whose events have the same topic.
  virtual std::vector<TablePtr> other_versions(const Table& /*table*/) const { return {}; }
};

}  // namespace hanse::exporter
