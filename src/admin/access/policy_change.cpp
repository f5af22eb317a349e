// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/policy_change.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <set>

#include "admin/layout/chain_files.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/command_audit.hpp"
#include "admin/pki/pki_change.hpp"
#include "admin/pki/reload.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/node_problems.hpp"
#include "admin/process/process_control.hpp"
#include "admin/site/site_change.hpp"
#include "node/folder/config_edit.hpp"
#include "node/journal/change_journal.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kPolicyReloadTimeout(8);  // Shorter than the wait for the journal's lock.

// Runs while the new files are staged. An editor does not take our lock.
Result<void> check_staged_policies(const PolicyPlan& plan) {
  for (const auto& [path, original] : plan.originals) {
    if (TRY(read_small_file(path)) != original)
      return fail(Code::in_use, "{} was edited while the command ran; run the command again", path);
    struct stat before{};
    if (::stat(path.c_str(), &before) != 0) continue;
    const bool is_kept = ::lchown(node::staged_path(path).c_str(), before.st_uid, before.st_gid) == 0;
    if (!is_kept && before.st_uid != ::geteuid())
      return fail(Code::io, "cannot preserve the owner of {}: {}; run the command as that user or as root", path,
                  std::strerror(errno));
  }
  return {};
}

// A running process that has to enforce a policy.
struct PolicyEnforcer {
  LocalProcess process;
  rpc::RpcConfig rpc;
  std::set<std::uint64_t> fingerprints;  // An RPC service may follow any node of its site.
};
using PolicyEnforcers = std::map<std::string, PolicyEnforcer>;  // by directory

void expect_policy(const LocalProcess& process, std::uint64_t fingerprint, PolicyEnforcers& enforcers) {
  const auto config = load_process_config(process);
  if (process.pid == 0 || !config) return;
  enforcers.try_emplace(process.folder, PolicyEnforcer{process, config->rpc})
      .first->second.fingerprints.insert(fingerprint);
}

void signal_policy_holder(const PolicyHolder& holder, PolicyEnforcers& enforcers, CertificateReport& report) {
  const std::string& folder = holder.process.folder;
  const std::uint64_t fingerprint =
      auth::fingerprint(auth::read_policy_files(holder.rpc.access_policy_file).value_or(auth::PolicyFiles()));
  const auto node = load_node(folder);
  if (node) sync_standby(folder, report);
  reload_process(holder.process, report);
  if (!holder.has_policy()) return;
  // A standby enforces its copy only when it takes over.
  for (const LocalProcess& member : pair_members(folder))
    if (!stands_by(member)) expect_policy(member, fingerprint, enforcers);
  if (!node) return;
  const bool is_served = is_node_running(*node);
  for (const site::ServiceConfig& service : services_of(node->config, Role::rpc)) {
    const std::string note = fmt::format(
        "{} has a policy of its own, which DID NOT CHANGE; run the command for that directory too", service.folder);
    if (service.rpc.access_policy_file.empty()) {
      if (is_served) expect_policy(process_at(service.folder, Role::rpc), fingerprint, enforcers);
    } else if (std::ranges::count(report.next, note) == 0) {
      report.next.push_back(note);
    }
  }
}

std::string why_not_in_force(const rpc::RpcConfig& config) {
  const auto problems = ask_problems(config);
  if (!problems) return problems.error().text;
  const auto found = std::ranges::find(*problems, "access_control", &NodeProblem::name);
  return found != problems->end() ? found->text : "check its log; a process of an older release must be restarted";
}

void wait_for_policies(const PolicyEnforcers& enforcers, const std::string& folder, PolicyReport& report) {
  std::vector<const PolicyEnforcer*> waiting;
  for (const auto& entry : enforcers) {
    if (has_console(entry.second.rpc)) waiting.push_back(&entry.second);
    else
      report.steps.next.push_back(fmt::format("{} has no [rpc] console_port, so check its log for the new policy",
                                              label_of(entry.second.process)));
  }
  const auto has_confirmed = [](const PolicyEnforcer* one) {
    const auto fingerprint = query_policy_fingerprint(one->rpc);
    return fingerprint && *fingerprint != 0 && one->fingerprints.contains(*fingerprint);
  };
  const std::vector<const PolicyEnforcer*> all = waiting;
  poll_until(kPolicyReloadTimeout, [&] {
    std::erase_if(waiting, has_confirmed);
    return waiting.empty();
  });
  for (const PolicyEnforcer* one : all) {
    const std::string label = label_of(one->process);
    if (std::ranges::count(waiting, one) == 0) {
      report.in_force.push_back(label);
      continue;
    }
    report.not_in_force.push_back(label);
    report.is_complete = false;
    report.steps.next.push_back(
        fmt::format("the policy is saved but NOT IN FORCE on {}: {}. Fix the cause, then run: hanse client reload {}",
                    label, why_not_in_force(one->rpc), folder));
  }
}

