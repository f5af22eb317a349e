// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/revocations.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "access/auth/policy/policy_file.hpp"
#include "apps/deploy/plan/process_files.hpp"
#include "base/split.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/node_config.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::deploy {
namespace {

using Names = node::RevocationNames;

// What a process's files revoke or accept.
struct AccessRules {
  std::string policy_path;  // empty without a policy
  std::string policy_digest = {};
  std::optional<auth::Policy> policy = {};  // unset if the file is missing or invalid
  Names revoked = {};
};

AccessRules access_rules_in(const Files& files) {
  Settings settings = settings_among(files);
  AccessRules rules{.policy_path = settings["rpc.access_policy"]};
  if (const std::string& denied = settings["p2p.deny"]; !denied.empty()) {
    const auto config = node::parse_node_config(files.at(kConfigFile), "node");
    rules.revoked = node::revoked_by_deny_list(config ? config->gateway.deny : split_list(denied));
  }
  if (!files.contains(rules.policy_path)) return rules;
  auth::PolicyFiles texts{rules.policy_path, files.at(rules.policy_path)};
  for (const auto& [path, text] : files) texts.named_files.emplace_back(path.substr(path.find('/') + 1), text);
  auto policy = auth::parse_policy(texts);
  if (!policy) return rules;
  rules.policy_digest = content_digest(texts.text);
  rules.revoked.merge(node::revoked_by_policy(*policy));
  rules.policy = std::move(*policy);
  return rules;
}

// Stored histories have these lines for agents that could not write the record. record_of() moves them into it.
std::string deletion_prefix(const Process& process) { return fmt::format("deleted {} ", process.name); }

std::string deletion_line(const Process& process, const std::string& name) {
  return deletion_prefix(process) + name.substr(0, name.find(" until "));
}

node::Revocations record_of(const Context& context, const Process& process, const AccessRules& current) {
  const Files& files = context.state_of(process).files;
  const auto saved = files.find(node::kRevokedNamesFile);
  node::Revocations record = node::parse_revocations(saved == files.end() ? "" : saved->second);
  const std::string prefix = deletion_prefix(process);
  const Names accepted = node::withdrawn_credentials(current.policy.value_or(auth::Policy()), {});
  for (const std::string& line : context.local.history)
    if (current.policy && line.starts_with(prefix) && !accepted.contains(line.substr(prefix.size())))
      record.changes.try_emplace(line.substr(prefix.size()), 1);
  record.revoke(current.revoked);
  return record;
}

Names undone_by_step(const Context& context, const Process& process, const AccessRules& current,
                     const AccessRules& wanted, node::Revocations record) {
  Names names, must_stay = record.names("node:");
  for (const std::string& name : current.revoked)
    if (!name.starts_with("key:") && !name.starts_with("certificate:")) must_stay.insert(name);
  std::ranges::set_difference(must_stay, wanted.revoked, std::inserter(names, names.end()));
  if (!current.policy_path.empty() && wanted.policy_path.empty()) names.insert("policy");
  if (!wanted.policy) return names;
  const auto& digests = context.state_of(process).record.digests;
  const std::string applied = digests.contains(current.policy_path) ? digests.at(current.policy_path) : "";
  // What a damaged file has revoked is unknown, so only the policy that was applied may take its place.
  if (!current.policy_path.empty() && !current.policy && applied != wanted.policy_digest) names.insert("policy");
  // An edit by hand or from an unknown copy of the directory may have deleted a credential without recording it.
  const auto in_history = [&](const std::string& line) { return std::ranges::count(context.local.history, line) > 0; };
  const bool is_known = (applied == current.policy_digest || context.state_of(process).is_interrupted) &&
                        in_history(context.hosts.at(process.host).state.revision);
  for (const std::string& name :
       current.policy ? node::withdrawn_credentials(*wanted.policy, *current.policy) : Names())
    if (!is_known || in_history(deletion_line(process, name))) record.revoke({name});
  names.merge(node::undone_revocations(*wanted.policy, record));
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

std::optional<auth::Policy> policy_among(const Files& files) { return access_rules_in(files).policy; }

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
  node::Revocations record = record_of(context, process, current);
  const Names undone = undone_by_step(context, process, current, wanted, record);
  std::vector<std::string> missing;
  for (const std::string& name : undone)
    if (std::ranges::count(context.options.lifted, name) > 0) step.details.push_back("lift the revocation " + name);
    else missing.push_back(fmt::format("--accept 'lift:{}'", name));
  if (!missing.empty())
    block_process(process.name,
                  fmt::format("{} rejects access that this directory would allow. Revoke it here too, or allow it with "
                              "{}; see docs/operate/runbooks/deployment.md#apply-would-undo-a-revocation",
                              process.name, fmt::join(missing, " ")),
                  plan);
  if (missing.empty()) record.lift(undone, wanted.policy.value_or(auth::Policy()));
  const Names withdrawn =
      current.policy && wanted.policy ? node::withdrawn_credentials(*current.policy, *wanted.policy) : Names();
  record.revoke(withdrawn);
  record.revoke(wanted.revoked);
  step.install.revocations = node::revocations_text(record);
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
                  .ready_seconds = whole.install.ready_seconds,
                  .revocations = whole.install.revocations};
  step.install.record.digests.clear();
  return step;
}

}  // namespace hanse::deploy
