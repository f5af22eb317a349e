// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include <algorithm>

#include "admin/doctor/doctor.hpp"
#include "admin/doctor/thresholds.hpp"
#include "apps/deploy/check/survey.hpp"
#include "node/config/memory_budget.hpp"

namespace hanse::deploy {
namespace {

constexpr std::uint64_t kSystemdVersionMin = 239;
constexpr std::uint64_t kTestedPageBytes = 4 << 10, kPageBytesMax = 64 << 10;
constexpr std::uint64_t kSlowSyncUs = 10'000;

// Collects the findings of one host.
struct HostReport {
  const Host& host;
  CheckFindings findings = {};

  void error(std::string subject, std::string text, std::string fix) {
    findings.push_back({true, host.name, std::move(subject), std::move(text), std::move(fix)});
  }
  void warning(std::string subject, std::string text, std::string fix) {
    findings.push_back({false, host.name, std::move(subject), std::move(text), std::move(fix)});
  }
};

void check_system(const HostFacts& facts, HostReport& report) {
  if (facts.systemd_version == 0)
    report.error("system", "systemd is not running", "use a host that boots with systemd, or use the Helm chart");
  else if (facts.systemd_version < kSystemdVersionMin)
    report.error("system", fmt::format("systemd {} is too old", facts.systemd_version),
                 fmt::format("use a system with systemd {} or later", kSystemdVersionMin));
  const std::string pages = fmt::format("the kernel uses {} KiB pages", facts.page_bytes >> 10);
  if (facts.page_bytes > kPageBytesMax)
    report.error("system", pages + ", but Hanse supports at most 64 KiB", "boot a kernel with smaller pages");
  else if (facts.page_bytes != kTestedPageBytes)
    report.warning("system", pages + ", and Hanse has not been tested with that page size",
                   "try the release on this host before production, or boot a kernel with 4 KiB pages");
  if (facts.enforces_selinux)
    report.warning("system", "SELinux is enforcing, and Hanse has not been tested with it",
                   "if a process fails to start, look for denials with `ausearch -m avc -ts recent`, and label the "
                   "release's bin and libexec directories bin_t");
}

void check_user_units(const HostSurvey& survey, HostReport& report) {
  if (report.host.uses_sudo || survey.facts->systemd_version == 0) return;
  const std::string& user = survey.login.user;
  if (!survey.facts->can_linger)
    report.error("privileges", fmt::format("lingering is off, so the processes of {} would stop at logout", user),
                 fmt::format("ask an administrator to run `loginctl enable-linger {}`", user));
  if (!survey.facts->user_manager_error.empty())
    report.error("privileges", fmt::format("{} has no systemd instance: {}", user, survey.facts->user_manager_error),
                 "install pam_systemd and set `UsePAM yes` in sshd_config, or set sudo = yes");
}

void check_disk(const DiskFacts& disk, HostReport& report) {
  const auto space = admin::space_problem(disk.directory, disk.free_bytes, disk.free_files);
  const char* move = "set data_directory to a directory on a local disk";
  if (space) report.findings.push_back({space->stops, report.host.name, "disk", space->text, space->fix});
  if (const auto kind = admin::disk_kind_problem(disk.directory, disk.kind)) report.warning("disk", kind->text, move);
  if (!disk.error.empty() && !(space && space->stops))
    report.error("disk", fmt::format("cannot write to {}: {}", disk.directory, disk.error),
                 "correct the mount or the permissions, or set data_directory");
  if (disk.sync_us > kSlowSyncUs)
    report.warning("disk",
                   fmt::format("a synced write to {} takes {} ms, and every block waits for a synced write",
                               disk.directory, disk.sync_us / 1000),
                   fmt::format("use a local SSD that syncs in under {} ms", kSlowSyncUs / 1000));
}

void check_open_files(const Deployment& deployment, const Process& process, const HostFacts& facts,
                      HostReport& report) {
  const auto limit = facts.open_files_max.find(process.name);
  const std::uint64_t needed =
      admin::open_files_needed(process.kind == Kind::node ? deployment.chain.groups.size() : 0);
  const bool serves_clients = process.kind == Kind::node || process.kind == Kind::rpc;
  if (!serves_clients || limit == facts.open_files_max.end() || limit->second >= needed) return;
  report.warning(
      "limits", fmt::format("{} is limited to {} open files, but may need {}", process.name, limit->second, needed),
      report.host.uses_sudo
          ? fmt::format("remove LimitNOFILE from any drop-in file for hanse@{}.service; in a container, raise the "
                        "container's limit",
                        process.name)
          : fmt::format("ask an administrator to raise the user's hard limit to {} in /etc/security/limits.conf and in "
                        "user@.service (LimitNOFILE), and to restart that service",
                        needed));
}

void check_memory(const std::vector<const Process*>& processes, const HostFacts& facts, HostReport& report) {
  std::uint64_t minimum_mb = 0, budget_mb = 0;
  for (const Process* process : processes) {
    if (!process->runs_groups()) continue;
    const auto config = node::parse_node_config(process->files.at(kConfigFile), process->name);
    if (!config) continue;
    const std::size_t group_count = std::max<std::size_t>(config->groups.size(), 1);
    minimum_mb += node::memory_budget_mb_min(group_count);
    budget_mb += config->memory_budget_mb.value_or(node::memory_budget_mb_default(group_count, facts.memory_bytes));
  }
  const std::uint64_t memory_mb = facts.memory_bytes >> 20;
  if (minimum_mb > memory_mb)
    report.error(
        "memory",
        fmt::format("the host has {} MiB of memory, but its nodes need at least {} MiB", memory_mb, minimum_mb),
        "add memory, or move nodes to other hosts");
  else if (budget_mb > memory_mb)
    report.warning(
        "memory",
        fmt::format("the host has {} MiB of memory, but its nodes' budgets add up to {} MiB", memory_mb, budget_mb),
        "add memory, or lower limits.memory_budget_mb");
}

void check_port(const Process& process, const Port& port, const HostSurvey& survey, HostReport& report) {
  const auto state = survey.ports.find(port.number);
  const std::string name = fmt::format("port {} ({} of {})", port.number, port.purpose, process.name);
  if (port.number < survey.facts->lowest_unprivileged_port) {
    report.error("port", name + " needs privileges that the process does not have",
                 fmt::format("set {} to {} or higher", port.purpose, survey.facts->lowest_unprivileged_port));
  } else if (state != survey.ports.end() && state->second.use == PortUse::foreign) {
    const std::string& holder = state->second.detail;
    report.error("port", fmt::format("{} is in use by {}", name, holder.empty() ? "another program" : holder),
                 fmt::format("stop that program, or set port_offset or {}", port.purpose));
  } else if (state != survey.ports.end() && state->second.use == PortUse::unusable) {
    report.error("port", fmt::format("cannot listen on {} at {}: {}", port.listen_host, name, state->second.detail),
                 "set listen_host to 0.0.0.0 or to an address of this host");
  }
}

}  // namespace

std::vector<const Process*> active_processes(const Deployment& deployment, const std::string& host) {
  std::vector<const Process*> processes;
  for (const Process& process : deployment.processes) {
    const Process* node = deployment.find_process(process.node);
    const bool is_removed = process.role == Role::removed || (node != nullptr && node->role == Role::removed);
    if (!is_removed && (host.empty() || process.host == host)) processes.push_back(&process);
  }
  return processes;
}

CheckFindings login_findings(const Host& host, const HostSurvey& survey) {
  HostReport report{host};
  if (survey.login_error) {
    const bool is_host_key = survey.login_error->code == Code::refused;
    report.error("ssh", "cannot log in: " + survey.login_error->text,
                 is_host_key ? "on the host itself, run `ssh-keygen -l` on the key in /etc/ssh and compare the "
                               "fingerprints"
                             : fmt::format("start the host, and make `ssh {}` work without a prompt", host.ssh));
    return report.findings;
  }
  const LoginFacts& login = survey.login;
  if (login.kernel != "Linux")
    report.error("system", fmt::format("the host runs {}, but Hanse needs Linux", login.kernel), "use another host");
  else if (!survey.release_machine.empty() && survey.release_machine != login.machine)
    report.error(
        "system",
        fmt::format("the host's architecture is {}, but the release is for {}", login.machine, survey.release_machine),
        fmt::format("set release in [host {}] to a tarball for {}", host.name, login.machine));
  if (!login.missing_tools.empty())
    report.error("system", fmt::format("these programs are missing: {}", fmt::join(login.missing_tools, ", ")),
                 "install them with the system's package manager");
  if (host.uses_sudo && !login.has_sudo)
    report.error(
        "privileges", fmt::format("{} cannot use sudo without a password", login.user),
        fmt::format("add `{} ALL=(ALL) NOPASSWD: ALL` to a file in /etc/sudoers.d, or set sudo = no", login.user));
  return report.findings;
}

CheckFindings host_findings(const Deployment& deployment, const Host& host, const HostSurvey& survey) {
  HostReport report{host, login_findings(host, survey)};
  if (survey.agent_error)
    report.error(
        "system", "cannot use the agent: " + survey.agent_error->text,
        survey.agent_error->code == Code::unknown_method
            ? "run `hanse deploy upgrade` with a newer release"
            : "check the release, and make sure that install_directory is writable, has free space and is not mounted "
              "noexec");
  if (!survey.facts) return report.findings;
  const std::vector<const Process*> processes = active_processes(deployment, host.name);
  check_system(*survey.facts, report);
  check_user_units(survey, report);
  for (const DiskFacts& disk : survey.facts->disks) check_disk(disk, report);
  check_memory(processes, *survey.facts, report);
  for (const Process* process : processes) {
    check_open_files(deployment, *process, *survey.facts, report);
    for (const Port& port : process->ports) check_port(*process, port, survey, report);
  }
  if (survey.network_error)
    report.error("network", "the ports were not checked: " + survey.network_error->text, "repeat the check");
  return report.findings;
}

}  // namespace hanse::deploy
