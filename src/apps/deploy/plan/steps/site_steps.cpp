// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/site_steps.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "apps/deploy/file/service_section.hpp"
#include "apps/deploy/plan/availability.hpp"

namespace hanse::deploy {
namespace {

// A node cannot reach its peers or serve its clients without these kinds, once it uses them.
constexpr std::array kEssentialKinds{Kind::gateway, Kind::rpc};

bool starts_process(const Step& step) { return step.action == Action::start || step.action == Action::restart; }

std::vector<const Process*> listed_services(const Context& context, const std::string& node, Kind kind) {
  std::vector<const Process*> services;
  for (const Process& process : context.deployment.processes)
    if (process.kind == kind && process.node == node) services.push_back(&process);
  return services;
}

// Returns a port that the running process has and `wanting` needs, or 0.
std::uint16_t contested_port(const ProcessState& holder, const Process& wanting) {
  for (const auto& [purpose, number] : holder.record.ports)
    if (holder.is_running && std::ranges::count(wanting.ports, number, &Port::number) > 0) return number;
  return 0;
}

void displace_unlisted(const Context& context, Step& step) {
  const Process& process = *context.deployment.find_process(step.process);
  for (const auto& [name, state] : context.hosts.at(step.host).state.processes) {
    const Process* listed = context.deployment.find_process(name);
    const std::uint16_t port = contested_port(state, process);
    if (port == 0 || (listed != nullptr && listed->host == step.host) ||
        state.record.organisation != context.deployment.organisation)
      continue;
    step.action = Action::restart;  // Starts run in parallel, but interruptions must happen one at a time.
    step.install.displaced.push_back(name);
    step.details.push_back(fmt::format("stop {}, which is using port {}", name, port));
    const Process* node = context.deployment.find_process(state.record.node);
    if (state.record.kind == name_of(Kind::gateway) && node != nullptr && node != &process)
      guard_interruption(context, *node, step);
  }
}

// Returns true if the start has become part of the restart that frees its port.
bool attach_to_holder(const Context& context, const Step& start, Plan& plan) {
  const Process& process = *context.deployment.find_process(start.process);
  if (process.kind == Kind::node) return false;
  for (Step& step : plan.steps) {
    if (step.action != Action::restart || step.host != start.host) continue;
    const std::uint16_t port =
        contested_port(context.state_of(*context.deployment.find_process(step.process)), process);
    if (port == 0) continue;
    step.install.companions.push_back(start.install);
    step.details.push_back(fmt::format("start {}, which takes over port {}", process.name, port));
    return true;
  }
  return false;
}

void hand_over_ports(const Context& context, Plan& plan) {
  for (Step& step : plan.steps)
    if (starts_process(step)) displace_unlisted(context, step);
  std::set<std::string> attached;
  for (const Step& step : plan.steps)
    if (step.action == Action::start && step.obstacle.empty() && attach_to_holder(context, step, plan))
      attached.insert(step.process);
  std::erase_if(plan.steps,
                [&](const Step& step) { return step.action == Action::start && attached.contains(step.process); });
}

// A running node must not give up its own ports to services that cannot run.
void guard_split(const Context& context, const Process& node, Plan& plan) {
  Step* restart = find_start(plan, node.name);
  if (restart == nullptr || restart->action != Action::restart || context.accepts(Risk::outage)) return;
  const auto will_run = [&](const Process* service) {
    const Step* start = find_start(plan, service->name);
    return context.state_of(*service).is_running || (start != nullptr && start->action == Action::start) ||
           std::ranges::count(restart->install.companions, service->name, &InstallRequest::process) > 0;
  };
  for (const Kind kind : kEssentialKinds) {
    const auto services = listed_services(context, node.name, kind);
    const bool is_new = !context.state_of(node).record.ports.contains(site_port_key(kind));
    if (!is_new || services.empty() || std::ranges::any_of(services, will_run) || restart->is_refused) continue;
    restart->obstacle =
        fmt::format("{} must start first, but its host's state is unknown or another process is using its port",
                    services.front()->name);
    restart->is_refused = true;
    restart->risks = {Risk::outage};
  }
}

// These changes would need processes on two hosts to restart at the same moment.
void reject_relinking(const Context& context, const Process& process, Plan& plan) {
  const ProcessState& state = context.state_of(process);
  const Record& record = state.record;
  if (!state.is_running || context.is_removed(process)) return;
  if (process.kind == Kind::gateway && !record.node.empty() && record.node != process.node)
    plan.errors.push_back(fmt::format("{} is a gateway of {}; give the gateway of {} another name", process.name,
                                      record.node, process.node));
  const std::string key = site_port_key(Kind::gateway);
  const auto port = std::ranges::find(process.ports, key, &Port::purpose);
  if (port != process.ports.end() && record.ports.contains(key) && record.ports.at(key) != port->number)
    plan.errors.push_back(
        fmt::format("{} would lose its gateways, which connect to port {}; set {} = {} in its section", process.name,
                    record.ports.at(key), key, record.ports.at(key)));
}

// A node and its services cannot switch to a new CA at the same moment either.
void check_site_authority(const Context& context, const Process& node, Plan& plan) {
  const auto& digests = context.state_of(node).record.digests;
  if (!node.authority_files.contains(kSiteCaFile) || !digests.contains(kSiteCaFile) || context.is_removed(node)) return;
  const std::string& directory = node.authority_files.at(kSiteCaFile);
  const auto& authorities = context.local.authorities;
  if (authorities.contains(directory) && content_digest(authorities.at(directory)) == digests.at(kSiteCaFile)) return;
  plan.errors.push_back(
      fmt::format("the CA in {} is missing or has been replaced. Restore it from a backup, or remove "
                  "the services of {}, apply, and add them again",
                  directory, node.name));
}

void guard_service_stop(const Context& context, Step& step, Plan& plan) {
  const ProcessState& state = context.hosts.at(step.host).state.processes.at(step.process);
  const bool is_service = state.record.kind != name_of(Kind::node) && state.record.kind != name_of(Kind::exporter) &&
                          state.record.kind != name_of(Kind::standby);
  if (is_service && state.is_running && step.obstacle.empty())
    step.obstacle = reason_to_keep(context, state.record.node, state.record.kind, plan);
}

// An exporter exits if its source rejects it at startup, as an RPC service does until it has reached its node.
void wait_for_source(const Context& context, Step& step) {
  const Process* source = context.deployment.find_process(context.deployment.find_process(step.process)->source);
  if (source != nullptr && step.obstacle.empty() && !context.state_of(*source).is_ready())
    step.obstacle = fmt::format("{} must be ready first", source->name);
}

}  // namespace

Step* find_start(Plan& plan, const std::string& process) {
  const auto found = std::ranges::find_if(
      plan.steps, [&](const Step& step) { return starts_process(step) && step.process == process; });
  return found == plan.steps.end() ? nullptr : &*found;
}

std::string reason_to_keep(const Context& context, const std::string& node_name, std::string_view role, Plan& plan) {
  const Process* node = context.deployment.find_process(node_name);
  if (node == nullptr || context.is_removed(*node) || context.accepts(Risk::outage)) return "";
  if (!context.is_known(node->host)) return fmt::format("the state of {} is unknown", node_name);
  if (find_start(plan, node_name) != nullptr) return fmt::format("{} must be changed first", node_name);
  const auto is_ready = [&](const Process* service) { return context.state_of(*service).is_ready(); };
  for (const Kind kind : kEssentialKinds) {
    const auto others = listed_services(context, node_name, kind);
    if (role.starts_with(name_of(kind)) && !others.empty() && std::ranges::none_of(others, is_ready))
      return fmt::format("{} must be ready first", others.front()->name);
  }
  return "";
}

bool changes_all_addresses(const Context& context, const Process& node) {
  const ProcessState& state = context.state_of(node);
  const std::vector<std::string>& started_with = state.record.p2p_addresses;
  return state.is_running && !started_with.empty() &&
         std::ranges::find_first_of(started_with, node.p2p_addresses) == started_with.end();
}

std::set<std::string> transitional_peers(const Context& context, const Process& node,
                                         std::set<std::string> configured) {
  std::set<std::string> peers;
  for (const Process& other : context.deployment.processes)
    if (!context.is_removed(other) && changes_all_addresses(context, other))
      std::ranges::copy(context.state_of(other).record.p2p_addresses, std::inserter(peers, peers.end()));
  if (peers.empty()) return peers;
  peers.merge(configured);
  for (const std::string& own : context.state_of(node).record.p2p_addresses) peers.erase(own);
  return peers;
}

void coordinate_sites(const Context& context, Plan& plan) {
  for (Step& step : plan.steps)
    if (step.action == Action::start) wait_for_source(context, step);
  hand_over_ports(context, plan);
  for (Step& step : plan.steps)
    if (step.action == Action::stop) guard_service_stop(context, step, plan);
  for (const Process& process : context.deployment.processes) {
    reject_relinking(context, process, plan);
    if (process.kind != Kind::node) continue;
    check_site_authority(context, process, plan);
    guard_split(context, process, plan);
  }
}

}  // namespace hanse::deploy
