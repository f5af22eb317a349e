// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns blocks into rows, without I/O. A mapper is created from the configuration and the committed State, and records
// its progress in each batch's state changes. If a commit fails, the caller discards the mapper.
//
// Parts of the mapping can be at different blocks, for example after an ABI is added. The mapper then asks for the
// earliest block that any part needs, and emits only the rows that are not yet stored.
#pragma once

#include "apps/export/model/batch.hpp"
#include "apps/export/model/source.hpp"

namespace hanse::exporter {

class Mapper {
 public:
  virtual ~Mapper() = default;

  // Returns every table that the configuration produces.
  virtual std::vector<TablePtr> tables() const = 0;
  // Returns the block that add_block() expects next.
  virtual BlockNumber next_block() const = 0;
  // Appends the block's rows. Nothing that a transaction can carry makes it fail.
  virtual void add_block(const SourceBlock& block, Batch& batch) = 0;
  // Records the progress since the last call in the batch's state changes.
  virtual void finish_batch(Batch& batch) = 0;
  // Makes the mapper emit all rows from `block` on, whether they are stored or not, for comparison with a sink. It
  // keeps the table names and the children of factories. The resulting batches must not be committed.
  virtual void replay_from(BlockNumber block) = 0;
};

}  // namespace hanse::exporter
