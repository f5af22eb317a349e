// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/proposed_rows.hpp"

#include <gtest/gtest.h>

#include "storage/kv/tikv/test_store.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::ledger {
namespace {

// A proposal of more transactions than stand in one row.
struct Large {
  static constexpr std::uint32_t kCount = 2 * kTogether + 5;
  Proposal proposal;
  std::vector<Transaction> bodies{kCount};
  std::vector<const Transaction*> transactions;

  explicit Large(BlockNumber number, std::uint64_t name = 1)
      : proposal{{.number = number, .payload_hash = hash(name)}, {}} {
    for (std::uint32_t i = 0; i < kCount; ++i) {
      bodies[i].identity = bodies[i].hash = hash(1000 * name + i);
      bodies[i].encoded = to_bytes(std::to_string(i));
      append(proposal.payload, bodies[i].identity);
      transactions.push_back(&bodies[i]);
    }
  }
};

std::size_t puts_in(const kv::WriteBatch& batch) {
  std::size_t count = 0;
  batch.for_each([&](BytesView, const auto& value) { count += value.has_value(); });
  return count;
}

struct Store {
  std::unique_ptr<kv::KvStore> rows = kv::tikv::store_under_test(kv::open_memory()).value();
  ProposedRows proposed = ProposedRows::load(*rows->snapshot(), 0).value();

  std::size_t write(const kv::WriteBatch& batch) {
    EXPECT_TRUE(rows->write(batch, false));
    return puts_in(batch);
  }
  std::size_t add(const Proposal& proposal, std::span<const Transaction* const> transactions) {
    kv::WriteBatch batch;
    proposed.add(batch, proposal, transactions);
    return write(batch);
  }
  std::size_t decide(const Large& one) {
    kv::WriteBatch batch;
    proposed.decide(batch, one.proposal, one.transactions);
    return write(batch);
  }
  std::size_t count() const {
    std::size_t count = 0;
    EXPECT_TRUE(rows->snapshot()->scan({}, Bytes{0xff}, [&](BytesView, BytesView) { return ++count, true; }));
    return count;
  }
};

TEST(ProposedRows, WhatAVoteWroteDownTheBlockDoesNotWriteAgain) {
  Store store;
  const Large one(1);
  EXPECT_EQ(store.add(one.proposal, {}), 1u) << "a PrePrepare needs the payload alone";
  EXPECT_EQ(store.add(one.proposal, one.transactions), 3u);
  EXPECT_EQ(store.add(one.proposal, one.transactions), 0u);
  EXPECT_EQ(store.decide(one), 0u);
  EXPECT_EQ(store.count(), 4u);
}

TEST(ProposedRows, ABlockThatNobodyVotedForHereWritesAllOfIt) {
  Store store;
  EXPECT_EQ(store.decide(Large(1)), 4u);
}

TEST(ProposedRows, WhatElseWasProposedForANumberGoesWithItsDecision) {
  Store store;
  const Large decided(1, 1), other(1, 2), next(2, 3);
  for (const Large* one : {&decided, &other, &next}) store.add(one->proposal, one->transactions);
  store.decide(decided);
  EXPECT_EQ(store.count(), 8u);
  const auto again = ProposedRows::load(*store.rows->snapshot(), 1).value();
  EXPECT_EQ(again.loaded_payloads(), (std::map<Hash, Bytes>{{hash(3), next.proposal.payload}}));
  EXPECT_EQ(again.loaded_transactions().size(), Large::kCount);
}

TEST(ProposedRows, ARestartKnowsWhatIsThere) {
  Store store;
  const Large one(1);
  store.add(one.proposal, one.transactions);
  store.proposed = ProposedRows::load(*store.rows->snapshot(), 0).value();
  EXPECT_EQ(store.decide(one), 0u);
}

TEST(ProposedRows, EachTransactionOfABlockIsFoundInItsRow) {
  Store store;
  const Large one(1);
  kv::WriteBatch batch;
  batch.put(key_of(Tag::proposal, 1), tars::encode(one.proposal.head));
  store.proposed.decide(batch, one.proposal, one.transactions);
  store.write(batch);
  const LedgerView view(std::move(store.rows), Head{.number = 1}, std::make_shared<const GroupConfig>(), 0);
  for (std::uint32_t place = 0; place < Large::kCount; ++place)
    EXPECT_EQ(view.transaction({1, place, place})->encoded, one.bodies[place].encoded) << place;
  EXPECT_EQ(view.transaction({1, 0, Large::kCount}).error().code, Code::corrupt);
  EXPECT_EQ(view.transactions(1)->size(), Large::kCount);
  EXPECT_EQ(*view.proposal(1), one.proposal);
}

}  // namespace
}  // namespace hanse::ledger
