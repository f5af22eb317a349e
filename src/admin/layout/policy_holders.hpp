// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds and reads the access policies in a directory. A policy belongs to a node. The node's standby has a copy, and
// its RPC services receive the policy over their links unless their config.ini names one of their own.
#pragma once

#include "access/auth/policy/policy_file.hpp"
#include "admin/layout/site_folder.hpp"

namespace hanse::admin {

constexpr const char* kPolicyFile = "conf/access.ini";

// A node, an RPC service with a policy of its own, a deployment's directory or an organisation's approval.
struct PolicyHolder {
  LocalProcess process;
  rpc::RpcConfig rpc;
  std::optional<Error> config_error = {};  // If it is set, `rpc` has only the policy's path.
  std::vector<std::string> groups = {};

  bool has_policy() const { return !rpc.access_policy_file.empty(); }
};
using PolicyHolders = std::vector<PolicyHolder>;

// Returns the holder of an organisation's approval (enrolment/approval_files.hpp), whose nodes run elsewhere.
std::optional<PolicyHolder> find_approval_holder(const std::string& folder);
// Returns the nodes in the directory of a chain, an organisation or a node, and the nodes that share a site's services
// with them. A local standby stands for its node. An invalid config.ini sets `config_error`. Errors: io, bad_config
// (for a service that follows its node).
Result<PolicyHolders> find_readable_policy_holders(const std::string& folder);
// Does the same, but fails if a config.ini is invalid.
Result<PolicyHolders> find_policy_holders(const std::string& folder);

struct LoadedPolicy {
  std::string saved;  // The file's bytes.
  auth::PolicyFiles files;
  auth::Policy policy;
};
// Reads and validates a policy as a node does. Errors: those of read_policy_files() and parse_policy().
Result<LoadedPolicy> load_policy(const std::string& path);
// Does the same for bytes that are about to be saved at `path`.
Result<LoadedPolicy> load_policy(const std::string& path, std::string saved);

// Returns the files of a valid policy that are stored inside `folder`, as paths relative to it. Errors: as above.
Result<std::vector<std::string>> policy_files_inside(const std::string& path, const std::string& folder);
// Returns `path` relative to `folder`, or an empty string if it is empty or outside that directory.
std::string path_inside(const std::string& path, const std::string& folder);

// Loads the Web3 TLS files that the config.ini of a node or RPC service names, as the process does.
Result<void> check_web3_tls(const LocalProcess& process);

// Returns true if a client port is served on an address other than loopback.
bool serves_remote_clients(rpc::RpcConfig config);

}  // namespace hanse::admin
