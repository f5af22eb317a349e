// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/pki_change.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "admin/layout/chain_files.hpp"
#include "admin/layout/site_folder.hpp"
#include "admin/layout/standby_files.hpp"
#include "admin/pki/command_audit.hpp"
#include "admin/pki/reload.hpp"
#include "admin/pki/trust_quorum.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "node/journal/change_journal.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// The state of a journal record is a list of lines that start with one of these.
constexpr std::string_view kNodeTag = "node ", kDoneTag = "done ", kNextTag = "next ";

bool includes_node(const Nodes& nodes, const std::string& folder) {
  std::error_code ignored;
  return std::ranges::any_of(nodes, [&](const auto& node) { return fs::equivalent(node.folder, folder, ignored); });
}

struct AffectedNodes {
  Nodes loaded;
  std::vector<std::string> folders;      // Of all of them.
  std::map<std::string, Error> damaged;  // By directory; see PkiChange::revokes.
};

// An RPC service accepts clients by the files of whichever of its nodes is up, so these nodes must agree.
Result<AffectedNodes> load_affected_nodes(const PkiChange& command) {
  const auto named = node_folders(command.folder);
  if (!named) return command.needs_nodes ? Result<AffectedNodes>(pass(named)) : AffectedNodes();
  for (const std::string& folder : *named) TRY(node::recover_journaled_files(folder));
  std::vector<std::string> folders = *named;
  if (command.scope == PkiScope::trust)
    for (const std::string& folder : *named)
      for (const LocalProcess& member : nodes_of_site(site_of(folder))) folders.push_back(member.folder);
  AffectedNodes nodes;
  std::set<fs::path> seen;
  for (const std::string& folder : folders) {
    if (std::error_code ignored; !seen.insert(fs::weakly_canonical(folder, ignored)).second) continue;
    nodes.folders.push_back(folder);
    auto config = node::load_node_config(folder);
    if (!config && !command.revokes) return pass(config);
    const auto usable = !config ? pass(config) : command.revokes ? validate_staged_tls({*config}) : Result<void>();
    if (usable) nodes.loaded.push_back(std::move(*config));
    else nodes.damaged.emplace(folder, usable.error());
  }
  // Without a node, nothing shows whether a quorum is at risk.
  if (nodes.loaded.empty() && !nodes.damaged.empty() && (command.needs_nodes || !command.accepted.has(Risk::outage))) {
    Error error = nodes.damaged.begin()->second;
    if (command.needs_nodes) return std::unexpected(error);
    error.risks = {Risk::outage};
    return fail(error, "{}; fix this, or add --accept outage to revoke without checking the quorum", error.text);
  }
  return nodes;
}

// Adds the change's revocation lists and distrusted CAs to the record of each process, and lifts the CAs that it
// trusts.
Result<node::FileWrites> plan_records(const AffectedNodes& nodes, const CertificateChange& change, PkiScope scope) {
  std::set<std::string> bundles;
  for (const node::NodeConfig& node : nodes.loaded)
    for (const std::string& bundle : scope == PkiScope::trust ? bundles_of(node) : std::vector<std::string>())
      bundles.insert(bundle);
  node::Revocations added;
  node::RevocationNames distrusted, trusted;
  for (const node::FileWrite& file : change.files()) {
    if (fs::path(file.path).filename() == "crl.pem") added.merge({{}, file.text});
    if (!bundles.contains(file.path)) continue;
    const auto before = node::authority_names(read_pem_file(file.path).value_or(""));
    const auto after = node::authority_names(file.text);
    std::ranges::set_difference(before, after, std::inserter(distrusted, distrusted.end()));
    std::ranges::set_difference(after, before, std::inserter(trusted, trusted.end()));
  }
  std::set<std::string> folders(nodes.folders.begin(), nodes.folders.end());
  for (const std::string& folder : nodes.folders)
    for (const LocalProcess& process : processes_of_site(site_of(folder)))
      if (process.role == Role::standby || process.role == Role::rpc) folders.insert(process.folder);
  std::map<fs::path, node::FileWrites> by_folder;
  for (const std::string& folder : folders) {
    node::Revocations record = TRY(node::read_revocations(folder));
    record.merge(added);
    record.revoke(distrusted);
    record.lift(trusted);
    std::error_code ignored;
    by_folder[fs::weakly_canonical(folder, ignored)] = TRY(record_writes(folder, record));
  }
  node::FileWrites files = change.files();
  for (const auto& entry : by_folder) files.insert(files.end(), entry.second.begin(), entry.second.end());
  return files;
}

void tell_damaged_nodes(const AffectedNodes& nodes, CertificateReport& report) {
  for (const auto& [folder, error] : nodes.damaged) {
    report.next.push_back(
        fmt::format("{} takes this change from its record of revocations, but cannot restart until you fix this: {}",
                    folder_name(folder), error.text));
    for (const LocalProcess& process : processes_of_site(site_of(folder))) reload_process(process, report);
  }
}

