// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/manifest.hpp"

#include <sqlite3.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>

#include "apps/export/streams/row_text.hpp"
#include "base/check.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"

namespace hanse::exporter {
namespace {

constexpr const char* kManifestFormat = "1";
constexpr int kManifestBusyTimeoutMs = 30'000;

}  // namespace

Manifest::Manifest(std::string path) : path_(std::move(path)) {}

Result<Manifest> Manifest::open(const std::string& directory, std::string_view sink_type, SinkAccess access) {
  Manifest manifest(directory + "/manifest.sqlite");
  if (access == SinkAccess::write) TRY(manifest.lock(directory));
  else if (::access(manifest.path_.c_str(), F_OK) != 0 && errno == ENOENT) return manifest;
  TRY(manifest.connect(access));
  TRY(manifest.check_format(sink_type, access));
  return manifest;
}

Result<void> Manifest::lock(const std::string& directory) {
  TRY(create_synced_directory(directory));
  const std::string path = directory + "/lock";
  lock_ = FileDescriptor::open(path, O_WRONLY | O_CREAT | O_APPEND, 0666);
  if (lock_ && try_lock_file(lock_) == LockStatus::locked) return {};
  if (errno == EWOULDBLOCK) return fail(Code::in_use, "another exporter has locked {}; stop it first", path);
  return fail(Code::io, "cannot lock {}: {}", path, std::strerror(errno));
}

// A reader also opens the file for writing where it may, because SQLite must roll back a killed writer's transaction.
Result<void> Manifest::connect(SinkAccess access) {
  const int flags = SQLITE_OPEN_READWRITE | (access == SinkAccess::write ? SQLITE_OPEN_CREATE : 0);
  const auto make_error = [path = path_](int status, std::string_view message) {
    return fail(status == SQLITE_BUSY ? Code::timeout : Code::io, "cannot access {}: {}", path, message);
  };
  database_ = TRY(sqlite::Database::open(path_, flags, make_error));
  sqlite3_busy_timeout(database_.handle(), kManifestBusyTimeoutMs);
  if (access == SinkAccess::read) {
    if (TRY(execute("SELECT name, type FROM sqlite_master")).empty()) database_ = {};
    return {};
  }
  // A write-ahead log would not work on a network file system.
  TRY(execute("PRAGMA synchronous = EXTRA"));
  TRY(execute("CREATE TABLE IF NOT EXISTS entries (section TEXT, key TEXT, value TEXT, PRIMARY KEY (section, key))"));
  return {};
}

Result<void> Manifest::check_format(std::string_view sink_type, SinkAccess access) {
  State meta = TRY(read("meta"));
  if (meta.empty()) {
    if (access == SinkAccess::read) return {};
    return write({{"meta", {{"format", kManifestFormat}, {"type", std::string(sink_type)}, {"revision", "0"}}}});
  }
  if (meta["format"] != kManifestFormat)
    return fail(Code::newer_data, "{} was written by a later version; upgrade hanse", path_);
  if (meta["type"] != sink_type)
    return fail(Code::bad_config, "{} belongs to a {} export; choose another directory", path_,
                printable(meta["type"]));
  return {};
}

Result<State> Manifest::execute(const char* sql, std::initializer_list<std::string_view> parameters) {
  if (database_.handle() == nullptr) return State{};
  sqlite::Statement statement = TRY(database_.prepare(sql));
  for (const std::string_view text : parameters) statement.bind_text(text);
  State result;
  while (TRY(statement.step())) result.emplace(statement.bytes(0), statement.bytes(1));
  return result;
}

Result<State> Manifest::read(std::string_view section) {
  return execute("SELECT key, value FROM entries WHERE section = ?", {section});
}

Result<void> Manifest::write(const Changes& changes) {
  CHECK(lock_.get() >= 0);
  TRY(execute("BEGIN IMMEDIATE"));
  for (const auto& [section, entries] : changes) {
    for (const auto& [key, value] : entries) {
      if (value.empty()) TRY(execute("DELETE FROM entries WHERE section = ? AND key = ?", {section, key}));
      else TRY(execute("REPLACE INTO entries VALUES (?, ?, ?)", {section, key, value}));
    }
  }
  TRY(execute("COMMIT"));
  return {};
}

Result<std::uint64_t> Manifest::revision() {
  State meta = TRY(read("meta"));
  if (meta.empty()) return 0;
  if (const auto number = parse_int<std::uint64_t>(meta["revision"])) return *number;
  return fail(Code::corrupt, "{} has no valid revision; restore it or export to a new directory", path_);
}

Result<Checkpoint> Manifest::checkpoint() {
  Checkpoint checkpoint;
  TRY(execute("BEGIN"));
  checkpoint.revision = TRY(revision());
  checkpoint.state = TRY(read("state"));
  TRY(execute("COMMIT"));
  return checkpoint;
}

Result<void> Manifest::commit(const State& state_changes, std::uint64_t revision, Changes others) {
  others["state"] = state_changes;
  others["meta"]["revision"] = std::to_string(revision + 1);
  return write(others);
}

Result<void> Manifest::define_tables(std::span<const TablePtr> tables) {
  const State known = TRY(definitions());
  Changes changes;
  for (const TablePtr& table : tables) {
    if (known.contains(table->name)) TRY(check_definition(*table, known.at(table->name)));
    else changes["tables"][table->name] = encode_definition(*table);
  }
  return changes.empty() ? Result<void>() : write(changes);
}

Result<void> create_synced_directory(const std::string& path) {
  std::filesystem::path parent = ".";
  for (const auto& name : std::filesystem::path(path)) {
    std::error_code error;
    if (std::filesystem::create_directory(parent / name, error)) TRY(sync_path(parent));
    if (error) return fail(Code::io, "cannot create {}: {}", path, error.message());
    parent /= name;
  }
  return {};
}

}  // namespace hanse::exporter
