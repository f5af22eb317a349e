// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/policy_change.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "admin/access/policy_status.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/layout/standby_files.hpp"
#include "admin/pki/command_audit.hpp"
#include "admin/pki/pki_change.hpp"
#include "admin/pki/reload.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/node_problems.hpp"
#include "admin/process/process_control.hpp"
#include "admin/site/site_change.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/paths.hpp"
#include "node/journal/change_journal.hpp"
#include "node/revocation/damaged_policy.hpp"
#include "node/revocation/revocation_record.hpp"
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
  bool stands_by = false;                     // It enforces its copy only when it takes over.
  bool has_effect = true;                     // See PolicyPlan::ineffective.
  std::set<std::uint64_t> fingerprints = {};  // An RPC service may follow any node of its site.
};

// What the command waits for after it has sent SIGHUP.
struct PolicyRollout {
  std::map<std::string, PolicyEnforcer> enforcers;               // by directory
  std::vector<std::pair<LocalProcess, std::int64_t>> signalled;  // With the version of their settings before that.
  bool is_revocation = false;
  bool has_gaps = false;  // A process did not get the policy, or cannot confirm it.
};

void expect_policy(const LocalProcess& process, std::uint64_t fingerprint, bool has_effect, PolicyRollout& rollout) {
  if (process.pid == 0) return;
  const auto running = running_settings(process);
  const bool is_standby = running ? running->stands_by : stands_by(process);
  rollout.enforcers.try_emplace(process.folder, PolicyEnforcer{process, is_standby, has_effect})
      .first->second.fingerprints.insert(fingerprint);
}

// A node applies only the revocations of an invalid file, which is all that a command that revokes needs.
std::uint64_t expected_fingerprint(const PolicyHolder& holder, const std::optional<node::RunningSettings>& running,
                                   bool is_revocation) {
  const std::string& path = holder.rpc.access_policy_file;
  const auto loaded = load_policy(path);
  const auto record = node::read_revocations(holder.process.folder);
  if (!record) return 0;
  const bool can_fall_back = is_revocation && running && !running->policy.path.empty();
  if (loaded && (!can_fall_back || node::undone_revocations(loaded->policy, *record).empty()))
    return auth::fingerprint(loaded->files);
  if (!can_fall_back) return 0;
  const auto next = node::with_revocations(running->policy, loaded ? "" : read_text_file(path).value_or(""), *record);
  return auth::fingerprint(next.value_or(auth::PolicyFiles()));
}

void signal_policy_holder(const PolicyHolder& holder, bool has_effect, PolicyRollout& rollout,
                          CertificateReport& report) {
  const std::string& folder = holder.process.folder;
  const auto running = running_settings(holder.process);
  const std::uint64_t fingerprint = expected_fingerprint(holder, running, rollout.is_revocation);
  const auto node = load_node(folder);
  if (node) sync_standby(folder, report);
  const std::size_t told_count = report.told.size();
  reload_process(holder.process, report);
  if (running && report.told.size() > told_count) rollout.signalled.emplace_back(holder.process, running->version);
  if (!holder.has_policy()) return;
  if (!node && !holder.config_error) {
    expect_policy(holder.process, fingerprint, has_effect, rollout);
    return;
  }
  for (const LocalProcess& member : pair_members(folder)) expect_policy(member, fingerprint, has_effect, rollout);
  const bool is_served = node ? is_node_running(*node) : holder.process.pid != 0;
  for (const LocalProcess& service : is_node(holder.process.role) ? services_in(site_of(folder)) : Processes()) {
    if (service.role != Role::rpc) continue;
    const std::string note = fmt::format(
        "{} has a policy of its own, which DID NOT CHANGE; run the command for that directory too", service.folder);
    if (!has_own_policy(service)) {
      if (is_served) expect_policy(service, fingerprint, has_effect, rollout);
    } else if (std::ranges::count(report.next, note) == 0) {
      report.next.push_back(note);
      rollout.has_gaps = true;
    }
  }
}

std::string why_not_in_force(const PolicyEnforcer& enforcer) {
  const auto port = running_console_port(enforcer.process);
  const auto problems = port ? ask_problems(*port) : pass(port);
  if (!problems) return problems.error().text;
  const auto found = std::ranges::find(*problems, "access_control", &NodeProblem::name);
  if (found != problems->end()) return found->text;
  return enforcer.stands_by ? "it is a standby, and would take over with its old policy" : "check its log";
}

