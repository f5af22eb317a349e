// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A destination of an export. A sink stores a batch's rows and state atomically, and only on top of the revision that
// the caller loaded. That makes the export exactly-once and fences a second exporter.
//
// Calls block, and come from one thread at a time. After any error the caller discards the sink, opens a new one and
// loads the state again, because a commit whose reply was lost may have succeeded. The error's code tells it whether to
// try: `unreachable` and `timeout` are temporary, `in_use` means that another exporter writes here, and the rest need
// an operator. No value in a row may cause an error.
#pragma once

#include <functional>
#include <span>

#include "apps/export/model/batch.hpp"
#include "base/result.hpp"

namespace hanse::exporter {

// A reader creates nothing, takes no lock and fences no exporter.
enum class SinkAccess : std::uint8_t { read, write };

struct Checkpoint {
  std::uint64_t revision = 0;  // the number of commits
  State state;
};

using RowVisitor = std::function<Result<void>(const Rows&)>;

class Sink {
 public:
  virtual ~Sink() = default;

  // Returns the last commit's checkpoint, or an empty one. A writer calls this first.
  virtual Result<Checkpoint> load() = 0;
  // Creates the tables that are missing. Fails with bad_config if an existing table has the name but not the columns.
  virtual Result<void> create_tables(std::span<const TablePtr> tables) = 0;
  // Creates the missing secondary indexes. It is called after the backfill, which they would slow down.
  virtual Result<void> create_indexes(std::span<const TablePtr> /*tables*/) { return {}; }
  // Stores the batch durably as `revision` + 1, or fails with in_use if the sink is not at `revision`.
  virtual Result<void> commit(const Batch& batch, std::uint64_t revision) = 0;
  // Passes the committed rows of these blocks to `visit`, in bounded chunks and in any order. JSON may be reformatted.
  // Errors: not_supported if the sink cannot read this table back, and whatever `visit` returns.
  virtual Result<void> scan(const TablePtr& table, std::int64_t first_block, std::int64_t last_block,
                            const RowVisitor& visit) = 0;
};

}  // namespace hanse::exporter
