// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/doctor/doctor.hpp"

#include <unistd.h>

#include <filesystem>
#include <future>
#include <set>

#include "access/sdk/rejection.hpp"
#include "admin/doctor/doctor_audit.hpp"
#include "admin/doctor/doctor_upgrade.hpp"
#include "admin/governance/governance.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/layout/development_mark.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/node_problems.hpp"
#include "admin/process/settings_in_force.hpp"
#include "admin/process/site_health.hpp"
#include "base/utc_time.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/folder_access.hpp"
#include "protocol/genesis.hpp"
#include "server/backup/channels.hpp"
#include "server/console/alerts/alerts.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

// The members of one group that stand side by side must have begun alike; how each file is saved is its own affair.
void compare_genesis(const std::vector<node::NodeConfig>& nodes, std::vector<Examined>& out) {
  for (std::size_t i = 1; i < nodes.size(); ++i)
    for (const node::GroupFolder& group : nodes[i].groups) {
      const auto owner =
          std::ranges::find_if(nodes, [&](const auto& one) { return find_group(one, group.id) != nullptr; });
      const node::GroupFolder& first = *find_group(*owner, group.id);
      const auto ours = Genesis::load(group.genesis_file), theirs = Genesis::load(first.genesis_file);
      const std::string difference = ours && theirs ? genesis_difference(ours->to_text(), theirs->to_text()) : "";
      if (!difference.empty())
        out[i].findings.push_back(
            {true, "genesis", fmt::format("{} differs from {}: {}", group.genesis_file, first.genesis_file, difference),
             "copy the genesis file from the other members; if this node has already run with a different genesis, "
             "follow the runbook first"});
    }
}

void compare_histories(const std::vector<Patient>& patients, std::vector<Examined>& out) {
  std::set<std::string> compared;
  for (std::size_t i = 0; i < patients.size(); ++i)
    for (const node::GroupFolder& group : patients[i].config.groups)
      if (group.status != node::GroupStatus::removed && compared.insert(group.id).second)
        look_at_history(patients[i], group, out[i].findings);
}

// Sealers may have made a committee after the genesis, which only a running node can tell. Returns nothing if the node
// denies access.
std::optional<bool> has_committee(const node::NodeConfig& config, const std::string& group_id) {
  const auto url = native_url(config);
  const auto group = url && answers(*url, group_id)
                         ? client::connect_native(*url, group_id, client::IfStale::read_local_head)
                         : fail(Code::unreachable, "");
  const Result<bool> governed = group ? is_governed(**group) : pass(group);
  if (!governed && sdk::is_access_error(governed.error())) return std::nullopt;
  return governed.value_or(false);
}

std::vector<std::string> open_groups(const node::NodeConfig& config, bool runs) {
  std::vector<std::string> notes;
  if (node::path_exists(config.folder + "/.." + kDevelopmentMark)) return notes;  // It is open by design.
  for (const node::GroupFolder& group : config.groups) {
    const auto genesis = Genesis::load(group.genesis_file);
    if (!genesis || genesis->config.features.has(Feature::governance)) continue;
    const std::optional<bool> governed = runs ? has_committee(config, group.id) : std::nullopt;
    if (!governed) notes.push_back(fmt::format("group {} was created without a committee", group.id));
    else if (!*governed)
      notes.push_back(fmt::format("group {}: {}; create a committee with `hanse committee new`", group.id, kOpenGroup));
  }
  return notes;
}

std::vector<std::string> find_notes(const node::NodeConfig& config) {
  const bool runs = is_node_running({process_at(config.folder, Role::node), config});
  std::vector<std::string> notes = open_groups(config, runs);
  if (!runs) return notes;
  const auto is_enabled = [&](const std::string& group_id) { return query_identity_feature(config, group_id); };
  for (std::string& note : find_unprotected_groups(config, is_enabled)) notes.push_back(std::move(note));
  return notes;
}

void look_at_settings(const std::string& folder, Examined& out) {
  using Kind = UnappliedSetting::Kind;
  const Processes processes = processes_in(folder).value_or(Processes());
  for (const LocalProcess& process : processes) {
    for (UnappliedSetting& one : find_unapplied_settings(process)) {
      if (&process != &processes.front()) one.text = fmt::format("{}: {}", process.name, one.text);
      if (one.kind == Kind::harmless) out.notes.push_back(std::move(one.text));
      else
        out.findings.push_back({.stops = false,
                                .subject = "settings",
                                .text = std::move(one.text),
                                .fix = std::move(one.fix),
                                .is_advisory = one.kind != Kind::access});
    }
  }
}

Findings examine(const Patient& node) {
  const auto now = std::chrono::system_clock::now();
  Findings out;
  look_at_clock(node, now, out);
  look_at_disk(node, out);
  look_at_limits(node, out);
  look_at_certificates(node, now, out);
  look_at_pending_trust(node.config, out);
  look_at_keys(node, out);
  look_at_data(node, out);
  look_at_tikv(node, out);
  look_at_channels(node, out);
  look_at_ports(node, out);
  look_at_peers(node, out);
  look_at_version(node, out);
  return out;
}

