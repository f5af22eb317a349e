// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The connections to all hosts of a deployment during one command.
#pragma once

#include <functional>

#include "apps/deploy/plan/plan.hpp"
#include "apps/deploy/ssh/connection.hpp"

namespace hanse::deploy {

// Calls `work` for each index below `count`, on a bounded number of threads, and waits for all calls.
void run_in_parallel(std::size_t count, const std::function<void(std::size_t)>& work);

// Returns USER@MACHINE.
std::string describe_operator();

class Fleet {
 public:
  enum class Access : std::uint8_t { read, write };  // With `write`, every host is locked.

  // `deployment` must outlive the fleet.
  Fleet(const Deployment& deployment, Access access);

  // Connects to the hosts that have no connection yet. A host that cannot be reached or locked is not tried again.
  // Errors: in_use (a host is locked), not_found (there is no ssh), bad_config (two hosts are one), refused (a host key
  // is unknown or has changed; with `write`, the host's observation says so instead).
  Result<void> connect();
  // Connects and observes all hosts. Errors: those of connect().
  Result<Observations> observe(bool verifies_releases = false);

  // Stores the revision on every host that does not have it yet. A host that cannot store it, because its agent is old
  // or its disk is full, is skipped: that must not hold up the others.
  void store_revision(const std::string& revision);

  // Returns the host's agent. It may be called from several threads. Errors: unreachable; not_found, if the host can be
  // reached but has no agent.
  Result<Connection*> agent(const std::string& host) const;

 private:
  struct Link {
    std::unique_ptr<Connection> connection;
    std::optional<Error> error;
    std::string installation;  // see Connection::open()
    bool is_locked = false;
    std::optional<std::int64_t> clock_ahead_ms;
    std::string revision;  // that which it has reported or been sent
  };

  const Deployment& deployment_;
  Access access_;
  std::map<std::string, Link> links_;
};

}  // namespace hanse::deploy
