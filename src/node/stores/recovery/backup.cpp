// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/backup.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <map>

#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/recovery/ledger_copy.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/disk_usage.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"
#include "storage/kv/verify_store.hpp"
#include "storage/ledger/verify_ledger.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr char kFacts[] = "backup.ini", kSums[] = "SHA256SUMS";

Result<void> done(const std::error_code& error, const fs::path& what, std::string_view verb) {
  if (!error) return {};
  return fail(Code::io, "cannot {} {}: {}", verb, what.string(), error.message());
}

// Returns the file's SHA-256. The file is mapped, so it may be of any size.
Result<std::string> sum_of(const fs::path& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return fail(Code::io, "cannot read {}: {}", path.string(), std::strerror(errno));
  std::error_code ignored;
  const auto size = static_cast<std::size_t>(fs::file_size(path, ignored));
  void* const bytes = size == 0 ? nullptr : ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
  const bool good = bytes != MAP_FAILED;
  const int reason = errno;
  std::string sum;
  if (good) sum = to_hex(sha256({static_cast<const std::uint8_t*>(bytes), size}));
  if (size != 0 && bytes != MAP_FAILED) ::munmap(bytes, size);
  ::close(file);
  if (!good) return fail(Code::io, "cannot read {}: {}", path.string(), std::strerror(reason));
  return sum;
}

using Sums = std::map<std::string, std::string>;  // by path within the backup

Result<Sums> sums_in(const fs::path& folder, const OnProgress& on_progress) {
  ProgressStage stage(on_progress, "computing checksums", ProgressUnit::bytes,
                      total_file_bytes(folder) - total_file_bytes(folder / kSums));
  Sums sums;
  std::error_code error;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (at->path().filename() == "lost+found") at.disable_recursion_pending();
    if (std::error_code ignored; at->is_directory(ignored) || at->path().filename() == kSums) continue;
    sums[at->path().lexically_relative(folder).string()] = TRY(sum_of(at->path()));
    stage.advance(total_file_bytes(at->path()));
  }
  TRY(done(error, folder, "read"));
  return sums;
}

std::string sums_text(const Sums& sums) {
  std::string text;
  for (const auto& [name, sum] : sums) text += fmt::format("{}  {}\n", sum, name);
  return text;
}

// At the top of a backup, a restore reads only these files.
bool is_restored(const std::string& name) {
  return name.contains('/') || name.ends_with(".ini") || name == "left-out.txt";
}

// As with `sha256sum -c`, a file that is not listed is no damage. One inside a part of the backup would be restored
// with that part, so it must go.
Result<void> check_sums(const fs::path& folder, const OnProgress& on_progress) {
  const auto listed = read_small_file((folder / kSums).string());
  if (!listed) return fail(Code::corrupt, "{} is not a complete backup: {}", folder.string(), listed.error().text);
  Sums found = TRY(sums_in(folder, on_progress));
  const auto is_extra = [&](const std::string& name) { return !listed->contains(fmt::format("  {}\n", name)); };
  std::erase_if(found, [&](const auto& file) { return is_extra(file.first) && !is_restored(file.first); });
  if (sums_text(found) == *listed) return {};
  for (const auto& [name, sum] : found) {
    if (is_extra(name))
      return fail(Code::corrupt, "{} has an extra file, {}, which {} does not list; move it out of the backup",
                  folder.string(), name, kSums);
    if (!listed->contains(fmt::format("{}  {}\n", sum, name)))
      return fail(Code::corrupt, "{} is damaged: {} does not match {}", folder.string(), name, kSums);
  }
  return fail(Code::corrupt, "{} is damaged: a file listed in {} is missing", folder.string(), kSums);
}

// A backup always contains RocksDB databases, so that it can be restored to either engine.
Result<void> export_from_tikv(const NodeConfig& config, const GroupFolder& group, const CopyLocalStore& copy,
                              const fs::path& to, const OnProgress& on_progress) {
  if (is_encrypted(config)) TRY(copy_keys_file(keys_file_in(config.folder), to.parent_path().parent_path()));
  std::error_code error;
  fs::create_directories(to / "data", error);
  if (!error) fs::permissions(to / "data", fs::status(group.data_folder, error).permissions(), error);
  TRY(done(error, to / "data", "create"));
  const auto own = TRY(identity_of(group, group.genesis_file));
  const StorePlace place{to / "data", own.genesis, own.key.public_key, {}, std::nullopt, config.history()};
  return with_ledger_copy(config, group, copy, [&](std::unique_ptr<kv::KvStore> store) -> Result<void> {
    TRY(import_ledger(place, *store->snapshot(), on_progress));
    return {};
  });
}

