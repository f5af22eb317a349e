// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/payment_calls.hpp"

#include <gtest/gtest.h>

#include "codec/abi.hpp"
#include "node/index/index_batch.hpp"

namespace hanse::node::index {
namespace {

Address numbered(std::uint8_t number) {
  Address address;
  address.bytes.back() = number;
  return address;
}

Transaction call_of(std::string_view signature, std::initializer_list<abi::Value> values,
                    Suite suite = Suite::standard) {
  Transaction tx{.sender = numbered(1), .to = numbered(9)};
  const Hash selector = hash_of(suite, as_bytes(signature));
  append(tx.input, BytesView(selector).first(4));
  append(tx.input, abi::encode(values));
  return tx;
}

std::string describe(const Transaction& tx) {
  std::string text;
  for (const RequestedPayment& one : requested_payments(tx))
    text +=
        fmt::format("{}>{} {} {};", one.from.bytes.back(), one.to.bytes.back(), one.amount.to_decimal(), one.reference);
  return text;
}

const U256 kTwo(2), kThree(3), kAmount(1250);
constexpr std::string_view kReference = "INV-1";

TEST(PaymentCalls, NameThePayerAndThePayeeInBothSuites) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    EXPECT_EQ(describe(call_of("transfer(address,uint256)", {kTwo, kAmount}, suite)), "1>2 1250 ;");
    EXPECT_EQ(describe(call_of("transferFromWithReference(address,address,uint256,string)",
                               {kThree, kTwo, kAmount, kReference}, suite)),
              "3>2 1250 INV-1;");
    EXPECT_EQ(describe(call_of("mint(address,uint256,string)", {kTwo, kAmount, kReference}, suite)), "0>2 1250 INV-1;");
    EXPECT_EQ(describe(call_of("redeem(address,uint256,string)", {kTwo, kAmount, kReference}, suite)),
              "2>0 1250 INV-1;");
    EXPECT_EQ(describe(call_of("approve(address,uint256)", {kTwo, kAmount}, suite)), "");
  }
}

TEST(PaymentCalls, ABatchIsReadWholeOrNotAtAll) {
  const abi::Value items[] = {abi::tuple({kTwo, kAmount, kReference}), abi::tuple({kThree, kTwo, kReference})};
  Transaction tx = call_of("transferOnceBatch((address,uint256,string)[])", {abi::list(items)});
  EXPECT_EQ(describe(tx), "1>2 1250 INV-1;1>3 2 INV-1;");
  for (tx.input.resize(tx.input.size() - 32); !tx.input.empty(); tx.input.pop_back()) ASSERT_EQ(describe(tx), "");
}

TEST(PaymentCalls, AFailedPaymentIsInThePayeesHistoryButIsNoTransfer) {
  Batch batch(Suite::standard);
  batch.add(call_of("transfer(address,uint256)", {kTwo, kAmount}), {.status = 16, .block_number = 1});
  const auto store = kv::open_memory();
  ASSERT_TRUE(store->write(std::move(batch).rows({}), false));
  const auto rows = store->snapshot();
  EXPECT_EQ(history_before(*rows, numbered(2), kPositionEnd, 9).value().positions, std::vector{position_of(1)});
  EXPECT_TRUE(newest_before(*rows, numbered(2), kInTransfer, kPositionEnd, 9).value().positions.empty());
}

}  // namespace
}  // namespace hanse::node::index
