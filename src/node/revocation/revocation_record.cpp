// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/revocation/revocation_record.hpp"

#include <algorithm>
#include <filesystem>
#include <mutex>

#include "access/auth/policy/policy_file.hpp"
#include "access/auth/policy_history.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/pem_file.hpp"
#include "net/tls/tls.hpp"
#include "node/config/paths.hpp"
#include "node/revocation/damaged_policy.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

std::string revoked_names_file(const std::string& folder) { return folder + '/' + kRevokedNamesFile; }
std::string revoked_lists_file(const std::string& folder) { return folder + "/revoked.crl"; }

Result<std::string> read_if_present(const std::string& path) {
  return path_exists(path) ? read_text_file(path) : std::string();
}

std::vector<std::string> distinct_bundles(std::initializer_list<std::string> paths) {
  std::set<std::string> distinct(paths);
  distinct.erase("");
  return {distinct.begin(), distinct.end()};
}

// An empty text removes the file.
Result<void> repair_trust_file(const std::string& path, const std::string& text, const Log& log) {
  std::error_code failed;
  const std::string target = std::filesystem::weakly_canonical(path, failed);
  Result<void> written;
  if (!text.empty()) written = write_small_file(target, text, kPublicMode);
  else if (!std::filesystem::remove(path, failed)) written = fail(Code::io, "cannot remove it: {}", failed.message());
  if (!written)
    return fail(written.error(), "{} undoes a revocation, so it may be an old copy; put the current file back: {}",
                path, written.error().text);
  log.warn("{} would have undone a revocation, and was corrected; see `hanse revocation list`", path);
  return {};
}

// Returns true if the bundle had a distrusted CA.
Result<bool> remove_distrusted_authorities(const std::string& bundle, const Revocations& record, const Log& log) {
  const auto all = x509::split_certificates(read_pem_file(bundle).value_or(""));
  if (!all) return false;
  std::string kept;
  bool has_distrusted = false;
  for (const std::string& pem : *all)
    if (std::ranges::any_of(authority_names(pem), std::bind_front(&Revocations::contains, &record)))
      has_distrusted = true;
    else kept += pem;
  if (!has_distrusted) return false;
  if (kept.empty())
    return fail(Code::bad_certificate,
                "{} has only distrusted CAs, so it may be an old copy; put the current file back", bundle);
  TRY(repair_trust_file(bundle, kept, log));
  return true;
}

Result<void> repair_trust_files(const RevocationScope& scope, const Revocations& record, const Log& log) {
  std::map<std::string, std::string> authorities_by_file;
  bool has_removed = false;
  for (const std::string& bundle : scope.bundles)
    has_removed |= TRY(remove_distrusted_authorities(bundle, record, log));
  std::vector<std::string> bundles = scope.bundles;
  if (!scope.site_bundle.empty()) bundles.push_back(scope.site_bundle);
  for (const std::string& bundle : bundles)
    authorities_by_file[net::revocation_file(bundle)] += read_pem_file(bundle).value_or("") + '\n';
  for (const auto& [file, authorities] : authorities_by_file) {
    const auto present = entry_exists(file) ? read_pem_file(file) : Result<std::string>("");
    // A port rejects a file with a list of a CA that it does not trust.
    const auto kept = present && has_removed ? x509::keep_lists_of(authorities, *present) : present;
    if (!kept || (*kept == *present && has_revoked_certificates(*kept, authorities, record))) continue;
    const std::string recorded = x509::keep_lists_of(authorities, record.lists).value_or("");
    if (const auto merged = x509::merge_revocation_lists(*kept, recorded)) TRY(repair_trust_file(file, *merged, log));
  }
  return {};
}

// Returns the credentials that the process last accepted and that its policy file no longer lists. A file that is about
// to be rejected deletes nothing, because it is damaged or an old copy.
RevocationNames deleted_credentials(const RevocationScope& scope, const Revocations& record) {
  const auto last = auth::read_last_policy(scope.folder);
  const auto files = auth::read_policy_files(scope.policy_file);
  const auto next = files ? auth::parse_policy(*files) : pass(files);
  if (!last || !next || !undone_revocations(*next, record).empty()) return {};
  return withdrawn_credentials(*last, *next);
}

}  // namespace

