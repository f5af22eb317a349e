// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/subscribers.hpp"

#include <algorithm>
#include <limits>

namespace hanse::node {
namespace {

constexpr std::size_t kRecentMax = 100'000;  // who is further behind misses the oldest
constexpr TimeMs kFollowedForMs = 360'000;   // after the last question: longer than a client's filter lives

template <class Waiter, class Due>
std::vector<Waiter> take(std::vector<Waiter>& waiters, Due due) {
  const auto kept = std::ranges::partition(waiters, std::not_fn(due)).begin();
  std::vector<Waiter> taken(std::make_move_iterator(kept), std::make_move_iterator(waiters.end()));
  waiters.erase(kept, waiters.end());
  return taken;
}

}  // namespace

bool Subscribers::wait_for_blocks(BlockNumber above, TimeMs until_ms, BlocksReply& reply) {
  const std::lock_guard lock(mutex_);
  if (written_ > above) return false;
  for_blocks_.push_back({above, until_ms, std::move(reply)});
  return true;
}

void Subscribers::wait_for_transactions(std::optional<std::uint64_t> after, TimeMs now_ms, TimeMs until_ms,
                                        PoolReply reply) {
  port::WaitTransactions::Reply answer;
  {
    const std::lock_guard lock(mutex_);
    followed_until_ms_ = std::max(now_ms, until_ms) + kFollowedForMs;
    pool_is_followed_ = true;
    answer.place = place_;
    if (after == place_ && until_ms > now_ms) {
      for_pool_.push_back({until_ms, std::move(reply)});
      return;
    }
    if (after) {
      const std::size_t news =
          *after <= place_ ? std::min<std::uint64_t>(place_ - *after, recent_.size()) : recent_.size();
      answer.hashes.assign(recent_.end() - static_cast<std::ptrdiff_t>(news), recent_.end());
    }
  }
  reply(std::move(answer));
}

Subscribers::Answers Subscribers::written(std::span<const ExecutedPtr> blocks) {
  Answers answers;
  const std::lock_guard lock(mutex_);
  written_ = blocks.back()->block.header.number;
  for (BlocksWaiter& waiter : take(for_blocks_, [&](const BlocksWaiter& one) { return one.above < written_; })) {
    std::vector<Hash> hashes;  // all above: it had seen every block before these
    for (const ExecutedPtr& one : blocks)
      if (one->block.header.number > waiter.above) hashes.push_back(one->block.web3_hash());
    answers.push_back(
        [reply = std::move(waiter.reply), hashes = std::move(hashes)]() mutable { reply(std::move(hashes)); });
  }
  return answers;
}

Subscribers::Answers Subscribers::took(std::span<const Body> transactions) {
  port::WaitTransactions::Reply news;
  for (const Body& one : transactions) news.hashes.push_back(one->hash);
  Answers answers;
  const std::lock_guard lock(mutex_);
  recent_.insert(recent_.end(), news.hashes.begin(), news.hashes.end());
  if (recent_.size() > kRecentMax) recent_.erase(recent_.begin(), recent_.end() - kRecentMax);
  place_ += news.hashes.size();
  news.place = place_;
  for (PoolWaiter& waiter : for_pool_)
    answers.push_back([reply = std::move(waiter.reply), news]() mutable { reply(std::move(news)); });
  for_pool_.clear();
  return answers;
}

Subscribers::Answers Subscribers::expire(TimeMs now_ms) {
  const auto due = [now_ms](const auto& waiter) { return waiter.until_ms <= now_ms; };
  Answers answers;
  const std::lock_guard lock(mutex_);
  for (BlocksWaiter& waiter : take(for_blocks_, due))
    answers.push_back([reply = std::move(waiter.reply)]() mutable { reply(std::vector<Hash>()); });
  for (PoolWaiter& waiter : take(for_pool_, due))
    answers.push_back([reply = std::move(waiter.reply), place = place_]() mutable {
      reply(port::WaitTransactions::Reply{place, {}});
    });
  if (pool_is_followed_ && followed_until_ms_ < now_ms) {
    pool_is_followed_ = false;
    std::deque<Hash>().swap(recent_);
  }
  return answers;
}

TimeMs Subscribers::next_expiry_ms() const {
  const std::lock_guard lock(mutex_);
  TimeMs next = std::numeric_limits<TimeMs>::max();
  for (const BlocksWaiter& waiter : for_blocks_) next = std::min(next, waiter.until_ms);
  for (const PoolWaiter& waiter : for_pool_) next = std::min(next, waiter.until_ms);
  return next;
}

}  // namespace hanse::node
