// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The regions that a client knows, by the client's own keys. Cached regions never overlap. The owner must lock it.
#pragma once

#include <map>

#include "storage/kv/tikv/client/key_codec.hpp"
#include "storage/kv/tikv/client/messages.hpp"

namespace hanse::kv::tikv {

struct Region {
  std::uint64_t id = 0;
  wire::Epoch epoch;
  RawRange keys;
  std::vector<wire::Peer> peers;  // Never empty.
  std::size_t target = 0;         // The index of the peer to ask next, which is the leader if that is known.
  std::uint64_t served_by = 0;    // The peer that served the last request, or 0 if that request failed.
  std::size_t miss_count = 0;     // Consecutive requests that found no leader.
  bool is_stale = false;          // PD should be asked again, but the entry is still usable if PD is down.

  // Makes the peer on this store the target. Returns false if there is none.
  bool aim_at(std::uint64_t store_id);
};

class RegionCache {
 public:
  Region* find(BytesView key);
  // Replaces all regions that overlap the new one. Ignores a region without keys or peers.
  void insert(const wire::Region& region, RawRange keys, std::uint64_t leader_store_id);
  void erase(const RawRange& keys);

 private:
  std::map<std::string, Region, std::less<>> regions_;  // By the end of their range.
};

}  // namespace hanse::kv::tikv
