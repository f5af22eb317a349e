// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/backup.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <map>

#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "crypto/pem_file.hpp"
#include "node/failover/mark.hpp"
#include "node/folder/closed_group.hpp"
#include "node/folder/copy_request.hpp"
#include "node/folder/encrypted_node.hpp"
#include "node/folder/open_store.hpp"
#include "storage/kv/store_encryption.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr char kFacts[] = "backup.ini", kSums[] = "SHA256SUMS";

Result<void> done(const std::error_code& error, const fs::path& what, std::string_view not_done) {
  if (!error) return {};
  return fail(Code::io, "{} cannot be {}: {}", what.string(), not_done, error.message());
}

// Of a file of any size, which the system reads piece by piece. With `sync` it is on the disk afterwards.
Result<std::string> sum_of(const fs::path& path, bool sync) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return fail(Code::io, "{} cannot be read: {}", path.string(), std::strerror(errno));
  std::error_code ignored;
  const auto size = static_cast<std::size_t>(fs::file_size(path, ignored));
  void* const bytes = size == 0 ? nullptr : ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
  const bool good = bytes != MAP_FAILED && (!sync || ::fsync(file) == 0);
  const int reason = errno;
  std::string sum;
  if (good) sum = to_hex(sha256({static_cast<const std::uint8_t*>(bytes), size}));
  if (size != 0 && bytes != MAP_FAILED) ::munmap(bytes, size);
  ::close(file);
  if (!good) return fail(Code::io, "{} cannot be read: {}", path.string(), std::strerror(reason));
  return sum;
}

using Sums = std::map<std::string, std::string>;  // by path within the backup

Result<Sums> sums_in(const fs::path& folder, bool sync) {
  Sums sums;
  std::error_code error;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (at->is_directory() || at->path().filename() == kSums) continue;
    const auto sum = sum_of(at->path(), sync);
    if (!sum) return pass(sum);
    sums[at->path().lexically_relative(folder).string()] = *sum;
  }
  if (const auto read = done(error, folder, "read"); !read) return pass(read);
  return sums;
}

std::string to_text(const Sums& sums) {
  std::string text;
  for (const auto& [name, sum] : sums) text += fmt::format("{}  {}\n", sum, name);
  return text;
}

Result<void> check_sums(const fs::path& folder) {
  const auto listed = read_small_file((folder / kSums).string());
  if (!listed) return fail(Code::corrupt, "{} is no whole backup: {}", folder.string(), listed.error().text);
  const auto found = sums_in(folder, false);
  if (!found) return pass(found);
  if (to_text(*found) == *listed) return {};
  for (const auto& [name, sum] : *found)
    if (listed->find(fmt::format("{}  {}\n", sum, name)) == listed->npos)
      return fail(Code::corrupt, "{} is damaged: {} is not as {} says", folder.string(), name, kSums);
  return fail(Code::corrupt, "{} is damaged: a file that {} lists is gone", folder.string(), kSums);
}

BackedUpGroup last_block_of(const std::string& id, const ledger::Ledger& ledger) {
  return {id, ledger.view()->head().number, ledger.view()->head().header, false};
}

Result<BackedUpGroup> back_up(const NodeConfig& config, const GroupFolder& group, const fs::path& to,
                              std::string& facts) {
  std::error_code error;
  fs::create_directories(to, error);
  if (const auto made = done(error, to, "made"); !made) return pass(made);
  fs::copy(copy_folder(group.data_folder), to / "data", error);
  if (const auto copied = done(error, to / "data", "written"); !copied) return pass(copied);
  for (const auto& [from, name] :
       {std::pair(group.genesis_file, "genesis"), std::pair(group.data_folder + ".config", "data.config")})
    if (fs::exists(from, error)) fs::copy_file(from, to / name, error);
  if (is_encrypted(config))  // after the store, whose key a rotation may have changed meanwhile
    if (const auto copied = copy_keys_file(keys_file_in(config.folder), to.parent_path().parent_path()); !copied)
      return pass(copied);
  if (const auto whole = kv::verify_rocksdb((to / "data").string()); !whole)
    return fail(whole.error().code, "no backup was made, as the copy of {} is not whole: {}", group.data_folder,
                whole.error().text);
  const auto own = identity_of(group, (to / "genesis").string());
  if (!own) return pass(own);
  const auto ledger = open_ledger((to / "data").string(), own->genesis, config.history_blocks);
  if (!ledger) return pass(ledger);
  BackedUpGroup out = last_block_of(group.id, **ledger);
  facts += fmt::format("\n[{}]\nnode = {}\nblock_number = {}\nblock_hash = {}\n", group.id, to_hex(own->key.public_key),
                       out.number, to_hex(out.block));
  return out;
}

