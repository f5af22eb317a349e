// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The place of one group in a node process. It stays for the life of the process while the group's host comes and goes,
// so the access layer may keep its ports and callbacks: without a host they refuse, or do nothing.
#pragma once

#include "access/site/gateway_hub.hpp"
#include "access/site/rpc_hub.hpp"
#include "node/failover/pair.hpp"
#include "node/folder/memory_budget.hpp"
#include "node/folder/node_config.hpp"
#include "node/folder/open_store.hpp"
#include "node/group/group_host.hpp"
#include "node/index/group_index.hpp"
#include "node/runtime/lifetime_guard.hpp"

namespace hanse::node {

// Reads genesis and key. Errors: io, bad_key, bad_config.
Result<GroupHostConfig> read_host_config(const NodeConfig& config, const GroupFolder& group, const MemoryShare& memory);

class GroupSlot {
 public:
  // `runtime` and `metrics` outlive it.
  GroupSlot(port::GroupName name, Runtime& runtime, Registry& metrics, const Log& log);
  ~GroupSlot();

  // On the thread that owns the process.
  // With a pair, which leads, the group's store is the pair's. Both it and the executors may be null.
  Result<void> start(const NodeConfig& config, const GroupFolder& group, const MemoryShare& memory, Network network,
                     Executors* executors, failover::Pair* pair);
  void dismiss_clients();   // as the process ends
  void close();             // likewise
  void stop();              // its threads, files and memory go, and waiting clients hear why
  bool must_restart();  // node_process.hpp
  void answer_copy_request();
  const MemoryShare& memory() const { return memory_; }

  // Any thread.
  const port::GroupName& name() const { return name_; }
  bool runs() const { return guard_.is_open(); }
  std::optional<KeyPair> key();  // none: it does not run
  site::RelayedGroup for_gateway();
  site::ServedGroup for_rpc_services();
  const rpc::GroupEndpoint& for_rpc() const { return endpoint_; }
  GroupIndex& index() { return index_; }

  template <class Request>
  void handle(Request request, port::ReplyTo<Request> reply);
  void handle(port::GetProblems request, port::ReplyTo<port::GetProblems> reply);

 private:
  struct Running;
  Result<std::unique_ptr<GroupHost>> open_host(const StorePlace& place, const GroupHostConfig& config,
                                               failover::Pair* pair);
  template <class Value, class Ask>
  Value ask_or(Value otherwise, const Ask& ask);

  const port::GroupName name_;
  Runtime& runtime_;
  Registry& metrics_;
  const Log log_;
  GroupIndex index_;
  const rpc::GroupEndpoint endpoint_;
  MemoryShare memory_;
  std::atomic<bool> is_stopped_ = true;  // by the operator, and not by the end of the process
  LifetimeGuard<Running> guard_;
  std::unique_ptr<Running> running_;
};

}  // namespace hanse::node
