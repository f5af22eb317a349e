// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/policy_holders.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "access/rpc/access_config.hpp"
#include "access/rpc/facades.hpp"
#include "admin/layout/approval_files.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/layout/site_addresses.hpp"
#include "base/text_encoding.hpp"
#include "node/revocation/damaged_policy.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

PolicyHolder holder_with_invalid_config(const LocalProcess& process, const Error& error) {
  PolicyHolder holder{process, {}, error};
  const auto values = node::readable_values(read_text_file(process.folder + "/config.ini").value_or(""));
  if (const auto path = values.find({"rpc", "access_policy"}); path != values.end() && !path->second.empty())
    holder.rpc.access_policy_file = (fs::path(process.folder) / path->second).lexically_normal();
  return holder;
}

Result<PolicyHolder> load_policy_holder(const LocalProcess& process) {
  auto config = load_process_config(process);
  if (!config) return holder_with_invalid_config(process, config.error());
  PolicyHolder holder{process, std::move(config->rpc)};
  if (const auto own = node::load_node_config(process.folder))
    for (const node::GroupFolder& group : own->groups)
      if (group.status != node::GroupStatus::removed) holder.groups.push_back(group.id);
  if (is_node(process.role) || holder.has_policy()) return holder;
  return fail(Code::bad_config, "{} is a service without a policy of its own; run the command for its node's directory",
              process.folder);
}

PolicyHolder deployment_policy_holder(const std::string& folder) {
  std::error_code ignored;
  PolicyHolder holder{{.name = folder_name(folder), .folder = fs::weakly_canonical(folder, ignored)}, {}};
  const std::string path = holder.process.folder + "/" + kDeploymentPolicyFile;
  if (node::path_exists(path)) holder.rpc.access_policy_file = path;
  return holder;
}

}  // namespace

std::optional<PolicyHolder> find_approval_holder(const std::string& folder) {
  std::error_code ignored;
  const ApprovalFiles files = ApprovalFiles::of_organisation(fs::weakly_canonical(folder, ignored));
  if (!fs::exists(files.policy(), ignored)) return std::nullopt;
  return PolicyHolder{process_at(files.folder, Role::node), {.access_policy_file = files.policy()}};
}

Result<PolicyHolders> find_readable_policy_holders(const std::string& folder) {
  if (is_deployment_directory(folder)) return PolicyHolders{deployment_policy_holder(folder)};
  PolicyHolders holders;
  if (auto approval = find_approval_holder(folder)) holders.push_back(std::move(*approval));
  const auto folders = node_folders(folder);
  if (!folders) return holders.empty() ? Result<PolicyHolders>(pass(folders)) : holders;
  std::set<std::string> sites;
  for (const std::string& one : *folders) {
    const Role role = role_of_folder(one);
    Processes processes = is_node(role) ? nodes_of_site(site_of(one)) : Processes();
    if (processes.empty()) processes.push_back(process_at(one, role));
    if (!sites.insert(processes.front().folder).second) continue;
    for (const LocalProcess& process : processes) holders.push_back(TRY(load_policy_holder(process)));
  }
  return holders;
}

Result<PolicyHolders> find_policy_holders(const std::string& folder) {
  auto holders = TRY(find_readable_policy_holders(folder));
  for (const PolicyHolder& holder : holders)
    if (holder.config_error) return std::unexpected(*holder.config_error);
  return holders;
}

Result<LoadedPolicy> load_policy(const std::string& path) { return load_policy(path, TRY(read_small_file(path))); }

Result<LoadedPolicy> load_policy(const std::string& path, std::string saved) {
  auto text = TRY(decode_text(saved, path));
  auto files = TRY(auth::read_policy_files(path, std::move(text)));
  auto policy = TRY(auth::parse_policy(files, rpc::method_names()));
  return LoadedPolicy{std::move(saved), std::move(files), std::move(policy)};
}

std::string path_inside(const std::string& path, const std::string& folder) {
  const fs::path inside = fs::path(path).lexically_normal().lexically_relative(folder);
  return path.empty() || inside.empty() || *inside.begin() == ".." ? "" : inside.string();
}

Result<std::vector<std::string>> policy_files_inside(const std::string& path, const std::string& folder) {
  const auto loaded = TRY(load_policy(path));
  std::vector<std::string> paths{path_inside(path, folder)};
  if (paths.front().empty()) return std::vector<std::string>();
  // A copy of the policy still refers to the original of a file that it names by an absolute path.
  for (const auto& named : loaded.files.named_files)
    if (fs::path(named.first).is_relative())
      paths.push_back(path_inside(fs::path(path).parent_path() / named.first, folder));
  std::erase(paths, "");
  return paths;
}

Result<void> check_web3_tls(const LocalProcess& process) {
  const rpc::RpcConfig config = is_node(process.role) ? served_rpc(TRY(node::load_node_config(process.folder)))
                                                      : TRY(node::load_service_config(process.folder)).rpc;
  TRY(rpc::read_web3_tls(config));
  return {};
}

bool serves_remote_clients(rpc::RpcConfig config) {
  config.secures_remote_clients = true;
  return rpc::must_secure_clients(config);
}

}  // namespace hanse::admin
