// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/policy_status.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "access/auth/policy/decision.hpp"
#include "admin/process/node_pair.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"

namespace hanse::admin {

void use_paths_in_force(PolicyHolders& holders) {
  for (PolicyHolder& holder : holders) {
    if (holder.has_policy() && !holder.config_error) continue;
    const auto running = running_settings(holder.process);
    if (const std::string path = running ? running->value_of("[rpc] access_policy") : ""; !path.empty())
      holder.rpc.access_policy_file = (std::filesystem::path(holder.process.folder) / path).lexically_normal();
  }
}

Processes running_followers(const PolicyHolder& holder) {
  if (!is_node(holder.process.role)) return {};
  Processes all = pair_members(holder.process.folder);
  std::ranges::move(services_in(site_of(holder.process.folder)), std::back_inserter(all));
  std::erase_if(all, [&](const LocalProcess& one) {
    std::error_code ignored;
    return one.pid == 0 || !(is_node(one.role) || one.role == Role::rpc) ||
           std::filesystem::equivalent(one.folder, holder.process.folder, ignored);
  });
  return all;
}

bool has_own_policy(const LocalProcess& service) {
  if (service.role != Role::rpc) return false;
  if (const auto running = running_settings(service)) return !running->value_of("[rpc] access_policy").empty();
  const auto config = node::load_service_config(service.folder);
  return config && !config->rpc.access_policy_file.empty();
}

std::vector<UnappliedSetting> find_unapplied_settings(const PolicyHolders& holders) {
  std::vector<UnappliedSetting> all;
  std::set<std::string> seen;
  for (const PolicyHolder& holder : holders) {
    for (const LocalProcess& process : processes_of_site(site_of(holder.process.folder))) {
      if (!seen.insert(process.folder).second) continue;
      for (UnappliedSetting& one : find_unapplied_settings(process)) {
        one.text = fmt::format("{}: {}", label_of(process), one.text);
        all.push_back(std::move(one));
      }
    }
  }
  return all;
}

void add_shared_policy(std::vector<SharedPolicy>& policies, const PolicyHolder& holder, const auth::PolicyFiles& files,
                       auth::Policy policy) {
  const std::uint64_t fingerprint = auth::fingerprint(files);
  auto same = std::ranges::find(policies, fingerprint, &SharedPolicy::fingerprint);
  if (same == policies.end()) same = policies.insert(same, {{}, fingerprint, std::move(policy)});
  same->holders.push_back(label_of(holder.process));
}

std::optional<std::string> compare_policies(const std::vector<SharedPolicy>& policies) {
  if (policies.size() < 2) return std::nullopt;
  std::string text =
      fmt::format("the nodes differ: they have {} policies, because each node has its own file", policies.size());
  std::vector<std::string> logging;
  for (const SharedPolicy& shared : policies)
    if (shared.policy.only_logs) logging.insert(logging.end(), shared.holders.begin(), shared.holders.end());
  if (!logging.empty()) text += fmt::format("; EVERY REQUEST IS SERVED on {} (`mode = log`)", some_of(logging));
  return text;
}

std::vector<std::string> find_ungrouped_contracts(const auth::Policy& policy, const std::vector<std::string>& groups) {
  std::vector<std::string> warnings;
  for (const auto& [name, role] : policy.roles) {
    std::vector<std::string> usable = groups;
    std::erase_if(usable, [&](const std::string& group) { return !auth::allows_group(*role, group); });
    if (usable.size() < 2) continue;
    std::set<Address> seen;
    for (const auth::ContractFunction& function : role->functions)
      if (!function.groups && seen.insert(function.contract).second)
        warnings.push_back(
            fmt::format("the role {} may call whatever contract is at {} in each of the groups {}; set "
                        "`groups` in that [contract] section",
                        name, to_hex0x(function.contract), some_of(usable)));
  }
  return warnings;
}

}  // namespace hanse::admin
