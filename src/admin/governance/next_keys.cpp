// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/next_keys.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "admin/chain/organisation.hpp"
#include "base/hex.hpp"
#include "keys/key_file.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr Suite kSuites[] = {Suite::standard, Suite::sm};

std::string next_file(const std::string& file) { return file + ".next"; }

void add_key_file(std::vector<NextKey>& files, const std::string& path, bool is_governor,
                  const node::GroupFolder* group = nullptr) {
  std::error_code is_missing;
  const std::string file = fs::canonical(path, is_missing);
  if (!is_missing && std::ranges::count(files, file, &NextKey::file) == 0) files.push_back({file, is_governor, group});
}

// Appends the governor key files that the node votes with, or that `hanse group join` would give it.
void add_governor_files(std::vector<NextKey>& files, const LocalNode& node) {
  for (const node::GroupFolder& group : node.config.groups) add_key_file(files, governance_key_file(group), true);
  for (const Suite suite : kSuites) add_key_file(files, node.folder + "/conf/" + governor_file(suite), true);
}

// Returns the node's key files, without their keys.
std::vector<NextKey> own_key_files(const LocalNode& node) {
  std::vector<NextKey> files;
  for (const node::GroupFolder& group : node.config.groups) add_key_file(files, group.key_file, false, &group);
  for (const char* name : {"/conf/node.key", "/conf/node-sm.key"}) add_key_file(files, node.folder + name, false);
  add_governor_files(files, node);
  return files;
}

// Appends the files that may have the same governor key. A restore turns a node's link to that key into a copy.
void add_shared_files(std::vector<NextKey>& files, const LocalNode& node, std::span<const LocalNode> neighbours) {
  for (const Suite suite : kSuites) add_key_file(files, node.folder + "/../" + governor_file(suite), true);
  for (const LocalNode& neighbour : neighbours) add_governor_files(files, neighbour);
}

}  // namespace

Address governor_account(const KeyPair& key) { return address_of(key.suite, key.public_key); }

Result<node::FileWrites> plan_next_keys(const LocalNode& node, std::span<const LocalNode> neighbours) {
  std::vector<NextKey> files = own_key_files(node);
  const std::size_t own_count = files.size();
  add_shared_files(files, node, neighbours);
  std::map<PublicKey, KeyPair> successors;
  node::FileWrites writes;
  for (std::size_t i = 0; i < files.size(); ++i) {
    const std::string next = next_file(files[i].file);
    if (node::entry_exists(next))
      return fail(Code::in_use, "{} exists, but no replacement of keys is in progress; move the file away", next);
    const auto key = TRY(load_key_file(files[i].file));
    if (i < own_count && !key.device) successors.emplace(key.public_key, KeyPair::generate(key.suite));
    if (const auto found = successors.find(key.public_key); found != successors.end())
      writes.push_back({next, to_pem(found->second), kSecretMode});
  }
  return writes;
}

Result<std::vector<NextKey>> load_next_keys(const LocalNode& node, std::span<const LocalNode> neighbours) {
  std::vector<NextKey> keys = own_key_files(node);
  add_shared_files(keys, node, neighbours);
  std::erase_if(keys, [](const NextKey& key) { return !node::path_exists(next_file(key.file)); });
  for (NextKey& key : keys) {
    key.current = TRY(load_key_file(key.file));
    key.next = TRY(load_key_file(next_file(key.file)));
  }
  return keys;
}

node::FileWrites plan_key_switch(const NextKey& key) {
  node::FileWrites writes;
  if (key.is_governor) {
    const std::string name = fmt::format("governor-{}.old", to_hex0x(governor_account(key.current)));
    writes.push_back({fs::path(key.file).replace_filename(name), to_pem(key.current), kSecretMode});
  }
  // The votes in the database belong to epochs without the new key, so that key cannot contradict them.
  if (key.group != nullptr && node::path_exists(key.group->data_folder + ".initialised"))
    writes.push_back({key.group->data_folder + ".initialised", to_hex(key.next.public_key), kPublicMode});
  writes.push_back({key.file, to_pem(key.next), kSecretMode});
  writes.push_back({next_file(key.file), ""});
  return writes;
}

}  // namespace hanse::admin
