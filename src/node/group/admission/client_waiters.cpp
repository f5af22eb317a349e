// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/client_waiters.hpp"

namespace hanse::node {
namespace {

const Error kTooMany{Code::pool_full, "too many clients are waiting on this node; try again later"};
// Others had it from here: who signs it anew may pay twice.
const Error kRemovedMeanwhile{Code::timeout,
                              "this node was removed from the group, but the transaction may still be executed; check "
                              "for its receipt on another member before resending it"};
const Error kTimeout{Code::timeout, "timed out; the transaction may still be included in a block"};

// Receipt, transaction and block of a transaction that ran in `executed` at place run[index].
port::TransactionView transaction_view(const ExecutedProposal& executed, std::uint32_t index) {
  const executor::ExecutedBlock& block = executed.block;
  return {*executed.bodies[block.run[index]], block.receipts[index], block.header_hash, block.header.timestamp_ms,
          block.ethereum_hash};
}

}  // namespace

template <class Waiter>
std::vector<Waiter> ClientWaiters::take(Table<Waiter>& table, const Hash& key) {
  std::vector<Waiter> taken;
  const auto [first, last] = table.equal_range(key);
  for (auto at = first; at != last; ++at) taken.push_back(std::move(at->second.waiter));
  table.erase(first, last);
  return taken;
}

template <class Waiter>
std::vector<Waiter> ClientWaiters::take_expired(Table<Waiter>& table, TimeMs now_ms) {
  std::vector<Waiter> taken;
  for (auto at = table.begin(); at != table.end();) {
    if (at->second.until_ms > now_ms) {
      ++at;
      continue;
    }
    taken.push_back(std::move(at->second.waiter));
    at = table.erase(at);
  }
  return taken;
}

void ClientWaiters::close() {
  Table<PoolWaiter> from_pool;  // answer as they go, after the lock
  Table<ReceiptReply> for_receipt;
  const std::lock_guard lock(mutex_);
  is_closed_ = true;
  from_pool.swap(for_pool_), for_receipt.swap(for_receipt_);
}

void ClientWaiters::wait_for_pool(const Hash& identity, const Hash& hash, TimeMs until_ms, SubmitReply reply) {
  {
    const std::lock_guard lock(mutex_);
    if (is_closed_) return;
    if (for_pool_.size() < count_max_) {
      for_pool_.emplace(identity, Waiting<PoolWaiter>{until_ms, {hash, std::move(reply)}});
      return;
    }
  }
  reply(fail(Code::timeout, "too many clients are waiting on this node; the transaction may still be accepted"));
}

void ClientWaiters::wait_for_receipt(const Hash& hash, TimeMs until_ms, ReceiptReply reply) {
  {
    const std::lock_guard lock(mutex_);
    if (is_closed_) return;
    if (for_receipt_.size() < count_max_) {
      for_receipt_.emplace(hash, Waiting<ReceiptReply>{until_ms, std::move(reply)});
      return;
    }
  }
  reply(std::unexpected(kTooMany));
}

// Of several clients that submit the same transaction at once, only one is told that it is new.
void ClientWaiters::accepted(std::span<const Hash> identities) {
  std::vector<std::pair<PoolWaiter, bool>> taken;
  {
    const std::lock_guard lock(mutex_);
    for (const Hash& identity : identities) {
      bool is_first = true;
      for (PoolWaiter& waiter : take(for_pool_, identity))
        taken.emplace_back(std::move(waiter), std::exchange(is_first, false));
    }
  }
  for (auto& [waiter, is_first] : taken) {
    if (is_first) waiter.reply(waiter.hash);
    else waiter.reply(fail(Code::already_in_pool, "the transaction is already in the pool"));
  }
}

void ClientWaiters::refused(const Hash& identity, const Error& error) {
  const bool held = error.code == Code::already_in_pool || error.code == Code::already_in_chain;
  std::vector<PoolWaiter> from_pool;
  std::vector<ReceiptReply> for_receipt;
  {
    const std::lock_guard lock(mutex_);
    from_pool = take(for_pool_, identity);
    if (!held) for_receipt = take(for_receipt_, identity);  // a native one's hash differs: the group thread names both
  }
  for (PoolWaiter& waiter : from_pool) waiter.reply(std::unexpected(error));
  const Error& of_accepted = error.code == Code::wrong_group ? kRemovedMeanwhile : error;
  for (ReceiptReply& reply : for_receipt) reply(std::unexpected(of_accepted));
}

void ClientWaiters::published(const ExecutedProposal& executed) {
  std::vector<std::pair<std::uint32_t, ReceiptReply>> taken;
  {
    const std::lock_guard lock(mutex_);
    if (for_receipt_.empty()) return;
    for (std::uint32_t index = 0; index < executed.block.run.size(); ++index)
      for (ReceiptReply& waiter : take(for_receipt_, executed.bodies[executed.block.run[index]]->hash))
        taken.emplace_back(index, std::move(waiter));
  }
  for (auto& [index, reply] : taken) reply(transaction_view(executed, index));
}

void ClientWaiters::expire(TimeMs now_ms) {
  std::vector<PoolWaiter> from_pool;
  std::vector<ReceiptReply> for_receipt;
  {
    const std::lock_guard lock(mutex_);
    from_pool = take_expired(for_pool_, now_ms);
    for_receipt = take_expired(for_receipt_, now_ms);
  }
  for (PoolWaiter& waiter : from_pool) waiter.reply(std::unexpected(kTimeout));
  for (ReceiptReply& reply : for_receipt) reply(std::unexpected(kTimeout));
}

}  // namespace hanse::node
