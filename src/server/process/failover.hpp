// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Makes a node process part of a failover pair (docs/operate/high-availability.md). It owns the databases of groups
// and channels, which stay open in every role, the links to the other process, and the etcd client. Until the process
// serves clients, its console port reports only failover status.
#pragma once

#include "node/config/memory_budget.hpp"
#include "node/config/node_config.hpp"
#include "node/failover/pair.hpp"
#include "server/standby/stale_access.hpp"

namespace hanse::amop {
class Amop;
class ListStore;
}  // namespace hanse::amop

namespace hanse::auth {
class Gate;
}

namespace hanse::console {
class Database;
}

namespace hanse::node {

class Failover {
 public:
  // Returns once the first role is known or the wait for etcd ends. `config`, `gate`, `lists`, `runtime` and `metrics`
  // must outlive the object. `log_bytes` is the size of the catch-up log. Errors: those of open_store(),
  // bad_certificate, io (names a port that is in use).
  static Result<std::unique_ptr<Failover>> start(const NodeConfig& config, const auth::Gate& gate,
                                                 amop::ListStore& lists, const MemoryShare& memory,
                                                 const kv::StoreMemory& channel_memory, std::size_t log_bytes,
                                                 Runtime& runtime, Registry& metrics, const Log& log);
  ~Failover();  // Stop the groups first: the standby takes over when the link closes.

  failover::Pair& pair();
  site::ProgressExchange progress_exchange();  // It must not be used after this object is destroyed.
  Result<void> serve_console(std::function<std::vector<port::Problem>()> other_problems);
  void close_console();
  Result<void> start_leading();  // Releases the console port, and queues replicated packages for installation.
  Refusal refusal() const;       // Whom a primary must refuse, because its access files are stale. Thread-safe.
  void use_console(console::Database* database);  // Call it after the console starts, and with null before it stops.
  void replicate_packages();                      // Call it periodically after start_leading().
  void expire_copies();                           // Call it periodically; see expire_previous_stores().
  bool must_restart();                            // Returns true if the process has resigned or a database has failed.
  Result<void> reload_certificates();
  void use_amop(amop::Amop* amop);                                   // Like use_console().
  void replicate_topic_lists(std::move_only_function<void()> then);  // Implements amop::KeptLists. Thread-safe.
  void set_obstacle(const std::string& why, bool is_certain);        // See Pair::set_obstacle().
  void answer_copy_requests();                  // Serves `hanse storage verify` while the process is a standby.
  std::vector<port::Problem> problems() const;  // Thread-safe.

  // Exchanges shared settings with the other process (settings_sync.hpp), and returns true if a file has changed, which
  // the process must then reload. Call it periodically, and with `is_loading` before the files are loaded.
  bool sync_settings(bool is_loading);
  void note_loaded_files();  // Call it after a reload, which may have changed the policy in force.

 private:
  struct Impl;
  explicit Failover(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::node
