// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the access policies in a directory with each other, and with what its processes have in force.
#pragma once

#include "admin/layout/policy_holders.hpp"
#include "admin/process/settings_in_force.hpp"

namespace hanse::admin {

// Gives each running holder whose config.ini is invalid or names no policy the path of the policy that it enforces.
void use_paths_in_force(PolicyHolders& holders);

// Returns the other member of the holder's pair and the holder's RPC services, if they run on this machine.
Processes running_followers(const PolicyHolder& holder);
bool has_own_policy(const LocalProcess& service);

// Returns the unapplied settings of the holders and of all processes of their sites. Each text names its process.
std::vector<UnappliedSetting> find_unapplied_settings(const PolicyHolders& holders);

// One policy, and the holders that have it.
struct SharedPolicy {
  std::vector<std::string> holders;
  std::uint64_t fingerprint = 0;
  auth::Policy policy;
};
void add_shared_policy(std::vector<SharedPolicy>& policies, const PolicyHolder& holder, const auth::PolicyFiles& files,
                       auth::Policy policy);
// Returns a warning if there is more than one policy.
std::optional<std::string> compare_policies(const std::vector<SharedPolicy>& policies);

// Returns a warning for each contract address that a confined role may call in several of `groups` only because neither
// the role nor the contract names one.
std::vector<std::string> find_ungrouped_contracts(const auth::Policy& policy, const std::vector<std::string>& groups);

}  // namespace hanse::admin
