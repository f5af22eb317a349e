// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/admin/chain/chain_files.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <ranges>

#include "keys/key_file.hpp"
#include "management/admin/chain/chain_config.hpp"
#include "management/admin/pki/identity_files.hpp"
#include "management/admin/site/site_standby.hpp"
#include "management/admin/storage/encryption.hpp"
#include "node/folder/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// The same group on every node: keys in the order of the nodes, and the genesis text that they share.
struct GroupFiles {
  std::string id;
  std::vector<KeyPair> keys;
  std::vector<KeyPair> governors;  // the same order; none: the group is not governed
  std::string genesis;
};

Result<GroupFiles> make_group(const ChainPlan& plan, std::size_t index, TimeMs now_ms) {
  const GroupPlan& group = plan.groups[index];
  GroupFiles files{.id = group.id};
  Founders founders;
  for (std::size_t i = 0; i < plan.node_count; ++i) {
    founders.nodes.push_back(files.keys.emplace_back(KeyPair::generate(group.suite)).public_key);
    if (!plan.governed) continue;
    const KeyPair& governor = files.governors.emplace_back(KeyPair::generate(group.suite));
    founders.governors.push_back(address_of(governor.suite, governor.public_key));
  }
  const auto genesis = TRY(planned_genesis(plan, index, founders, now_ms));
  files.genesis = genesis.to_text();
  return files;
}

Result<void> write_identities(FolderWriter& writer, const ChainPlan& plan) {
  const auto validity = x509::Validity::days(plan.certificate_days);
  const auto authority = TRY(write_authority(writer, plan.chain_id + "-ca", validity, plan.certificates));
  for (std::size_t i = 0; i < plan.node_count; ++i) {
    const std::string name = node_name(i);
    TRY(write_node_identity(writer, name, authority, name, authority.certificate, validity));
  }
  return {};
}

// The ports follow from the plan alone, whatever runs here, because the chain may be meant for another machine.
Result<void> split_nodes(const std::string& chain_folder, SitePlan plan) {
  auto nodes = TRY(load_nodes(chain_folder));
  if (plan.first_port == 0) plan.first_port = default_site_port(nodes.front().config);
  std::vector<std::pair<std::string, std::string>> gateways;  // the site's name, and an address
  for (const LocalNode& air : nodes) {
    TRY(make_site(air.folder, plan, PortAllocator::Busy::take));
    const auto pro = TRY(node::load_node_config(air.folder));
    for (const net::HostPort& listener : p2p_listeners(pro)) gateways.emplace_back(air.name, dial_address(listener));
  }
  SiteChange change;
  for (const LocalNode& one : nodes) {
    std::vector<std::string> peers;
    for (const auto& [name, address] : gateways)
      if (name != one.name) peers.push_back(address);
    TRY(change.edit(one, {{"p2p", "peers", fmt::format("{}", fmt::join(peers, ", "))}}));
  }
  TRY(change.files.apply({}));
  for (const LocalNode& one : nodes)
    if (!plan.etcd.empty()) TRY(apply_site_change(plan_sync(one.folder)));
  return {};
}

Result<void> write_all(FolderWriter& writer, const ChainPlan& plan) {
  TRY(write_keys_files(writer, plan));
  TRY(write_identities(writer, plan));
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  for (std::size_t group = 0; group < plan.groups.size(); ++group) {
    const auto files = TRY(make_group(plan, group, std::chrono::duration_cast<std::chrono::milliseconds>(now).count()));
    for (std::size_t i = 0; i < plan.node_count; ++i) {
      const std::string place = fmt::format("{}/groups/{}/", node_name(i), files.id);
      writer.file(place + "genesis", files.genesis, kPublicMode);
      writer.file(place + "node.key", to_pem(files.keys[i]), kSecretMode);
      if (!files.governors.empty()) writer.file(place + "governor.pem", to_pem(files.governors[i]), kSecretMode);
    }
  }
  for (std::size_t i = 0; i < plan.node_count; ++i)
    writer.file(node_name(i) + "/config.ini", to_text(planned_config(plan, (writer.root() / node_name(i)).string(), i)),
                kPublicMode);
  if (!plan.site.has_services() || writer.error()) return {};
  return split_nodes(writer.root().string(), plan.site);
}

// Also of "./chain/", which ends with no name.
fs::path whole_path(const std::string& folder) {
  std::error_code failed;
  const fs::path path = fs::absolute(folder, failed).lexically_normal();
  return path.has_filename() ? path : path.parent_path();
}

}  // namespace

Result<GroupPlan> parse_group(std::string_view text, Suite otherwise) {
  const std::size_t colon = text.find(':');
  GroupPlan group{std::string(text.substr(0, colon)), otherwise};
  if (colon == text.npos) return group;
  const std::string_view suite = text.substr(colon + 1);
  if (suite != "sm" && suite != "standard")
    return fail(Code::bad_config, "--group {}: the suite must be standard or sm", text);
  group.suite = suite == "sm" ? Suite::sm : Suite::standard;
  return group;
}

bool has_web3(const ChainPlan& plan) {
  return std::ranges::any_of(plan.groups, [](const GroupPlan& group) { return group.suite == Suite::standard; });
}

Result<void> write_chain(const ChainPlan& plan, const std::string& folder) {
  TRY(check_plan(plan));
  return write_folder(folder, plan.storage != node::StorageEngine::memory,
                      [&](FolderWriter& writer) { return write_all(writer, plan); });
}

std::size_t index_of(const std::string& node_folder) {
  const std::string name = folder_name(node_folder), start = node_name(0).substr(0, node_name(0).size() - 1);
  std::size_t index = 0;
  if (name.starts_with(start)) std::from_chars(name.data() + start.size(), name.data() + name.size(), index);
  return index;
}

std::string folder_name(const std::string& folder) { return whole_path(folder).filename().string(); }

Result<std::vector<std::string>> chain_nodes(const std::string& chain_folder) {
  std::error_code failed;
  const fs::path root = whole_path(chain_folder);
  std::map<std::size_t, std::string> found;
  for (const auto& entry : fs::directory_iterator(root, failed)) {
    const std::string folder = entry.path().string();
    std::error_code ignored;
    if (entry.is_directory(ignored) && folder_name(folder) == node_name(index_of(folder)))
      found.emplace(index_of(folder), folder);
  }
  if (failed) return fail(Code::io, "cannot open {}: {}", chain_folder, failed.message());
  if (found.empty() && fs::exists(root / "config.ini", failed))
    return fail(Code::io, "{} is a node directory, but this command needs a chain directory", chain_folder);
  if (found.empty()) return fail(Code::io, "no node found in {}: expected config.ini or node0", chain_folder);
  const auto folders = std::views::values(found);
  return std::vector<std::string>(folders.begin(), folders.end());
}

Result<std::vector<std::string>> node_folders(const std::string& folder) {
  const fs::path path = whole_path(folder);
  return node::path_exists(path / "config.ini") ? std::vector{path.string()} : chain_nodes(folder);
}

}  // namespace hanse::admin
