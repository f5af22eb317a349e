// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The durable state of a file or webhook sink: a SQLite database of keys and values in named sections. An update costs
// time in proportion to its own size. A writer holds a file lock, which the kernel releases when the process dies.
#pragma once

#include "apps/export/model/sink.hpp"
#include "os/file_descriptor.hpp"
#include "sqlite/database.hpp"

namespace hanse::exporter {

class Manifest {
 public:
  // The changes to each section. An empty value deletes the key.
  using Changes = std::map<std::string, State>;

  // A reader sees a missing manifest as empty. Errors: in_use, io, newer_data, and bad_config if the manifest belongs
  // to another type of sink.
  static Result<Manifest> open(const std::string& directory, std::string_view sink_type, SinkAccess access);

  Result<State> read(std::string_view section);
  // Applies all changes or none, durably. After an error, discard the manifest.
  Result<void> write(const Changes& changes);

  Result<std::uint64_t> revision();
  Result<Checkpoint> checkpoint();
  // Writes `others`, the state changes and `revision` + 1 together.
  Result<void> commit(const State& state_changes, std::uint64_t revision, Changes others = {});
  // Records the definitions of new tables. Fails with bad_config if a known table has another definition.
  Result<void> define_tables(std::span<const TablePtr> tables);
  Result<State> definitions() { return read("tables"); }

 private:
  explicit Manifest(std::string path);
  Result<void> lock(const std::string& directory);
  Result<void> connect(SinkAccess access);
  Result<void> check_format(std::string_view sink_type, SinkAccess access);
  // Runs one statement, and returns the first two columns of its result as keys and values.
  Result<State> execute(const char* sql, std::initializer_list<std::string_view> parameters = {});

  std::string path_;
  FileDescriptor lock_;
  sqlite::Database database_;  // not open if there is nothing to read
};

// Creates the directory and its missing parents, so that they survive a power failure. Errors: io.
Result<void> create_synced_directory(const std::string& path);

}  // namespace hanse::exporter
