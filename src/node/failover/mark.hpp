// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records a database's role in a failover pair, and its history, under keys that are never replicated
// (docs/internals/storage/keys.md). An attached database has only the history.
#pragma once

#include "node/failover/history.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

struct StoreMark {
  enum class State : std::uint8_t { own, copy, incomplete };  // a primary's, a standby's, or half overwritten
  std::uint64_t id = 0;    // Chosen once at random; 0 if the database was never in a pair.
  std::uint64_t term = 0;  // The term of the last primary that wrote to the database.
  State state = State::own;
  std::uint64_t pair = 0;        // That primary's PairRow::pair.
  bool is_founders = false;      // Which process chose `id`. The ID is invalid in the other process's directory.
  std::uint64_t generation = 0;  // See Lineage.
  std::vector<Timeline> timelines = {};
  std::optional<Testimony> objection = {};  // Why the process was last found to be stale.
  static void fields(auto& self, auto&& field) {
    field(1, self.id), field(2, self.term), field(3, self.state), field(4, self.pair), field(5, self.is_founders);
    field(6, self.generation);
    field(7, self.timelines);
    field(8, self.objection);
  }
};

Result<StoreMark> read_mark(const kv::KvStore& store);  // errors: io, corrupt
// Returns unknown_history(term) if the database has none. Errors: io, corrupt.
Result<History> read_history(const kv::KvStore& store, std::uint64_t term);
// Starts a timeline with one batch if a command has changed the database since write_mark() was last called. Neither
// process can then catch up across that change. Call it before any other write. Errors: io, corrupt.
Result<void> record_outside_changes(kv::KvStore& store, std::uint64_t timeline_id);
// Also claims the database (write_claim.hpp), discards a saved log, and makes all earlier writes durable.
Result<void> write_mark(kv::KvStore& store, const StoreMark& mark, const std::optional<WriteCount>& count = {});
void put_write_count(kv::WriteBatch& batch, const WriteCount& count);
// These keep the end of the catch-up log across a restart. The bytes have no meaning here.
Result<void> write_saved_log(kv::KvStore& store, BytesView saved);
Result<std::optional<Bytes>> read_saved_log(const kv::KvStore& store);
Result<void> erase_mark(kv::KvStore& store);  // Also erases the history. The change is durable on return.

}  // namespace hanse::failover
