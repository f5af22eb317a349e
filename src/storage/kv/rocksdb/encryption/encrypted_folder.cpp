// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/encryption/encrypted_folder.hpp"

#include <rocksdb/db.h>

#include "base/check.hpp"
#include "os/files.hpp"
#include "storage/kv/format.hpp"
#include "storage/kv/rocksdb/encryption/encrypted_io.hpp"

namespace hanse::kv {
namespace {

using encryption::Key;
using encryption::Layout;
using encryption::NodeKeys;

constexpr std::size_t kPieceSize = 1u << 20;
constexpr std::string_view kCurrent = "/CURRENT", kEncryptedCurrent = "/CURRENT.enc";

using Files = std::vector<std::pair<std::string, std::string>>;

// Builds the files of the format marker with an in-memory RocksDB. CURRENT comes last.
Files make_format_mark() {
  const std::unique_ptr<rocksdb::Env> memory(rocksdb::NewMemEnv(rocksdb::Env::Default()));
  rocksdb::Options options;
  options.create_if_missing = true;
  options.env = memory.get();
  Bytes version;
  append_be(version, kEncryptedFormatVersion);
  rocksdb::DB* db = nullptr;
  CHECK(rocksdb::DB::Open(options, "/mark", &db).ok());
  CHECK(std::unique_ptr<rocksdb::DB>(db)->Put({}, as_text(Bytes{kFormatTag}), as_text(version)).ok());
  std::vector<std::string> names;
  CHECK(memory->GetChildren("/mark", &names).ok());
  std::erase_if(names,
                [](const std::string& name) { return !name.starts_with("MANIFEST-") && !name.ends_with(".log"); });
  names.emplace_back("CURRENT");
  Files files;
  for (const std::string& name : names)
    CHECK(rocksdb::ReadFileToString(memory.get(), "/mark/" + name, &files.emplace_back("/" + name, "").second).ok());
  return files;
}

bool is_plain_file_of_rocksdb(const std::string& name) {
  return name != "LOCK" && !name.starts_with("KEYS") && !name.ends_with(kEncryptedSuffix);
}

}  // namespace

Layout layout_of(std::string_view name) {
  return name.ends_with(".sst") || name.ends_with(".sst.damaged") ? Layout::chunks : Layout::frames;
}

bool EncryptedFolder::has(std::string_view name) const {
  return disk_.FileExists(path_ + std::string(name), {}, nullptr).ok();
}

bool EncryptedFolder::is_encrypted() const { return has(kStoreKeys) || has(kConvertingKeys) || has(kEncryptedCurrent); }

Result<std::vector<std::string>> EncryptedFolder::names() const {
  std::vector<std::string> names;
  TRY(result_of(disk_.GetChildren(path_, {}, &names, nullptr)));
  return names;
}

Result<void> EncryptedFolder::sync() const {
  std::unique_ptr<rocksdb::FSDirectory> folder;
  const rocksdb::IOStatus opened = disk_.NewDirectory(path_, {}, &folder, nullptr);
  return result_of(opened.ok() ? folder->Fsync({}, nullptr) : opened);
}

Result<void> EncryptedFolder::put(std::string_view name, std::string_view bytes) const {
  rocksdb::IOStatus status = rocksdb::WriteStringToFile(&disk_, bytes, path_ + kTemporary, true);
  if (status.ok()) status = disk_.RenameFile(path_ + kTemporary, path_ + std::string(name), {}, nullptr);
  return status.ok() ? sync() : result_of(status);
}

Result<StoreKeys> EncryptedFolder::read_keys(const NodeKeys& node, std::string_view name) const {
  const std::string path = path_ + std::string(name);
  StoreKeys keys;
  std::uint64_t size = 0;
  rocksdb::IOStatus status = disk_.GetFileSize(path, {}, &size, nullptr);
  if (size > kSmallFileSizeMax) return fail(Code::corrupt, "{} is damaged: unexpected size of {} bytes", path, size);
  if (status.ok()) status = rocksdb::ReadFileToString(&disk_, path, &keys.stored);
  if (!status.ok()) return fail(Code::io, "cannot read {}: {}", path, status.ToString());
  const auto plain = decrypt(node.ring, as_bytes(keys.stored));
  auto ring = plain ? encryption::decode_keys(*plain) : pass(plain);
  if (!ring) return std::unexpected(node.explain(path, ring.error()));
  keys.ring = std::move(*ring);
  keys.wrapped_by = encryption::decode_header(as_bytes(keys.stored))->key;
  return keys;
}

Result<StoreKeys> EncryptedFolder::write_keys(const Key& node_key, encryption::KeyRing ring,
                                              std::string_view name) const {
  std::string stored(as_text(encrypt(node_key, encode_keys(ring))));
  TRY(put(name, stored));
  return StoreKeys{std::move(ring), node_key.id(), std::move(stored)};
}

// The plaintext CURRENT is written after CURRENT.enc, so finding it alone means that CURRENT.enc was lost. RocksDB
// would otherwise create a new database over the old one.
Result<StoreKeys> EncryptedFolder::open_keys(const NodeKeys& node, bool may_begin) const {
  if (has(kConvertingKeys) || (has(kCurrent) && !is_encrypted()))
    return fail(Code::bad_config, "{} is {} encrypted, but {} requires encryption; run `hanse encryption on` to finish",
                path_, has(kConvertingKeys) ? "only partly" : "not", node.file);
  if (has(kStoreKeys)) {
    auto keys = read_keys(node, kStoreKeys);
    if (keys && has(kCurrent) && !has(kEncryptedCurrent))
      return fail(Code::corrupt, "{}{} is missing", path_, kEncryptedCurrent);
    return keys;
  }
  if (has(kEncryptedCurrent))
    return fail(Code::corrupt, "{}{} is missing; the database cannot be decrypted without it", path_, kStoreKeys);
  if (!may_begin) return fail(Code::not_found, "{} contains no database", path_);
  return write_keys(node.ring.front(), {Key::generate(node.ring.front().cipher)});
}

Result<void> EncryptedFolder::write_format_mark() const {
  static const Files kMark = make_format_mark();
  for (const auto& [name, bytes] : kMark) TRY(put(name, bytes));
  return {};
}

Result<std::optional<encryption::Header>> EncryptedFolder::header_of(const std::string& name) const {
  const std::string path = fmt::format("{}/{}{}", path_, name, kEncryptedSuffix);
  std::unique_ptr<rocksdb::FSRandomAccessFile> file;
  const rocksdb::IOStatus opened = disk_.NewRandomAccessFile(path, {}, &file, nullptr);
  if (opened.IsPathNotFound()) return std::nullopt;
  if (!opened.ok()) return pass(result_of(opened));
  FixedBytes<encryption::kHeaderSize> first;
  const auto got = TRY(reader_of(std::move(file))(0, first.bytes));
  if (got < first.kSize || first.is_zero()) return std::nullopt;
  const auto header = encryption::decode_header(first);
  if (!header) return std::unexpected(encryption::about_file(path, header.error()));
  return *header;
}

Result<void> EncryptedFolder::encrypt_file(const Key& key, const std::string& name) const {
  const std::string path = path_ + "/" + name;
  std::unique_ptr<rocksdb::FSSequentialFile> plain;
  TRY(result_of(disk_.NewSequentialFile(path, {}, &plain, nullptr)));
  auto copy = TRY(EncryptedCopy::begin(disk_, path_ + kTemporary, key, layout_of(name)));
  std::string piece(kPieceSize, '\0');
  TRY(copy.add([&]() -> Result<BytesView> {
    rocksdb::Slice got;
    TRY(result_of(plain->Read(piece.size(), {}, &got, piece.data(), nullptr)));
    return as_bytes(got.ToStringView());
  }));
  TRY(copy.finish());
  TRY(result_of(disk_.RenameFile(path_ + kTemporary, path + kEncryptedSuffix, {}, nullptr)));
  return sync();
}

// Deletes each plaintext file once its encrypted copy is durable. CURRENT comes last: after that, all plaintext files
// belong to the format marker.
Result<void> EncryptedFolder::convert(const NodeKeys& node, const OnProgress& on_progress) const {
  if (has(kStoreKeys) || (is_encrypted() && !has(kConvertingKeys))) return {};
  const Key& node_key = node.ring.front();
  const auto keys = has(kConvertingKeys) ? read_keys(node, kConvertingKeys)
                                         : write_keys(node_key, {Key::generate(node_key.cipher)}, kConvertingKeys);
  const auto all = TRY(keys ? names() : pass(keys));
  if (!has(kEncryptedCurrent)) {
    std::vector<std::pair<std::string, std::uint64_t>> files;
    std::uint64_t total_bytes = 0;
    for (const std::string& name : all) {
      bool is_folder = false;
      static_cast<void>(disk_.IsDirectory(path_ + "/" + name, {}, &is_folder, nullptr));
      if (is_folder || name == "CURRENT" || !is_plain_file_of_rocksdb(name)) continue;
      std::uint64_t size = 0;
      static_cast<void>(disk_.GetFileSize(path_ + "/" + name, {}, &size, nullptr));
      files.emplace_back(name, size);
      total_bytes += size;
    }
    ProgressStage stage(on_progress, "encrypting", ProgressUnit::bytes, total_bytes);
    for (const auto& [name, size] : files) {
      TRY(encrypt_file(keys->ring.front(), name));
      TRY(result_of(disk_.DeleteFile(path_ + "/" + name, {}, nullptr)));
      stage.advance(size);
    }
    TRY(sync());
    if (has(kCurrent)) TRY(encrypt_file(keys->ring.front(), "CURRENT"));
  }
  if (has(kCurrent)) TRY(write_format_mark());
  TRY(result_of(disk_.RenameFile(path_ + kConvertingKeys, path_ + kStoreKeys, {}, nullptr)));
  return sync();
}

Result<StoreEncryption> EncryptedFolder::state(const NodeKeys& node) const {
  using enum StoreEncryption::State;
  if (has(kConvertingKeys)) return StoreEncryption{half_encrypted};
  if (!is_encrypted()) return StoreEncryption{plain};
  const auto keys = open_keys(node, false);
  const auto all = TRY(keys ? names() : pass(keys));
  const bool is_wrapped_anew = keys->wrapped_by == node.ring.front().id();
  StoreEncryption out{is_wrapped_anew && keys->ring.size() == 1 ? encrypted : rotating};
  const encryption::KeyId newest = keys->ring.front().id();
  for (const std::string& name : all) {
    if (!name.ends_with(kEncryptedSuffix)) continue;
    const auto header = TRY(header_of(name.substr(0, name.rfind('.'))));
    ++out.file_count;
    out.files_left += out.state == rotating && header && (!is_wrapped_anew || header->key != newest);
  }
  if (out.state == rotating)
    static_cast<void>(rocksdb::ReadFileToString(&disk_, path_ + kRotationProblem, &out.problem));
  return out;
}

Result<EncryptedCopy> EncryptedCopy::begin(rocksdb::FileSystem& disk, const std::string& path, const Key& key,
                                           Layout layout) {
  EncryptedCopy copy;
  TRY(result_of(disk.NewWritableFile(path, {}, &copy.file, nullptr)));
  copy.encryptor = std::make_unique<encryption::Encryptor>(key, layout);
  return copy;
}

Result<void> EncryptedCopy::write_stored() {
  auto written = stored_.empty() ? Result<void>() : result_of(file->Append(as_text(stored_), {}, nullptr));
  stored_.clear();
  return written;
}

Result<void> EncryptedCopy::add(const Next& next, std::uint64_t size_max, const std::stop_token& stop) {
  while (size < size_max) {
    if (stop.stop_requested()) return fail(Code::io, "the database is closing");
    const auto piece = TRY(next());
    if (piece.empty()) break;
    const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(piece.size(), size_max - size));
    encryptor->add(piece.first(count), stored_);
    size += count;
    if (stored_.size() >= kPieceSize) TRY(write_stored());
  }
  return write_stored();
}

Result<void> EncryptedCopy::sync() { return result_of(file->Sync({}, nullptr)); }

Result<void> EncryptedCopy::finish() {
  encryptor->finish(stored_);
  TRY(write_stored());
  TRY(sync());
  return result_of(file->Close({}, nullptr));
}

}  // namespace hanse::kv
