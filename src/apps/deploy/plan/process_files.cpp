// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/process_files.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "admin/pki/certificate_files.hpp"
#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/plan/revocations.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/plan/steps/site_steps.hpp"
#include "apps/deploy/plan/unlisted_work.hpp"
#include "base/config_file.hpp"
#include "base/config_list.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "crypto/x509/x509_server.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/key_traits.hpp"

namespace hanse::deploy {
namespace {

constexpr std::int64_t kSecondsPerDay = 86'400;

std::set<std::string> peers_in(const std::string& config) {
  const auto peers = parse_list(settings_in(config)["p2p.peers"]).value_or(std::vector<std::string>());
  return {peers.begin(), peers.end()};
}

std::string site_revocation_lists(const Context& context, const Process& node) {
  const LocalState& local = context.local;
  const std::string directory = kSiteAuthorities + node.node;
  if (!node.authority_files.contains(kSiteCaFile) || !local.authorities.contains(directory)) return "";
  std::string own = local.site_lists.contains(directory) ? local.site_lists.at(directory) : "";
  const std::string installed =
      installed_revocation_lists(context, kSiteRevocationFile, local.authorities.at(directory));
  if (installed.empty()) return own;
  return x509::merge_revocation_lists(installed, own).value_or(installed);
}

void add_unlisted_group_files(const Context& context, const Process& process, WantedFiles& wanted) {
  const ProcessState& state = context.state_of(process);
  const std::vector<std::string> groups = unlisted_groups(context, process);
  for (const std::string& newest : groups) {
    std::vector<std::string> others = groups;
    std::erase(others, newest);
    Files earlier{{kConfigFile, wanted.files.at(kConfigFile)}};
    wanted.earlier_configs.insert(content_digest(earlier.at(kConfigFile)));
    keep_groups(state, others, earlier);
    wanted.earlier_configs.insert(content_digest(earlier.at(kConfigFile)));
  }
  keep_groups(state, groups, wanted.files);
  inherit_added_groups(context, process, wanted.files);
}

void add_chain_files(const Context& context, const Process& node, const admin::Invitation& chain, Files& files) {
  for (const Genesis& genesis : chain.groups)
    if (settings_in(files.at(kConfigFile)).contains("groups." + genesis.config.group_id))
      files[genesis_file(genesis.config.group_id)] = genesis.to_text();
  files[kTrustFile] = chain.authorities;
  if (const std::string& certificate = context.local.recovery_certificate; !certificate.empty())
    files[kRecoveryCertificateFile] = certificate;
  if (!chain.revocation_lists.empty()) files[kRevocationFile] = chain.revocation_lists;
  if (std::string lists = site_revocation_lists(context, node); !lists.empty())
    files[kSiteRevocationFile] = std::move(lists);
  const Files& current = context.state_of(node).files;
  std::set<std::string> peers = peers_in(files.at(kConfigFile));
  peers.insert(chain.peers.begin(), chain.peers.end());
  peers.merge(
      transitional_peers(context, node, peers_in(current.contains(kConfigFile) ? current.at(kConfigFile) : "")));
  for (const std::string& own : context.deployment.find_process(node.node)->p2p_addresses) peers.erase(own);
  files[kConfigFile] = node::set_value(files[kConfigFile], "p2p", "peers", fmt::format("{}", fmt::join(peers, ", ")));
}

bool needs_restart(const std::string& setting) {
  return std::ranges::none_of(node::config_keys(), [&](const node::ConfigKey& one) {
    return setting == one.section + '.' + one.key && one.has(node::kReloads);
  });
}

void compare_settings(const std::string& current, const std::string& wanted, FileChanges& changes) {
  const Settings before = settings_in(current), after = settings_in(wanted);
  const auto note = [&](const std::string& key, std::string detail) {
    changes.details.push_back(std::move(detail));
    changes.needs_restart = changes.needs_restart || needs_restart(key);
  };
  for (const auto& [key, value] : after)
    if (!before.contains(key) || before.at(key) != value) note(key, fmt::format("set {} = {}", key, value));
  for (const auto& [key, value] : before)
    if (!after.contains(key)) note(key, "unset " + key);
}

// The process may not have read a file that was edited by hand, even if the edit is what the file now asks for.
bool was_edited_to_match(const ProcessState& state, const std::string& path, const WantedFiles& wanted) {
  const auto applied = state.record.digests.find(path);
  if (state.is_interrupted || applied == state.record.digests.end() || wanted.earlier_configs.contains(applied->second))
    return false;
  const std::string& content = wanted.files.at(path);
  const std::string& current = state.files.at(path);
  const bool matches = path == kConfigFile ? settings_in(current) == settings_in(content) : current == content;
  return matches && applied->second != content_digest(content) && applied->second != content_digest(current);
}

// SIGHUP reloads the certificates and policies in conf/ and site/, but not those that fabric.ini names.
bool is_reloadable(const Process& process, const std::string& path) {
  if (process.files.contains(kFabricFile) && process.files.at(kFabricFile).contains(path)) return false;
  return process.kind != Kind::exporter && process.kind != Kind::signer &&
         (path.starts_with("conf/") || path.starts_with("site/"));
}

}  // namespace

std::string reason_to_issue(const Context& context, const ProcessState& state, const CertificateSpec& spec) {
  if (!state.files.contains(spec.file)) return "it is missing";
  if (!context.local.authorities.contains(spec.authority)) return "another CA issued it";
  const std::string& text = state.files.at(spec.file);
  const auto certificate = x509::parse_certificate(text);
  const auto authority = x509::parse_certificate(context.local.authorities.at(spec.authority));
  if (!certificate || !authority || !state.certified_keys.contains(spec.file)) return "it does not match the key";
  if (certificate->issuer != authority->name &&
      (spec.authority != kOrganisationCa || !may_keep_certificates_of(context, certificate->issuer)))
    return "another CA issued it";
  if (!spec.hosts.empty() && x509::hosts_of(text) != spec.hosts) return "its host names differ";
  if (certificate->valid_from_s > context.options.now_ms / 1000)
    return "it is not valid before " + date_of(certificate->valid_from_s);
  // A renewed certificate cannot outlive the CA.
  const std::int64_t renew_at_s = certificate->valid_until_s - context.deployment.renew_days * kSecondsPerDay;
  if (context.options.now_ms / 1000 >= renew_at_s &&
      certificate->valid_until_s + kSecondsPerDay < authority->valid_until_s)
    return "its expiry date is " + date_of(certificate->valid_until_s);
  // Renewing would certify the revoked key again, so the operator has to delete the key first.
  const std::map<std::string, std::string>& sites = context.local.site_lists;
  const auto lists =
      x509::keep_lists_of(trusted_authorities(context, spec.authority),
                          sites.contains(spec.authority) ? sites.at(spec.authority) : context.local.revocation_lists);
  return is_revoked(*certificate, lists.value_or("")) ? "it is revoked" : "";
}

WantedFiles wanted_files(const Context& context, const Process& process, const admin::Invitation& chain) {
  const ProcessState& state = context.state_of(process);
  WantedFiles wanted{.files = process.files};
  if (process.runs_groups()) add_chain_files(context, process, chain, wanted.files);
  add_unlisted_group_files(context, process, wanted);
  for (const auto& [path, authority] : process.authority_files)
    wanted.files[path] = trusted_authorities(context, authority);
  for (const CertificateSpec& spec : process.certificates) {
    const std::string reason = reason_to_issue(context, state, spec);
    if (reason.empty()) {
      wanted.files[spec.file] = state.files.at(spec.file);
      continue;
    }
    wanted.certificates.push_back(spec);
    wanted.certificates.back().may_replace_key = !state.record.digests.contains(spec.file) && !state.runs_outside_unit;
    wanted.details.push_back(fmt::format("issue {}, because {}", spec.file, reason));
  }
  return wanted;
}

bool is_revoked(const x509::Certificate& certificate, const std::string& lists_text) {
  const auto lists = x509::parse_revocation_lists(lists_text);
  return lists && std::ranges::any_of(*lists, [&](const auto& list) { return x509::revokes(list, certificate); });
}

FileChanges compare_files(const Process& process, const ProcessState& state, const WantedFiles& wanted) {
  FileChanges changes{.details = wanted.details};
  const auto note = [&](const std::string& verb, const std::string& path) {
    changes.details.push_back(verb + " " + path);
    changes.needs_restart = changes.needs_restart || !is_reloadable(process, path);
  };
  for (const CertificateSpec& spec : wanted.certificates)
    changes.needs_restart = changes.needs_restart || !is_reloadable(process, spec.file);
  for (const auto& [path, content] : wanted.files) {
    const auto current = state.files.find(path);
    if (current == state.files.end()) note("create", path);
    else if (was_edited_to_match(state, path, wanted)) note("adopt the edited", path);
    else if (current->second == content) continue;
    else if (path != kConfigFile) note("replace", path);
    else if (settings_in(current->second) == settings_in(content)) changes.details.push_back("rewrite " + path);
    else compare_settings(current->second, content, changes);
  }
  for (const auto& [path, digest] : state.record.digests)
    if (state.files.contains(path) && !wanted.files.contains(path) &&
        std::ranges::count(wanted.certificates, path, &CertificateSpec::file) == 0)
      note("remove", path);
  return changes;
}

}  // namespace hanse::deploy
