// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends the items of an operation to the leaders of their regions, and retries until all are done. It is thread-safe.
//
// An operation runs in rounds. Each round sends one request to every region that has unfinished items, concurrently.
// What the router learns about regions, leaders and stores outlives the operation, even if that fails. If a leader is
// unreachable, the other replicas are asked, because that wakes a hibernated region and starts its election.
#pragma once

#include "storage/kv/tikv/client/placement_driver.hpp"
#include "storage/kv/tikv/client/region_cache.hpp"
#include "storage/kv/tikv/client/retry.hpp"

namespace hanse::kv::tikv {

using Items = std::vector<std::size_t>;

// The part of an operation that one request carries.
struct Shard {
  const KeyCodec* codec = nullptr;
  wire::Context context;
  RawRange region;
  Items items;
};

// Items are numbered from 0, in the order of their keys.
struct Operation {
  const char* method = nullptr;
  std::size_t item_count = 0;
  std::function<BytesView(std::size_t item)> key_of;  // Returns the key at which the item starts or continues.
  std::function<std::string(const Shard&)> encode;
  // Handles a response without a region error. Returns the items that continue in a later region.
  std::function<Result<Items>(const Shard&, std::string_view response)> apply;
};

class Router {
 public:
  Router(const TikvCluster& cluster, std::string prefix);

  Result<void> run(const Operation& operation);
  Result<RawRange> region_of(BytesView key);
  Result<std::vector<TikvStoreInfo>> stores();
  std::vector<RawRange> take_changed_regions();  // See Client.
  void close() { connections_.close(); }

 private:
  static constexpr std::size_t kItemsMin = 16, kItemsMax = 2'048;

  struct Address {
    std::string text;
    Clock::time_point resolved_at;
  };
  struct Lookups {  // What one round has asked PD so far.
    std::size_t count = 0;
    bool has_failed = false;
  };
  struct Round {
    std::vector<Shard> shards;
    std::vector<std::string> addresses;  // One for each shard.
    Items unfinished;
    bool has_progress = false;
    std::optional<Error> failure;
    Retry::Duration back_off{0};
  };

  // Repeats `attempt`, which takes a deadline, as retry.hpp prescribes.
  Result<void> with_retries(const std::function<Result<void>(Clock::time_point)>& attempt);
  Result<void> wait_to_retry(Retry& retry, const Error& error, Retry::Duration back_off);

  Result<const KeyCodec*> codec(Clock::time_point deadline);
  Result<Region> locate(BytesView key, Lookups& lookups, Clock::time_point deadline);
  void learn(const wire::Region& region, std::uint64_t leader_store_id);
  Result<std::string> address_of(std::uint64_t store_id, Clock::time_point deadline);
  Result<std::string> choose_replica(Region& region, Clock::time_point deadline);
  Result<Round> plan(const Operation& operation, const Items& items, Clock::time_point deadline);

  void send(const Operation& operation, Round& round, Clock::time_point deadline);
  Result<void> check_reply(const Shard& shard, const std::string& address, const Reply& reply, Round& round);
  Error on_region_error(const Shard& shard, const std::string& address, const wire::RegionError& error, Round& round);
  Error on_missed_leader(const Shard& shard, const std::optional<wire::Peer>& hint, Error error);
  void on_success(const Shard& shard);
  void shrink_requests(const Shard& shard);

  const std::string prefix_, keyspace_;
  const Retry::Duration timeout_;
  Connections connections_;
  PlacementDriver pd_;

  std::mutex mutex_;               // Guards the members below. It is never held across a call.
  std::optional<KeyCodec> codec_;  // Set once, when the keyspace is known.
  RegionCache regions_;
  std::map<std::uint64_t, Address> addresses_;  // By store ID.
  std::map<Bytes, Bytes> changed_;              // The ranges for take_changed_regions().
  std::size_t items_max_ = kItemsMax;           // Per request. It halves after a timeout, and then grows slowly.
};

}  // namespace hanse::kv::tikv
