// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/revocation_commands.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/layout/deployment_directory.hpp"
#include "admin/layout/standby_files.hpp"
#include "admin/pki/authority_files.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/certificate_files.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::admin {
namespace {

Result<void> check_has_records(const std::string& folder) {
  if (!is_deployment_directory(folder)) return {};
  return fail(Code::refused,
              "the records of a deployment are on its hosts; see "
              "docs/operate/runbooks/deployment.md#apply-would-undo-a-revocation");
}

std::vector<x509::RevocationList> lists_of_record(const node::Revocations& record) {
  return x509::parse_revocation_lists(record.lists).value_or(std::vector<x509::RevocationList>());
}

// Returns the names that the holder's record had.
Result<node::RevocationNames> plan_lift(const PolicyHolder& holder, const node::RevocationNames& names,
                                        PolicyPlan& plan) {
  const std::string& folder = holder.process.folder;
  const auto config = node::load_node_config(folder);
  const node::Revocations in_files = node::revoked_by_files(
      {folder, holder.rpc.access_policy_file, {}, "", config ? config->gateway.deny : std::vector<std::string>()});
  node::Revocations record = TRY(merged_revocations(folder));
  node::RevocationNames found;
  for (const std::string& name : names) {
    if (in_files.contains(name))
      return fail(Code::refused, "{} still revokes {}; edit that file first",
                  name.starts_with("node:") ? folder + "/config.ini" : holder.rpc.access_policy_file, printable(name));
    if (record.contains(name) || !record.names(name + " until ").empty()) found.insert(name);
  }
  if (found.empty()) return found;
  const auto loaded = load_policy(holder.rpc.access_policy_file);
  record.lift(found, loaded ? loaded->policy : auth::Policy());
  std::ranges::move(TRY(record_writes(folder, record)), std::back_inserter(plan.files));
  plan.summaries[folder] = fmt::format("lifted {}", fmt::join(found, ", "));
  plan.report.done.push_back(fmt::format("{}: {}", label_of(holder.process), plan.summaries[folder]));
  return found;
}

}  // namespace

Result<std::map<std::string, std::vector<std::string>>> list_revocations(const std::string& folder) {
  TRY(check_has_records(folder));
  std::map<std::string, std::vector<std::string>> labels;
  for (const PolicyHolder& holder : TRY(find_readable_policy_holders(folder))) {
    const node::Revocations record = TRY(merged_revocations(holder.process.folder));
    node::RevocationNames names = record.names();
    for (const x509::RevocationList& list : lists_of_record(record))
      for (const std::string& serial : list.serials) names.insert(fmt::format("serial:{}/{}", list.issuer, serial));
    for (const std::string& name : names) labels[printable(name)].push_back(label_of(holder.process));
  }
  return labels;
}

Result<PolicyReport> lift_revocations(const std::string& folder, const node::RevocationNames& names) {
  TRY(check_has_records(folder));
  return run_policy_change({folder, "lift"}, [&](PolicyHolders& holders, PolicyPlan& plan) -> Result<void> {
    node::RevocationNames lifted;
    for (const PolicyHolder& holder : holders) lifted.merge(TRY(plan_lift(holder, names, plan)));
    for (const std::string& name : names) {
      if (name.starts_with("serial:"))
        return fail(Code::refused, "a certificate that its CA has revoked cannot be restored; issue a new one");
      if (!lifted.contains(name) && !plan.is_resumed)
        return fail(Code::not_found, "one of these names is not revoked; compare them with: hanse revocation list {}",
                    folder);
    }
    return {};
  });
}

void mark_revoked_certificates(const std::string& folder, const node::Revocations& record, auth::Policy& policy) {
  const auto lists = lists_of_record(record);
  if (lists.empty()) return;
  std::map<std::string, bool> is_revoked;  // By ISSUER/NAME.
  std::error_code absent;
  for (std::filesystem::directory_iterator at(authority_folder(folder) + "/issued", absent), end; at != end;
       at.increment(absent)) {
    const auto certificate = x509::load_certificate(at->path());
    if (!certificate || certificate->valid_until_s * 1'000 < wall_clock_ms()) continue;
    is_revoked.try_emplace(certificate->issuer + '/' + certificate->name, true).first->second &=
        std::ranges::any_of(lists, [&](const auto& list) { return x509::revokes(list, *certificate); });
  }
  for (auto& [name, client] : policy.clients) {
    const auto is_dead = [&](const std::string& entry) { return is_revoked[entry]; };
    if (client.certificates.empty()) continue;
    if (client.keys.empty() && std::ranges::all_of(client.certificates, is_dead)) client.is_revoked = true;
    else std::erase_if(client.certificates, is_dead);
  }
}

}  // namespace hanse::admin
