// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/table_check.hpp"

#include <rocksdb/env.h>
#include <xxhash.h>

#include <algorithm>
#include <cstring>

#include "storage/kv/rocksdb/diagnosis.hpp"

namespace hanse::kv {
namespace {

constexpr std::string_view kAside = ".damaged";
constexpr std::size_t kFooterSize = 53;          // checksum kind(1), handles and padding(40), version(4), magic(8)
constexpr std::size_t kTrailerSize = 5;          // of a block: compression(1), checksum(4)
constexpr std::size_t kBlockSizeMax = 64u << 20;
constexpr std::string_view kEnding("\x05\0\0\0\xf7\xcf\xf4\x85\xb7\x41\xe2\x88", 12);   // version 5, magic
constexpr std::uint8_t kXxh3 = 4;  // what we write; tables of earlier versions may have another kind

// Of a block and its kind of compression: the kind is mixed in after the hash.
std::uint32_t checksum(std::string_view block) {
  const auto hash = static_cast<std::uint32_t>(XXH3_64bits(block.data(), block.size() - 1));
  return hash ^ static_cast<std::uint8_t>(block.back()) * 0x6b9083d9u;
}

struct Handle { std::uint64_t offset = 0, size = 0; };

std::optional<std::uint64_t> take_varint(std::string_view& from) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 64 && !from.empty(); shift += 7) {
    const auto byte = static_cast<std::uint8_t>(from.front());
    from.remove_prefix(1);
    value |= std::uint64_t{byte & 0x7fu} << shift;
    if (byte < 0x80) return value;
  }
  return std::nullopt;
}

std::optional<Handle> take_handle(std::string_view from) {
  const auto offset = take_varint(from), size = take_varint(from);
  if (!offset || !size) return std::nullopt;
  return Handle{*offset, *size};
}

// Answers nothing where the file is too short or cannot be read; failed() tells the two apart.
class TableFile {
 public:
  TableFile(rocksdb::Env& env, const std::string& path) {
    note(env.NewRandomAccessFile(path, &file_, rocksdb::EnvOptions()));
    if (file_) note(env.GetFileSize(path, &size_));
  }
  std::uint64_t size() const { return size_; }
  const rocksdb::Status& failed() const { return failed_; }

  std::optional<std::string> read(std::uint64_t offset, std::size_t size) {
    std::string buffer(size, '\0');
    rocksdb::Slice out;
    return note(file_->Read(offset, size, &out, buffer.data())) && out.size() == size ? std::optional(out.ToString())
                                                                                      : std::nullopt;
  }
  // A block whose checksum holds.
  std::optional<std::string> block(const Handle& handle) {
    if (handle.size > kBlockSizeMax || handle.offset > size_ || handle.size + kTrailerSize > size_ - handle.offset) return std::nullopt;
    auto bytes = read(handle.offset, static_cast<std::size_t>(handle.size) + kTrailerSize);
    if (!bytes) return std::nullopt;
    std::uint32_t stored = 0;
    std::memcpy(&stored, bytes->data() + handle.size + 1, 4);
    if (checksum(std::string_view(*bytes).substr(0, handle.size + 1)) != stored) return std::nullopt;
    bytes->resize(handle.size);
    return bytes;
  }

 private:
  bool note(const rocksdb::Status& status) {
    if (!status.ok()) failed_ = status;
    return status.ok();
  }
  std::unique_ptr<rocksdb::RandomAccessFile> file_;
  std::uint64_t size_ = 0;
  rocksdb::Status failed_;
};

// The entry of a block of names and handles: shared prefix(varint), rest of the name(varint), value(varint), rest, value.
std::optional<Handle> find_handle(std::string_view block, std::string_view wanted) {
  std::string name;
  while (!block.empty()) {
    const auto shared = take_varint(block), rest = take_varint(block), value = take_varint(block);
    if (!shared || !rest || !value || *shared > name.size() || *rest > block.size() || *value > block.size() - *rest) break;
    name = name.substr(0, *shared) + std::string(block.substr(0, *rest));
    if (name == wanted) return take_handle(block.substr(*rest, *value));
    block.remove_prefix(*rest + *value);
  }
  return std::nullopt;
}

