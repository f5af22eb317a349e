// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/tcp_ports.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"

namespace hanse {
namespace {

TEST(EphemeralPorts, LeaveOutLowReservedAndListeningPorts) {
  const TemporaryFolder directory("proc");
  const std::filesystem::path& proc = directory.path();
  const auto write = [&](const char* name, const char* text) {
    std::filesystem::create_directories((proc / name).parent_path());
    std::ofstream(proc / name) << text;
  };
  const auto ports = [&] {
    std::string text;
    for (const PortRange range : unused_ephemeral_ports(proc)) text += fmt::format("{}-{} ", range.first, range.last);
    return text;
  };
  write("sys/net/ipv4/ip_local_port_range", "1024\t65535\n");
  write("sys/net/ipv4/ip_local_reserved_ports", "8600,40000-40099,50000\n");
  EXPECT_EQ(ports(), "") << "without the table of sockets, any port may be in use";
  write("net/tcp", "sl local_address rem_address st\n0: 0100007F:8100 0:0 0A 0:0 0:0 0 0 0 71\n1: 0:9000 0:1 01\n");
  write("net/tcp6", "0: 00000000000000000000000000000000:FFFF 0:0 0A 0:0 0:0 0 0 0 72\n");
  EXPECT_EQ(ports(), "32768-33023 33025-39999 40100-49999 50001-65534 ");
}

}  // namespace
}  // namespace hanse