Result<BackedUpGroup> back_up(const NodeConfig& config, const GroupFolder& group, const CopyLocalStore& copy,
                              const fs::path& to, std::string& facts, const OnProgress& on_progress) {
  const bool is_on_tikv = config.storage == StorageEngine::tikv;
  if (is_on_tikv) {
    TRY(export_from_tikv(config, group, copy, to, on_progress));
  } else {
    TRY(copy(group));
    TRY(copy_directory(copy_folder(group.data_folder), to / "data", on_progress));
  }
  std::error_code error;
  for (const auto& [from, name] :
       {std::pair(group.genesis_file, "genesis"), std::pair(group.data_folder + ".config", "data.config")})
    if (fs::exists(from, error)) fs::copy_file(from, to / name, error);
  if (is_encrypted(config))  // after the store, whose key a rotation may have changed meanwhile
    TRY(copy_keys_file(keys_file_in(config.folder), to.parent_path().parent_path()));
  report_progress(on_progress, {"verifying"});
  if (const auto whole = kv::verify_rocksdb((to / "data").string()); !whole)
    return fail(whole.error(), "backup failed: cannot verify the copy of {}: {}", group.data_folder,
                whole.error().text);
  const auto own = TRY(identity_of(group, (to / "genesis").string()));
  const auto ledger = TRY(open_ledger((to / "data").string(), own.genesis, config.history()));
  if (is_on_tikv) TRY(ledger::verify_ledger(*ledger->view(), on_progress));  // The cluster may have lost a region.
  BackedUpGroup out{group.id, ledger->view()->head().number, ledger->view()->head().header};
  facts += fmt::format("\n[{}]\nnode = {}\nblock_number = {}\nblock_hash = {}\n", group.id, to_hex(own.key.public_key),
                       out.number, to_hex(out.block));
  return out;
}

// Backups of two nodes into one directory must not take each other for an interrupted run.
Result<FileDescriptor> lock_destination(const std::string& to) {
  TRY(make_directories(to));
  auto lock = FileDescriptor::open(to, O_RDONLY | O_DIRECTORY);
  if (!lock) return fail(Code::io, "cannot open {}: {}", to, std::strerror(errno));
  if (try_lock_file(lock) == LockStatus::busy) return fail(Code::in_use, "another backup is being written to {}", to);
  return lock;
}

// A group without a database must not keep the others from being backed up. If no group has one, the backup fails.
bool is_omitted(const NodeConfig& config, const GroupFolder& group) {
  const auto has_database = [](const GroupFolder& one) {
    return one.status != GroupStatus::removed && !is_given_up(one.data_folder);
  };
  if (has_database(group)) return false;
  if (group.status == GroupStatus::removed || std::ranges::any_of(config.groups, has_database)) return true;
  return group.status == GroupStatus::stopped && store_state(group.data_folder) == StoreState::unused;
}

std::string wanted_file(const std::string& data) { return data + ".copy.wanted"; }
std::string refused_file(const std::string& data) { return data + ".copy.refused"; }

}  // namespace

Result<void> copy_closed_store(const GroupFolder& group) {
  std::error_code ignored;
  fs::remove_all(copy_folder(group.data_folder), ignored);
  if (is_given_up(group.data_folder))
    return fail(Code::not_found, "{} contains no database, or is marked as lost", group.data_folder);
  const auto store = TRY(kv::open_rocksdb(group.data_folder));
  return store->copy_to(copy_folder(group.data_folder));
}

