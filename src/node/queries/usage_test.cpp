// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/usage.hpp"

#include "protocol/transactions/tars_native.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::node {
namespace {

// In each of five blocks account 1 sends 14 bytes and account 3 a native transaction; that of account 2 does not run.
struct UsedChain {
  explicit UsedChain(std::string_view unsigned_text = "") {
    const Bytes signature(65, 1);
    native::Transaction wire;
    wire.data = {.chain_id = "chain0", .group_id = "group0", .nonce = "n"};
    wire.signature = signature;
    wire.extra_data = unsigned_text;
    for (BlockNumber number = 1; number <= 5; ++number) {
      ledger::TestBlock block(number);
      block.bodies[2].encoded = tars::encode(wire);
      block.receipts[0].gas_used = static_cast<std::uint64_t>(number);
      block.receipts[1].gas_used = 100;
      block.receipts[1].output = Bytes(7);
      block.receipts[1].message = unsigned_text;
      block.append_to(*blocks);
    }
  }
  auto page(const port::GetUsage& request, const UsagePageLimits& limits = {}) const {
    return usage_page(*blocks->view(), request, limits);
  }

  std::unique_ptr<ledger::Ledger> blocks = ledger::Ledger::open(kv::open_memory(), ledger::genesis_of()).value();
};

using Senders = std::vector<std::pair<Address, port::Usage>>;

TEST(Usage, SumsWhatRanBySender) {
  constexpr std::uint64_t kWeb3 = 14, kNative = 4 + 6 + 6 + 8 + 1 + 65, kLog = 20 + 32 + 32 + 4;
  const auto page = UsedChain().page({2, 3}).value();
  EXPECT_EQ(page.last, 3);
  EXPECT_EQ(page.senders, (Senders{{ledger::address(1), {2, 2 + 3, 2 * kWeb3, 2 * (kWeb3 + kLog)}},
                                   {ledger::address(3), {2, 200, 2 * kNative, 2 * (kNative + kLog + 7)}}}));
  EXPECT_EQ(page.total.gas, 205u);
}

TEST(Usage, IgnoresWhatMembersMayStoreDifferently) {
  EXPECT_EQ(UsedChain().page({0, 5}).value().senders, UsedChain("added on the way").page({0, 5}).value().senders);
}

TEST(Usage, OfAnAccountThatSentNothingIsZeroBesideTheTotal) {
  const auto page = UsedChain().page({0, 5, ledger::address(2)}).value();
  EXPECT_EQ(page.senders, (Senders{{ledger::address(2), {}}}));
  EXPECT_EQ(page.total.transactions, 10u);
}

TEST(Usage, APageEndsWithTheBlockThatReachesALimit) {
  const UsedChain chain;
  EXPECT_EQ(chain.page({1, 5}, {.blocks = 3}).value().last, 3);
  EXPECT_EQ(chain.page({1, 5}, {.read_bytes = 1}).value().last, 1);
  const auto page = chain.page({1, 5}, {.transactions = 3}).value();
  EXPECT_EQ(page.last, 2);
  EXPECT_EQ(page.total.transactions, 4u);
}

TEST(Usage, RefusesARangeThatIsNotInTheChain) {
  const UsedChain chain;
  EXPECT_EQ(chain.page({-1, 5}).error().code, Code::bad_request);
  EXPECT_EQ(chain.page({3, 2}).error().code, Code::bad_request);
  EXPECT_EQ(chain.page({0, 6}).error().code, Code::not_found);
  EXPECT_EQ(chain.page({std::numeric_limits<BlockNumber>::max(), 5}).error().code, Code::not_found);
}

}  // namespace
}  // namespace hanse::node
