// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tracks the groups served by the native API, and notifies clients of new ones. It is thread-safe.
#pragma once

#include <mutex>

#include "access/rpc/fisco/groups.hpp"
#include "access/rpc/listener.hpp"

namespace hanse::rpc::fisco {

class GroupDirectory {
 public:
  using Snapshot = std::shared_ptr<const Groups>;  // shared with the requests that began under it

  GroupDirectory(std::uint32_t receipt_timeout_ms, Neighbours neighbours);

  void add(const GroupEndpoint& endpoint);
  void remove(std::string_view group_id);
  Snapshot snapshot() const;
  // Returns the current groups and subscribes the client to later ones.
  Snapshot follow(std::weak_ptr<const Listener> client);

 private:
  const std::uint32_t receipt_timeout_ms_;
  mutable std::mutex mutex_;
  Snapshot groups_;
  std::vector<std::weak_ptr<const Listener>> clients_;
};

}  // namespace hanse::rpc::fisco