void wait_for_policies(PolicyRollout& rollout, const std::string& folder, PolicyReport& report) {
  std::vector<const PolicyEnforcer*> waiting;
  for (const auto& entry : rollout.enforcers) {
    const auto in_force = running_policy_fingerprint(entry.second.process);
    if (in_force || in_force.error().code != Code::not_supported) {
      waiting.push_back(&entry.second);
      continue;
    }
    rollout.has_gaps = true;
    report.steps.next.push_back(fmt::format("{} has no [rpc] console_port, so check its log for the new policy",
                                            label_of(entry.second.process)));
  }
  const auto has_confirmed = [](const PolicyEnforcer* one) {
    const auto fingerprint = running_policy_fingerprint(one->process);
    return fingerprint && *fingerprint != 0 && one->fingerprints.contains(*fingerprint);
  };
  const auto has_reloaded = [](const auto& signalled) {
    const auto running = running_settings(signalled.first);
    return !running || running->version != signalled.second;
  };
  const std::vector<const PolicyEnforcer*> all = waiting;
  poll_until(kPolicyReloadTimeout, [&] {
    std::erase_if(rollout.signalled, has_reloaded);
    std::erase_if(waiting, has_confirmed);
    return waiting.empty() && rollout.signalled.empty();
  });
  for (const PolicyEnforcer* one : all) {
    const std::string label = label_of(one->process);
    if (std::ranges::count(waiting, one) == 0) {
      if (!one->has_effect) report.not_in_force.push_back(label);
      else if (!one->stands_by) report.in_force.push_back(label);
      continue;
    }
    report.not_in_force.push_back(label);
    report.is_complete = false;
    report.steps.next.push_back(
        fmt::format("the policy is saved but NOT IN FORCE on {}: {}. Fix the cause, then run: hanse client reload {}",
                    label, why_not_in_force(*one), folder));
  }
}

// A reload is meant to apply everything, so it names every key, and fails if one of them controls access.
void report_unapplied_settings(const PolicyHolders& holders, bool is_reload, PolicyReport& report) {
  for (const UnappliedSetting& one : find_unapplied_settings(holders)) {
    const bool is_access = one.kind == UnappliedSetting::Kind::access;
    if (is_access || is_reload) report.warnings.push_back(one.text + "; " + one.fix);
    if (is_access && is_reload) report.is_complete = false;
  }
}

// The journal has put the files in place. Its state lists the directories of the changed holders.
void resume_policy_change(const fs::path& base, const node::JournalRecord& record, CertificateReport& report) {
  report.done.push_back("finished the interrupted command: " + record.operation);
  CertificateReport unused;
  CommandAudit audit(report);
  for (const std::string& relative : record.state) {
    const std::string folder = (base / relative).lexically_normal();
    std::ignore = audit.begin(folder, {.action = record.operation, .detail = "finished after an interruption"},
                              IfUnrecorded::warn);
    sync_standby(folder, unused);
    reload_process(process_at(folder, role_of_folder(folder)), unused);
  }
  audit.finish();
  std::ranges::move(unused.next, std::back_inserter(report.next));
}

}  // namespace

Result<auth::Policy> PolicyPlan::edit(const PolicyHolder& holder, const LoadedPolicy& current,
                                      const std::vector<node::ConfigEdit>& edits, std::string summary) {
  const std::string& path = holder.rpc.access_policy_file;
  auto text = TRY(node::edit_config(current.saved, path, edits));
  auto next = TRY(load_policy(path, std::move(text)));
  TRY(write(holder, current.saved, std::move(next.saved), std::move(summary)));
  TRY(record(holder, current.policy, next.policy));
  return std::move(next.policy);
}

