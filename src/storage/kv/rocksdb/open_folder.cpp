// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Opens databases on the local disk. A directory's location determines whether it is encrypted.
#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <thread>
#include <tuple>

#include "os/files.hpp"
#include "storage/kv/access_check.hpp"
#include "storage/kv/rocksdb/diagnosis.hpp"
#include "storage/kv/rocksdb/encryption/encrypted_files.hpp"
#include "storage/kv/rocksdb/opened.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::kv {
namespace {

using encryption::NodeKeys;

rocksdb::Env& machine() { return *rocksdb::Env::Default(); }
EncryptedFolder on_disk(const std::string& folder) { return {*machine().GetFileSystem(), folder}; }

struct FilesAndKeys {
  std::shared_ptr<EncryptedFiles> files;  // Shared with the database; null if it is not encrypted.
  NodeKeys node;
};

Result<FilesAndKeys> files_of(const std::string& folder, bool may_begin) {
  if (!encryption::keys_file_of(folder) && !on_disk(folder).is_encrypted()) return FilesAndKeys();
  auto node = TRY(encryption::keys_for(folder));
  FilesAndKeys out{nullptr, std::move(node)};
  TRY(with_lock(machine(), folder, [&]() -> Result<void> {
    auto keys = TRY(on_disk(folder).open_keys(out.node, may_begin));
    out.files = std::make_shared<EncryptedFiles>(machine().GetFileSystem(), folder, std::move(keys));
    return {};
  }));
  return out;
}

constexpr std::chrono::milliseconds kKeyPollInterval{500}, kKeyRetryInterval{10'000};

// The file may have just been renamed into place. A power cut must not undo that once a database depends on it.
Result<void> make_durable(const std::string& keys_file) {
  std::error_code ignored;
  return sync_path(std::filesystem::weakly_canonical(keys_file, ignored).parent_path());
}

// Watches the node's encryption.ini, so write access to that file is enough to rotate the keys of every open database.
// On an error it writes the cause to KEYS.problem and retries. `files` must outlive the thread.
void follow_keys(const std::stop_token& stop, EncryptedFiles& files, const std::string& keys_file) {
  const std::string problem_file = files.folder().path() + kRotationProblem;
  std::error_code ignored;
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any stopped;
  std::optional<encryption::KeyId> durable;
  std::filesystem::remove(problem_file, ignored);
  for (auto pause = kKeyPollInterval; !stopped.wait_for(lock, stop, pause, [&] { return stop.stop_requested(); });) {
    if (pause != kKeyPollInterval) std::filesystem::remove(problem_file, ignored);
    const auto keys = encryption::load_node_keys(keys_file);
    const auto usable = !keys                                ? pass(keys)
                        : keys->ring.front().id() == durable ? Result<void>()
                                                             : make_durable(keys_file);
    if (usable) durable = keys->ring.front().id();
    const auto rotated = usable ? files.rotate(*keys, stop) : pass(usable);
    pause = rotated ? kKeyPollInterval : kKeyRetryInterval;
    if (!rotated && !stop.stop_requested())  // A disk that cannot be written raises its own alert.
      std::ignore = write_small_file(problem_file, rotated.error().text, kPublicMode, false);
  }
}

}  // namespace

Result<void> with_lock(rocksdb::Env& env, const std::string& folder, const std::function<Result<void>()>& work) {
  Diagnosis diagnosis(folder);
  rocksdb::FileLock* lock = nullptr;
  if (const auto made = env.CreateDirIfMissing(folder); !made.ok()) return std::unexpected(diagnosis.error_of(made));
  if (const auto locked = env.LockFile(folder + "/LOCK", &lock); !locked.ok())
    return std::unexpected(diagnosis.error_of(locked));
  auto good = work();
  if (const auto unlocked = env.UnlockFile(lock); !unlocked.ok()) return std::unexpected(diagnosis.error_of(unlocked));
  return good;
}

Result<std::unique_ptr<KvStore>> open_rocksdb(const std::string& folder, const StoreMemory& most) {
  const auto found = TRY(files_of(folder, true));
  auto store = open_rocksdb_on(machine(), folder, most, found.files);
  if (store && found.files) keep_thread(**store, std::jthread(follow_keys, std::ref(*found.files), found.node.file));
  return store;
}

Result<std::shared_ptr<EncryptedFiles>> encrypted_files_of(const std::string& folder) {
  return TRY(files_of(folder, false)).files;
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

Result<void> read_rocksdb(const std::string& folder, const std::string& node_database,
                          const std::function<Result<void>(const Snapshot&)>& read) {
  if (!on_disk(folder).is_encrypted()) return read_rocksdb_on(machine(), folder, nullptr, read);
  const auto node = TRY(encryption::keys_for(node_database));
  auto keys = TRY(on_disk(folder).open_keys(node, false));
  const auto files = std::make_shared<EncryptedFiles>(machine().GetFileSystem(), folder, std::move(keys));
  return read_rocksdb_on(machine(), folder, files, read);
}

Result<void> encrypt_store(const std::string& folder, const OnProgress& on_progress) {
  const auto node = TRY(encryption::keys_for(folder));
  return with_lock(machine(), folder, [&] { return on_disk(folder).convert(node, on_progress); });
}

// Opening removes the tables that a crash left half written.
Result<void> reencrypt_store(const std::string& folder, const OnProgress& on_progress) {
  const auto found = TRY(files_of(folder, false));
  if (!found.files) return fail(Code::bad_config, "{} is not encrypted", folder);
  const auto store = TRY(open_rocksdb_on(machine(), folder, {}, found.files));
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
    const auto rotated = TRY(found.files->rotate(found.node, {}, on_progress));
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
