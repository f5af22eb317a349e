// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The agent's side of the network check. One host listens where a process will listen later, and the others connect.
// The listener sends a token, so a wrong address or a proxy that accepts every connection does not pass.
#pragma once

#include <thread>

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/check/check_messages.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::deploy {

// A process that starts while its port is taken would fail. Therefore the host's lock is held while a listener is open,
// and nothing listens for a process that systemd may be about to start.
class TemporaryListeners {
 public:
  TemporaryListeners() = default;
  ~TemporaryListeners();
  TemporaryListeners(const TemporaryListeners&) = delete;
  TemporaryListeners& operator=(const TemporaryListeners&) = delete;

  // Closes all listeners and carries out the request. Errors: bad_request, in_use (the host is locked).
  Result<PortStates> replace(const HostLayout& layout, const ListenRequest& request);

 private:
  PortState test_port(const HostLayout& layout, const WantedPort& port);
  void serve(const std::stop_token& stop, const std::string& token) const;
  void close_all();

  FileDescriptor lock_;
  std::vector<int> sockets_;  // It does not change while `server_` runs.
  std::jthread server_;
};

// Tries up to 64 addresses at a time, and gives each a few seconds.
ProbeResults probe_ports(const ProbeRequest& request);

}  // namespace hanse::deploy
