// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/group_index.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "codec/abi.hpp"
#include "node/index/token_balances.hpp"

namespace hanse::node {
namespace {

const Address kHolder = Address::of(Bytes(Address::kSize, 7));
const Address kOtherHolder = Address::of(Bytes(Address::kSize, 8));

// Each block mints one token with a standard event, and one with an unindexed event. A block's hash is its number.
struct MintingChain {
  static Hash hash_at(BlockNumber number) { return U256(static_cast<std::uint64_t>(number)).to_be(); }
  Result<BlockNumber> find(const port::BlockRef& block) const {
    const Hash* const hash = std::get_if<Hash>(&block);
    const auto number =
        hash != nullptr ? static_cast<BlockNumber>(U256::from_be(*hash).limbs[0]) : std::get<BlockNumber>(block);
    if (number > 0 && number < first_kept) return fail(Code::not_supported, "pruned");
    return number;
  }

  Result<port::GetHead::Reply> answer(const port::GetHead&) const { return port::GetHead::Reply{head, hash_at(head)}; }
  Result<port::BlockView> answer(const port::GetBlock& request) const {
    port::BlockView block;
    block.header.number = TRY(find(request.block));
    block.header.parent_hash = hash_at(block.header.number - 1);
    block.hash = hash_at(block.header.number);
    block.transactions.resize(1);
    return block;
  }
  Result<std::vector<Receipt>> answer(const port::GetBlockReceipts& request) const {
    Receipt receipt;
    receipt.block_number = TRY(find(request.block));
    const Hash topic = keccak256(as_bytes("Transfer(address,address,uint256)"));
    receipt.logs.push_back({Address(), {topic, Hash(), U256::from_be(kHolder).to_be()}, to_bytes(U256(1).to_be())});
    const Bytes unindexed = abi::encode({U256(), U256::from_be(kOtherHolder), U256(1)});
    receipt.logs.push_back({Address(), {topic}, unindexed});
    return std::vector{receipt};
  }
  template <class Request>
  void handle(const Request& request, port::ReplyTo<Request> reply) const {
    if constexpr (requires { answer(request); }) reply(answer(request));
    else reply(fail(Code::internal, "unexpected request"));
  }

  BlockNumber head = 0, first_kept = 1;
};

struct TokenBackfill : testing::Test {
  // Does what a release without token balances does. The entry stands for a traced call, which cannot be rebuilt.
  void index_with_older_release(BlockNumber number) {
    kv::WriteBatch rows;
    index::put_entries(rows, kHolder, std::array{index::entry_of(index::position_of(number), index::kCalled)});
    index::put_head(rows, {IndexDepth::transactions, number, MintingChain::hash_at(number)});
    ASSERT_TRUE(kv::open_rocksdb(path).value()->write(rows, true));
  }

  void index_chain(MintingChain chain) {
    GroupIndex group;
    group.open({.depth = IndexDepth::transactions, .folder = path}, port::local<port::NodePort>(chain), {});
    const auto read = [&](const kv::Snapshot& rows) {
      balance = index::list_holdings(rows, kHolder, {}, 9).value().items.at(0).amount.limbs[0];
      other_balance = index::list_holdings(rows, kOtherHolder, {}, 9).value().items.at(0).amount.limbs[0];
      range = index::read_token_range(rows).value();
      old_entries =
          index::newest_before(rows, kHolder, index::kCalled, index::kPositionEnd, 9).value().positions.size();
    };
    for (auto done = group.read_tokens(read); !done; done = group.read_tokens(read))
      ASSERT_EQ(done.error().code, Code::unreachable);
  }

  TemporaryFolder directory{"index"};
  std::string path = directory.path() / "index";
  std::uint64_t balance = 0, other_balance = 0, old_entries = 0;
  index::TokenRange range;
};

TEST_F(TokenBackfill, CountsEachBlockOnceAcrossUpgradesAndADowngrade) {
  index_with_older_release(10);
  index_chain({.head = 15});
  EXPECT_EQ(balance, 15u);
  index_with_older_release(20);
  index_chain({.head = 20});
  EXPECT_EQ(balance, 20u);
  EXPECT_EQ(range.first, 1);
  EXPECT_EQ(old_entries, 2u);
}

TEST_F(TokenBackfill, AddsOnlyNonstandardEventsToTheBalancesOfAnOlderRelease) {
  index_with_older_release(10);
  {
    const auto store = kv::open_rocksdb(path).value();
    index::TokenBatch batch(Suite::standard);
    batch.add(index::Transfer{{Address(), kHolder}, {}, std::nullopt, 10});
    ASSERT_TRUE(store->write(std::move(batch).rows(*store->snapshot(), {1, 10}).value(), true));
  }
  index_chain({.head = 12});
  EXPECT_EQ(balance, 12u);
  EXPECT_EQ(other_balance, 12u);
}

TEST_F(TokenBackfill, ReportsPrunedBlocks) {
  index_with_older_release(10);
  index_chain({.head = 12, .first_kept = 6});
  EXPECT_EQ(balance, 7u);
  EXPECT_EQ(range.first, 6);
}

TEST_F(TokenBackfill, ANewIndexReportsPrunedBlocksToo) {
  index_chain({.head = 12, .first_kept = 6});
  EXPECT_EQ(balance, 7u);
  EXPECT_EQ(range.first, 6);
}

}  // namespace
}  // namespace hanse::node