// look_at_sites() checks its ports and site certificate, and collects the problems of a running standby.
Findings examine_standby(const std::string& folder, std::optional<pid_t> pid) {
  const auto config = node::load_node_config(folder);
  if (!config) return {};  // look_at_sites() reports that too.
  if (const auto usable = node::check_folder_access(folder); !usable && (!pid || ::geteuid() != 0))
    return {{true, "access", usable.error().text, "run `hanse doctor` as the user who runs the standby"}};
  Patient standby{*config, pid, {}};
  standby.channels = node::diagnose_node_channels(folder, wall_clock_ms());
  Findings out;
  look_at_disk(standby, out);
  look_at_certificates(standby, std::chrono::system_clock::now(), out);
  look_at_keys(standby, out);
  look_at_data(standby, out);
  look_at_channels(standby, out);
  return out;
}

}  // namespace

Result<std::vector<Examined>> examine_folder(const std::string& folder, const std::vector<std::string>& skipped) {
  const auto folders = node_folders(folder);
  const Findings interrupted = find_interrupted_changes(folder);
  if (!folders && !interrupted.empty())
    return std::vector<Examined>{{.name = folder_name(folder), .findings = interrupted}};
  if (!folders) return pass(folders);
  for (const LocalProcess& process : processes_in(folder).value_or(Processes())) wait_for_start_up(process);
  std::vector<Examined> out;
  std::vector<Patient> patients;
  std::vector<std::string> stopped;
  for (const std::string& one : *folders) {
    const auto pid = node::running_process(one);
    out.push_back({.name = folder_name(one), .findings = {}, .runs = pid.has_value()});
    if (role_of_folder(one) == Role::standby) out.back().findings = examine_standby(one, pid);
    if (folders->size() == 1 && role_of_folder(one) != Role::node) break;
    auto config = node::load_node_config(one);
    // The other checks would take a file that this user cannot read for a damaged one.
    if (const auto usable = node::check_folder_access(one); !usable && (!pid || ::geteuid() != 0))
      out.back().findings.push_back(
          {true, "access", usable.error().text,
           pid ? "run `hanse doctor` as the user who runs the node"
               : "correct the ownership or permissions, then start the node as its own user"});
    else if (!config) out.back().findings.push_back({true, "config", config.error().text, "correct the file"});
    patients.push_back({config ? std::move(*config) : node::NodeConfig{}, pid, {}});
    if (config && !pid)
      for (const net::HostPort& listener : p2p_listeners(patients.back().config))
        stopped.push_back(net::to_text(listener));
  }
  std::vector<node::NodeConfig> configs;
  std::vector<std::future<void>> examinations;  // a node that hangs costs its own time only
  for (std::size_t i = 0; i < patients.size(); ++i) {
    configs.push_back(patients[i].config);
    if (!out[i].findings.empty()) continue;  // the rest would only follow from that
    patients[i].stopped_peers = stopped;
    examinations.push_back(std::async(std::launch::async, [&patient = patients[i], &examined = out[i]] {
      const auto now = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
      patient.channels = node::diagnose_node_channels(patient.config.folder, now.time_since_epoch().count());
      examined.findings = examine(patient);
      examined.notes = find_notes(patient.config);
    }));
  }
  for (auto& one : examinations) one.get();
  compare_genesis(configs, out);
  compare_histories(patients, out);
  look_at_sites(*folders, out);
  for (std::size_t i = 0; i < out.size(); ++i) look_at_clients((*folders)[i], wall_clock_ms(), out[i].findings);
  for (std::size_t i = 0; i < out.size(); ++i) look_at_settings((*folders)[i], out[i]);
  for (std::size_t i = 0; i < out.size(); ++i) look_at_audit_logs((*folders)[i], out[i].findings);
  for (std::size_t i = 0; i < out.size(); ++i) look_at_backup_directories((*folders)[i], out[i].findings);
  for (std::size_t i = 0; i < out.size(); ++i) look_at_local_roles((*folders)[i], out[i].findings);
  for (std::size_t i = 0; i < out.size(); ++i)
    if (!out[i].runs && std::ranges::count(skipped, kHealthCheck) == 0)
      out[i].unchecked.emplace_back("not running, so only its files were checked; pass `--skip health` before a start");
  out.front().findings.insert(out.front().findings.begin(), interrupted.begin(), interrupted.end());
  return out;
}

Verdict verdict_of(const std::vector<Examined>& nodes) {
  Verdict verdict;
  for (const Examined& node : nodes) {
    if (!std::ranges::all_of(node.findings, &Finding::is_advisory)) verdict.fail();
    for (const std::string& what : node.unchecked) verdict.omit(fmt::format("{}: {}", node.name, what));
  }
  return verdict;
}

std::string runbook_for(std::string_view subject) { return std::string(console::runbook_for(subject)); }

std::string runbook_for(const NodeProblem& problem) {
  using enum port::Severity;  // Only error and not_ready affect the choice.
  const auto severity = problem.severity == "error" ? error : problem.severity == "not_ready" ? not_ready : warning;
  return std::string(console::runbook_for(problem.name, severity, !problem.group.empty()));
}

}  // namespace hanse::admin
