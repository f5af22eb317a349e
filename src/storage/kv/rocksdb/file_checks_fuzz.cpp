// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <rocksdb/env.h>
#include <xxhash.h>

#include <fstream>

#include "base/fuzz_target.hpp"
#include "base/temporary_folder.hpp"
#include "codec/protobuf.hpp"
#include "storage/kv/rocksdb/log_check.hpp"
#include "storage/kv/rocksdb/table_check.hpp"

namespace hanse::kv {
namespace {

// Appends an uncompressed block with a valid checksum.
void append_table_block(std::string& table, std::string_view block) {
  const auto checksum = static_cast<std::uint32_t>(XXH3_64bits(block.data(), block.size()));
  table.append(block).push_back('\0');
  table.append(reinterpret_cast<const char*>(&checksum), sizeof checksum);
}

// Returns a table whose first block has one byte, and whose metaindex block is `index`.
std::string table_with_index(std::string_view index) {
  std::string table;
  append_table_block(table, "p");
  std::string footer = "\4";  // XXH3
  protobuf::append_varint(footer, table.size());
  protobuf::append_varint(footer, index.size());
  footer.resize(41);
  append_table_block(table, index);
  return table + footer + std::string("\x05\0\0\0\xf7\xcf\xf4\x85\xb7\x41\xe2\x88", 12);
}

void check_table_content(std::string_view content) {
  static const TemporaryFolder directory("table-fuzz");
  const std::string path = directory.path() / "000001.sst";
  std::ofstream(path, std::ios::binary) << content;
  const auto checked = check_table(*rocksdb::Env::Default(), path);
  CHECK(checked || checked.error().code == Code::corrupt);
}

// A log that is truncated after its last complete record is intact.
void check_log_content(std::string_view content) {
  LogEnd end;
  const auto damage = check_log(content, end);
  CHECK(end.whole <= content.size());
  CHECK(!damage || damage->at == end.whole);
  LogEnd truncated;
  CHECK(!check_log(content.substr(0, end.whole), truncated));
  CHECK(truncated.whole == end.whole && !truncated.zeros);
}

// The input serves as a log, as a table and as a table's metaindex, which a mutated table's checksum would shield.
FUZZ_TARGET(rocksdb_file, .fixed = 4U << 20) {
  check_log_content(as_text(input));
  check_table_content(as_text(input));
  check_table_content(table_with_index(as_text(input)));
}

}  // namespace
}  // namespace hanse::kv
