// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans and runs the rounds of an operation. router_replies.cpp handles the replies.
#include "storage/kv/tikv/client/router.hpp"

#include <numeric>

namespace hanse::kv::tikv {
namespace {

constexpr std::chrono::seconds kResolveInterval{5};  // For a store that is unreachable, and so may have moved.

}  // namespace

Router::Router(const TikvCluster& cluster, std::string prefix)
    : prefix_(std::move(prefix)),
      keyspace_(cluster.keyspace),
      timeout_(cluster.timeout),
      connections_(cluster),
      pd_(connections_, cluster) {
  if (keyspace_.empty()) codec_.emplace(prefix_, std::nullopt);
}

Result<void> Router::wait_to_retry(Retry& retry, const Error& error, Retry::Duration back_off) {
  const auto pause = retry.on_failure(error, back_off, Clock::now());
  if (!connections_.pause(pause.value_or(Retry::Duration()))) return fail(Code::io, "the database is closing");
  if (pause) return {};
  if (error.code != Code::timeout) return std::unexpected(error);
  return fail(Code::io, "no response within {} ms: {}", timeout_.count(), error.text);
}

Result<void> Router::with_retries(const std::function<Result<void>(Clock::time_point)>& attempt) {
  for (Retry retry(timeout_, Clock::now());;) {
    const auto done = attempt(retry.attempt_deadline(Clock::now()));
    if (done) return {};
    TRY(wait_to_retry(retry, done.error(), {}));
  }
}

Result<void> Router::run(const Operation& operation) {
  Items items(operation.item_count);
  std::iota(items.begin(), items.end(), 0);
  Retry retry(timeout_, Clock::now());
  std::optional<Error> cause;
  while (!items.empty()) {
    auto round = plan(operation, items, retry.attempt_deadline(Clock::now()));
    if (round) {
      send(operation, *round, retry.attempt_deadline(Clock::now()));
      items = std::move(round->unfinished);
      if (round->has_progress) retry.on_progress(Clock::now());
    }
    const std::optional<Error> failure = round ? round->failure : round.error();
    // The last attempt often has too little time, so its timeout must not hide an earlier cause.
    if (!failure || !cause || failure->code != Code::timeout) cause = failure;
    if (cause) TRY(wait_to_retry(retry, *cause, round ? round->back_off : Retry::Duration()));
  }
  return {};
}

Result<const KeyCodec*> Router::codec(Clock::time_point deadline) {
  std::unique_lock lock(mutex_);
  if (codec_) return &*codec_;
  lock.unlock();
  const auto id = TRY(pd_.keyspace_id(keyspace_, deadline));
  lock.lock();
  if (!codec_) codec_.emplace(prefix_, id);
  return &*codec_;
}

// The caller must hold the lock. A region with an invalid boundary stays unknown, and locate() reports that.
void Router::learn(const wire::Region& region, std::uint64_t leader_store_id) {
  if (!codec_) return;
  if (auto keys = codec_->keys_in_region(region.start_key, region.end_key))
    regions_.insert(region, std::move(*keys), leader_store_id);
}

// A round that needs PD a second time probably needs many regions, so it then reads ahead.
Result<Region> Router::locate(BytesView key, Lookups& lookups, Clock::time_point deadline) {
  const KeyCodec* const keys = TRY(codec(deadline));
  std::unique_lock lock(mutex_);
  if (const Region* cached = regions_.find(key); cached != nullptr && (!cached->is_stale || lookups.has_failed))
    return *cached;
  lock.unlock();
  Result<std::vector<wire::LedRegion>> found;
  if (lookups.count++ > 0) found = pd_.regions(keys->region_key(key), keys->region_key(end_of_keys()), deadline);
  else if (auto one = pd_.region(keys->region_key(key), deadline)) found->push_back(std::move(*one));
  else found = pass(one);
  lock.lock();
  lookups.has_failed = !found;
  for (const auto& [region, leader] : found.value_or(std::vector<wire::LedRegion>())) learn(region, leader.store_id);
  if (Region* cached = regions_.find(key)) {
    cached->is_stale = false;
    return *cached;
  }
  if (!found) return pass(found);
  if (!found->empty()) TRY(keys->keys_in_region(found->front().region.start_key, found->front().region.end_key));
  return fail(Code::io, "PD returned no region for a key");
}

Result<std::string> Router::address_of(std::uint64_t store_id, Clock::time_point deadline) {
  std::unique_lock lock(mutex_);
  Address& known = addresses_[store_id];
  const bool is_recent = Clock::now() - known.resolved_at < kResolveInterval;
  if (!known.text.empty() && (is_recent || !connections_.failure_of(known.text))) return known.text;
  known.resolved_at = Clock::now();
  lock.unlock();
  const auto store = pd_.store(store_id, deadline);
  lock.lock();
  if (store) known.text = store->address;
  if (known.text.empty()) return pass(store);
  return known.text;
}

// Prefers the target, then any other reachable replica. If none is reachable, the target is tried anyway.
Result<std::string> Router::choose_replica(Region& region, Clock::time_point deadline) {
  for (std::size_t step = 0; step < region.peers.size(); ++step) {
    const std::size_t index = (region.target + step) % region.peers.size();
    auto address = address_of(region.peers[index].store_id, deadline);
    if (!address || connections_.failure_of(*address)) continue;
    region.target = index;
    return address;
  }
  auto address = address_of(region.peers[region.target].store_id, deadline);
  const std::lock_guard lock(mutex_);
  if (!address) regions_.erase(region.keys);  // The store may have been removed.
  return address;
}

Result<Router::Round> Router::plan(const Operation& operation, const Items& items, Clock::time_point deadline) {
  const KeyCodec* const keys = TRY(codec(deadline));
  std::unique_lock lock(mutex_);
  const std::size_t items_max = items_max_;
  lock.unlock();
  Round round;
  Lookups lookups;
  for (const std::size_t item : items) {
    const BytesView key = operation.key_of(item);
    if (round.shards.empty() || as_text(key) >= as_text(round.shards.back().region.last)) {
      auto region = TRY(locate(key, lookups, deadline));
      round.addresses.push_back(TRY(choose_replica(region, deadline)));
      const wire::Context context{region.id, region.epoch, region.peers[region.target],
                                  keys->keyspace_id() ? wire::ApiVersion::v2 : wire::ApiVersion::v1,
                                  keys->keyspace_id().value_or(0)};
      round.shards.push_back({keys, context, std::move(region.keys), {}});
    }
    Items& taken = round.shards.back().items;
    (taken.size() < items_max ? taken : round.unfinished).push_back(item);
  }
  return round;
}

void Router::send(const Operation& operation, Round& round, Clock::time_point deadline) {
  std::vector<Call> calls;
  calls.reserve(round.shards.size());
  for (std::size_t i = 0; i < round.shards.size(); ++i)
    calls.push_back({round.addresses[i], operation.method, operation.encode(round.shards[i])});
  const std::vector<Reply> replies = connections_.call_all(std::move(calls), deadline);
  for (std::size_t i = 0; i < replies.size(); ++i) {
    const Shard& shard = round.shards[i];
    const auto accepted = check_reply(shard, round.addresses[i], replies[i], round);
    const auto rest = accepted ? operation.apply(shard, *replies[i]) : pass(accepted);
    if (rest) round.has_progress = true;
    else round.failure = rest.error();
    const Items& unfinished = rest ? *rest : shard.items;
    round.unfinished.insert(round.unfinished.end(), unfinished.begin(), unfinished.end());
  }
  std::ranges::sort(round.unfinished);
}

Result<RawRange> Router::region_of(BytesView key) {
  RawRange range;
  TRY(with_retries([&](Clock::time_point deadline) -> Result<void> {
    Lookups lookups;
    auto region = TRY(locate(key, lookups, deadline));
    range = std::move(region.keys);
    return {};
  }));
  return range;
}

Result<std::vector<TikvStoreInfo>> Router::stores() {
  std::vector<TikvStoreInfo> found;
  TRY(with_retries([&](Clock::time_point deadline) -> Result<void> {
    found.clear();
    const auto listed = TRY(pd_.stores(deadline));
    for (const wire::Store& store : listed) found.push_back(TRY(pd_.store(store.id, deadline)));
    return {};
  }));
  std::ranges::sort(found, {}, &TikvStoreInfo::id);
  return found;
}

std::vector<RawRange> Router::take_changed_regions() {
  const std::lock_guard lock(mutex_);
  std::vector<RawRange> ranges;
  for (auto& [first, last] : std::exchange(changed_, {})) ranges.push_back({first, std::move(last)});
  return ranges;
}

}  // namespace hanse::kv::tikv
