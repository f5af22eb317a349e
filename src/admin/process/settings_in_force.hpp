// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out what a running node or service has in force, and how that differs from its files. `hanse client` and
// `hanse doctor` report from these functions.
#pragma once

#include "admin/layout/site_folder.hpp"
#include "node/settings/running_settings.hpp"

namespace hanse::admin {

// Returns nothing if the process is stopped or publishes no settings, like `hanse dev`.
std::optional<node::RunningSettings> running_settings(const LocalProcess& process);
// Returns the host and port of the running process's console port, even if config.ini has changed since.
Result<rpc::RpcConfig> running_console_port(const LocalProcess& process);
// Returns auth::fingerprint() of the policy in force, or 0 if there is none. Errors: those of query_process_status().
Result<std::uint64_t> running_policy_fingerprint(const LocalProcess& process);

struct UnappliedSetting {
  enum class Kind : std::uint8_t {
    access,  // It decides who may connect, or what they may do.
    other,
    harmless,  // Commands change it without a restart.
  };
  Kind kind = Kind::other;
  std::string text, fix;
};
// Returns the keys whose saved value is not in force in this process. It is empty if config.ini is invalid.
std::vector<UnappliedSetting> find_unapplied_settings(const LocalProcess& process);

}  // namespace hanse::admin
