// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/local_node.hpp"

#include <filesystem>

#include "admin/layout/chain_files.hpp"
#include "node/config/paths.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {

Result<LocalNode> load_node(const std::string& folder) {
  auto config = TRY(node::load_node_config(folder));
  return LocalNode{process_at(folder, Role::node), std::move(config)};
}

Result<LocalNode> load_single_node(const std::string& folder) {
  const auto folders = TRY(node_folders(folder));
  std::error_code ignored;
  if (!std::filesystem::exists(folder + "/config.ini", ignored))
    return fail(Code::io, "{} is a chain directory; specify one of its nodes, such as {}", folder, folders.front());
  return load_node(std::filesystem::weakly_canonical(folders.front(), ignored).string());
}

Result<std::vector<LocalNode>> load_nodes(const std::string& folder) {
  const auto folders = TRY(node_folders(folder));
  std::vector<LocalNode> nodes;
  for (const std::string& one : folders) nodes.push_back(TRY(load_node(one)));
  return nodes;
}

std::string governance_key_file(const node::GroupFolder& group) {
  const std::filesystem::path folder = std::filesystem::path(group.genesis_file).parent_path();
  std::string own = folder / "governor.pem";
  if (node::entry_exists(own)) return own;
  // A backup omits the link to the organisation's key, so a restored node lacks it.
  const auto genesis = Genesis::load(group.genesis_file);
  const char* const name = genesis && genesis->config.suite == Suite::sm ? "governor-sm.pem" : "governor.pem";
  const std::filesystem::path organisation = (folder / "../../..").lexically_normal();
  const bool is_in_organisation =
      node::path_exists(organisation / "ca/ca.crt") && node::path_exists(organisation / name);
  return is_in_organisation ? (organisation / name).string() : own;
}

}  // namespace hanse::admin
