// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/client/region_cache.hpp"

#include <algorithm>

namespace hanse::kv::tikv {

bool Region::aim_at(std::uint64_t store_id) {
  const auto found = std::ranges::find(peers, store_id, &wire::Peer::store_id);
  if (found == peers.end()) return false;
  target = static_cast<std::size_t>(found - peers.begin());
  return true;
}

Region* RegionCache::find(BytesView key) {
  const auto found = regions_.upper_bound(as_text(key));
  return found != regions_.end() && as_text(found->second.keys.first) <= as_text(key) ? &found->second : nullptr;
}

void RegionCache::erase(const RawRange& keys) {
  auto next = regions_.upper_bound(as_text(keys.first));
  while (next != regions_.end() && as_text(next->second.keys.first) < as_text(keys.last)) next = regions_.erase(next);
}

void RegionCache::insert(const wire::Region& region, RawRange keys, std::uint64_t leader_store_id) {
  if (region.peers.empty() || as_text(keys.first) >= as_text(keys.last)) return;
  erase(keys);
  std::string end(as_text(keys.last));
  Region added{region.id, region.epoch, std::move(keys), region.peers};
  added.aim_at(leader_store_id);
  regions_.emplace(std::move(end), std::move(added));
}

}  // namespace hanse::kv::tikv
