// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/storage_audit.hpp"

#include <filesystem>

#include "admin/pki/certificate_files.hpp"
#include "admin/pki/command_audit.hpp"
#include "node/config/node_config.hpp"
#include "node/config/paths.hpp"
#include "server/lock/new_files_owner.hpp"

namespace hanse::admin {

void audit_storage_command(const std::string& node_folder, auth::AuditEvent event, const Notify& notify) {
  const auto config = node::load_node_config(node_folder);
  if (config ? config->rpc.access_policy_file.empty() : !node::path_exists(node_folder + "/audit")) return;
  const node::NewFilesOwner owner(node_folder);
  CertificateReport report;
  audit_command(node_folder, std::move(event), report);
  for (const std::string& failure : report.next) notify("warning: " + failure);
}

void audit_file_export(const std::string& action, const std::string& file, const std::string& to,
                       const Notify& notify) {
  std::error_code ignored;
  const std::filesystem::path path = std::filesystem::canonical(file, ignored);
  for (auto folder = path.parent_path(); folder.has_relative_path(); folder = folder.parent_path()) {
    if (!node::path_exists(folder / "config.ini")) continue;
    const std::string detail = "written to " + std::filesystem::absolute(to, ignored).string();
    audit_storage_command(folder, {.action = action, .target = path, .detail = detail}, notify);
    return;
  }
}

}  // namespace hanse::admin
