// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/encrypted_node.hpp"

#include <filesystem>
#include <set>

#include "base/check.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/encryption/file_stream.hpp"
#include "keys/pem_file.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"
#include "storage/kv/store_encryption.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;
using encryption::NodeKeys;
using State = EncryptedPart::State;

constexpr char kInTikv[] = "Hanse does not encrypt a ledger in TiKV; enable TiKV's own encryption at rest";

bool is_same_file(const std::string& one, const std::string& other) {
  std::error_code ignored;
  return fs::equivalent(one, other, ignored);
}

bool is_covered_by_keys(const NodeConfig& config, const std::string& path) {
  return is_same_file(encryption::keys_file_of(path).value_or(""), keys_file_in(config.folder));
}

std::set<std::string> entries_of(const fs::path& folder) {
  std::set<std::string> paths;
  std::error_code failed;
  for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed))
    paths.insert(at->path().lexically_normal());
  return paths;
}

// Includes groups that config.ini no longer lists.
std::set<std::string> entries_of_groups(const NodeConfig& config) {
  std::set<std::string> folders = entries_of(config.folder + "/groups"), paths;
  for (const GroupFolder& group : config.groups) folders.insert(folder_of(group));
  for (const std::string& folder : folders) paths.merge(entries_of(folder));
  return paths;
}

struct StoreFolder {
  std::string path;
  bool is_retired = false;  // nothing writes to it again, and the node keeps the key that opens it
};

// A group's database that was moved aside has a dot in its name.
std::vector<StoreFolder> stores_of(const NodeConfig& config) {
  std::vector<StoreFolder> stores;
  const ChannelFiles channels{config.folder};
  for (const ChannelStore& store : channels.stores())
    stores.push_back({fs::path(channels.folder_of(store)).lexically_normal()});
  std::set<std::string> moved_aside = entries_of(channels.left_folder());
  for (const std::string& folder : entries_of(config.folder + "/fabric.replaced"))
    moved_aside.merge(entries_of(folder));
  for (const GroupFolder& group : config.groups)
    if (is_own_volume(group.data_folder)) moved_aside.merge(entries_of(group.data_folder));
  for (const std::string& path : moved_aside)
    if (kv::contains_store(path)) stores.push_back({path, true});
  for (const std::string& path : entries_of_groups(config))
    if (const std::string name = fs::path(path).filename(); kv::contains_store(path))
      stores.push_back({path, name.contains('.') && !name.ends_with(".fetched")});
  return stores;
}

EncryptedPart part_of_store(const StoreFolder& of) {
  const auto& [folder, is_retired] = of;
  using Store = kv::StoreEncryption::State;
  const auto store = kv::encryption_of(folder);
  if (!store && store.error().code == Code::corrupt && is_retired) return {folder};
  if (!store) return {folder, State::failing, store.error().text};
  if (store->state == Store::plain) return {folder, State::plain};
  if (store->state == Store::half_encrypted) return {folder, State::plain, "partly encrypted"};
  if (store->state == Store::encrypted) return {folder, State::encrypted, fmt::format("{} files", store->file_count)};
  if (is_retired) return {folder, State::encrypted, "uses an earlier key; no longer written to"};
  if (!store->problem.empty()) return {folder, State::failing, store->problem};
  return {folder, State::rotating, fmt::format("{} of {} files remaining", store->files_left, store->file_count),
          store->files_left};
}

EncryptedPart part_under(const std::string& path, const Result<encryption::Header>& header, const NodeKeys& keys) {
  if (!header) return {path, State::failing, header.error().text};
  if (!find_key(keys.ring, header->key)) return {path, State::failing, keys.file + " lacks the required key"};
  return {path, header->key == keys.ring.front().id() ? State::encrypted : State::rotating};
}

