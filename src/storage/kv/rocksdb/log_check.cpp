// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/log_check.hpp"

#include <rocksdb/env.h>

#include <algorithm>
#include <cstring>
#include <filesystem>

#include "os/files.hpp"
#include "storage/kv/rocksdb/crc32c.hpp"

namespace hanse::kv {
namespace {

constexpr std::size_t kBlockSize = 32768;
constexpr std::size_t kHeaderSize = 7;        // masked checksum(4), length(2), kind(1), all little-endian
constexpr std::size_t kSectorSize = 512;      // what a disk writes as a whole
constexpr std::uint8_t kKindMax = 4;          // whole, first, middle, last; recycled logs are not used

struct Record {
  std::uint32_t checksum = 0;
  std::size_t length = 0;
  std::uint8_t kind = 0;
};

Record header_at(std::string_view log, std::size_t at) {
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(log.data() + at);
  Record record;
  std::memcpy(&record.checksum, bytes, 4);
  record.length = static_cast<std::size_t>(bytes[4] | bytes[5] << 8);
  record.kind = bytes[6];
  return record;
}

bool all_zero(std::string_view bytes) {
  return std::ranges::all_of(bytes, [](char byte) { return byte == 0; });
}

// The record at `at` has its length on the disk and, from some sector on, not its content.
bool ends_in_zero_sectors(std::string_view log, std::size_t at, std::size_t record_size) {
  const std::size_t sector = (at + kSectorSize) / kSectorSize * kSectorSize;
  for (std::size_t from = sector; from < std::min(at + record_size, log.size()); from += kSectorSize)
    if (all_zero(log.substr(from))) return true;
  return false;
}

// The record at `at` says that it is longer than the file. If its checksum fits a shorter one that is all there, it was
// whole once: the length is what changed.
bool was_whole(std::string_view log, std::size_t at, std::uint32_t checksum) {
  std::uint32_t crc = crc32c(0, log.substr(at + 6, 1));
  for (std::size_t i = at + kHeaderSize;; ++i) {
    if (masked(crc) == checksum) return true;
    if (i == log.size()) return false;
    crc = crc32c(crc, log.substr(i, 1));
  }
}

// Encrypted files tell of damage themselves, with their names.
Result<void> read_whole(rocksdb::Env& env, const std::string& path, std::string& content) {
  const auto read = rocksdb::ReadFileToString(&env, path, &content);
  if (read.IsCorruption()) return fail(Code::corrupt, "{}", read.getState());
  if (!read.ok()) return fail(Code::io, "cannot read {}: {}", path, read.ToString());
  return {};
}

// RocksDB's POSIX file system does not implement Truncate(); only the encrypting and the simulated one do.
Result<void> truncate_log(rocksdb::Env& env, const std::string& path, std::size_t size) {
  const auto failure = [&](const std::string& reason) {
    return fail(Code::io, "cannot truncate the incomplete write that a crash left in {}: {}", path, reason);
  };
  const auto truncated = env.Truncate(path, size);
  if (truncated.ok()) return {};
  if (!truncated.IsNotSupported()) return failure(truncated.ToString());
  std::error_code error;
  std::filesystem::resize_file(path, size, error);
  if (error) return failure(error.message());
  return sync_path(path);
}

Result<void> check_file(rocksdb::Env& env, const std::string& path, bool mend) {
  std::string log;
  TRY(read_whole(env, path, log));
  LogEnd end;
  if (const auto damage = check_log(log, end))
    return fail(Code::corrupt, "{} is damaged at byte {}: {}", path, damage->at, damage->what);
  if (!end.zeros || !mend) return {};
  return truncate_log(env, path, end.whole);
}

// CURRENT is one line that names the MANIFEST in use.
Result<std::string> manifest_of(rocksdb::Env& env, const std::string& folder, const std::vector<std::string>& files) {
  std::string line;
  TRY(read_whole(env, folder + "/CURRENT", line));
  const bool whole = line.starts_with("MANIFEST-") && line.ends_with('\n');
  if (whole) line.pop_back();
  if (!whole || std::ranges::find(files, line) == files.end())
    return fail(Code::corrupt, "{}/CURRENT is damaged: it does not refer to an existing MANIFEST file", folder);
  return folder + "/" + line;
}

}  // namespace

std::optional<LogDamage> check_log(std::string_view log, LogEnd& end) {
  std::size_t at = 0;
  for (end = {}; at < log.size(); end.whole = at) {
    const std::size_t in_block = kBlockSize - at % kBlockSize, left = std::min(in_block, log.size() - at);
    if (in_block < kHeaderSize) {                                   // no record begins there
      at += left;
      continue;
    }
    if (left < kHeaderSize) return std::nullopt;                    // torn in its header
    const Record record = header_at(log, at);
    const std::size_t size = kHeaderSize + record.length;
    if (all_zero(log.substr(at, kHeaderSize))) {
      end.zeros = true;
      return all_zero(log.substr(at)) ? std::nullopt : std::optional(LogDamage{at, "records follow a zero-filled gap"});
    }
    const bool known = record.kind >= 1 && record.kind <= kKindMax && size <= in_block;
    if (known && size > left) {                                     // the file's last block: torn in its content
      if (!was_whole(log, at, record.checksum)) return std::nullopt;
      return LogDamage{at, "invalid record length"};
    }
    if (!known || masked(crc32c(0, log.substr(at + 6, 1 + record.length))) != record.checksum) {
      end.zeros = ends_in_zero_sectors(log, at, std::min(size, in_block));
      if (end.zeros) return std::nullopt;
      return LogDamage{at, known ? "record checksum mismatch" : "invalid record type or size"};
    }
    at += size;
  }
  return std::nullopt;
}

void append_log_record(std::string& log, std::string_view record) {
  constexpr char kWhole = 1, kFirst = 2, kMiddle = 3, kLast = 4;
  for (bool is_first = true; !record.empty(); is_first = false) {
    if (const std::size_t left = kBlockSize - log.size() % kBlockSize; left < kHeaderSize) log.append(left, '\0');
    const std::string_view part = record.substr(0, kBlockSize - log.size() % kBlockSize - kHeaderSize);
    record.remove_prefix(part.size());
    const char kind = record.empty() ? (is_first ? kWhole : kLast) : (is_first ? kFirst : kMiddle);
    const std::uint64_t header = masked(crc32c(crc32c(0, {&kind, 1}), part)) | std::uint64_t{part.size()} << 32 |
                                 static_cast<std::uint64_t>(kind) << 48;
    for (std::size_t i = 0; i < kHeaderSize; ++i) log.push_back(static_cast<char>(header >> (8 * i)));
    log.append(part);
  }
}

Result<void> check_logs(rocksdb::Env& env, const std::string& folder, bool mend) {
  std::vector<std::string> files;
  if (const auto listed = env.GetChildren(folder, &files); !listed.ok())
    return fail(Code::io, "cannot read {}: {}", folder, listed.ToString());
  // RocksDB asserts that reading this file fails for no other reason than the disk's.
  if (std::string id; std::ranges::find(files, "IDENTITY") != files.end())
    TRY(read_whole(env, folder + "/IDENTITY", id));
  if (std::ranges::find(files, "CURRENT") == files.end()) return {};
  const auto manifest = TRY(manifest_of(env, folder, files));
  TRY(check_file(env, manifest, mend));
  for (const std::string& file : files)
    if (file.ends_with(".log")) TRY(check_file(env, folder + "/" + file, mend));
  return {};
}

void remove_empty_logs(rocksdb::Env& env, const std::string& folder) {
  std::vector<std::string> logs;
  if (!env.GetChildren(folder, &logs).ok()) return;
  std::erase_if(logs, [](const std::string& file) { return !file.ends_with(".log"); });
  if (logs.empty()) return;
  logs.erase(std::ranges::max_element(logs, {}, [](const std::string& log) { return std::pair(log.size(), log); }));
  for (const std::string& log : logs)
    if (std::uint64_t size = 0; env.GetFileSize(folder + "/" + log, &size).ok() && size == 0)
      static_cast<void>(env.DeleteFile(folder + "/" + log));
}

}  // namespace hanse::kv
