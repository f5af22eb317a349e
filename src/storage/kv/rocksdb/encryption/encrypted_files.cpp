// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/encryption/encrypted_files.hpp"

#include <thread>

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {
namespace {

using encryption::Decryptor;
using encryption::Key;
using encryption::KeyRing;
using encryption::Layout;
using rocksdb::IOStatus;

std::string stored(const std::string& name) { return name + kEncryptedSuffix; }

EncryptedCopy::Next pieces_of(Decryptor& decryptor, const std::string& name) {
  return [&decryptor, &name]() -> Result<BytesView> {
    auto piece = decryptor.next();
    return piece ? piece : pass(result_of(status_about(stored(name), piece.error())));
  };
}

}  // namespace

KeyRing EncryptedFiles::ring() const {
  const std::lock_guard lock(mutex_);
  return keys_.ring;
}

// Under mutex_.
void EncryptedFiles::forget(const std::string& name) {
  written_.erase(name);
  tables_.erase(name);
  if (rewritten_ == name) rewritten_.clear();
}

IOStatus EncryptedFiles::open_decryptor(const std::string& name, std::optional<Decryptor>& out) {
  const std::lock_guard lock(mutex_);
  std::unique_ptr<rocksdb::FSRandomAccessFile> file;
  if (IOStatus opened = target()->NewRandomAccessFile(stored(name), {}, &file, nullptr); !opened.ok()) return opened;
  auto decryptor = Decryptor::open(reader_of(std::move(file)), keys_.ring, layout_of(name) == Layout::frames);
  if (!decryptor) return status_about(stored(name), decryptor.error());
  out.emplace(std::move(*decryptor));
  return IOStatus::OK();
}

// Under mutex_.
IOStatus EncryptedFiles::open_table(const std::string& name, OpenTable& out) {
  std::unique_ptr<rocksdb::FSRandomAccessFile> file;
  if (IOStatus opened = target()->NewRandomAccessFile(stored(name), {}, &file, nullptr); !opened.ok()) return opened;
  encryption::ReadAt read = reader_of(std::move(file));
  std::array<std::uint8_t, encryption::kHeaderSize> first{};
  const auto got = read(0, first);
  const auto key = got ? key_of_file(std::span(first).first(*got), keys_.ring) : pass(got);
  if (!key) return status_about(stored(name), key.error());
  const std::lock_guard readers(out.mutex);
  out.read = std::move(read);
  out.key = *key;
  return IOStatus::OK();
}

IOStatus EncryptedFiles::NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                         std::unique_ptr<rocksdb::FSWritableFile>* out, Context* context) {
  const auto written = std::make_shared<WrittenFile>();
  const std::lock_guard lock(mutex_);
  forget(name);
  if (IOStatus made = target()->NewWritableFile(stored(name), options, &written->file, context); !made.ok())
    return made;
  written->layout = layout_of(name);
  written->key = keys_.ring.front().id();
  written->encryptor = std::make_unique<encryption::Encryptor>(keys_.ring.front(), written->layout);
  if (name.starts_with(folder_.path() + "/")) written_[name] = written;
  *out = encrypting(written);
  return IOStatus::OK();
}

IOStatus EncryptedFiles::NewSequentialFile(const std::string& name, const rocksdb::FileOptions&,
                                           std::unique_ptr<rocksdb::FSSequentialFile>* out, Context*) {
  std::optional<Decryptor> decryptor;
  IOStatus opened = open_decryptor(name, decryptor);
  if (opened.ok()) *out = decrypting(std::move(*decryptor), stored(name));
  return opened;
}

IOStatus EncryptedFiles::NewRandomAccessFile(const std::string& name, const rocksdb::FileOptions&,
                                             std::unique_ptr<rocksdb::FSRandomAccessFile>* out, Context*) {
  const std::lock_guard lock(mutex_);
  const auto known = tables_.find(name);
  std::shared_ptr<OpenTable> table = known == tables_.end() ? nullptr : known->second.lock();
  if (!table) {
    table = std::make_shared<OpenTable>();
    if (IOStatus opened = open_table(name, *table); !opened.ok()) return opened;
    tables_[name] = table;
  }
  *out = decrypting(std::move(table), stored(name));
  return IOStatus::OK();
}

IOStatus EncryptedFiles::FileExists(const std::string& name, const Options& options, Context* context) {
  return target()->FileExists(stored(name), options, context);
}