RevocationScope revocation_scope(const NodeConfig& config) {
  return {config.folder, config.rpc.access_policy_file,
          distinct_bundles({config.gateway.ca_file, config.rpc.ca_file, config.rpc.web3_ca_file}),
          config.site.link.ca_file, config.gateway.deny};
}

RevocationScope revocation_scope(const site::ServiceConfig& config) {
  return {config.folder, config.rpc.access_policy_file, distinct_bundles({config.rpc.ca_file, config.rpc.web3_ca_file}),
          config.link.ca_file};
}

Result<Revocations> read_revocations(const std::string& folder) {
  if (folder.empty()) return Revocations();
  Revocations record = parse_revocations(TRY(read_if_present(revoked_names_file(folder))));
  record.lists = TRY(read_if_present(revoked_lists_file(folder)));
  if (const auto parsed = x509::parse_revocation_lists(record.lists); !parsed && !record.lists.empty())
    return fail(parsed.error(), "{} is damaged; replace it with a copy of the current crl.pem: {}",
                revoked_lists_file(folder), parsed.error().text);
  return record;
}

Result<std::map<std::string, std::string>> plan_record_merge(const std::string& folder, const Revocations& added) {
  const Revocations present = TRY(read_revocations(folder));
  Revocations next = present;
  next.merge(added);
  std::map<std::string, std::string> files;
  if (next.changes != present.changes) files[revoked_names_file(folder)] = revocations_text(next);
  if (next.lists != present.lists) files[revoked_lists_file(folder)] = std::move(next.lists);
  return files;
}

Result<bool> merge_into_record(const std::string& folder, const Revocations& added) {
  static std::mutex mutex;  // A node's main thread and its Fabric thread both add to the record.
  const std::lock_guard lock(mutex);
  const auto files = TRY(plan_record_merge(folder, added));
  for (const auto& [path, text] : files) TRY(write_small_file(path, text, kPublicMode));
  return !files.empty();
}

Revocations revoked_by_files(const RevocationScope& scope) {
  Revocations found;
  found.revoke(revoked_by_deny_list(scope.denied_nodes));
  if (const auto text = read_text_file(scope.policy_file)) {
    const auto files = auth::read_policy_files(scope.policy_file, *text);
    const auto policy = files ? auth::parse_policy(*files) : pass(files);
    found.revoke(revoked_by_policy(policy ? *policy : readable_policy(*text)));
  }
  for (const std::string& bundle : scope.bundles)
    if (const auto lists = read_pem_file(net::revocation_file(bundle)))
      found.merge({{}, x509::keep_lists_of(read_pem_file(bundle).value_or(""), *lists).value_or("")});
  return found;
}

Result<void> load_revocations(const RevocationScope& scope, Revocations& record, const Log& log) {
  auto saved = read_revocations(scope.folder);
  if (saved) record = std::move(*saved);
  const Revocations found = revoked_by_files(scope);
  record.merge(found);
  record.revoke(found.names());
  TRY(saved);
  if (scope.folder.empty()) return {};
  record.revoke(deleted_credentials(scope, record));
  // A full disk must not hold up a revocation.
  if (const auto merged = merge_into_record(scope.folder, record); !merged)
    log.error("cannot record the latest revocations, so an old file could undo them: {}", merged.error().text);
  return repair_trust_files(scope, record, log);
}

Result<void> check_policy_keeps_revocations(const std::string& path, const Revocations& record) {
  const auto files = auth::read_policy_files(path);
  const auto policy = files ? auth::parse_policy(*files) : pass(files);
  return policy ? check_keeps_revocations(*policy, path, record) : Result<void>();
}

Result<void> check_policy_keeps_revocations(const std::string& path, const std::string& folder) {
  return check_policy_keeps_revocations(path, TRY(read_revocations(folder)));
}

gateway::GatewayConfig served_gateway(const NodeConfig& config) {
  gateway::GatewayConfig gateway = config.gateway;
  gateway.chain_id = config.chain_id;
  gateway.client_ca_file = served_rpc(config).ca_file;
  // These names admit nobody, so a damaged record is left for load_revocations() to report.
  for (const std::string& name : read_revocations(config.folder).value_or(Revocations()).names("ca:"))
    gateway.distrusted_cas.push_back(name.substr(3, name.rfind('/') - 3));
  return gateway;
}

}  // namespace hanse::node
