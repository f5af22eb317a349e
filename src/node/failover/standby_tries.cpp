// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/standby_tries.hpp"

namespace hanse::failover {
namespace {

// Blocks that are applied together share the work on the upper nodes. A takeover must apply those of the last interval.
constexpr std::chrono::milliseconds kAdvanceEvery{100};

}  // namespace

StandbyTries::StandbyTries(node::Runtime& runtime, Replicator& replicator,
                           std::map<std::string, std::size_t> cache_bytes, OnError on_error)
    : replicator_(replicator),
      cache_bytes_(std::move(cache_bytes)),
      on_error_(std::move(on_error)),
      strand_(runtime.strand(node::StrandKind::execution, [this] { return turn(); })) {}

StandbyTries::~StandbyTries() {
  discard();
  strand_->stop();
}

std::shared_ptr<StandbyTries::Followers> StandbyTries::current() {
  const std::lock_guard lock(mutex_);
  return followers_;
}

void StandbyTries::start(std::uint64_t copy) {
  const auto followers = std::make_shared<Followers>();
  followers->copy = copy;
  const Stores stores = replicator_.groups();
  for (const auto& [group, bytes] : cache_bytes_) followers->of_group.try_emplace(group, stores.at(group), bytes);
  {
    const std::lock_guard lock(mutex_);
    followers_ = followers;
  }
  strand_->wake();
}

void StandbyTries::discard() {
  std::unique_lock lock(mutex_);
  const auto followers = std::exchange(followers_, nullptr);
  finished_.clear();
  lock.unlock();
  if (!followers) return;
  followers->has_ended = true;
  for (const auto& [group, bytes] : cache_bytes_) replicator_.pause_writes(group).unlock();
}

// After an error, the ledger rebuilds its tries from the database, and reports the error if it meets it again.
void StandbyTries::finish() {
  const auto followers = current();
  if (!followers) return;
  const std::lock_guard advancing(followers->advancing);
  const bool are_current = !followers->has_ended && advance(*followers).has_value();
  discard();
  if (!are_current) return;
  const std::lock_guard lock(mutex_);
  for (auto& [group, follower] : followers->of_group) finished_[group] = follower.release();
}

std::unique_ptr<ledger::TrieRows> StandbyTries::take(const std::string& group) {
  const std::lock_guard lock(mutex_);
  return std::move(finished_[group]);
}

std::chrono::milliseconds StandbyTries::turn() {
  const auto followers = current();
  if (!followers) return node::kUntilWoken;
  const std::lock_guard advancing(followers->advancing);
  if (followers->has_ended) return node::kUntilWoken;
  if (const auto advanced = advance(*followers); !advanced) {
    followers->has_ended = true;
    on_error_(followers->copy, advanced.error());
  }
  return kAdvanceEvery;
}

Result<void> StandbyTries::advance(Followers& followers) {
  for (auto& [group, follower] : followers.of_group) {
    const auto advanced = follower.advance([&](const kv::WriteBatch& batch) -> Result<void> {
      const auto paused = replicator_.pause_writes(group);
      if (followers.has_ended) return fail(Code::refused, "the copy has ended");
      return replicator_.groups().at(group)->write(batch, false);
    });
    if (!advanced)
      return fail(advanced.error(), "cannot update the state trie of group {}: {}", group, advanced.error().text);
  }
  return {};
}

}  // namespace hanse::failover