IOStatus EncryptedFiles::GetChildren(const std::string& folder, const Options& options, std::vector<std::string>* out,
                                     Context* context) {
  IOStatus listed = target()->GetChildren(folder, options, out, context);
  std::erase_if(*out, [](const std::string& name) { return !name.ends_with(kEncryptedSuffix); });
  for (std::string& name : *out) name.resize(name.rfind('.'));
  return listed;
}

IOStatus EncryptedFiles::GetChildrenFileAttributes(const std::string& folder, const Options& options,
                                                   std::vector<rocksdb::FileAttributes>* out, Context* context) {
  return FileSystem::GetChildrenFileAttributes(folder, options, out, context);  // NOLINT(bugprone-parent-virtual-call)
}

// The plaintext size of another process's log is found by decrypting it. Corruption is reported on a later read.
IOStatus EncryptedFiles::GetFileSize(const std::string& name, const Options& options, std::uint64_t* size,
                                     Context* context) {
  if (layout_of(name) == Layout::chunks) {
    IOStatus found = target()->GetFileSize(stored(name), options, size, context);
    if (found.ok()) *size = encryption::content_size(*size);
    return found;
  }
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = written_.find(name); known != written_.end()) {
      *size = known->second->size;
      return IOStatus::OK();
    }
  }
  *size = 0;
  std::optional<Decryptor> decryptor;
  IOStatus status = open_decryptor(name, decryptor);
  while (status.ok()) {
    const auto piece = decryptor->next();
    if (!piece) status = status_about(stored(name), piece.error());
    else if (piece->empty()) break;
    else *size += piece->size();
  }
  return status.IsCorruption() ? IOStatus::OK() : status;
}

IOStatus EncryptedFiles::GetFileModificationTime(const std::string& name, const Options& options, std::uint64_t* time,
                                                 Context* context) {
  return target()->GetFileModificationTime(stored(name), options, time, context);
}

IOStatus EncryptedFiles::DeleteFile(const std::string& name, const Options& options, Context* context) {
  const std::lock_guard lock(mutex_);
  forget(name);
  return target()->DeleteFile(stored(name), options, context);
}

IOStatus EncryptedFiles::RenameFile(const std::string& from, const std::string& to, const Options& options,
                                    Context* context) {
  const std::lock_guard lock(mutex_);
  forget(from);
  forget(to);
  ++rename_count_;
  return target()->RenameFile(stored(from), stored(to), options, context);
}

// Needed for a log that was torn before the database was encrypted. It is rewritten with a new file key.
IOStatus EncryptedFiles::Truncate(const std::string& name, std::size_t size, const Options&, Context*) {
  const auto paused = pause_rotation();
  const auto cut = rewrite(name, nullptr, size, {});
  if (!cut) return IOStatus::IOError(cut.error().text);
  return IOStatus::OK();
}

std::unique_lock<std::mutex> EncryptedFiles::pause_rotation() {
  ++waiting_copies_;
  std::unique_lock lock(rotation_mutex_);
  --waiting_copies_;
  return lock;
}

Result<void> EncryptedFiles::copy_beginning(const std::string& from, const std::string& to, std::uint64_t size) {
  std::optional<Decryptor> decryptor;
  TRY(result_of(open_decryptor(from, decryptor)));
  auto copy = TRY(EncryptedCopy::begin(*target(), stored(to), ring().front(), layout_of(to)));
  TRY(copy.add(pieces_of(*decryptor, from), size));
  if (copy.size < size) return fail(Code::io, "{} is shorter than the database expects", stored(from));
  return copy.finish();
}

// Only a rotation changes the keys.
Result<void> EncryptedFiles::copy_keys(const std::string& to_folder) {
  const EncryptedFolder to(*target(), to_folder);
  const auto written = to.put(kStoreKeys, keys_.stored);
  return written ? to.write_format_mark() : written;
}

Result<void> EncryptedFiles::set_keys(const Key& node_key, KeyRing ring) {
  auto keys = TRY(folder_.write_keys(node_key, std::move(ring)));
  const std::lock_guard lock(mutex_);
  keys_ = std::move(keys);
  return {};
}

// False: RocksDB has removed or replaced the file meanwhile.
Result<bool> EncryptedFiles::rename_over(const std::string& name) {
  const std::lock_guard lock(mutex_);
  if (rewritten_ != name) return false;
  TRY(result_of(target()->RenameFile(folder_.path() + kTemporary, stored(name), {}, nullptr)));
  // If the new file cannot be opened, readers keep using the old file and its key.
  if (const auto open = tables_.find(name); open != tables_.end())
    if (const auto table = open->second.lock()) static_cast<void>(open_table(name, *table));
  return true;
}

