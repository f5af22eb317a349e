// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/local_node.hpp"

#include <filesystem>

#include "admin/layout/chain_files.hpp"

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
  return (std::filesystem::path(group.genesis_file).parent_path() / "governor.pem").string();
}

}  // namespace hanse::admin