Result<BackedUpGroups> write_backup(const NodeConfig& config, const std::string& to,
                                    const std::function<Result<void>(const GroupFolder&)>& copy_store,
                                    const BackUpMore& more, const OnProgress& on_progress) {
  std::error_code error;
  if (!can_fill(to)) return fail(Code::bad_config, "{} already exists; use a new or empty directory", to);
  const fs::path destination = fs::weakly_canonical(fs::absolute(to, error), error);
  for (const GroupFolder& group : config.groups)
    if (const fs::path data = fs::canonical(group.data_folder, error);
        !error && std::ranges::mismatch(data, destination).in1 == data.end())
      return fail(Code::bad_config, "{} is inside the database {}, and would be lost with it; use another disk", to,
                  group.data_folder);
  auto operation = TRY(PendingOperation::begin(
      config.folder, "backup", fmt::format("hanse backup {} {}", config.folder, fs::absolute(to, error).string())));
  const auto lock = TRY(lock_destination(to));
  TRY(begin_filling(to));
  const auto write_all = [&]() -> Result<BackedUpGroups> {
    BackedUpGroups out;
    std::string facts = fmt::format("# Made by `hanse backup`. Check with `sha256sum -c {}`.\n[backup]\nchain = {}\n",
                                    kSums, config.chain_id);
    facts += fmt::format("time = {}\n", utc_text(wall_clock_ms()));
    for (const GroupFolder& group : config.groups) {
      if (is_omitted(config, group)) continue;
      const CopyLocalStore copy = group.status == GroupStatus::running ? copy_store : copy_closed_store;
      const auto one =
          back_up(config, group, copy, fs::path(to) / "groups" / group.id, facts, with_subject(on_progress, group.id));
      fs::remove_all(copy_folder(group.data_folder), error);
      if (!one) return pass(one);
      out.push_back(*one);
    }
    TRY(more ? more(facts) : Result<void>());
    TRY(write_small_file(to + "/" + kFacts, facts, kPublicMode));
    const auto sums = TRY(sums_in(to, on_progress));
    TRY(write_small_file(to + "/" + kSums, sums_text(sums), kPublicMode));
    TRY(operation.finish());
    report_progress(on_progress, {"syncing to disk"});
    TRY(finish_filling(to));
    return out;
  };
  auto written = write_all();
  if (!written) abandon_filling(to);
  return written;
}

Result<ConfigFile> verify_backup(const std::string& folder, const OnProgress& on_progress) {
  TRY(check_sums(folder, on_progress));
  return ConfigFile::load(folder + "/" + kFacts);
}

std::string copy_folder(const std::string& data_folder) { return data_folder + ".copy"; }

Result<void> answer_copy_request(const std::string& data,
                                 const std::function<Result<void>(const std::string& to)>& copy) {
  std::error_code error;
  if (!fs::exists(wanted_file(data), error)) return {};
  const std::string unfinished = copy_folder(data) + ".unfinished";
  fs::remove_all(unfinished, error);
  auto copied = copy(unfinished);
  if (copied) copied = rename_path(unfinished, copy_folder(data));
  const auto told = copied ? copied : write_small_file(refused_file(data), copied.error().text, kPublicMode, false);
  fs::remove(wanted_file(data), error);
  return copied ? told : copied;
}

Result<void> request_copy(const std::string& data, std::chrono::seconds within) {
  std::error_code error;
  fs::remove_all(copy_folder(data), error);  // left by an interrupted backup
  fs::remove(refused_file(data), error);
  TRY(write_small_file(wanted_file(data), "", kPublicMode, false));
  poll_until(within, [&] { return !fs::exists(wanted_file(data), error); }, std::chrono::milliseconds(50));
  if (fs::exists(copy_folder(data), error)) return {};
  if (const auto why = read_small_file(refused_file(data))) {
    fs::remove(refused_file(data), error);
    return fail(Code::io, "the node cannot copy {}: {}", data, *why);
  }
  fs::remove(wanted_file(data), error);
  return fail(
      Code::timeout,
      "the node did not copy {} within {} s; it may be hung or too old for online backups, so stop it and try again",
      data, within.count());
}

void withdraw_copy_request(const std::string& data) {
  std::error_code ignored;
  for (const std::string& path : {wanted_file(data), copy_folder(data) + ".unfinished", copy_folder(data)})
    fs::remove_all(path, ignored);
}

}  // namespace hanse::node