// The journal has put the files in place. Its state lists the directories of the changed holders.
void resume_policy_change(const fs::path& base, const node::JournalRecord& record, CertificateReport& report) {
  report.done.push_back("finished the interrupted command: " + record.operation);
  CertificateReport unused;
  for (const std::string& relative : record.state) {
    const std::string folder = (base / relative).lexically_normal();
    audit_command(folder, {.action = record.operation, .detail = "finished after an interruption"}, report);
    sync_standby(folder, unused);
    reload_process(process_at(folder, role_of_folder(folder)), unused);
  }
  std::ranges::move(unused.next, std::back_inserter(report.next));
}

}  // namespace

Result<auth::Policy> PolicyPlan::edit(const PolicyHolder& holder, const LoadedPolicy& current,
                                      const std::vector<node::ConfigEdit>& edits, std::string summary) {
  const std::string& path = holder.rpc.access_policy_file;
  auto text = TRY(node::edit_config(current.saved, path, edits));
  auto next = TRY(load_policy(path, std::move(text)));
  std::error_code failed;
  const std::string target = fs::canonical(path, failed);  // Nodes may share a policy through symbolic links.
  if (failed) return fail(Code::io, "cannot open {}: {}", path, failed.message());
  files.push_back({target, std::move(next.saved), kSecretMode, true});
  originals[target] = current.saved;
  summaries[holder.process.folder] = std::move(summary);
  return std::move(next.policy);
}

Result<PolicyReport> run_policy_change(const PolicyCommand& command, const PolicyPlanner& planner) {
  const bool is_deployment = is_deployment_directory(command.folder);
  const auto approval = is_deployment ? std::nullopt : find_approval_holder(command.folder);
  if (!is_deployment && !approval) TRY(node_folders(command.folder));
  const fs::path base = journal_directory(site_of(command.folder));
  const std::string action = "client " + command.verb;
  const std::string operation = command.client.empty() ? action : action + " " + command.client;
  auto journal = TRY(node::ChangeJournal::open(base, "clients"));
  if (is_deployment) TRY(remember_deployment_policy(command.folder));
  PolicyPlan plan;
  if (const auto& interrupted = journal.pending()) {
    plan.is_resumed = interrupted->operation == operation;
    resume_policy_change(base, *interrupted, plan.report);
  }
  auto holders = TRY(find_policy_holders(command.folder));
  TRY(planner(holders, plan));
  std::vector<std::string> changed;
  changed.reserve(plan.summaries.size());
  for (const auto& entry : plan.summaries) changed.push_back(fs::path(entry.first).lexically_proximate(base));
  TRY(journal.commit(operation, std::move(changed), plan.files, [&plan] { return check_staged_policies(plan); }));

  PolicyReport report{.steps = std::move(plan.report)};
  for (const auto& [folder, summary] : plan.summaries)
    audit_command(folder, {.action = action, .target = command.client, .detail = summary}, report.steps);
  PolicyEnforcers enforcers;
  for (const PolicyHolder& holder : holders)
    if (is_deployment)
      report.steps.next.push_back("the policy is NOT IN FORCE until you run: hanse deploy apply " + command.folder);
    else if (holder.has_policy() || !holder.rpc.web3_cert_file.empty())
      signal_policy_holder(holder, enforcers, report.steps);
  wait_for_policies(enforcers, command.folder, report);
  if (approval)
    report.steps.next.push_back(fmt::format(
        "enrolled nodes keep their old policy until they restart with a new copy of {}", approval->process.folder));
  journal.finish();
  return report;
}

}  // namespace hanse::admin
