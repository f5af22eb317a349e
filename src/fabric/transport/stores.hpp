// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The databases of a peer or an orderer, in one directory per channel.
#pragma once
#include <deque>

#include "fabric/transport/channel_memory.hpp"
#include "net/grpc/grpc.hpp"

namespace hanse::fabric {

std::vector<std::string> channels_in(const std::string& folder);
// Opens or creates a database whose writes are not replicated.
Result<std::shared_ptr<kv::KvStore>> open_channel_store(const std::string& path, const kv::StoreMemory& memory);
// Fails with bad_config if the names differ, so that a copied directory never runs as a second peer or voter.
Result<void> check_store_name(const std::string& name, const std::string& channel_id);
// Durably gives a closed database its channel's name. Errors: io.
Result<void> rename_channel_store(const std::string& folder, const std::string& name, const std::string& channel_id);

// In a node with a standby, the failover pair owns the databases.
struct Replication {
  std::function<Result<std::shared_ptr<kv::KvStore>>(const std::string& path)> open;
  std::function<void(const std::string& path)> close;  // Also removes the database from the standby.
  std::function<void(std::move_only_function<void()>)> when_replicated;
};

// Opens and removes the databases of running channels. Use it only on the loop, and destroy it after the loop stops.
class ChannelDatabases {
 public:
  ChannelDatabases(net::IoLoop& loop, ChannelMemory memory, std::optional<Replication> replication = {});
  ~ChannelDatabases();
  ChannelDatabases(const ChannelDatabases&) = delete;

  const ChannelMemory& memory() const { return memory_; }  // Thread-safe.
  bool is_replicated() const { return replication_.has_value(); }
  Result<std::shared_ptr<kv::KvStore>> open(const std::string& folder, const std::string& channel_id) const;
  Result<void> remove(const std::string& folder, const std::string& channel_id) const;  // The database must be closed.
  // Moves a closed database to the new directory `to`, whose parent must exist. Errors: io.
  Result<void> set_aside(const std::string& folder, const std::string& channel_id, const std::string& to) const;

  // Calls `then` on the loop once no standby can take over without all earlier changes, or immediately if the node has
  // no standby. Callbacks run in order. They never run if the standby takes over first.
  void when_replicated(std::move_only_function<void()> then);

 private:
  struct LoopHandle;

  const ChannelMemory memory_;
  const std::optional<Replication> replication_;
  // The pair outlives this object and keeps unreleased callbacks, so those own nothing but this handle.
  const std::shared_ptr<LoopHandle> handle_;
  std::deque<std::move_only_function<void()>> waiting_;
};

}  // namespace hanse::fabric
