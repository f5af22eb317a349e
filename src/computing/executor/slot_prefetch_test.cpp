// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/slot_prefetch.hpp"

#include <gtest/gtest.h>

#include "storage/state/map_state.hpp"

namespace hanse::executor {
namespace {

constexpr Address kPrefetchedToken{{0x70}};

struct SingleReadCounter final : state::StateReader {
  Result<std::optional<Bytes>> get(BytesView key) const override {
    ++count;
    return state.get(key);
  }
  Result<std::vector<std::optional<Bytes>>> get_all(std::span<const Bytes> keys) const override {
    if (fails_batches) return fail(Code::io, "the disk failed");
    return state.get_all(keys);
  }

  state::MapState state;
  bool fails_batches = false;
  mutable std::size_t count = 0;
};

Hash balance_slot(std::uint64_t holder) {
  Bytes preimage = to_bytes(U256(holder).to_be());
  append(preimage, U256(3).to_be());
  return keccak256(preimage);
}

// Account i pays account 100 + i, and each has a balance that equals its number.
struct PrefetchedTransfers : testing::Test {
  PrefetchedTransfers() {
    for (std::uint8_t i = 1; i <= 50; ++i) {
      Transaction& tx = transactions.emplace_back();
      tx.sender.bytes.back() = i;
      tx.to = kPrefetchedToken;
      tx.input = {0xa9, 0x05, 0x9c, 0xbb};
      append(tx.input, U256(100 + i).to_be());
      for (const std::uint64_t holder : {0 + i, 100 + i})
        below.state.put_slot(kPrefetchedToken, U256::from_be(balance_slot(holder)), holder);
    }
  }

  // Returns the number of slots that were read one by one.
  std::size_t run() {
    std::vector<const Transaction*> all;
    all.reserve(transactions.size());
    for (const Transaction& tx : transactions) all.push_back(&tx);
    SlotPrefetch prefetch(Suite::standard, below, all);
    for (std::uint64_t i = 1; i <= all.size(); ++i) {
      for (const std::uint64_t holder : {i, 100 + i})
        EXPECT_EQ(prefetch.get(state::slot_key(kPrefetchedToken, balance_slot(holder))).value(),
                  to_bytes(U256(holder).to_be()));
      prefetch.after_transaction(i - 1);
    }
    return below.count;
  }

  std::vector<Transaction> transactions;
  SingleReadCounter below;
};

TEST_F(PrefetchedTransfers, OnlyTheFirstCallReadsSingleSlots) { EXPECT_EQ(run(), 2U); }

TEST_F(PrefetchedTransfers, AnAccessListNeedsNoEarlierCall) {
  transactions.resize(1);
  transactions[0].access_list = {{kPrefetchedToken, {balance_slot(1), balance_slot(101)}}};
  EXPECT_EQ(run(), 0U);
}

TEST_F(PrefetchedTransfers, AFailedBatchHidesNoValue) {
  below.fails_batches = true;
  EXPECT_EQ(run(), 100U);
}

}  // namespace
}  // namespace hanse::executor
