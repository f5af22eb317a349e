// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The latest write batches of all databases, from which a returning standby catches up
// (docs/internals/decisions/standby-catch-up.md). Both processes keep one, because either may be the next primary.
//
// For each database, the log has every batch after some number. Batches without replicated entries are left out, so
// the numbers have gaps. Trie checkpoints are left out too, except a group's first. It is not thread-safe.
#pragma once

#include <deque>
#include <map>

#include "node/failover/messages.hpp"

namespace hanse::failover {

struct RowList {
  std::vector<Row> rows;
  static void fields(auto& self, auto&& field) { field(1, self.rows); }
};

struct LoggedBatch {
  std::uint64_t number = 0;
  std::uint64_t forgotten_below = 0;  // See KvStore::forgotten_below().
  Bytes rows = {};                    // An encoded RowList.

  std::size_t memory_bytes() const { return rows.size() + 128; }
  static void fields(auto& self, auto&& field) {
    field(1, self.number);
    field(2, self.forgotten_below);
    field(3, self.rows);
  }
};

// All batches of one database whose numbers are above `after`.
struct LogTail {
  std::uint64_t after = 0;
  std::vector<LoggedBatch> batches = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.after);
    field(2, self.batches);
  }
};

// The end of a database's log, as a primary stores it when it stops.
struct SavedLog {
  Position last;  // The tail is valid only while the database is at this position.
  LogTail tail;
  static void fields(auto& self, auto&& field) {
    field(1, self.last);
    field(2, self.tail);
  }
};

std::optional<SavedLog> decode_saved_log(BytesView bytes);  // Returns nothing if it, or any batch, is malformed.

class CatchUpLog {
 public:
  struct Entry {
    std::string database;
    LoggedBatch batch;
  };

  explicit CatchUpLog(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  void restart(const std::string& database, LogTail tail);  // Replaces the database's batches. Indexes become invalid.
  void add(const std::string& database, LoggedBatch batch);
  void trim();  // Drops the oldest batches until the rest fit.
  // Returns the database's batches after `after`, or as many of the latest as fit.
  LogTail tail_of(const std::string& database, std::uint64_t after, std::size_t bytes_max) const;
  // Returns why this log cannot bring the standby to the primary's state, or nothing if it can.
  std::optional<std::string> find_obstacle(const Lineage& primary, const Holdings& standby) const;

  // Entries are in the order of their writes. add() and trim() do not change an entry's index.
  std::uint64_t first_index() const { return first_index_; }
  std::uint64_t end_index() const { return first_index_ + entries_.size(); }
  const Entry& at(std::uint64_t index) const { return entries_.at(index - first_index_); }

 private:
  const std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  std::uint64_t first_index_ = 0;
  std::deque<Entry> entries_;
  std::map<std::string, std::uint64_t> after_;  // See LogTail. Every database must have been restarted once.
};

}  // namespace hanse::failover
