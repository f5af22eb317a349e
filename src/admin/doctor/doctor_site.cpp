// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/site/site_link.hpp"
#include "admin/doctor/doctor.hpp"
#include "admin/process/site_health.hpp"
#include "net/io.hpp"
#include "server/standby/stale_access.hpp"

namespace hanse::admin {
namespace {

// Filters out duplicates: look_at_ports() collects a node's own problems, which its RPC services repeat.
bool is_unreported(const NodeProblem& problem, const LocalProcess& process, bool node_runs) {
  if (problem.name == "interrupted") return false;  // reported with the other journals
  if (problem.name == "not_running") return node_runs;
  if (process.role == Role::node) return problem.group.empty() && problem.name != "health";
  if (process.role == Role::standby) return true;  // while it leads, only it knows the problems of the groups
  return problem.group.empty() || problem.name == "site_link";
}

Findings findings_in_site(const ProcessHealth& health, const Examined& owner) {
  const LocalProcess& process = health.process;
  const bool is_alone =
      process.role != Role::node && process.name == owner.name && process.pid != 0;  // its node is not examined
  Findings out;
  for (const NodeProblem& one : health.problems) {
    const Finding finding{one.severity != "warning", one.name, one.text, one.fix, runbook_for(one)};
    if ((is_alone || is_unreported(one, process, owner.runs)) && std::ranges::count(out, finding) == 0)
      out.push_back(finding);
  }
  // A running process reports this itself.
  if (const std::string names = node::recorded_stale_access(process.folder); !names.empty() && process.pid == 0)
    out.push_back({true, "failover", "it will not serve, because these differ from the former primary's: " + names,
                   node::stale_access_fix(process.folder)});
  if (const auto& link = health.config.link) {
    look_at_mode(link->key_file, out);
    look_at_mode(process.folder + "/site/ca.key", out);
    const auto usable = site::link_config(*link, process.role, Role::node);
    if (!usable && std::ranges::count(out, std::string("certificate"), &Finding::subject) == 0)
      out.push_back(
          {true, "certificate", usable.error().text, "restore the files in site/, or run `hanse site renew`"});
  }
  if (!health.build.empty() && health.build != kVersion && look_at_release(health.build, out))
    out.push_back({false, "version", fmt::format("running build {}, but this binary is {}", health.build, kVersion),
                   "hanse site upgrade " + site_of(process.folder)});
  if (process.role == Role::node || process.pid != 0) return out;
  for (const ListenPort& port : health.config.ports)
    if (const auto free = net::check_port_is_free(port.host, port.number); !free)
      out.push_back(
          {true, "port", fmt::format("{}: {}", port.key, free.error().text),
           fmt::format("stop the process using the port (ss -ltnp 'sport = :{}') or change the port in config.ini",
                       port.number)});
  return out;
}

}  // namespace

void look_at_sites(const std::vector<std::string>& folders, std::vector<Examined>& out) {
  Processes processes;
  std::vector<std::size_t> owners;  // for each process its place in `out`
  for (std::size_t i = 0; i < folders.size(); ++i)
    for (const LocalProcess& process : processes_in(folders[i]).value_or(Processes())) {
      const auto config = load_process_config(process);
      if (process.role == Role::node && !(config && config->link)) continue;
      processes.push_back(process);
      owners.push_back(i);
    }
  const std::vector<ProcessHealth> all = health_of(processes);
  for (std::size_t i = 0; i < all.size(); ++i) {
    Examined& owner = out[owners[i]];
    for (Finding& finding : findings_in_site(all[i], owner)) {
      if (processes[i].name != owner.name) finding.text = fmt::format("{}: {}", processes[i].name, finding.text);
      owner.findings.push_back(std::move(finding));
    }
  }
}

}  // namespace hanse::admin
