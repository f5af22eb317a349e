// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/check/port_probes.hpp"

#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <future>

#include "apps/deploy/agent/systemd.hpp"
#include "apps/deploy/file/section.hpp"
#include "base/parse_int.hpp"
#include "net/address.hpp"
#include "os/file_lock.hpp"
#include "os/poll_until.hpp"
#include "os/tcp_ports.hpp"

namespace hanse::deploy {
namespace {

constexpr int kConnectTimeoutMs = 3'500;  // long enough for two retransmissions of the SYN
constexpr int kStopIntervalMs = 50;
constexpr std::size_t kConcurrentProbesMax = 64;

using ResolvedAddresses = std::unique_ptr<addrinfo, void (*)(addrinfo*)>;

Result<ResolvedAddresses> resolve_address(const std::string& host, std::uint16_t port) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &hints, &found); error != 0)
    return fail(Code::not_found, "the name does not resolve ({})", ::gai_strerror(error));
  return ResolvedAddresses(found, ::freeaddrinfo);
}

int open_tcp_socket(const addrinfo& address) {
  return ::socket(address.ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
}

// Returns a listening socket. Errors: in_use, io, not_found.
Result<int> open_listener(const WantedPort& port) {
  const auto address = TRY(resolve_address(port.listen_host, port.number));
  const int descriptor = open_tcp_socket(*address);
  const int yes = 1;
  if (descriptor >= 0 && ::setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) == 0 &&
      ::bind(descriptor, address->ai_addr, address->ai_addrlen) == 0 && ::listen(descriptor, SOMAXCONN) == 0)
    return descriptor;
  const int error = errno;
  if (descriptor >= 0) ::close(descriptor);
  return fail(error == EADDRINUSE ? Code::in_use : Code::io, "{}", std::generic_category().message(error));
}

// Returns the sockets that listen on the port, named as the links in /proc/PID/fd name them.
std::set<std::string> sockets_listening_on(std::uint16_t port) {
  std::set<std::string> sockets;
  for (const auto& [listening, inode] : listening_sockets())
    if (listening == port) sockets.insert("socket:[" + inode + "]");
  return sockets;
}

bool has_socket(const std::filesystem::path& process, const std::set<std::string>& sockets) {
  std::error_code ignored;
  for (std::filesystem::directory_iterator one(process / "fd", ignored), end; one != end; one.increment(ignored))
    if (sockets.contains(std::filesystem::read_symlink(one->path(), ignored))) return true;
  return false;
}

// Without privileges, the agent cannot see the sockets of other users' programs.
PortState identify_listener(std::uint16_t port, pid_t own_pid) {
  const std::set<std::string> sockets = sockets_listening_on(port);
  if (own_pid != 0 && has_socket(fmt::format("/proc/{}", own_pid), sockets)) return {PortUse::own, ""};
  std::error_code ignored;
  for (std::filesystem::directory_iterator one("/proc", ignored), end; one != end; one.increment(ignored)) {
    const auto pid = parse_int<pid_t>(one->path().filename().string());
    if (!pid || !has_socket(one->path(), sockets)) continue;
    std::string name;
    std::getline(std::ifstream(one->path() / "comm"), name);
    return {PortUse::foreign, fmt::format("{} (process {})", name, *pid)};
  }
  return {PortUse::foreign, ""};
}

Result<void> connect_and_read(int descriptor, const addrinfo& address, const std::string& token) {
  if (descriptor < 0 || (::connect(descriptor, address.ai_addr, address.ai_addrlen) != 0 && errno != EINPROGRESS))
    return fail(Code::unreachable, "{}", std::generic_category().message(errno));
  pollfd polled{.fd = descriptor, .events = POLLOUT, .revents = 0};
  if (::poll(&polled, 1, kConnectTimeoutMs) != 1) return fail(Code::timeout, "Connection timed out");
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &error, &size);
  if (error != 0) return fail(Code::unreachable, "{}", std::generic_category().message(error));
  if (token.empty()) return {};
  // The listener sends its token in one segment.
  std::string received(token.size(), '\0');
  polled.events = POLLIN;
  if (::poll(&polled, 1, kConnectTimeoutMs) == 1 && ::recv(descriptor, received.data(), received.size(), 0) > 0 &&
      received == token)
    return {};
  return fail(Code::unreachable, "Another machine or a proxy accepted the connection");
}

