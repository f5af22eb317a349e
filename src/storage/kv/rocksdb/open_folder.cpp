// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stores on the machine's disk, by their folders: the place of a folder says whether it is encrypted.
#include "storage/kv/access_check.hpp"
#include "storage/kv/rocksdb/key_rotation.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::kv {
namespace {

using encryption::NodeKeys;

rocksdb::Env& machine() { return *rocksdb::Env::Default(); }
EncryptedFolder on_disk(const std::string& folder) { return {*machine().GetFileSystem(), folder}; }

struct FilesAndKeys {
  std::shared_ptr<EncryptedFiles> files;  // null: the store is plain; else the store has them too
  NodeKeys node;
};

Result<FilesAndKeys> files_of(const std::string& folder, bool may_begin) {
  if (!encryption::keys_file_of(folder) && !on_disk(folder).is_encrypted()) return FilesAndKeys();
  auto node = TRY(encryption::keys_for(folder));
  FilesAndKeys out{nullptr, std::move(node)};
  const auto opened = with_lock(machine(), folder, [&]() -> Result<void> {
    auto keys = TRY(on_disk(folder).open_keys(out.node, may_begin));
    out.files = std::make_shared<EncryptedFiles>(machine().GetFileSystem(), folder, std::move(keys));
    return {};
  });
  if (!opened) return pass(opened);
  return out;
}

}  // namespace

Result<std::unique_ptr<KvStore>> open_rocksdb(const std::string& folder, const StoreMemory& most) {
  const auto found = TRY(files_of(folder, true));
  auto store = open_rocksdb_on(machine(), folder, most, found.files);
  if (store && found.files) keep_thread(**store, follow_keys(*found.files, found.node.file));
  return store;
}

Result<void> inspect_rocksdb(const std::string& folder) {
  TRY(check_access(folder));
  const auto found = files_of(folder, false);
  return found ? inspect_rocksdb_on(machine(), folder, found->files) : pass(found);
}

Result<void> verify_rocksdb(const std::string& folder) {
  TRY(check_access(folder));
  const auto found = files_of(folder, false);
  return found ? inspect_rocksdb_on(machine(), folder, found->files, true) : pass(found);
}

Result<void> encrypt_store(const std::string& folder) {
  const auto node = TRY(encryption::keys_for(folder));
  return with_lock(machine(), folder, [&] { return on_disk(folder).convert(node); });
}

// Opening removes the tables that a crash left half written.
Result<void> reencrypt_store(const std::string& folder) {
  const auto found = TRY(files_of(folder, false));
  if (!found.files) return fail(Code::bad_config, "{} is not encrypted", folder);
  const auto store = open_rocksdb_on(machine(), folder, {}, found.files);
  if (!store) return pass(store);
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
    const auto rotated = TRY(found.files->rotate(found.node));
    if (rotated) return {};
  }
}

Result<StoreEncryption> encryption_of(const std::string& folder) {
  if (!on_disk(folder).is_encrypted()) return StoreEncryption();
  const auto node = encryption::keys_for(folder);
  return node ? on_disk(folder).state(*node) : pass(node);
}

bool contains_store(const std::string& folder) {
  return on_disk(folder).has("/LOCK") || on_disk(folder).has("/CURRENT");
}

}  // namespace hanse::kv
