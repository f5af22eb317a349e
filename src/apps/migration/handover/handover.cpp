// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/handover.hpp"

#include "admin/layout/chain_files.hpp"
#include "admin/process/node_pair.hpp"
#include "apps/migration/handover/check.hpp"
#include "apps/migration/handover/signatures.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "node/config/paths.hpp"
#include "node/stores/recovery/install_import.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"
#include "protocol/limits.hpp"

namespace hanse::handover {
namespace {

constexpr std::size_t kFinishTrieBytes = 64u << 20;
// These are hidden, so that copying another member's files into the directory does not replace them.
constexpr const char *kOwnManifestFile = "/.own-manifest", *kSignedManifestsFile = "/.signed-manifests";

// A node or a standby that has the new group.
struct GroupMember {
  std::string name;
  node::NodeConfig config;
  node::GroupFolder group;
};

Result<std::vector<GroupMember>> find_members(const NewGroup& target) {
  std::vector<GroupMember> members;
  const auto folders = TRY(admin::node_folders(target.chain_directory));
  for (const std::string& folder : folders)
    for (const admin::LocalProcess& process : admin::pair_members(folder)) {
      const auto config = TRY(node::load_node_config(process.folder));
      for (const node::GroupFolder& group : config.groups)
        if (target.group.empty() || group.id == target.group) members.push_back({label_of(process), config, group});
    }
  if (members.empty())
    return fail(Code::not_found, "no node in {} has the group {}", target.chain_directory, printable(target.group));
  for (const GroupMember& member : members)
    if (member.group.id != members.front().group.id)
      return fail(Code::bad_request, "{} has several groups; choose one with --group", target.chain_directory);
  return members;
}

// The locks keep the nodes from starting.
struct PreparedSwitch {
  std::vector<GroupMember> members;
  std::vector<node::NodeLock> locks;
  Manifest manifest;
};

Result<void> check_no_blocker(const replay::Migration& migration, const GroupConfig& config) {
  const auto blockers = TRY(find_blockers(migration, config));
  if (blockers.empty()) return {};
  return fail(Code::refused, "the chain cannot move, because {}; run `hanse migrate ethereum check`",
              blockers.front().text);
}

// After an interrupted switch, some nodes already have the new genesis, from which the same manifest follows.
Result<PreparedSwitch> prepare_switch(const replay::Migration& migration, const NewGroup& target, OldLimits limits) {
  PreparedSwitch prepared{.members = TRY(find_members(target))};
  for (const GroupMember& member : prepared.members) {
    auto lock = node::NodeLock::take(member.config.folder);
    if (!lock) return fail(lock.error(), "{}; the nodes must be stopped, and have no block yet", lock.error().text);
    prepared.locks.push_back(std::move(*lock));
    const auto planned = TRY(Genesis::load(member.group.genesis_file));
    TRY(check_no_blocker(migration, planned.config));
    auto own = TRY(make_manifest(migration, planned, limits));
    if (!prepared.manifest.text.empty() && own.text != prepared.manifest.text)
      return fail(Code::wrong_genesis, "{} has another genesis than {} ({})", member.name, prepared.members[0].name,
                  genesis_difference(own.genesis.to_text(), prepared.manifest.genesis.to_text()));
    TRY(node::check_can_install_import(member.config, member.group, own.genesis));
    prepared.manifest = std::move(own);
  }
  return prepared;
}

Result<Manifest> load_own_manifest(const replay::Migration& migration) {
  const std::string path = manifest_path(migration);
  if (node::path_exists(path)) return load_manifest(path);
  return fail(Code::not_found, "{} does not exist; run `hanse migrate ethereum manifest` first", path);
}

// Writes a file, and keeps a different earlier version under a name that is derived from its content.
Result<void> write_keeping_previous(const std::string& path, std::string_view text) {
  if (node::path_exists(path)) {
    const auto previous = TRY(read_small_file(path));
    const std::string aside = fmt::format("{}.{:.8}.old", path, to_hex(keccak256(as_bytes(previous))));
    if (previous != text) TRY(write_small_file(aside, previous, kPublicMode));
  }
  return write_small_file(path, text, kPublicMode);
}

// The file has one line for each manifest that was signed. It is written before the signature exists.
Result<void> record_signing(const std::string& path, const Hash& manifest, const std::optional<Hash>& replaced) {
  std::string record;
  if (node::path_exists(path)) record = TRY(read_text_file(path));
  const auto hashes = split(trimmed(record), '\n');
  if (!hashes.empty() && hashes.back() == to_hex0x(manifest)) return {};
  if (!hashes.empty() && (!replaced || hashes.back() != to_hex0x(*replaced)))
    return fail(Code::refused,
                "another manifest was already signed here, and signing two could fork the consortium. If all members "
                "confirm that they have discarded it and that no node runs with it, add --replace {}",
                printable(hashes.back()));
  return write_small_file(path, record + to_hex0x(manifest) + "\n", kPublicMode);
}

// The import itself stays as it is, so that it can continue if the switch is called off.
Result<void> build_ledger(const replay::Migration& migration, const Genesis& genesis, const std::string& folder) {
  TRY(node::remove_tree(folder));
  TRY(migration.writer().copy_to(folder));
  auto store = TRY(kv::open_rocksdb(folder));
  const auto writer = TRY(ledger::HistoryWriter::open(std::move(store), kFinishTrieBytes));
  return writer->finish(genesis);
}

}  // namespace

std::string manifest_path(const replay::Migration& migration) { return migration.directory() + "/manifest.json"; }

Result<Genesis> planned_genesis_of(const NewGroup& target) {
  const auto members = TRY(find_members(target));
  return Genesis::load(members.front().group.genesis_file);
}

Result<Manifest> write_manifest(const replay::Migration& migration, const NewGroup& target) {
  auto prepared = TRY(prepare_switch(migration, target, OldLimits::inherited));
  TRY(save_manifest(migration, prepared.manifest));
  return std::move(prepared.manifest);
}

Result<void> save_manifest(const replay::Migration& migration, const Manifest& manifest) {
  TRY(write_keeping_previous(manifest_path(migration), manifest.text));
  return write_small_file(migration.directory() + kOwnManifestFile, to_hex0x(manifest.hash()), kPublicMode);
}

Result<SignedManifest> sign_manifest(const replay::Migration& migration, const KeyPair& key,
                                     const std::optional<Hash>& replaced) {
  auto manifest = TRY(load_own_manifest(migration));
  TRY(check_manifest(migration, manifest));
  // The import cannot show whether the manifest has the members and governors that this organisation agreed to.
  if (read_small_file(migration.directory() + kOwnManifestFile).value_or("") != to_hex0x(manifest.hash()))
    return fail(Code::refused, "{} was not written here; run `hanse migrate ethereum manifest` with your own chain",
                manifest_path(migration));
  TRY(check_no_blocker(migration, manifest.genesis.config));
  const auto status = TRY(migration.status());
  const Address signer = address_of(key.suite, key.public_key);
  if (key.suite != Suite::standard || std::ranges::count(status.validators, signer) == 0)
    return fail(Code::refused, "the key's account {} is not a validator at block {}; {} lists the validators",
                to_hex0x(signer), status.last_block, manifest_path(migration));
  TRY(record_signing(migration.directory() + kSignedManifestsFile, manifest.hash(), replaced));
  std::string file = fmt::format("{}/{}.signature", migration.directory(), to_hex0x(signer));
  TRY(write_keeping_previous(file, sign_manifest_hash(key, manifest.hash())));
  return SignedManifest{std::move(manifest), signer, std::move(file)};
}

Result<SwitchResult> switch_group(const replay::Migration& migration, const NewGroup& target,
                                  const std::vector<std::string>& signature_files, const OnProgress& on_progress) {
  const auto signatures = TRY(load_signatures(signature_files));
  SwitchResult result{.manifest = TRY(load_own_manifest(migration))};
  const bool has_limits = result.manifest.genesis.config.features.has(Feature::adjustable_limits);
  const auto prepared = TRY(prepare_switch(migration, target, has_limits ? OldLimits::inherited : OldLimits::dropped));
  TRY(check_same_manifest(result.manifest, prepared.manifest));
  const auto status = TRY(migration.status());
  result.signers = TRY(check_quorum(prepared.manifest.hash(), signatures, status.validators, status.quorum));

  const Genesis& genesis = prepared.manifest.genesis;
  const std::string folder = migration.directory() + "/switching";
  TRY(build_ledger(migration, genesis, folder));
  for (const GroupMember& member : prepared.members) {
    const bool is_new =
        TRY(node::install_import(member.config, member.group, genesis, folder, with_subject(on_progress, member.name)));
    (is_new ? result.switched : result.unchanged).push_back(member.name);
  }
  TRY(node::remove_tree(folder));
  return result;
}

}  // namespace hanse::handover
