// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/revocations.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "apps/deploy/plan/process_files.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "node/folder/config_edit.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::deploy {
namespace {

using Names = std::set<std::string>;
using Credentials = std::map<std::string, TimeMs>;  // the expiry of each, by name

// The clients, nodes and credentials that a process's files revoke or accept.
struct AccessRules {
  std::string policy_path;            // empty without a policy
  std::optional<std::string> policy;  // unset if the file is missing or invalid
  Names revoked;
  Credentials listed, accepted;  // The credentials of revoked clients are listed, but not accepted.
};

void add_policy_rules(const auth::Policy& policy, AccessRules& rules) {
  for (const auto& [name, client] : policy.clients) {
    Credentials own;
    for (const auth::KeyEntry& key : client.keys) own["key:" + auth::key_id(key.hash)] = key.expires_ms;
    for (const std::string& certificate : client.certificates) own["certificate:" + certificate] = auth::kNeverMs;
    rules.listed.insert(own.begin(), own.end());
    if (client.is_revoked) rules.revoked.insert("client:" + name);
    else rules.accepted.merge(own);
  }
  for (const auth::IssuerEntry& issuer : policy.issuers)
    for (const std::string& id : issuer.denied)
      rules.revoked.insert(fmt::format("token:{}/{}", issuer.settings.name, id));
  if (policy.wallet)
    for (const Address& account : policy.wallet->denied) rules.revoked.insert("account:" + to_hex0x(account));
}

AccessRules access_rules_in(const Files& files) {
  Settings settings = settings_among(files);
  AccessRules rules{.policy_path = settings["rpc.access_policy"]};
  if (const std::string& denied = settings["p2p.deny"]; !denied.empty()) {
    const auto config = node::parse_node_config(files.at(kConfigFile), "node");
    for (const std::string& entry : config ? config->gateway.deny : split_list(denied))
      if (const auto id = fixed_from_hex<NodeId::kSize>(entry)) rules.revoked.insert("node:" + to_hex(*id));
  }
  if (!files.contains(rules.policy_path)) return rules;
  auth::PolicyFiles texts{rules.policy_path, files.at(rules.policy_path)};
  for (const auto& [path, text] : files) texts.named_files.emplace_back(path.substr(path.find('/') + 1), text);
  const auto policy = auth::parse_policy(texts);
  if (!policy) return rules;
  rules.policy = std::move(texts.text);
  add_policy_rules(*policy, rules);
  return rules;
}

// Returns the credentials of `some` that `others` lacks or lets expire earlier.
Names credentials_beyond(const Credentials& some, const Credentials& others) {
  Names names;
  for (const auto& [name, expires_ms] : some)
    if (!others.contains(name) || others.at(name) < expires_ms) names.insert(name);
  return names;
}

std::string deletion_line(const Process& process, const std::string& credential) {
  return printable(fmt::format("deleted {} {}", process.name, credential));
}

Names undone_revocations(const Context& context, const Process& process, const AccessRules& current,
                         const AccessRules& wanted) {
  const auto in_history = [&](const std::string& line) { return std::ranges::count(context.local.history, line) > 0; };
  Names names;
  std::ranges::set_difference(current.revoked, wanted.revoked, std::inserter(names, names.end()));
  if (current.policy_path.empty()) return names;
  if (wanted.policy_path.empty()) names.insert("policy");
  if (!wanted.policy) return names;
  if (!current.policy) {
    // What a damaged file has revoked is unknown, so only the policy that was applied may take its place.
    const auto& digests = context.state_of(process).record.digests;
    const auto applied = digests.find(current.policy_path);
    if (applied == digests.end() || applied->second != content_digest(*wanted.policy)) names.insert("policy");
    return names;
  }
  const bool is_known = in_history(admin::policy_history_line(*current.policy));
  for (const std::string& name : credentials_beyond(wanted.accepted, current.listed))
    if (!is_known || in_history(deletion_line(process, name))) names.insert(name);
  return names;
}

// The CA would certify the key again, because its own list does not show that the key's certificate is revoked.
void guard_revoked_keys(const Context& context, const Process& process, const Step& step, Plan& plan) {
  const ProcessState& state = context.state_of(process);
  if (!step.install.files.contains(kRevocationFile)) return;
  for (const CertificateSpec& spec : step.certificates) {
    if (!state.certified_keys.contains(spec.file) || !state.files.contains(spec.file)) continue;
    const auto certificate = x509::parse_certificate(state.files.at(spec.file));
    if (certificate && is_revoked(*certificate, step.install.files.at(kRevocationFile)) &&
        !is_revoked(*certificate, context.local.revocation_lists))
      block_process(
          process.name,
          fmt::format("{} of {} is revoked by a list that this directory lacks; delete {} on {} and apply again",
                      spec.file, process.name, spec.key_file, process.host),
          plan);
  }
}

void add_revocation_lists(const Files& wanted, const std::string& path, const std::string& trust_file, Files& files) {
  if (!wanted.contains(path) || !files.contains(trust_file)) return;
  const std::string present = files.contains(path) ? files.at(path) : "";
  const std::string trusted = x509::keep_lists_of(files.at(trust_file), wanted.at(path)).value_or("");
  if (trusted.empty() || trusted == present) return;
  files[path] = x509::merge_revocation_lists(present, trusted).value_or(trusted);
}

}  // namespace