Result<void> PolicyPlan::record(const PolicyHolder& holder, const auth::Policy& before, const auth::Policy& after) {
  const std::string& folder = holder.process.folder;
  if (!node::path_exists(folder + "/config.ini")) return {};  // Each process records the policy when it gets it.
  node::Revocations next = TRY(merged_revocations(folder));
  node::RevocationNames granted;
  std::ranges::set_difference(node::undone_revocations(after, next), node::undone_revocations(before, next),
                              std::inserter(granted, granted.end()));
  next.lift(granted, after);
  next.revoke(node::withdrawn_credentials(before, after));
  next.revoke(node::revoked_by_policy(after));
  if (const auto checked = node::check_keeps_revocations(after, holder.rpc.access_policy_file, next); !checked)
    warnings.push_back(checked.error().text +
                       ". Until then, a running node applies only revocations, and cannot restart");
  std::ranges::move(TRY(record_writes(folder, next)), std::back_inserter(files));
  return {};
}

Result<void> PolicyPlan::write(const PolicyHolder& holder, std::string original, std::string text,
                               std::string summary) {
  const std::string& path = holder.rpc.access_policy_file;
  std::error_code failed;
  const std::string target = fs::canonical(path, failed);  // Nodes may share a policy through symbolic links.
  if (failed) return fail(Code::io, "cannot open {}: {}", path, failed.message());
  files.push_back({target, std::move(text), kSecretMode, true});
  originals[target] = std::move(original);
  summaries[holder.process.folder] = std::move(summary);
  return {};
}

Result<PolicyReport> run_policy_change(const PolicyCommand& command, const PolicyPlanner& planner) {
  const bool is_deployment = is_deployment_directory(command.folder);
  const auto approval = is_deployment ? std::nullopt : find_approval_holder(command.folder);
  if (!is_deployment && !approval) TRY(node_folders(command.folder));
  const fs::path base = journal_directory(site_of(command.folder));
  const std::string action = "client " + command.verb;
  const std::string operation = command.client.empty() ? action : action + " " + command.client;
  auto journal = TRY(node::ChangeJournal::open(base, "clients"));
  PolicyPlan plan;
  if (const auto& interrupted = journal.pending()) {
    plan.is_resumed = interrupted->operation == operation;
    resume_policy_change(base, *interrupted, plan.report);
  }
  const bool is_revocation = command.verb == "revoke";
  auto holders =
      TRY(is_revocation ? find_readable_policy_holders(command.folder) : find_policy_holders(command.folder));
  if (command.verb != "init") use_paths_in_force(holders);
  TRY(planner(holders, plan));
  std::vector<std::string> changed;
  changed.reserve(plan.summaries.size());
  for (const auto& entry : plan.summaries) changed.push_back(fs::path(entry.first).lexically_proximate(base));
  // A reload changes no file, and it is how an operator tells a node what to do while its log is failing.
  const bool is_urgent = is_revocation || plan.revokes || command.verb == "reload";
  CommandAudit audit(plan.report);
  const auto validate_and_record = [&]() -> Result<void> {
    TRY(check_staged_policies(plan));
    for (const auto& [folder, summary] : plan.summaries)
      TRY(audit.begin(folder, {.action = action, .target = command.client, .detail = summary},
                      is_urgent ? IfUnrecorded::warn : IfUnrecorded::refuse));
    return {};
  };
  TRY(journal.commit(operation, std::move(changed), plan.files, validate_and_record));
  audit.finish();

  PolicyReport report{
      .steps = std::move(plan.report), .is_complete = plan.is_complete, .warnings = std::move(plan.warnings)};
  PolicyRollout rollout;
  rollout.is_revocation = is_revocation;
  for (const PolicyHolder& holder : holders)
    if (is_deployment)
      report.steps.next.push_back("the policy is NOT IN FORCE until you run: hanse deploy apply " + command.folder);
    else if (holder.has_policy() || !holder.rpc.web3_cert_file.empty() || command.verb == "lift")
      signal_policy_holder(holder, !plan.ineffective.contains(holder.process.folder), rollout, report.steps);
  wait_for_policies(rollout, command.folder, report);
  const bool must_confirm = is_revocation || plan.revokes;
  if (must_confirm && rollout.has_gaps) report.is_complete = false;
  report_unapplied_settings(holders, command.verb == "reload", report);
  if (approval)
    report.steps.next.push_back(fmt::format(
        "enrolled nodes keep their old policy until they restart with a new copy of {}", approval->process.folder));
  journal.finish();
  for (const PolicyHolder& holder : holders)
    if (!is_deployment && holder.has_policy() && !confirm_remote_access_files(holder.process.folder, report.steps) &&
        must_confirm)
      report.is_complete = false;
  return report;
}

}  // namespace hanse::admin
