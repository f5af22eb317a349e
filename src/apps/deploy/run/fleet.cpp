// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/fleet.hpp"

#include <unistd.h>

#include <atomic>

namespace hanse::deploy {
namespace {

std::string describe_this_command() {
  std::array<char, 256> machine{};
  ::gethostname(machine.data(), machine.size() - 1);
  const char* user = std::getenv("USER");
  return fmt::format("{}@{} (process {})", user != nullptr ? user : "a user", machine.data(), ::getpid());
}

}  // namespace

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
    auto opened = Connection::open(deployment_, host);
    if (opened) link.connection = std::move(*opened);
    else link.error = opened.error();
  });
  for (const auto& [name, link] : links_)
    if (link.error && link.error->code != Code::unreachable) return fail(*link.error, "{}: {}", name, link.error->text);
  // Locking in the order of the names keeps two commands from each holding some of the hosts.
  for (auto& [name, link] : links_) {
    if (access_ == Access::read || !link.connection || link.is_locked) continue;
    const auto locked = link.connection->call(LockRequest{describe_this_command()});
    if (!locked) return fail(locked.error(), "{}: {}", name, locked.error().text);
    link.is_locked = true;
  }
  return {};
}

Result<Observations> Fleet::observe(bool verifies_releases) {
  TRY(connect());
  Observations hosts;
  for (const Host& host : deployment_.hosts) hosts[host.name];
  run_in_parallel(deployment_.hosts.size(), [&](std::size_t index) {
    const Host& host = deployment_.hosts[index];
    const Link& link = links_.at(host.name);
    HostObservation& observed = hosts.at(host.name);
    if (link.error) observed.error = link.error->text;
    if (!link.connection) return;
    ObserveRequest request = observe_request(deployment_, host);
    request.verifies_releases = verifies_releases;
    auto state = link.connection->call(request);
    observed.has_agent = true;
    if (state) observed.state = std::move(*state);
    else observed.error = state.error().text;
  });
  return hosts;
}

Result<Connection*> Fleet::agent(const std::string& host) const {
  const Link& link = links_.at(host);
  if (link.error) return std::unexpected(*link.error);
  if (!link.connection) return fail(Code::not_found, "Hanse is not installed on {}", host);
  return link.connection.get();
}

}  // namespace hanse::deploy
