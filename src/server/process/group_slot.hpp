// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A stable handle for one group. It lives as long as the process, while the group's host starts and stops, so the
// access layer may keep its interfaces and callbacks. Without a host they reject requests or do nothing.
#pragma once

#include "access/rpc/server.hpp"
#include "access/site/gateway_hub.hpp"
#include "access/site/rpc_hub.hpp"
#include "node/config/memory_budget.hpp"
#include "node/config/node_config.hpp"
#include "node/failover/pair.hpp"
#include "node/group/group_host.hpp"
#include "node/index/group_index.hpp"
#include "node/runtime/lifetime_guard.hpp"
#include "node/stores/open_store.hpp"

namespace hanse::node {
namespace repair {
struct DamagedLedger;
}

// Reads genesis and key. Errors: io, bad_key, bad_config.
Result<GroupHostConfig> read_host_config(const NodeConfig& config, const GroupFolder& group, const MemoryShare& memory);

class GroupSlot {
 public:
  // `runtime` and `metrics` must outlive the slot.
  GroupSlot(port::GroupName name, Runtime& runtime, Registry& metrics, const Log& log);
  ~GroupSlot();

  // Call the following functions on the thread that owns the process. `executors` and `pair` may be null. If `pair` is
  // given, it must be the primary, and it provides the group's database.
  Result<void> start(const NodeConfig& config, const GroupFolder& group, const MemoryShare& memory, Network network,
                     Executors* executors, failover::Pair* pair);
  void dismiss_clients();  // Called at process shutdown.
  void begin_handover();   // Called at process shutdown.
  bool has_handed_over() const;
  void close();         // Called at process shutdown.
  void stop();          // Frees the group's threads, files and memory, and fails waiting requests with the reason.
  bool must_restart();  // See NodeProcess::must_restart().
  void answer_copy_request();
  const MemoryShare& memory() const { return memory_; }

  // The remaining functions are thread-safe.
  const port::GroupName& name() const { return name_; }
  bool runs() const { return guard_.is_open(); }
  std::optional<KeyPair> key();  // Returns nothing if the group is not running.
  site::RelayedGroup for_gateway();
  site::ServedGroup for_rpc_services();
  const rpc::GroupEndpoint& for_rpc() const { return endpoint_; }
  GroupIndex& index() { return index_; }

  template <class Request>
  void handle(Request request, port::ReplyTo<Request> reply);
  void handle(port::GetProblems request, port::ReplyTo<port::GetProblems> reply);

 private:
  struct Running;
  Result<std::unique_ptr<GroupHost>> open_host(const StorePlace& place, GroupHostConfig config, failover::Pair* pair,
                                               bool has_archive, std::optional<repair::DamagedLedger>& damaged);
  template <class Value, class Ask>
  Value ask_or(Value otherwise, const Ask& ask);

  const port::GroupName name_;
  Runtime& runtime_;
  Registry& metrics_;
  const Log log_;
  GroupIndex index_;
  const rpc::GroupEndpoint endpoint_;
  MemoryShare memory_;
  std::atomic<bool> is_stopped_ = true;  // Stopped by the operator, as opposed to process shutdown.
  LifetimeGuard<Running> guard_;
  std::unique_ptr<Running> running_;
};

}  // namespace hanse::node
