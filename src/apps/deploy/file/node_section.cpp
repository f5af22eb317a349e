// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/node_section.hpp"

#include <algorithm>

#include "access/auth/policy/policy_file.hpp"
#include "access/rpc/facades.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/pki/identity_files.hpp"
#include "apps/deploy/file/fabric_section.hpp"
#include "apps/deploy/file/protection_keys.hpp"
#include "net/address.hpp"
#include "node/config/node_config.hpp"
#include "node/config/server_tls.hpp"

namespace hanse::deploy {
namespace {

// Only keys that have no suitable default are written, so that the file also suits other releases.
void set_defaults(ProcessDraft& draft, const Deployment& deployment, const std::string& address) {
  const admin::ChainPlan& chain = deployment.chain;
  for (const admin::GroupPlan& group : chain.groups) draft.set("groups", group.id, "groups/" + group.id);
  draft.set("node", "name", draft.process.certificates.front().name);
  draft.set("node", "chain", chain.chain_id);
  draft.set("p2p", "listen_host", address.contains(':') ? "::" : "0.0.0.0");
  draft.set_port("p2p", "listen_port", chain.p2p_port);
  draft.set("p2p", "ca", "conf/ca.crt");
  draft.set("p2p", "certificate", "conf/tls.crt");
  draft.set("p2p", "key", "conf/tls.key");
  draft.set_port("rpc", "native_port", chain.rpc_port);
  if (admin::has_web3(chain)) draft.set_port("rpc", "web3_port", chain.web3_port);
  draft.set_port("rpc", "console_port", chain.console_port);
  draft.set("rpc", "ca", admin::kClientAuthority);
  draft.set("rpc", "remote_clients", "secured");
  draft.set("rpc", "allowed_origins", "");
  draft.set("rpc", "allowed_hosts", net::is_host_pattern(address) ? "localhost, " + address : "localhost");
  draft.set("log", "file", "log/node.log");
}

// The files that the policy names must come from `file.conf/NAME` keys.
void read_access_policy(ProcessDraft& draft) {
  auth::PolicyFiles policy{draft.section.text("access_policy", admin::kDeploymentPolicyFile),
                           draft.section.public_file("access_policy", admin::kDeploymentPolicyFile)};
  if (policy.text.empty() && draft.section.text("access_policy").empty()) return;
  for (const auto& [path, text] : draft.process.files)
    policy.named_files.emplace_back(path.substr(path.find('/') + 1), text);
  if (const auto parsed = auth::parse_policy(policy, rpc::method_names()); !parsed)
    draft.section.reject("access_policy", "is invalid: " + parsed.error().text);
  draft.process.files[kPolicyFile] = policy.text;
  draft.set("rpc", "access_policy", kPolicyFile);
}

void reject_managed_settings(Section section) {
  for (const std::string& key : section.keys())
    if (key.starts_with("groups.") || key == "node.chain" || key == "p2p.ca" || key == "p2p.certificate" ||
        key == "p2p.key")
      section.reject(key, "is managed by hanse deploy; remove this line");
}

Result<void> validate_node_config(const std::string& text) {
  const auto config = TRY(node::parse_node_config(text, "node"));
  if (config.rpc.native_port.value_or(0) == 0 || config.rpc.console_port.value_or(0) == 0)
    return fail(Code::bad_config, "hanse deploy needs a fixed native port and console port to check the node");
  TRY(node::check_server_tls(config.tikv));
  return check_remote_clients(config.rpc, !config.rpc.access_policy_file.empty(), !config.rpc.web3_cert_file.empty());
}

}  // namespace

ProcessDraft draft_node(const Section& section, const Deployment& deployment) {
  ProcessDraft draft = start_draft(section, Kind::node, deployment);
  Process& process = draft.process;
  process.node = process.name;
  process.command = {"node", "run", "--dir", std::string(kDirectoryPlaceholder)};
  process.role = static_cast<Role>(draft.section.choice("role", {"sealer", "observer", "removed"}));
  process.must_exist = draft.section.flag("existing", false);
  process.weight = draft.section.number("weight", 1, 1, 1'000'000);
  process.authority_files[admin::kClientAuthority] = kOrganisationCa;
  process.certificates.push_back(
      {.key_file = "conf/tls.key", .file = "conf/tls.crt", .name = deployment.organisation + "-" + process.name});
  const Host* host = deployment.find_host(process.host);
  set_defaults(draft, deployment, host != nullptr ? host->address : "");
  read_web3_hosts(draft, deployment);
  read_access_policy(draft);
  return draft;
}

Process finish_node(ProcessDraft draft, const Section& settings, const Deployment& deployment) {
  reject_managed_settings(settings);
  reject_managed_settings(draft.section);
  add_fabric_roles(draft, settings, deployment);
  const std::string text = build_config(draft, {settings}, validate_node_config);
  Process process = std::move(draft.process);
  process.files[kConfigFile] = text;
  read_protection(draft.section, settings, deployment, process);
  const auto config = node::parse_node_config(text, "node");
  const Host* host = deployment.find_host(process.host);
  if (!config || host == nullptr) return process;
  add_rpc_ports(process, config->rpc);
  if (!config->site.gateway_port) {
    process.ports.push_back({"p2p.listen_port", config->gateway.listen_host, config->gateway.listen_port});
    process.p2p_addresses = {net::to_text({host->address, config->gateway.listen_port})};
  }
  return process;
}

}  // namespace hanse::deploy