Result<void> check_belongs(ConfigFile& facts, const fs::path& from, const NodeConfig& config, const GroupFolder& group,
                           const NodeId& self) {
  const std::string chain = facts.text_or("backup", "chain", ""), node = facts.text_or(group.id, "node", "");
  if (chain != config.chain_id)
    return fail(Code::bad_config, "{} is a backup of chain {}, and this node is of chain {}", from.string(), chain,
                config.chain_id);
  if (node.empty())
    return fail(Code::bad_config,
                "{} has nothing of group {}: `hanse group remove` it first, and recover it afterwards", from.string(),
                group.id);
  if (node != to_hex(self))
    return fail(Code::bad_config,
                "{} is a backup of another node ({:.16}…), this one is {:.16}…: without a backup of its own it fetches "
                "all blocks from the other members",
                from.string(), node, to_hex(self));
  return {};
}

bool has_store(const GroupFolder& group) {
  std::error_code ignored;
  return fs::exists(group.data_folder, ignored);
}

// The store of a pair that the backup was made of has gone on since, and must not be taken for it.
Result<void> drop_mark(const std::string& folder) {
  const auto store = kv::open_rocksdb(folder);
  return store ? failover::erase_mark(**store) : pass(store);
}

// Beside its place, under a name that nothing reads, until all groups are there.
std::string unfinished(const GroupFolder& group) { return group.data_folder + ".restoring"; }

Result<BackedUpGroup> restore(ConfigFile& facts, const fs::path& from, const NodeConfig& config,
                              const GroupFolder& group, bool votes) {
  const auto own = identity_of(group, group.genesis_file);
  if (!own) return pass(own);
  if (const auto belongs = check_belongs(facts, from, config, group, own->key.public_key); !belongs)
    return pass(belongs);
  if (has_store(group))
    return fail(Code::bad_config, "{} is there: move it away first, if it is not needed any more", group.data_folder);
  const fs::path source = from / "groups" / group.id, to = unfinished(group);
  std::error_code error;
  fs::remove_all(to, error);
  fs::copy(source / "data", to, error);
  if (const auto copied = done(error, to, "written"); !copied) return pass(copied);
  if (const std::string kept = group.data_folder + ".config";
      !fs::exists(kept, error) && fs::exists(source / "data.config", error))
    fs::copy_file(source / "data.config", kept, error);
  if (is_encrypted(config))  // the backup may be older than the encryption
    if (const auto encrypted = kv::encrypt_store(to.string()); !encrypted) return pass(encrypted);
  if (const auto plain = drop_mark(to.string()); !plain) return pass(plain);
  const auto ledger = open_ledger(to.string(), own->genesis, config.history_blocks);
  if (!ledger) return pass(ledger);
  BackedUpGroup out = last_block_of(group.id, **ledger);
  if (to_hex(out.block) != facts.text_or(group.id, "block_hash", ""))
    return fail(Code::corrupt, "{} ends with another block than {} says", source.string(), kFacts);
  out.silent = !votes && can_fetch_again({group.data_folder, own->genesis, own->key.public_key});
  if (out.silent)
    if (const auto noted = note_votes_lost(**ledger); !noted) return pass(noted);
  return out;
}

std::vector<GroupFolder> kept_groups(const NodeConfig& config) {
  std::vector<GroupFolder> groups = config.groups;
  std::erase_if(groups, [](const GroupFolder& group) { return group.status == GroupStatus::removed; });
  return groups;
}

