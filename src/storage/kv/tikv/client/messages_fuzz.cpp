// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes what PD and the stores send, and converts region boundaries, which come from the same source.
#include "base/fuzz_target.hpp"
#include "storage/kv/tikv/client/region_cache.hpp"

namespace hanse::kv::tikv {
namespace {

void check_cached_regions(std::span<const wire::LedRegion> regions, const KeyCodec& codec) {
  RegionCache cache;
  for (const auto& [region, leader] : regions) {
    const auto keys = codec.keys_in_region(region.start_key, region.end_key);
    if (!keys) continue;
    CHECK(keys->last <= end_of_keys());
    cache.insert(region, *keys, leader.store_id);
    const Region* found = cache.find(keys->first);
    if (region.peers.empty() || keys->first >= keys->last) continue;
    CHECK(found != nullptr && found->keys == *keys && found->target < found->peers.size());
  }
}

template <class Message>
void check_round_trip(std::string_view encoded) {
  const auto message = protobuf::decode<Message>(encoded);
  if (!message) return;
  const std::string again = protobuf::encode(*message);
  constexpr std::size_t kMemoryFactor = 16;  // Encoding drops unknown fields, which had counted towards the limit.
  CHECK(protobuf::encode(protobuf::decode<Message>(again, kMemoryFactor).value()) == again);
}

}  // namespace

FUZZ_TARGET(tikv_messages, .per_byte = 512) {
  const std::string_view text = as_text(input);
  if (const auto key = from_memcomparable(text)) CHECK(text.starts_with(to_memcomparable(*key)));
  CHECK(from_memcomparable(to_memcomparable(text)) == text);
  check_round_trip<wire::StoreResponse>(text);
  check_round_trip<wire::ScanResponse>(text);
  check_round_trip<wire::MembersResponse>(text);
  check_round_trip<wire::StoreDetails>(text);
  check_round_trip<wire::KeyspaceResponse>(text);
  if (const auto response = protobuf::decode<wire::RegionsResponse>(text)) {
    check_cached_regions(response->regions, KeyCodec("h", std::nullopt));
    check_cached_regions(response->regions, KeyCodec("h", 1));
  }
}

}  // namespace hanse::kv::tikv