// What does not hold, if all of it can be read.
std::optional<std::string> damage_of(TableFile& table) {
  if (table.size() < kFooterSize) return "the file is truncated";
  const auto footer = table.read(table.size() - kFooterSize, kFooterSize);
  if (!footer) return "cannot read the footer";
  const auto kind = static_cast<std::uint8_t>(footer->front());
  if (kind == 0 || kind > kXxh3 || !footer->ends_with(kEnding)) return "invalid footer";
  if (kind != kXxh3) return std::nullopt;
  const auto handle = take_handle(std::string_view(*footer).substr(1));
  const auto index = handle ? table.block(*handle) : std::nullopt;
  if (!index) return "invalid footer or block index";
  const auto properties = find_handle(*index, "rocksdb.properties");
  if (!properties || !table.block(*properties)) return "checksum mismatch in the table properties";
  return std::nullopt;
}

}  // namespace

Result<void> check_table(rocksdb::Env& env, const std::string& path) {
  TableFile table(env, path);
  if (table.failed().ok()) {
    const auto damage = damage_of(table);
    if (table.failed().ok()) return damage ? fail(Code::corrupt, "{} is damaged: {}", path, *damage) : Result<void>();
  }
  if (table.failed().IsCorruption()) return fail(Code::corrupt, "{}", table.failed().getState());  // it is encrypted
  if (is_unreadable_sector(table.failed()))
    return fail(Code::corrupt, "{} is damaged: {}", path, table.failed().ToString());
  return fail(Code::io, "cannot read {}: {}", path, table.failed().ToString());
}

Result<TablesAside> TablesAside::put(rocksdb::Env& env, const std::string& folder) {
  TablesAside aside(env, folder);
  std::vector<std::string> files;
  if (const auto listed = env.GetChildren(folder, &files); !listed.ok())
    return fail(Code::io, "cannot read {}: {}", folder, listed.ToString());
  for (std::string& file : files) {
    if (!file.ends_with(kAside)) continue;                 // the last opening was cut short
    const std::string there = folder + "/" + file;
    file.resize(file.size() - kAside.size());
    const std::string path = folder + "/" + file;
    // Its name may have been given to a new table meanwhile: then nothing refers to the old one.
    const auto done = env.FileExists(path).ok() ? env.DeleteFile(there) : env.RenameFile(there, path);
    if (!done.ok()) return fail(Code::io, "cannot restore or remove {}: {}", there, done.ToString());
  }
  std::ranges::sort(files);
  files.erase(std::ranges::unique(files).begin(), files.end());
  for (const std::string& file : files) {
    if (!file.ends_with(".sst")) continue;
    const std::string path = folder + "/" + file;
    Result<void> good = check_table(env, path);
    if (good) continue;
    if (good.error().code == Code::corrupt) {
      aside.tables_.push_back({file, good.error().text});
      const auto moved = env.RenameFile(path, path + std::string(kAside));
      if (moved.ok()) continue;
      good = fail(Code::io, "cannot rename {}: {}", path, moved.ToString());
    }
    TRY(aside.back());
    return pass(good);
  }
  return aside;
}

std::string TablesAside::text() const {
  std::string text;
  for (const Aside& table : tables_) text += "; " + table.damage;
  return text;
}

void TablesAside::remove() {
  for (const Aside& table : tables_) static_cast<void>(env_->DeleteFile(folder_ + "/" + table.name + std::string(kAside)));
}

Result<void> TablesAside::back() {
  for (const Aside& table : tables_) {
    const std::string path = folder_ + "/" + table.name;
    if (env_->FileExists(path).ok()) continue;             // a new table, which the store may need already; see put()
    if (const auto moved = env_->RenameFile(path + std::string(kAside), path); !moved.ok())
      return fail(Code::io, "cannot restore the original name of {}: {}", path, moved.ToString());
  }
  return {};
}

}  // namespace hanse::kv
