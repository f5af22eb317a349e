// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/scrubber.hpp"

#include <rocksdb/convenience.h>

#include <algorithm>
#include <condition_variable>
#include <random>
#include <tuple>

#include "storage/kv/rocksdb/table_check.hpp"

namespace hanse::kv {
namespace {

std::vector<std::string> live_tables(rocksdb::DB& db) {
  std::vector<rocksdb::LiveFileMetaData> tables;
  db.GetLiveFilesMetaData(&tables);
  std::vector<std::string> paths;
  paths.reserve(tables.size());
  for (const rocksdb::LiveFileMetaData& table : tables) paths.push_back(db.GetName() + "/" + table.relative_filename);
  return paths;
}

rocksdb::Status verify_table(rocksdb::DB& db, const std::string& path) {
  if (const auto end = check_table(*db.GetEnv(), path); !end && end.error().code == Code::corrupt)
    return rocksdb::Status::Corruption(end.error().text);
  return rocksdb::VerifySstFileChecksum(db.GetOptions(), {}, path);
}

}  // namespace

Result<bool> verify_next_table(rocksdb::DB& db, std::uint64_t& position) {
  std::vector<rocksdb::LiveFileMetaData> tables;
  db.GetLiveFilesMetaData(&tables);
  std::erase_if(tables, [&](const auto& table) { return table.file_number <= position; });
  if (tables.empty()) return false;
  const auto next = std::ranges::min_element(tables, {}, &rocksdb::LiveFileMetaData::file_number);
  position = next->file_number;
  const std::string path = db.GetName() + "/" + next->relative_filename;
  const rocksdb::Status status = verify_table(db, path);
  if (status.ok() || !std::ranges::contains(live_tables(db), path)) return true;
  return std::unexpected(Diagnosis(db.GetName()).error_of_read(status));
}

void scrub(const std::stop_token& stop, rocksdb::DB& db, Diagnosis& diagnosis) {
  constexpr int kPauseFactor = 49;
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any stopped;
  const auto pause = [&](auto time) {
    return !stopped.wait_for(lock, stop, time, [&] { return stop.stop_requested(); });
  };
  do {
    std::vector<std::string> paths = live_tables(db);
    std::ranges::shuffle(paths, std::mt19937(std::random_device()()));  // Restarts must not favour the same files.
    for (const std::string& path : paths) {
      const auto start = std::chrono::steady_clock::now();
      const rocksdb::Status status = verify_table(db, path);
      if (!status.ok() && std::ranges::contains(live_tables(db), path))  // A compaction may have deleted it.
        std::ignore = diagnosis.error_of_read(status);
      if (!pause((std::chrono::steady_clock::now() - start) * kPauseFactor)) return;
    }
  } while (pause(std::chrono::days(1)));
}

}  // namespace hanse::kv
