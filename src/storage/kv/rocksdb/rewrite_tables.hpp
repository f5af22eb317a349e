// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The only safe way to call RocksDB's CompactFiles(). If that function cannot sync the MANIFEST, it deletes its output,
// although the MANIFEST may refer to it. File deletions are therefore disabled during the call. Such an error breaks
// the database, and deletions then stay disabled until it is opened again.
#pragma once

#include <rocksdb/db.h>

#include <functional>
#include <optional>

namespace hanse::kv {

struct TableRewrite {
  rocksdb::ColumnFamilyHandle* family = nullptr;
  std::vector<std::string> tables;
  int output_level = 0;
  std::uint64_t output_file_bytes_max = UINT64_MAX;
};

// Rewrites the SST files on the caller's thread. Returns the paths of the new files, or nothing if it fails.
// `is_intact` is called after a failure, and returns false if the database is broken.
inline std::optional<std::vector<std::string>> rewrite_tables(rocksdb::DB& db, const TableRewrite& rewrite,
                                                              const std::function<bool()>& is_intact) {
  rocksdb::CompactionOptions options;
  options.compression = rocksdb::kDisableCompressionOption;  // This selects the family's own compression.
  options.output_file_size_limit = rewrite.output_file_bytes_max;
  if (!db.DisableFileDeletions().ok()) return std::nullopt;
  std::vector<std::string> outputs;
  const bool is_rewritten =
      db.CompactFiles(options, rewrite.family, rewrite.tables, rewrite.output_level, -1, &outputs).ok();
  if (is_rewritten || is_intact()) static_cast<void>(db.EnableFileDeletions(false));
  if (!is_rewritten) return std::nullopt;
  return outputs;
}

}  // namespace hanse::kv