// Most of an open log is copied concurrently. Its writer blocks for the remainder, then continues in the new file.
Result<bool> EncryptedFiles::rewrite(const std::string& name, WrittenFile* log, std::uint64_t size_max,
                                     const std::stop_token& stop) {
  {
    const std::lock_guard lock(mutex_);
    rewritten_ = name;
  }
  std::optional<Decryptor> decryptor;
  const IOStatus opened = open_decryptor(name, decryptor);
  if (opened.IsPathNotFound()) return false;
  const Key key = ring().front();
  TRY(result_of(opened));
  auto copy = TRY(EncryptedCopy::begin(*target(), folder_.path() + kTemporary, key, layout_of(name)));
  const EncryptedCopy::Next next = pieces_of(*decryptor, name);
  TRY(copy.add(next, size_max, stop));
  TRY(log ? copy.sync() : copy.finish());
  if (!log) return rename_over(name);

  const std::lock_guard syncs(log->sync_mutex);
  const std::lock_guard writes(log->write_mutex);
  TRY(result_of(log->failure));
  TRY(copy.add(next));
  if (copy.size != log->size) return false;  // it had no header yet when it was opened
  TRY(copy.sync());
  const bool renamed = TRY(rename_over(name));
  if (!renamed) return false;
  log->key = key.id();
  if (!log->is_closed) {
    log->file = std::move(copy.file);
    log->encryptor = std::move(copy.encryptor);
  }
  // The rename must be durable, or a crash could lose writes that are synced to the new file.
  if (const auto named = folder_.sync(); !named) {
    log->failure = IOStatus::IOError(named.error().text);
    return pass(named);
  }
  return true;
}

Result<bool> EncryptedFiles::reencrypt_file(const Key& key, const std::string& name, const std::stop_token& stop) {
  const std::string path = folder_.path() + "/" + name;
  std::shared_ptr<WrittenFile> open;
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = written_.find(path); known != written_.end()) open = known->second;
  }
  if (open) {
    const std::lock_guard lock(open->write_mutex);
    if (open->key == key.id()) return true;
    if (!open->is_closed && open->layout == Layout::chunks) return false;
  }
  if (!open || open->layout == Layout::chunks) {
    const auto header = TRY(folder_.header_of(name));
    if (!header || header->key == key.id()) return true;
    open.reset();
  }
  std::uint64_t size = 0, free = 0;
  if (target()->GetFileSize(stored(path), {}, &size, nullptr).ok() &&
      GetFreeSpace(folder_.path(), {}, &free, nullptr).ok() && free < size + kSpareBytes)
    return fail(Code::io, "re-encrypting {} needs {} MiB, but only {} MiB is available; free some disk space",
                stored(path), (size + kSpareBytes) >> 20, free >> 20);
  auto done = rewrite(path, open.get(), ~0ull, stop);
  if (!done || !*done) static_cast<void>(target()->DeleteFile(folder_.path() + kTemporary, {}, nullptr));
  return done;
}

Result<bool> EncryptedFiles::rotate(const encryption::NodeKeys& node, const std::stop_token& stop,
                                    const OnProgress& on_progress) {
  auto paused = pause_rotation();
  const Key& node_key = node.ring.front();
  if (keys_.wrapped_by != node_key.id()) {
    // Never rotate to an unrelated encryption.ini: restoring the correct file would make the database unreadable.
    if (!find_key(node.ring, keys_.wrapped_by))
      return fail(Code::bad_key, "{} does not contain the key for {}; restore the correct file", node.file,
                  folder_.path());
    KeyRing longer = keys_.ring;
    longer.insert(longer.begin(), Key::generate(node_key.cipher));
    TRY(set_keys(node_key, std::move(longer)));
  }
  if (keys_.ring.size() == 1) return true;
  const Key key = keys_.ring.front();
  const std::uint64_t renames_before = rename_count_;
  std::vector<std::string> names;
  {
    const std::lock_guard lock(mutex_);  // a folder that changes while it is listed may hide a file
    TRY(result_of(GetChildren(folder_.path(), {}, &names, nullptr)));
  }
  bool is_done = true;
  ProgressStage stage(on_progress, "re-encrypting", ProgressUnit::files, names.size());
  for (const std::string& name : names) {
    is_done &= TRY(reencrypt_file(key, name, stop));
    paused.unlock();
    stage.advance();
    while (waiting_copies_ > 0) std::this_thread::yield();  // a backup need not wait for all files
    paused.lock();
  }
  if (!is_done || rename_count_ != renames_before) return false;  // A renamed file may have been missed.
  TRY(folder_.sync());
  TRY(set_keys(node_key, {key}));
  return true;
}

}  // namespace hanse::kv