std::string installed_revocation_lists(const Context& context, const std::string& path,
                                       const std::string& authorities) {
  std::set<std::string> seen;
  std::string lists;
  for (const Process& process : context.deployment.processes)
    if (const Files& files = context.state_of(process).files;
        files.contains(path) && seen.insert(files.at(path)).second)
      lists += x509::keep_lists_of(authorities, files.at(path)).value_or("");
  return lists;
}

void guard_revocations(const Context& context, const Process& process, Step& step, Plan& plan) {
  guard_revoked_keys(context, process, step, plan);
  const AccessRules current = access_rules_in(context.state_of(process).files);
  const AccessRules wanted = access_rules_in(step.install.files);
  std::vector<std::string> missing;
  for (const std::string& name : undone_revocations(context, process, current, wanted))
    if (std::ranges::count(context.options.lifted, name) > 0) step.details.push_back("lift the revocation " + name);
    else missing.push_back(fmt::format("--accept 'lift:{}'", name));
  if (!missing.empty())
    block_process(process.name,
                  fmt::format("{} rejects access that this directory would allow. Revoke it here too, or allow it with "
                              "{}; see docs/operate/runbooks/deployment.md#apply-would-undo-a-revocation",
                              process.name, fmt::join(missing, " ")),
                  plan);
  if (wanted.policy) step.history.push_back(admin::policy_history_line(*wanted.policy));
  for (const std::string& name : credentials_beyond(current.listed, wanted.listed))
    step.history.push_back(deletion_line(process, name));
}

std::optional<Step> plan_revocations_alone(const Context& context, const Process& process, const Step& whole) {
  const ProcessState& state = context.state_of(process);
  const Files& wanted = whole.install.files;
  if (!state.is_installed() || state.is_interrupted || state.unit.empty()) return std::nullopt;
  Files current;
  for (const auto& [path, digest] : state.record.digests) {
    if (!state.files.contains(path)) continue;
    if (state.files.at(path) == kWithheldText) return std::nullopt;
    current[path] = state.files.at(path);
  }
  Settings before = settings_among(current), after = settings_among(wanted);
  if (before.empty()) return std::nullopt;
  Files files = current;
  if (const std::string& path = before["rpc.access_policy"]; wanted.contains(path)) files[path] = wanted.at(path);
  if (const std::string& denied = after["p2p.deny"]; !denied.empty() && denied != before["p2p.deny"])
    files[kConfigFile] = node::set_value(files[kConfigFile], "p2p", "deny", denied);
  add_revocation_lists(wanted, kRevocationFile, kTrustFile, files);
  add_revocation_lists(wanted, kSiteRevocationFile, kSiteCaFile, files);
  if (files == current || (whole.action == Action::reload && whole.certificates.empty() && files == wanted))
    return std::nullopt;
  Step step{Action::reload, process.host, process.name, "reload only the access policy and the revocations"};
  step.install = {.process = process.name,
                  .record = state.record,
                  .files = std::move(files),
                  .unit = state.unit,
                  .ready_seconds = whole.install.ready_seconds};
  step.install.record.digests.clear();
  step.history = whole.history;
  return step;
}

}  // namespace hanse::deploy
