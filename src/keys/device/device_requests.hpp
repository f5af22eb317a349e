// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests that one owner has made of devices. A device may answer after that owner is gone: close() drops the
// callbacks that have not run and waits for those that do. Any thread.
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

  // All at once. `done` gets them in that order, or the first error; as DeviceKey::Done. Once closed, it is dropped.
  void sign_all(std::span<const Item> items, DeviceKey::Urgency urgency, Done done);
  void close();  // not from within a callback

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;  // second owners: the requests that devices have
};

}  // namespace hanse
