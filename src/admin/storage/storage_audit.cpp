// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/storage_audit.hpp"

#include <filesystem>

#include "node/config/node_config.hpp"
#include "node/config/paths.hpp"

namespace hanse::admin {

Result<void> begin_storage_audit(CommandAudit& audit, const std::string& node_folder, auth::AuditEvent event) {
  const auto config = node::load_node_config(node_folder);
  if (config ? config->rpc.access_policy_file.empty() : !node::path_exists(node_folder + "/audit")) return {};
  return audit.begin(node_folder, std::move(event));
}

Result<void> begin_export_audit(CommandAudit& audit, const std::string& action, const std::string& file,
                                const std::string& to) {
  std::error_code ignored;
  const std::filesystem::path path = std::filesystem::canonical(file, ignored);
  for (auto folder = path.parent_path(); folder.has_relative_path(); folder = folder.parent_path()) {
    if (!node::path_exists(folder / "config.ini")) continue;
    const std::string detail = "written to " + std::filesystem::absolute(to, ignored).string();
    return begin_storage_audit(audit, folder, {.action = action, .target = path, .detail = detail});
  }
  return {};
}

}  // namespace hanse::admin
