// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/live_copy.hpp"

#include <rocksdb/db.h>
#include <rocksdb/metadata.h>

#include <filesystem>
#include <fstream>
#include <limits>
#include <vector>

#include "os/directories.hpp"
#include "storage/kv/rocksdb/encryption/encrypted_files.hpp"

namespace hanse::kv {
namespace {

namespace fs = std::filesystem;

// Prevents RocksDB from deleting files during its lifetime.
class KeepFiles {
 public:
  explicit KeepFiles(rocksdb::DB& db) : db_(db), status_(db.DisableFileDeletions()) {}
  ~KeepFiles() {
    if (status_.ok()) static_cast<void>(db_.EnableFileDeletions(false));
  }
  KeepFiles(const KeepFiles&) = delete;
  const rocksdb::Status& status() const { return status_; }

 private:
  rocksdb::DB& db_;
  const rocksdb::Status status_;
};

Result<void> copy_beginning(const fs::path& from, const fs::path& to, std::uint64_t size) {
  std::ifstream in(from, std::ios::binary);
  std::ofstream out(to, std::ios::binary);
  std::vector<char> piece(1u << 20);
  for (std::uint64_t left = size; left > 0 && in && out;) {
    in.read(piece.data(), static_cast<std::streamsize>(std::min<std::uint64_t>(left, piece.size())));
    if (in.gcount() == 0) break;
    out.write(piece.data(), in.gcount());
    left -= static_cast<std::uint64_t>(in.gcount());
    if (left == 0) return out.flush() ? Result<void>() : fail(Code::io, "cannot write {}", to.string());
  }
  if (size == 0 && out) return {};
  return fail(Code::io, "cannot copy {} to {}", from.string(), to.string());
}

Result<void> copy(const rocksdb::LiveFileStorageInfo& file, const fs::path& folder) {
  const fs::path from = fs::path(file.directory) / file.relative_filename, to = folder / file.relative_filename;
  if (!file.replacement_contents.empty()) {
    std::ofstream out(to, std::ios::binary);
    if (out << file.replacement_contents << std::flush) return {};
    return fail(Code::io, "cannot write {}", to.string());
  }
  if (file.file_type != rocksdb::kTableFile) return copy_beginning(from, to, file.size);
  std::error_code error;
  fs::create_hard_link(from, to, error);
  if (!error) return {};
  return copy_beginning(from, to, file.size);  // a file system without links
}

Result<void> copy(const rocksdb::LiveFileStorageInfo& file, const fs::path& folder, EncryptedFiles& encrypted) {
  const std::string from = fs::path(file.directory) / file.relative_filename, to = folder / file.relative_filename;
  if (!file.replacement_contents.empty())
    return result_of(rocksdb::WriteStringToFile(&encrypted, file.replacement_contents, to, false));
  std::error_code error;
  if (file.file_type == rocksdb::kTableFile)
    fs::create_hard_link(from + kEncryptedSuffix, to + kEncryptedSuffix, error);
  if (file.file_type == rocksdb::kTableFile && !error) return {};
  return encrypted.copy_beginning(from, to, file.size);
}

}  // namespace

Result<void> copy_live_files(rocksdb::DB& db, EncryptedFiles* encrypted, const std::string& folder) {
  const auto paused = encrypted ? encrypted->pause_rotation() : std::unique_lock<std::mutex>();
  const KeepFiles kept(db);
  std::vector<rocksdb::LiveFileStorageInfo> files;
  rocksdb::LiveFilesStorageInfoOptions options;
  options.wal_size_for_flush = std::numeric_limits<std::uint64_t>::max();  // what is in no table yet is in the log
  rocksdb::Status status = kept.status();
  if (status.ok()) status = db.GetLiveFilesStorageInfo(options, &files);
  if (!status.ok()) return fail(Code::io, "cannot copy {}: {}", db.GetName(), status.ToString());
  TRY(make_directories(folder));
  Result<void> copied;
  for (const rocksdb::LiveFileStorageInfo& file : files)
    if (copied) copied = encrypted ? copy(file, folder, *encrypted) : copy(file, folder);
  if (copied && encrypted) copied = encrypted->copy_keys(folder);
  std::error_code ignored;
  if (!copied) fs::remove_all(folder, ignored);
  return copied;
}

}  // namespace hanse::kv
