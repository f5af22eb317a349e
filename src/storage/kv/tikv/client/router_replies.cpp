// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Updates what the router knows from the reply to each request, and names the cause of a failure.
#include "storage/kv/tikv/client/router.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::size_t kMissesPerLookup = 8;  // After so many, the region may have moved to other stores.
constexpr std::uint64_t kBackOffMsMin = 50, kBackOffMsMax = 5'000;

}  // namespace

Result<void> Router::check_reply(const Shard& shard, const std::string& address, const Reply& reply, Round& round) {
  const auto response = reply ? protobuf::decode<wire::StoreResponse>(*reply) : pass(reply);
  const std::lock_guard lock(mutex_);
  if (response && !response->region_error) {
    on_success(shard);
    return {};
  }
  if (Region* region = regions_.find(shard.region.first)) region->served_by = 0;
  if (response) return std::unexpected(on_region_error(shard, address, *response->region_error, round));
  const Error error = response.error().with_text(fmt::format("store {}: {}", address, response.error().text));
  if (error.code == Code::timeout) shrink_requests(shard);
  return std::unexpected(on_missed_leader(shard, std::nullopt, error));
}

// The caller of this and the following functions must hold the lock.
void Router::on_success(const Shard& shard) {
  if (shard.items.size() == items_max_) items_max_ = std::min(kItemsMax, items_max_ + kItemsMin);
  Region* region = regions_.find(shard.region.first);
  if (region != nullptr && region->keys == shard.region) {
    region->aim_at(shard.context.peer.store_id);
    region->miss_count = 0;
    if (std::exchange(region->served_by, shard.context.peer.id) == shard.context.peer.id) return;
  }
  Bytes& last = changed_[shard.region.first];
  last = std::max(last, shard.region.last);
}

void Router::shrink_requests(const Shard& shard) {
  if (shard.items.size() > kItemsMin) items_max_ = std::clamp(shard.items.size() / 2, kItemsMin, items_max_);
}

Error Router::on_region_error(const Shard& shard, const std::string& address, const wire::RegionError& error,
                              Round& round) {
  if (error.not_leader)
    return on_missed_leader(shard, error.not_leader->leader,
                            {Code::io, fmt::format("region {} has no reachable leader", shard.context.region_id)});
  if (error.server_is_busy) {
    const std::uint64_t requested_ms = std::clamp(error.server_is_busy->backoff_ms, kBackOffMsMin, kBackOffMsMax);
    round.back_off = std::max(round.back_off, Retry::Duration(requested_ms));
    return {Code::io, fmt::format("store {} is overloaded: {:.300}", address, error.server_is_busy->reason)};
  }
  if (error.disk_full) return {Code::refused, fmt::format("store {} or one of its replicas has a full disk", address)};
  if (error.raft_entry_too_large) {
    shrink_requests(shard);
    return {Code::io, fmt::format("store {} rejected a write as too large; raise raft-entry-max-size", address)};
  }
  regions_.erase(shard.region);
  if (error.store_not_match) addresses_[shard.context.peer.store_id] = {};
  if (error.epoch_not_match)  // The store knows of a split before PD does.
    for (const wire::Region& region : error.epoch_not_match->current_regions)
      learn(region, shard.context.peer.store_id);
  return {Code::io, fmt::format("store {}: {:.300}", address, error.message)};
}

// Aims at the hinted leader, or else at the next replica. The result is unreachable only if all replicas are.
Error Router::on_missed_leader(const Shard& shard, const std::optional<wire::Peer>& hint, Error error) {
  Region* region = regions_.find(shard.region.first);
  if (region == nullptr) return {Code::io, error.text};
  if (region->aim_at(shard.context.peer.store_id)) region->target = (region->target + 1) % region->peers.size();
  if (hint && !region->aim_at(hint->store_id)) region->is_stale = true;
  if (++region->miss_count % kMissesPerLookup == 0) region->is_stale = true;
  const bool is_connection_error = error.code == Code::unreachable;
  for (const wire::Peer& peer : region->peers) {
    const std::string& address = addresses_[peer.store_id].text;
    const auto failure = connections_.failure_of(address);
    if (!failure && is_connection_error) error.code = Code::io;
    if (failure && peer.id != shard.context.peer.id)
      error.text += fmt::format("; store {}: {}", address, failure->text);
  }
  return error;
}

}  // namespace hanse::kv::tikv