void note_unchanged_siblings(const fs::path& folder, const Nodes& nodes, CertificateReport& report) {
  if (!includes_node(nodes, folder)) return;
  std::vector<std::string> names;
  for (const std::string& sibling : chain_nodes(folder.parent_path()).value_or(std::vector<std::string>()))
    if (!includes_node(nodes, sibling)) names.push_back(folder_name(sibling));
  if (!names.empty())
    report.next.push_back(fmt::format("this change was not applied to {}: run the command for {}",
                                      fmt::join(names, ", "), folder.parent_path().string()));
}

std::vector<std::string> encode_resume_state(const fs::path& base, const Nodes& nodes,
                                             const CertificateReport& report) {
  std::vector<std::string> state;
  std::error_code ignored;
  for (const node::NodeConfig& node : nodes)
    state.push_back(fmt::format("{}{}", kNodeTag, fs::proximate(node.folder, base, ignored).string()));
  for (const std::string& line : report.done) state.push_back(fmt::format("{}{}", kDoneTag, line));
  for (const std::string& line : report.next) state.push_back(fmt::format("{}{}", kNextTag, line));
  return state;
}

// The journal has put the files in place. This has the nodes reload, and returns the report that was never printed.
CertificateReport resume_pki_change(const fs::path& base, const node::JournalRecord& record, bool revokes) {
  CertificateReport report{.done = {"finished the interrupted command: " + record.operation}};
  Nodes nodes;
  for (const std::string& line : record.state) {
    if (line.starts_with(kDoneTag)) report.done.push_back(line.substr(kDoneTag.size()));
    if (line.starts_with(kNextTag)) report.next.push_back(line.substr(kNextTag.size()));
    if (!line.starts_with(kNodeTag)) continue;
    std::error_code ignored;
    auto config = node::load_node_config(fs::weakly_canonical(base / line.substr(kNodeTag.size()), ignored));
    if (config) nodes.push_back(std::move(*config));
    else report.next.push_back("send SIGHUP to this node manually: " + config.error().text);
  }
  report.tell(nodes);
  for (const node::NodeConfig& node : nodes)
    if (revokes) confirm_revoked_certificates({node.folder}, report);
    else confirm_remote_access_files(node.folder, report);
  return report;
}

}  // namespace

fs::path journal_directory(const fs::path& folder) {
  const fs::path parent = folder.parent_path();
  const bool is_part = node::path_exists(folder / "config.ini") || folder.filename() == "ca";
  return is_part && node::path_exists(parent / "ca/ca.crt") && ::access(parent.c_str(), W_OK) == 0 ? parent : folder;
}

Result<CertificateReport> run_pki_change(const PkiChange& command, const PkiPlanner& plan) {
  std::error_code failed;
  const fs::path folder = fs::canonical(command.folder, failed);
  if (failed) return fail(Code::io, "cannot open {}: {}", command.folder, failed.message());
  if (const auto found = node_folders(command.folder); !found && command.needs_nodes) return pass(found);
  const fs::path base = journal_directory(folder);
  const std::string operation =
      base == folder ? command.operation : fmt::format("{} in {}", command.operation, folder.filename().string());
  auto journal = TRY(node::ChangeJournal::open(base, "certificates"));
  CertificateReport report;
  if (const auto interrupted = journal.pending()) {
    CertificateReport resumed = resume_pki_change(base, *interrupted, command.revokes);
    if (interrupted->operation != operation) {
      report = {.done = std::move(resumed.done), .next = std::move(resumed.next)};
    } else if (command.runs_once) {
      journal.finish();
      return resumed;
    }
  }
  const AffectedNodes affected = TRY(load_affected_nodes(command));
  Nodes nodes = affected.loaded;
  CertificateChange change;
  TRY(plan(nodes, change, report));
  if (command.scope == PkiScope::trust) note_unchanged_siblings(folder, nodes, report);
  const Nodes audited = nodes;
  if (command.scope == PkiScope::files) nodes.clear();
  CommandAudit audit(report);
  const auto validate_and_record = [&]() -> Result<void> {
    TRY(validate_staged_tls(nodes));
    if (!command.accepted.has(Risk::outage)) TRY(check_staged_trust_keeps_quorums(nodes, report));
    const auth::AuditEvent event{.action = command.operation, .detail = fmt::to_string(fmt::join(report.done, "; "))};
    for (const node::NodeConfig& node : audited)
      if (!node.rpc.access_policy_file.empty())
        TRY(audit.begin(node.folder, event,
                        command.revokes || command.expels ? IfUnrecorded::warn : IfUnrecorded::refuse));
    return {};
  };
  const bool is_recorded = command.scope == PkiScope::trust || command.scope == PkiScope::membership;
  const auto files = is_recorded ? TRY(plan_records(affected, change, command.scope)) : change.files();
  TRY(journal.commit(operation, encode_resume_state(base, nodes, report), files, validate_and_record));
  audit.finish();
  tell_damaged_nodes(affected, report);
  if (command.scope == PkiScope::certificates) report.tell_of_own_certificates(nodes);
  else report.tell(nodes);
  journal.finish();
  if (command.revokes) confirm_revoked_certificates(affected.folders, report);
  else if (command.scope == PkiScope::trust)
    for (const node::NodeConfig& node : nodes) confirm_remote_access_files(node.folder, report);
  return report;
}

}  // namespace hanse::admin
