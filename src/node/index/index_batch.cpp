// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/index_batch.hpp"

#include "node/index/payment_calls.hpp"
#include "protocol/authority.hpp"

namespace hanse::node::index {
namespace {

// Calls write(address, items of that address) in the order of the addresses; items are in the order of `number`.
template <class Item>
void by_address(std::vector<Item>& items, const auto& number, const auto& write) {
  std::ranges::sort(items, [&](const Item& a, const Item& b) {
    const int order = std::memcmp(a.address.bytes.data(), b.address.bytes.data(), Address::kSize);
    return order != 0 ? order < 0 : number(a) < number(b);
  });
  for (auto first = items.begin(); first != items.end();) {
    const auto last = std::find_if(first, items.end(), [&](const Item& one) { return one.address != first->address; });
    write(first->address, std::span(first, last));
    first = last;
  }
}

}  // namespace

// Merges repeated addresses within a transaction early, because sorting dominates the cost of a batch.
void Batch::touch(const Address& address, Position position, unsigned parts) {
  constexpr std::size_t kLookedBack = 4;
  for (std::size_t i = touches_.size(); i > 0 && i + kLookedBack > touches_.size(); --i) {
    Touch& earlier = touches_[i - 1];
    if (earlier.entry >> kPartBits != position) break;
    if (earlier.address != address) continue;
    earlier.entry |= parts;
    return;
  }
  touches_.push_back({address, entry_of(position, parts)});
}

void Batch::add(const Transaction& tx, const Receipt& receipt) {
  const Position position = position_of(receipt.block_number, receipt.transaction_index);
  touch(tx.sender, position, kCalled);
  if (tx.kind == TransactionKind::web3) sent_.push_back({tx.sender, {tx.nonce, position}});
  for (const Authorization& authorization : tx.authorizations)
    if (const auto authority = authority_of(authorization)) touch(*authority, position, kCalled);
  if (tx.to) {
    touch(*tx.to, position, kCalled);
  } else if (receipt.status == 0 && receipt.contract_address) {
    touch(*receipt.contract_address, position, kCalled);
    creations_.push_back({*receipt.contract_address, tx.sender, position});
  }
  if (receipt.status != 0)
    for (const RequestedPayment& payment : requested_payments(tx)) {
      touch(payment.from, position, kCalled);
      touch(payment.to, position, kCalled);
    }
  for (const LogEntry& log : receipt.logs) {
    const auto parties = transfers_.parties_of(log);
    touch(log.address, position, parties ? kEmitted | kInTransfer : kEmitted);
    if (parties) {
      touch(parties->from, position, kInTransfer);
      touch(parties->to, position, kInTransfer);
    }
  }
}

void Batch::add(BlockNumber block, const rpc::TracedCall& call) {
  if (call.depth == 0 || !call.to) return;
  const Position position = position_of(block, call.transaction);
  touch(*call.to, position, kCalled);
  if (call.creates() && !call.is_undone) creations_.push_back({*call.to, call.from, position});
}

kv::WriteBatch Batch::rows(const Head& head) && {
  kv::WriteBatch rows;
  std::vector<Entry> entries;
  by_address(
      touches_, [](const Touch& one) { return one.entry; },
      [&](const Address& address, std::span<const Touch> touches) {
        entries.clear();
        for (const Touch& one : touches)
          if (!entries.empty() && entries.back() >> kPartBits == one.entry >> kPartBits) entries.back() |= one.entry;
          else entries.push_back(one.entry);
        put_entries(rows, address, entries);
      });
  std::vector<NonceAt> nonces;
  by_address(
      sent_, [](const Sent& one) { return one.at.nonce; },
      [&](const Address& sender, std::span<const Sent> sent) {
        nonces.clear();
        for (const Sent& one : sent) nonces.push_back(one.at);
        put_nonces(rows, sender, nonces);
      });
  std::ranges::stable_sort(creations_, {}, &Creation::position);
  for (const Creation& creation : creations_) put_creation(rows, creation);
  put_head(rows, head);
  return rows;
}

}  // namespace hanse::node::index