// The backup is this node's, and the node has each of its groups that it keeps.
bool has_all_groups(ConfigFile& facts, const fs::path& from, const NodeConfig& config) {
  std::vector<GroupFolder> groups = kept_groups(config);
  std::erase_if(groups, [&](const GroupFolder& group) { return !facts.find(group.id, "node"); });
  return !groups.empty() && std::ranges::all_of(groups, [&](const GroupFolder& group) {
    const auto own = identity_of(group, group.genesis_file);
    return own && has_store(group) && check_belongs(facts, from, config, group, own->key.public_key);
  });
}

}  // namespace

Result<void> copy_closed_store(const GroupFolder& group) {
  std::error_code ignored;
  fs::remove_all(copy_folder(group.data_folder), ignored);
  if (!fs::exists(group.data_folder + "/CURRENT", ignored))
    return fail(Code::not_found, "{} holds no store", group.data_folder);
  const auto store = kv::open_rocksdb(group.data_folder);
  return store ? (*store)->copy_to(copy_folder(group.data_folder)) : pass(store);
}

Result<BackedUpGroups> write_backup(const NodeConfig& config, const std::string& to,
                                    const std::function<Result<void>(const GroupFolder&)>& copy_store,
                                    const BackUpMore& more) {
  std::error_code error;
  if (fs::exists(to, error)) return fail(Code::bad_config, "{} is there already: name a folder that is not", to);
  const auto write_all = [&]() -> Result<BackedUpGroups> {
    BackedUpGroups out;
    std::string facts = fmt::format("# What `hanse backup` wrote; `sha256sum -c {}` checks it.\n[backup]\nchain = {}\n",
                                    kSums, config.chain_id);
    for (const GroupFolder& group : kept_groups(config)) {
      const bool has_run =
          fs::exists(group.data_folder, error) || fs::exists(group.data_folder + ".initialised", error);
      if (group.status == GroupStatus::stopped && !has_run) continue;
      if (const auto copied = group.status == GroupStatus::running ? copy_store(group) : copy_closed_store(group);
          !copied)
        return pass(copied);
      const auto one = back_up(config, group, fs::path(to) / "groups" / group.id, facts);
      fs::remove_all(copy_folder(group.data_folder), error);
      if (!one) return pass(one);
      out.push_back(*one);
    }
    if (const auto added = more ? more(facts) : Result<void>(); !added) return pass(added);
    if (const auto written = write_small_file(to + "/" + kFacts, facts, kPublicMode); !written) return pass(written);
    const auto sums = sums_in(to, true);
    if (!sums) return pass(sums);
    if (const auto written = write_small_file(to + "/" + kSums, to_text(*sums), kPublicMode); !written)
      return pass(written);
    return out;
  };
  auto written = write_all();
  if (!written) fs::remove_all(to, error);
  return written;
}

Result<BackedUpGroups> restore_backup(const std::string& from, const NodeConfig& config, bool votes,
                                      const RestoreMore& more) {
  if (const auto whole = check_sums(from); !whole) return pass(whole);
  auto facts = ConfigFile::load(from + "/" + kFacts);
  if (!facts) return pass(facts);
  if (more && has_all_groups(*facts, from, config)) {
    const auto added = more(*facts);
    return added ? Result<BackedUpGroups>() : pass(added);
  }
  const auto restore_all = [&]() -> Result<BackedUpGroups> {
    BackedUpGroups out;
    for (const GroupFolder& group : kept_groups(config)) {
      auto one = restore(*facts, from, config, group, votes);
      if (!one) return pass(one);
      out.push_back(std::move(*one));
    }
    if (const auto added = more ? more(*facts) : Result<void>(); !added) return pass(added);
    return out;
  };
  auto restored = restore_all();
  std::error_code error, ignored;
  for (const GroupFolder& group : kept_groups(config)) {
    if (!restored) {
      fs::remove_all(unfinished(group), ignored);
      continue;
    }
    fs::remove(group.data_folder + ".lost", ignored);  // it is no longer what the next start should begin anew
    fs::rename(unfinished(group), group.data_folder, error);
    if (const auto moved = done(error, group.data_folder, "made"); !moved) return pass(moved);
  }
  return restored;
}

}  // namespace hanse::node
