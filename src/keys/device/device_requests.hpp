// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tracks one owner's signing requests, because a device may respond after the owner has been destroyed. Thread-safe.
#pragma once

#include <vector>

#include "keys/device/device_key.hpp"

namespace hanse {

class DeviceRequests {
 public:
  struct Item {
    const KeyPair& key;  // one in memory signs at once
    Hash digest;
  };
  using Done = std::move_only_function<void(Result<std::vector<Bytes>>)>;

  DeviceRequests();
  ~DeviceRequests() { close(); }
  DeviceRequests(const DeviceRequests&) = delete;
  DeviceRequests& operator=(const DeviceRequests&) = delete;

  // Requests all signatures concurrently. `done` receives them in order, or the first error, under the rules of
  // DeviceKey::Done. It is not called after close().
  void sign_all(std::span<const Item> items, DeviceKey::Urgency urgency, Done done);
  // Drops pending callbacks and waits for running ones. Must not be called from a callback.
  void close();

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;  // second owners: the requests that devices have
};

}  // namespace hanse
