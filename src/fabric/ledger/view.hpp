// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel's ledger as of one block. A view never changes; any thread may read it, each through a reader of its own.
#pragma once
#include <deque>
#include <functional>
#include <memory>

#include "fabric/ledger/rows.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

struct LedgerView {
  // Takes a snapshot. Copies the list of indexes from `same_indexes` unless that is null. Errors: io, corrupt.
  static Result<std::shared_ptr<const LedgerView>> of(std::shared_ptr<kv::KvStore> store,
                                                      const LedgerView* same_indexes = nullptr);

  std::shared_ptr<kv::KvStore> store;  // Shared with the committer, which a view may outlive.
  std::unique_ptr<kv::Snapshot> rows;
  LedgerHead head;
  std::uint64_t first_block = 0;  // The first block that is or will be stored. Not 0 after joining by snapshot.
  std::vector<Index> indexes;
};

using ViewPtr = std::shared_ptr<const LedgerView>;  // All readers at this height share ownership.

// The configuration that applies at a view's height.
struct StoredConfig {
  std::string channel_id;
  std::string envelope;  // A ConfigEnvelope, with the bytes that its block has.
};
Result<StoredConfig> read_stored_config(const LedgerView& view);  // Errors: io, corrupt.

// Reads a view. A read that fails looks like an absent entry, so callers must check status() before using any result.
class RowReader {
 public:
  using Visit = std::function<bool(std::string_view key, std::string_view value)>;

  explicit RowReader(const kv::Snapshot& rows) : rows_(rows) {}
  explicit RowReader(const LedgerView& view) : rows_(*view.rows) {}

  std::optional<std::string> bytes(std::string_view key);
  // Visits the entries in [first, last) in key order, until `visit` returns false.
  void scan(std::string_view first, std::string_view last, const Visit& visit);
  void scan(const std::string& prefix, const Visit& visit) { scan(prefix, end_of(prefix), visit); }

  template <class T>
  T decoded(std::string_view value) {
    auto row = decode<T>(value);
    if (!row && status_) status_ = fail(Code::corrupt, "the channel database has a corrupt entry");
    return row ? std::move(*row) : T();
  }

  template <class T>
  std::optional<T> row(std::string_view key) {
    const auto value = bytes(key);
    return value ? std::optional(decoded<T>(*value)) : std::nullopt;
  }

  std::optional<StateRow> state(const StateKey& key) {
    return row<StateRow>(row_key(RowTag::state, key.scope, key.key));
  }
  std::optional<TxLocation> find_tx(std::string_view tx_id) {
    return row<TxLocation>(row_key(RowTag::tx_location, tx_id));
  }
  std::optional<std::string> block(std::uint64_t number);
  std::optional<BlockOutcome> outcome(std::uint64_t number) {
    return row<BlockOutcome>(row_key(RowTag::outcome, number));
  }
  std::optional<KeyWrite> private_write(const PrivateRef& ref);  // Finds a committed or transient private write.

  const Result<void>& status() const { return status_; }

 private:
  friend class RowCursor;

  const kv::Snapshot& rows_;
  Result<void> status_;
};

// Reads ranges of entries lazily, in either direction. It holds no database iterator between calls, and reads ahead in
// batches that grow with the number of entries taken. Errors go to the reader, which must outlive it.
class RowCursor {
 public:
  struct Range {
    std::string first, end;
  };
  using Row = std::pair<std::string, std::string>;

  // The ranges must be ascending and disjoint, and their keys must have one tag.
  RowCursor(RowReader& reader, std::vector<Range> ranges, bool is_descending = false);
  std::optional<Row> next();

 private:
  void read_batch();

  RowReader& reader_;
  std::vector<Range> ranges_;  // What is left to read. The last range comes next.
  const bool is_descending_;
  std::deque<Row> rows_;
  std::size_t batch_size_ = 32;
};

}  // namespace hanse::fabric