// Returns nothing if the file is neither a private key nor the etcd password, or has its own password.
std::optional<EncryptedPart> part_of_key(const NodeConfig& config, const std::string& path, const NodeKeys& keys) {
  std::error_code ignored;
  if (!fs::is_regular_file(path, ignored)) return std::nullopt;
  const auto text = read_text_file(path);
  if (!text && text.error().code == Code::io && entry_exists(path)) return {{path, State::failing, text.error().text}};
  if (!text) return std::nullopt;
  if (encryption::is_encrypted_pem(*text)) {
    if (const auto pem = encryption::decrypt_pem(path, *text); !pem) return {{path, State::failing, pem.error().text}};
    if (fs::is_symlink(path, ignored)) return std::nullopt;
    return part_under(path, encryption::decode_header(*encryption::encrypted_bytes_in(*text)), keys);
  }
  if (!encryption::has_open_private_key(*text) && !is_same_file(path, config.failover.etcd_credentials.password_file))
    return std::nullopt;
  if (fs::is_symlink(path, ignored) || !is_covered_by_keys(config, path))
    return {{path, State::left_out, "it is a symlink or outside the node's directories, so it may be shared"}};
  if (is_same_file(path, config.tikv.key_file)) return {{path, State::left_out, "the TiKV client reads it directly"}};
  if (text->contains("CERTIFICATE-----")) return {{path, State::left_out, "it also contains a certificate"}};
  return {{path, State::plain, "run `hanse encryption rotate`"}};
}

std::vector<EncryptedPart> parts_of_keys(const NodeConfig& config, const NodeKeys& keys) {
  std::set<std::string> paths = entries_of_groups(config);
  paths.merge(entries_of(config.folder + "/conf"));
  paths.merge(entries_of(config.folder + "/site"));
  std::error_code failed;
  for (fs::recursive_directory_iterator at(config.folder + "/fabric-keys", failed), end; !failed && at != end;
       at.increment(failed))
    paths.insert(at->path().lexically_normal());
  for (const std::string& path :
       {config.gateway.key_file, config.rpc.key_file, config.console.key_file, config.rpc.web3_key_file,
        config.site.link.key_file, config.tikv.key_file, config.failover.etcd_credentials.key_file,
        config.failover.etcd_credentials.password_file})
    paths.insert(fs::path(path).lexically_normal());
  std::vector<EncryptedPart> parts;
  for (const std::string& path : paths)
    if (auto part = part_of_key(config, path, keys)) parts.push_back(std::move(*part));
  return parts;
}

std::set<std::string> snapshots_of(const NodeConfig& config) {
  std::set<std::string> snapshots;
  for (const std::string& channel : entries_of(ChannelFiles{config.folder}.snapshots_folder() + "/completed"))
    snapshots.merge(entries_of(channel));
  return snapshots;
}

// A snapshot's JSON files contain only the channel's name, a block number and hashes.
Result<std::vector<std::string>> plain_files_of(const std::string& snapshot) {
  std::vector<std::string> plain;
  for (const std::string& path : entries_of(snapshot))
    if ((path.ends_with(".data") || path.ends_with(".metadata")) && !TRY(encryption::header_of_file(path)))
      plain.push_back(path);
  return plain;
}

// Nothing writes to a snapshot again, so it keeps its key after a rotation.
EncryptedPart part_of_snapshot(const std::string& snapshot) {
  const auto plain = plain_files_of(snapshot);
  if (!plain) return {snapshot, State::failing, plain.error().text};
  if (!plain->empty()) return {snapshot, State::plain, "run `hanse encryption rotate`"};
  return {snapshot};
}

Result<void> encrypt_snapshots(const NodeConfig& config) {
  const auto keys = TRY(encryption::load_node_keys(keys_file_in(config.folder)));
  for (const std::string& snapshot : snapshots_of(config)) {
    const auto plain = TRY(plain_files_of(snapshot));
    for (const std::string& path : plain) TRY(encryption::encrypt_in_place(path, keys.ring.front()));
  }
  return {};
}

