// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Detects a database that was rolled back, without interpreting its entries (docs/internals/pbft/standby.md).
//
// A primary numbers the write batches of each database, and starts a new timeline when it begins to lead. A batch is
// confirmed once it is durable and replicated, so every rightful successor has it. Anyone who has been told a confirmed
// position is therefore a witness against a database whose history lacks that position.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hanse::failover {

struct Timeline {
  std::uint64_t id = 0;  // Random. 0 stands for all terms up to `term`, of which no details are known.
  std::uint64_t term = 0;
  std::uint64_t first = 0;  // The number of its first batch.
  bool operator==(const Timeline&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.id);
    field(2, self.term);
    field(3, self.first);
  }
};

struct WriteCount {
  std::uint64_t written = 0, confirmed = 0;  // The numbers of the last such batches.
  bool operator==(const WriteCount&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.written);
    field(2, self.confirmed);
  }
};

struct History {
  // Oldest first. The first one, and no other, has the ID 0. A standby that is catching up has yet to reach the last.
  std::vector<Timeline> timelines;
  WriteCount count = {};
  bool is_known() const { return timelines.size() > 1; }
  static void fields(auto& self, auto&& field) {
    field(1, self.timelines);
    field(2, self.count);
  }
};

inline constexpr std::uint64_t kEveryTerm = ~std::uint64_t{0};

// Returns the history of a database that is taken to have everything up to and including `term`.
History unknown_history(std::uint64_t term);
// Also forgets the oldest timelines, and those of which the database has no batch.
void begin_timeline(History& history, std::uint64_t id, std::uint64_t term);

// The histories of all databases of a process.
struct Lineage {
  std::uint64_t generation = 0;  // Rises when an operator promotes a process, which voids all earlier reports.
  std::vector<std::pair<std::string, History>> databases = {};  // By group ID or by the name of an attached database.
  const History* find(const std::string& database) const;       // Returns null if there is none.
  static void fields(auto& self, auto&& field) {
    field(1, self.generation);
    field(2, self.databases);
  }
};

struct Position {
  std::string database;
  std::uint64_t timeline = 0, term = 0, batch = 0;
  bool operator==(const Position&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.database);
    field(2, self.timeline);
    field(3, self.term);
    field(4, self.batch);
  }
};

struct ProgressReport {
  std::uint64_t generation = 0;
  std::vector<Position> confirmed = {};
  bool operator==(const ProgressReport&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.generation);
    field(2, self.confirmed);
  }
};

// What the other process, a service or etcd knows of the pair's progress.
struct Testimony {
  std::string witness;  // Its name, for display.
  ProgressReport report;
  static void fields(auto& self, auto&& field) {
    field(1, self.witness);
    field(2, self.report);
  }
};

// Returns the position of the last batch, if it is known. Databases at the same position have the same entries.
std::optional<Position> last_position(const std::string& database, const History& history);
bool has_reached(const History& history, const Position& position);  // False if its timeline has been forgotten.

ProgressReport report_of(const Lineage& lineage);
ProgressReport abridged(ProgressReport report);  // Keeps the first positions, so that it fits a hello or etcd's value.
// Returns a reported position that `own` lacks. Databases that `own` does not have are ignored.
std::optional<Position> find_missing(const Lineage& own, const ProgressReport& report);

enum class Loss : std::uint8_t {
  none,
  unconfirmed,  // At most writes that nobody has relied on, as after a crash. Also if the standby has no history.
  confirmed,
};
// Returns what a standby's database loses when the primary overwrites it.
Loss loss_of(const std::string& database, const Lineage& standby, const Lineage& primary);

}  // namespace hanse::failover
