// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/diagnosis.hpp"

namespace hanse::kv {
namespace {

// RocksDB forces the text matches in this file: its Status has no code or subcode for these cases.

// What RocksDB says of a lock that this process or another one holds; the path may hold any words.
bool is_held_lock(const std::string& text) {
  const auto says = [&](std::string_view words) { return text.starts_with(fmt::format("IO error: {}", words)); };
  return text.find("/LOCK: ") != text.npos && (says("While lock file: ") || says("lock hold by current process"));
}

// RocksDB calls a table corrupt that it cannot reach, whatever the reason.
bool is_out_of_reach(const std::string& text) {
  return text.find("Can't access") != text.npos && text.find("No such file") == text.npos;
}

}  // namespace

// "IO error: While pread offset 0 len 53: PATH: Input/output error"
bool is_unreadable_sector(const rocksdb::Status& status) {
  constexpr std::string_view kBegin = "IO error: ";
  const std::string text = status.ToString();
  return status.IsIOError() && text.ends_with("Input/output error") &&
         std::string_view(text).substr(0, text.find(": ", kBegin.size())).find("read") != text.npos;
}

std::string Diagnosis::text_of(const rocksdb::Status& status) const {
  const bool full = status.IsIOError() && status.subcode() == rocksdb::Status::kNoSpace;
  return fmt::format("{}: {}{}", folder_, status.ToString(), full ? ": free some disk space" : "");
}

Error Diagnosis::error_of(const rocksdb::Status& status) {
  if (is_held_lock(status.ToString()))
    return {Code::in_use,
            fmt::format("{} is in use by another process; stop that process first ({})", folder_, status.ToString())};
  if (!status.IsCorruption() || is_out_of_reach(status.ToString())) return {Code::io, text_of(status)};
  const std::string cause = warnings_->naming_a_file();
  return note_damage(cause.empty() ? text_of(status) : text_of(status) + "; " + cause);
}

Error Diagnosis::error_of_read(const rocksdb::Status& status) {
  return status.IsPathNotFound() || is_unreadable_sector(status) ? note_damage(text_of(status)) : error_of(status);
}

Error Diagnosis::failed_write(const rocksdb::Status& status) {
  const std::lock_guard lock(mutex_);
  if (!failed_write_) failed_write_ = Error{Code::io, text_of(status)};
  return *failed_write_;
}

// A compaction reads what is stored; an error without severity is one after which RocksDB tries it again. What a flush
// writes is in the log too: if its table is bad, the next opening makes another.
void Diagnosis::note_own_work(rocksdb::BackgroundErrorReason work, const rocksdb::Status& status) {
  const bool is_compaction = work == rocksdb::BackgroundErrorReason::kCompaction;
  if (is_compaction && status.severity() == rocksdb::Status::kNoError) return;
  if (!is_compaction || error_of_read(status).code != Code::corrupt) static_cast<void>(failed_write(status));
}

Error Diagnosis::note_damage(std::string text) {
  Error error{Code::corrupt, std::move(text)};
  const std::lock_guard lock(mutex_);
  if (!damage_) damage_ = error;
  if (const std::size_t end = error.text.find(".sst"); end != std::string::npos) {
    const std::size_t first = error.text.find_last_not_of("0123456789", end - 1) + 1;
    damaged_files_.insert(error.text.substr(first, end - first) + ".sst");
  }
  return error;
}

bool Diagnosis::is_damaged(const std::string& file_name) const {
  const std::lock_guard lock(mutex_);
  return damaged_files_.contains(file_name);
}

std::optional<Error> Diagnosis::failed_write() const {
  const std::lock_guard lock(mutex_);
  return failed_write_;
}

std::optional<Error> Diagnosis::broken() const {
  const std::lock_guard lock(mutex_);
  return damage_ ? damage_ : failed_write_;
}

}  // namespace hanse::kv
