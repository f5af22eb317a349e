// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handles snapshot messages between a group's network and its host. Every node serves members' requests. A node that
// joins by snapshot withholds all other messages from its host, which stays at the genesis, and fills a second
// database. When that is complete, the group must restart to install it. An earlier restart starts the download again.
#pragma once

#include <atomic>

#include "node/group/group_host.hpp"
#include "node/runtime/strand_queue.hpp"
#include "node/snapshot/fetch.hpp"
#include "node/snapshot/serve.hpp"
#include "node/stores/open_store.hpp"

namespace hanse::node {

// Replaces the database with a completely fetched one, if there is one. Call it before opening the database.
Result<void> install_fetched_store(const StorePlace& place);

struct SnapshotJoin {
  std::string data_folder;
  kv::StoreMemory memory;
};

class Snapshots {
 public:
  // `host` must outlive this object. With `join`, a snapshot is fetched if the ledger has no block yet. After
  // imported history, it is fetched only if the ledger lacks its state, and attempts never end.
  Snapshots(GroupHost& host, decltype(Network::send) send, Runtime& runtime, std::optional<SnapshotJoin> join, Log log);
  ~Snapshots();

  // The remaining public functions are thread-safe.
  void on_peer(const NodeId& peer, bool is_connected);
  bool passes(const NodeId& from, Bytes& message);  // Returns true if the message is for the host, or consumes it.
  bool is_fetched() const { return is_fetched_; }
  void expire() { server_.expire(runtime_.steady_ms()); }

 private:
  struct Input {
    NodeId peer;
    std::variant<bool, Bytes> what;  // whether it is connected, or its answer
  };
  void serve(const NodeId& from, BytesView message);
  void begin_fetch();
  std::chrono::milliseconds turn();
  void handle_input(const Input& input);
  Result<void> finish();

  GroupHost& host_;
  const decltype(Network::send) send_;
  Runtime& runtime_;
  const std::optional<SnapshotJoin> join_;
  const Log log_;
  snapshot::Server server_;
  std::atomic<int> serving_ = 0;
  std::atomic<bool> is_fetching_ = false, is_fetched_ = false;

  // Used only on the strand.
  std::unique_ptr<snapshot::Fetch> fetch_;
  std::set<NodeId> connected_;
  std::uint64_t attempts_ = 0;
  TimeMs began_ms_ = 0, told_ms_ = 0;

  std::unique_ptr<Jobs> jobs_;
  StrandQueue<Input> inputs_;
};

}  // namespace hanse::node