Result<void> write_keys(const NodeConfig& config, const encryption::KeyService& service,
                        const encryption::KeyRing& ring) {
  std::error_code ignored;
  for (const std::string& secret : {service.password_file, service.vault_token_file}) {
    const fs::path inside = secret.empty() ? "" : fs::relative(secret, config.folder, ignored);
    if (!inside.empty() && *inside.begin() != "..")
      return fail(
          Code::bad_config,
          "{} is inside the node's directory, so anyone with the disk could decrypt it; store the file elsewhere",
          secret);
  }
  const auto keys = TRY(wrap_keys(service, ring));
  return write_small_file(fs::weakly_canonical(keys_file_in(config.folder), ignored), to_text(keys), kSecretMode);
}

Result<void> link_keys_file(const NodeConfig& config, const GroupFolder& group) {
  if (is_covered_by_keys(config, group.data_folder) || !entry_exists(folder_of(group))) return {};
  const std::string link = keys_file_in(folder_of(group));
  std::error_code failed;
  fs::create_symlink(keys_file_in(config.folder), link, failed);
  if (failed) return fail(Code::io, "cannot create {}: {}", link, failed.message());
  return {};
}

}  // namespace

std::string keys_file_in(const std::string& node_folder) {
  return (fs::path(node_folder) / encryption::kKeysFileName).string();
}

bool is_encrypted(const NodeConfig& config) {
  return !config.folder.empty() && entry_exists(keys_file_in(config.folder));
}

std::string console_database_in(const NodeConfig& config) { return console_folder(config.folder) + "/console.db"; }

std::string_view name_of(State state) {
  constexpr std::string_view kNames[] = {"encrypted", "rotating", "plain", "left_out", "failing"};
  return kNames[std::to_underlying(state)];
}

std::vector<EncryptedPart> encrypted_parts(const NodeConfig& config, const NodeKeys& keys) {
  std::vector<EncryptedPart> parts = parts_of_keys(config, keys);
  for (const StoreFolder& store : stores_of(config)) parts.push_back(part_of_store(store));
  for (const std::string& snapshot : snapshots_of(config)) parts.push_back(part_of_snapshot(snapshot));
  const std::string database = console_database_in(config), encrypted = database + ".enc";
  if (entry_exists(database)) parts.push_back({database, State::plain});
  if (entry_exists(encrypted)) {
    const auto header = encryption::header_of_file(encrypted);
    parts.push_back(part_under(encrypted,
                               !header   ? pass(header)
                               : *header ? Result<encryption::Header>(**header)
                                         : fail(Code::corrupt, "its header is damaged"),
                               keys));
  }
  for (const std::string& path : entries_of(config.folder + "/removed"))
    if (entry_exists(path + "/groups") && !entry_exists(keys_file_in(path)))
      parts.push_back(
          {path, State::plain,
           "this former standby has the node's keys; save its audit log and fabric* directories, then delete it"});
  if (config.storage == StorageEngine::tikv) parts.push_back({"TiKV", State::left_out, kInTikv});
  if (const std::string file = ChannelFiles{config.folder}.settings_file(); entry_exists(file))
    parts.push_back({file, State::left_out, "chaincode packages and keys outside fabric-keys/ are not encrypted"});
  return parts;
}

Result<void> check_encryption(const NodeConfig& config, const Log& log) {
  if (!is_encrypted(config)) return {};
  const auto keys = TRY(encryption::load_node_keys(keys_file_in(config.folder)));
  for (const GroupFolder& group : config.groups)
    if (group.status == GroupStatus::running) TRY(check_encryption_reaches(config, group));
  log.info("the disk is encrypted with {}", name_of(keys.ring.front().cipher));
  for (const EncryptedPart& part : parts_of_keys(config, keys))
    if (part.state == State::plain || part.state == State::left_out)
      log.warn("{} is not encrypted: {}", part.path, part.detail);
  if (config.storage == StorageEngine::tikv) log.warn("{}", kInTikv);
  return {};
}

