// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How to reach a TiKV cluster, and what it reports about its stores.
#pragma once

#include <chrono>
#include <string>
#include <vector>

namespace hanse::kv {

struct TikvCluster {
  std::vector<std::string> endpoints;        // Of PD members, as HOST:PORT.
  std::string ca_file, cert_file, key_file;  // PEM files. All empty means no TLS.
  std::string keyspace = {};                 // Selects API V2. Empty means API V1.
  // A call fails once it has made no progress for this long. The default outlasts a Raft election.
  std::chrono::milliseconds timeout{30'000};
};

struct TikvStoreInfo {
  std::uint64_t id = 0;
  std::string address, version;
  std::uint64_t capacity_bytes = 0, available_bytes = 0;  // Both are 0 until the store has reported them.

  // PD stops moving data to a store that is 80% full.
  bool is_low_on_space() const { return available_bytes < capacity_bytes / 5; }
};

}  // namespace hanse::kv