Result<void> probe_address(const std::string& text, const std::string& token) {
  const auto target = TRY(net::parse_host_port(text));
  const auto addresses = TRY(resolve_address(target.host, target.port));
  Result<void> result;
  for (const addrinfo* address = addresses.get(); address != nullptr; address = address->ai_next) {
    const int descriptor = open_tcp_socket(*address);
    result = connect_and_read(descriptor, *address, token);
    if (descriptor >= 0) ::close(descriptor);
    if (result) break;
  }
  return result;
}

}  // namespace

TemporaryListeners::~TemporaryListeners() { close_all(); }

void TemporaryListeners::close_all() {
  server_ = std::jthread();
  for (const int descriptor : std::exchange(sockets_, {})) ::close(descriptor);
  lock_ = FileDescriptor();
}

Result<PortStates> TemporaryListeners::replace(const HostLayout& layout, const ListenRequest& request) {
  close_all();
  PortStates states;
  if (request.ports.empty()) return states;
  for (const WantedPort& port : request.ports)
    if (!is_plain_name(port.process)) return fail(Code::bad_request, "invalid process name");
  // A host that has never been changed has no lock file.
  lock_ = FileDescriptor::open(layout.state("lock"), O_RDWR);
  const auto try_lock = [&] { return try_lock_file(lock_) == LockStatus::locked; };
  if (lock_ && !poll_until(std::chrono::seconds(2), try_lock, std::chrono::milliseconds(kStopIntervalMs)))
    return fail(Code::in_use, "another command has locked the host");
  for (const WantedPort& port : request.ports) states.ports[port.number] = test_port(layout, port);
  server_ = std::jthread([this, token = request.token](const std::stop_token& stop) { serve(stop, token); });
  return states;
}

PortState TemporaryListeners::test_port(const HostLayout& layout, const WantedPort& port) {
  const UnitStatus unit = Unit(layout, port.process).status().value_or(UnitStatus());
  const auto listener = open_listener(port);
  if (!listener && listener.error().code == Code::in_use) return identify_listener(port.number, unit.pid);
  if (!listener) return {PortUse::unusable, listener.error().text};
  const bool may_start = unit.has_failed || (unit.pid != 0 && !unit.is_active);
  if (!port.is_probed || may_start) {
    ::close(*listener);
    return {PortUse::free, ""};
  }
  sockets_.push_back(*listener);
  return {PortUse::agent, ""};
}

void TemporaryListeners::serve(const std::stop_token& stop, const std::string& token) const {
  std::vector<pollfd> polled;
  polled.reserve(sockets_.size());
  for (const int descriptor : sockets_) polled.push_back({.fd = descriptor, .events = POLLIN, .revents = 0});
  while (!stop.stop_requested()) {
    if (::poll(polled.data(), polled.size(), kStopIntervalMs) <= 0) continue;
    for (const pollfd& listener : polled) {
      const int client = ::accept4(listener.fd, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
      if (client < 0) continue;
      ::send(client, token.data(), token.size(), MSG_NOSIGNAL);
      ::close(client);
    }
  }
}

ProbeResults probe_ports(const ProbeRequest& request) {
  ProbeResults results;
  for (auto next = request.tokens.begin(); next != request.tokens.end();) {
    std::map<std::string, std::future<Result<void>>> probes;
    for (; next != request.tokens.end() && probes.size() < kConcurrentProbesMax; ++next)
      probes[next->first] = std::async(std::launch::async, probe_address, next->first, next->second);
    for (auto& [address, future] : probes)
      if (const auto result = future.get(); !result) results.failures[address] = result.error().text;
  }
  return results;
}

}  // namespace hanse::deploy
