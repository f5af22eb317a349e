// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The agent requests of `hanse deploy check`. The rules of agent/messages.hpp apply. None of them changes the host.
#pragma once

#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

struct ClockReading {
  std::int64_t time_ms = 0;
};

struct ClockRequest {
  static constexpr std::string_view kName = "clock";
  using Response = ClockReading;
  int sample = 0;  // The agent ignores it.
};

// One file system that holds, or will hold, a process's data.
struct DiskFacts {
  std::string directory;
  std::string error;  // why a test file could not be written and synced
  std::uint64_t free_bytes = 0, free_files = 0;
  std::uint64_t kind = 0;     // f_type of statfs(2)
  std::uint64_t sync_us = 0;  // the median time to append 4 KiB and sync it
};

struct HostFacts {
  std::string system;  // its name in os-release
  std::uint64_t page_bytes = 0, cores = 0, memory_bytes = 0;
  std::uint64_t systemd_version = 0;  // 0 if systemd is not running
  bool enforces_selinux = false;
  std::uint64_t lowest_unprivileged_port = 0;
  std::vector<DiskFacts> disks;
  std::map<std::string, std::uint64_t> open_files_max;  // by process, where it is known

  // These apply to user units.
  std::string user_manager_error;
  bool can_linger = false;  // Lingering is enabled, or the user may enable it.
};

struct InspectRequest {
  static constexpr std::string_view kName = "inspect";
  using Response = HostFacts;
  std::vector<std::string> processes;
};

enum class PortUse : std::uint8_t {
  unusable,  // It cannot be bound for a reason other than being in use.
  foreign,   // Another program listens there.
  own,       // The process that needs it listens there.
  free,      // Nothing listens there.
  agent,     // It was free, and the agent now listens there.
};

struct PortState {
  PortUse use = PortUse::unusable;
  std::string detail;  // the system's error, or the other program if it is known
};

struct PortStates {
  std::map<std::uint16_t, PortState> ports;
};

struct WantedPort {
  std::string process, listen_host;
  std::uint16_t number = 0;
  bool is_probed = false;  // If it is free, the agent should listen there.
};

// Closes the agent's listeners, then tests these ports. A listener sends the token to each client and hangs up.
struct ListenRequest {
  static constexpr std::string_view kName = "listen";
  using Response = PortStates;
  std::vector<WantedPort> ports;
  std::string token;
};

struct ProbeResults {
  std::map<std::string, std::string> failures;  // the reason, by address
};

// Opens a TCP connection to each address, and sends nothing.
struct ProbeRequest {
  static constexpr std::string_view kName = "probe";
  using Response = ProbeResults;
  std::map<std::string, std::string> tokens;  // by HOST:PORT, what the listener must send; may be empty
};

}  // namespace hanse::deploy
