// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/fleet.hpp"

#include <unistd.h>

#include <algorithm>
#include <atomic>

#include "admin/process/last_release_problems.hpp"
#include "apps/deploy/check/check_messages.hpp"
#include "base/utc_time.hpp"
#include "protocol/release_window.hpp"

namespace hanse::deploy {
namespace {

// A host's reading is clamped, so that arithmetic on the result cannot overflow.
std::optional<std::int64_t> read_clock_ahead_ms(Connection& agent) {
  const auto reading = agent.call(ClockRequest());
  if (!reading) return std::nullopt;
  return std::clamp<std::int64_t>(reading->time_ms, 0, std::int64_t{1} << 48) - wall_clock_ms();
}

// The agent of release 0.4.0 reports no rejection. During an upgrade, it also misses keys that no longer have an
// effect.
void correct_last_release_report(ProcessState& process) {
  for (const std::string& problem : process.problems)
    if (admin::subject_in_last_release(problem) == port::kRejectedFiles) process.rejection = problem;
  if (process.version.starts_with(kOldestPeerRelease)) return;
  for (const char* key : {"console.local_role", "limits.strict_nonces"}) std::erase(process.unapplied_settings, key);
}

}  // namespace

std::string describe_operator() {
  std::array<char, 256> machine{};
  ::gethostname(machine.data(), machine.size() - 1);
  const char* user = std::getenv("USER");
  return fmt::format("{}@{}", user != nullptr ? user : "a user", machine.data());
}

void run_in_parallel(std::size_t count, const std::function<void(std::size_t)>& work) {
  // By default, a jump host's sshd starts dropping connections when ten are logging in.
  constexpr std::size_t kThreadCountMax = 8;
  std::atomic<std::size_t> next = 0;
  std::vector<std::jthread> threads;
  threads.reserve(kThreadCountMax);
  for (std::size_t i = 0; i < std::min(count, kThreadCountMax); ++i)
    threads.emplace_back([&] {
      for (std::size_t index = next++; index < count; index = next++) work(index);
    });
}

Fleet::Fleet(const Deployment& deployment, Access access) : deployment_(deployment), access_(access) {
  for (const Host& host : deployment.hosts) links_[host.name];
}

Result<void> Fleet::connect() {
  run_in_parallel(deployment_.hosts.size(), [&](std::size_t index) {
    const Host& host = deployment_.hosts[index];
    Link& link = links_.at(host.name);
    if (link.connection || link.error) return;
    auto opened = Connection::open(deployment_, host, &link.installation);
    if (opened) link.connection = std::move(*opened);
    else link.error = opened.error();
  });
  for (const auto& [name, link] : links_)
    if (link.error && link.error->code != Code::unreachable &&
        (access_ == Access::read || link.error->code != Code::refused))
      return fail(*link.error, "{}: {}", name, link.error->text);
  std::map<std::string, std::string> names;  // by installation
  for (const auto& [name, link] : links_)
    if (const auto [first, is_new] = names.emplace(link.installation, name); !is_new && !link.installation.empty())
      return fail(Code::bad_config,
                  "{} and {} are two names for one machine; correct their `ssh`, or keep one [host] section for the "
                  "processes of both",
                  first->second, name);
  // Locking in the order of the names keeps two commands from each holding some of the hosts.
  for (auto& [name, link] : links_) {
    if (access_ == Access::read || !link.connection || link.is_locked) continue;
    const auto locked =
        link.connection->call(LockRequest{fmt::format("{} (process {})", describe_operator(), ::getpid())});
    link.is_locked = locked.has_value();
    if (locked) continue;
    if (locked.error().code == Code::in_use) return fail(locked.error(), "{}: {}", name, locked.error().text);
    link.error = Error{Code::unreachable, locked.error().text};
    link.connection.reset();
  }
  return {};
}

Result<Observations> Fleet::observe(bool verifies_releases) {
  TRY(connect());
  Observations hosts;
  for (const Host& host : deployment_.hosts) hosts[host.name];
  run_in_parallel(deployment_.hosts.size(), [&](std::size_t index) {
    const Host& host = deployment_.hosts[index];
    Link& link = links_.at(host.name);
    HostObservation& observed = hosts.at(host.name);
    if (link.error) observed.error = link.error->text;
    observed.has_wrong_key = link.error && link.error->code == Code::refused;
    if (!link.connection) return;
    ObserveRequest request = observe_request(deployment_, host);
    request.verifies_releases = verifies_releases;
    auto state = link.connection->call(request);
    if (state && add_unlisted_groups(*state, request)) state = link.connection->call(request);
    if (state && state->agent_level < kAgentLevel) state = pass(check_peer_features("the agent", {}));
    if (!link.clock_ahead_ms) link.clock_ahead_ms = read_clock_ahead_ms(*link.connection);
    if (state && link.revision.empty()) link.revision = state->revision;
    observed.clock_ahead_ms = link.clock_ahead_ms;
    observed.has_agent = true;
    if (state) observed.state = std::move(*state);
    else observed.error = state.error().text;
    for (auto& [name, process] : observed.state.processes) correct_last_release_report(process);
  });
  return hosts;
}

void Fleet::store_revision(const std::string& revision) {
  run_in_parallel(deployment_.hosts.size(), [&](std::size_t index) {
    Link& link = links_.at(deployment_.hosts[index].name);
    if (!link.connection || link.revision == revision) return;
    if (link.connection->call(RevisionRequest{deployment_.organisation, revision})) link.revision = revision;
  });
}

Result<Connection*> Fleet::agent(const std::string& host) const {
  const Link& link = links_.at(host);
  if (link.error) return std::unexpected(*link.error);
  if (!link.connection) return fail(Code::not_found, "Hanse is not installed on {}", host);
  return link.connection.get();
}

}  // namespace hanse::deploy