Result<void> check_encryption_reaches(const NodeConfig& config, const GroupFolder& group) {
  if (!is_encrypted(config) || is_covered_by_keys(config, group.data_folder) || !entry_exists(folder_of(group)))
    return {};
  return fail(Code::bad_config,
              "{} is outside the node's groups/ directory and would be unencrypted; stop the node and run `hanse "
              "encryption on {}`",
              folder_of(group), config.folder);
}

Result<void> write_first_key(const NodeConfig& config, const encryption::EncryptionPlan& plan) {
  CHECK(plan.cipher.has_value() && !is_encrypted(config));
  // Never replace a lost key with a new one: the encrypted files would appear to belong to another node.
  for (const GroupFolder& group : config.groups)
    if (encryption::is_encrypted_pem(read_text_file(group.key_file).value_or("")))
      TRY(encryption::keys_for(group.key_file));
  return write_keys(config, plan.service, {encryption::Key::generate(*plan.cipher)});
}

Result<void> write_next_key(const NodeConfig& config, const encryption::EncryptionPlan& plan) {
  const auto wrapped = TRY(encryption::load_wrapped_keys(keys_file_in(config.folder)));
  auto keys = TRY(encryption::load_node_keys(keys_file_in(config.folder)));
  // If encryption.ini predates a rotation, the new file would lack the key that is in use.
  for (const StoreFolder& store : stores_of(config))
    if (const auto state = kv::encryption_of(store.path);
        !state && state.error().code == Code::bad_key && !store.is_retired)
      return pass(state);
  if (const auto key = read_pem_file(config.gateway.key_file); !key && key.error().code == Code::bad_key)
    return pass(key);
  keys.ring.insert(keys.ring.begin(), encryption::Key::generate(plan.cipher.value_or(wrapped.cipher)));
  return write_keys(config, plan.service == encryption::KeyService() ? wrapped.service : plan.service, keys.ring);
}

Result<void> encrypt_private_keys(const NodeConfig& config) {
  const auto keys = TRY(encryption::load_node_keys(keys_file_in(config.folder)));
  for (const GroupFolder& group : config.groups) TRY(link_keys_file(config, group));
  for (const EncryptedPart& part : parts_of_keys(config, keys)) {
    if (part.state != State::plain && part.state != State::rotating) continue;
    const auto text = TRY(part.state == State::plain ? read_text_file(part.path) : read_pem_file(part.path));
    TRY(write_small_file(part.path, encrypt_pem(keys.ring.front(), text), kSecretMode));
  }
  return {};
}

Result<void> encrypt_stores(const NodeConfig& config, bool is_running, const OnProgress& on_progress) {
  for (const StoreFolder& store : stores_of(config)) {
    const auto is_in_use = [&](const GroupFolder& group) {
      return group.status == GroupStatus::running && is_same_file(group.data_folder, store.path);
    };
    if (is_running && std::ranges::any_of(config.groups, is_in_use)) continue;
    const fs::path path = store.path;
    const OnProgress on_store_progress = with_subject(on_progress, path.parent_path().filename() / path.filename());
    Result<void> done;
    if (part_of_store(store).state == State::plain) done = kv::encrypt_store(store.path, on_store_progress);
    if (const State state = part_of_store(store).state; done && state != State::encrypted && !store.is_retired)
      done = kv::reencrypt_store(store.path, on_store_progress);
    if (!done && !(is_running && done.error().code == Code::in_use)) return done;
  }
  return encrypt_snapshots(config);
}

Result<void> copy_keys_file(const std::string& keys_file, const std::string& to_folder) {
  const std::string copy = keys_file_in(to_folder);
  const auto wrapped = TRY(encryption::load_wrapped_keys(keys_file));
  if (entry_exists(copy)) {
    const auto there = TRY(encryption::load_wrapped_keys(copy));
    const auto keys = TRY(encryption::load_node_keys(keys_file));
    if (!find_key(keys.ring, there.id))
      return fail(Code::bad_key, "{} has a key that this node never used; choose a separate directory", copy);
  }
  return write_small_file(copy, to_text(wrapped), kSecretMode);
}

}  // namespace hanse::node
