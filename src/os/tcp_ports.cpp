// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/tcp_ports.hpp"

#include <array>
#include <bitset>
#include <fstream>
#include <sstream>

namespace hanse {

std::multimap<std::uint16_t, std::string> listening_sockets(const std::string& proc) {
  constexpr std::string_view kListenState = "0A";
  std::multimap<std::uint16_t, std::string> sockets;
  for (const char* path : {"/net/tcp", "/net/tcp6"}) {
    std::ifstream table(proc + path);
    for (std::string line; std::getline(table, line);) {
      std::istringstream row(line);
      std::array<std::string, 10> columns;
      for (std::string& column : columns) row >> column;
      if (columns[3] != kListenState) continue;
      sockets.emplace(std::stoul(columns[1].substr(columns[1].rfind(':') + 1), nullptr, 16), columns[9]);
    }
  }
  return sockets;
}

std::vector<PortRange> unused_ephemeral_ports(const std::string& proc) {
  constexpr std::size_t kFirstPort = 32768;
  PortRange local;
  std::ifstream(proc + "/sys/net/ipv4/ip_local_port_range") >> local.first >> local.last;
  std::ifstream reserved(proc + "/sys/net/ipv4/ip_local_reserved_ports");
  if (!reserved || !std::ifstream(proc + "/net/tcp")) return {};
  std::bitset<UINT16_MAX + 1> is_used;
  for (const auto& [port, inode] : listening_sockets(proc)) is_used.set(port);
  // The list looks like 8600,26000-26099.
  for (std::uint16_t first = 0, last = 0; reserved >> first; reserved.ignore()) {
    last = first;
    if (reserved.peek() == '-') reserved.ignore() >> last;
    for (std::size_t port = first; port <= last; ++port) is_used.set(port);
  }
  std::vector<PortRange> ranges;
  for (std::size_t number = std::max<std::size_t>(local.first, kFirstPort); number <= local.last; ++number) {
    const auto port = static_cast<std::uint16_t>(number);
    if (is_used[port]) continue;
    if (!ranges.empty() && ranges.back().last + 1 == port) ranges.back().last = port;
    else ranges.push_back({port, port});
  }
  return ranges;
}

}  // namespace hanse
