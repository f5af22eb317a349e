// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What Linux says about the TCP ports of this network namespace.
#pragma once

#include <map>

#include "os/landlock.hpp"

namespace hanse {

// Returns the inode of each listening socket, by port. `proc` is the mount point of procfs.
std::multimap<std::uint16_t, std::string> listening_sockets(const std::string& proc = "/proc");

// Returns the ports that the kernel may give a server that asks for any, less those that a configured server may use:
// ports below 32768, reserved ports and ports that are listening. Returns none if it cannot tell.
std::vector<PortRange> unused_ephemeral_ports(const std::string& proc = "/proc");

}  // namespace hanse
