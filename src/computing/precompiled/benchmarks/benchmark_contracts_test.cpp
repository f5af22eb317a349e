// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// CpuHeavy and SmallBank, with the calls that FISCO BCOS's own measurements send.
#include "base/hex.hpp"
#include "computing/precompiled/contract_fixture.hpp"

namespace hanse::precompiled {
namespace {

struct BenchmarkContracts : ContractFixture {
  BenchmarkContracts() {
    config.features.set(Feature::native_rules);
    contracts = precompiled::contracts(config);
    begin();
  }
  std::string balance(std::uint8_t bank, std::string_view user) {
    Bytes key{bank};
    append(key, as_bytes(user));
    const auto row = journal->row("small_bank", key).value();
    return row ? U256::from_be(*row).to_decimal() : "none";
  }
};

constexpr std::string_view kUpdate = "updateBalance(string,uint256)", kPay = "sendPayment(string,string,uint256)",
                           kSort = "sort(uint256,uint256)";

TEST_P(BenchmarkContracts, BalancesMoveWithinABankAndNothingIsAnswered) {
  const Address bank = built_in(0x6200), last = built_in(0x627f);
  EXPECT_EQ(output(bank, kUpdate, {"67689a7f0", U256(1'000'000'000)}), Bytes());
  EXPECT_EQ(output(bank, kUpdate, {"67689a7f0", U256(5)}), Bytes()) << "it is there already, which nobody is told";
  EXPECT_EQ(output(last, kUpdate, {"67689a7f0", U256(7)}), Bytes());
  EXPECT_EQ(output(bank, kPay, {"67689a7f0", "67689a7f1", U256(10)}), Bytes());
  EXPECT_EQ(output(bank, kPay, {"67689a7f1", "67689a7f0", U256(11)}), Bytes()) << "more than there is";
  EXPECT_EQ(balance(0x00, "67689a7f0"), "999999990");
  EXPECT_EQ(balance(0x00, "67689a7f1"), "10");
  EXPECT_EQ(balance(0x7f, "67689a7f0"), "7");
  EXPECT_EQ(balance(0x7f, "67689a7f1"), "none");
}

TEST_P(BenchmarkContracts, SortingIsPaidByTheNumber) {
  const vm::Outcome few = ask(built_in(0x5200), kSort, {U256(1000), U256(0)});
  const vm::Outcome many = ask(built_in(0x527f), kSort, {U256(100'000), U256(1)});
  EXPECT_EQ(few.ending, vm::Ending::success);
  EXPECT_EQ(many.ending, vm::Ending::success);
  EXPECT_EQ(many.output, Bytes());
  EXPECT_GT(many.gas_used, 50 * few.gas_used);
  EXPECT_EQ(ask(built_in(0x5200), kSort, {U256(), U256(2)}).ending, vm::Ending::success);
  const U256 all = U256::from_be(Bytes(32, 0xff));
  EXPECT_EQ(ask(built_in(0x5200), kSort, {all, U256(3)}).ending, vm::Ending::halted) << "out of gas, not of memory";
}

TEST_P(BenchmarkContracts, StandAt128AddressesOfNativeGroups) {
  GroupConfig ethereum = config;
  ethereum.features = Features::newest();
  const vm::Contracts others = precompiled::contracts(ethereum);
  for (const std::uint32_t first : {0x5200, 0x6200}) {
    for (const std::uint32_t number : {first, first + 127}) {
      EXPECT_EQ(contracts.route(built_in(number)), vm::Route::native) << number;
      EXPECT_EQ(others.route(built_in(number)), vm::Route::evm) << number;
    }
    for (const std::uint32_t number : {first - 1, first + 128})
      EXPECT_EQ(contracts.route(built_in(number)), vm::Route::evm) << number;
    Address alike = built_in(first);
    alike.bytes[12] = 1;
    EXPECT_EQ(contracts.route(alike), vm::Route::evm);
  }
}

// The calls as org.fisco.bcos.sdk.demo makes them on a standard chain.
TEST(BenchmarkCalls, HaveTheSelectorsOfTheOriginalsAbi) {
  const auto selector = [](std::string_view signature) {
    return to_hex(BytesView(call_of(Suite::standard, signature, {})).first(4));
  };
  EXPECT_EQ(selector(kUpdate), "870187eb");
  EXPECT_EQ(selector(kPay), "ca305435");
  EXPECT_EQ(to_hex(BytesView(call_of(Suite::sm, kUpdate, {})).first(4)), "f977b272");
  EXPECT_EQ(to_hex(BytesView(call_of(Suite::sm, kPay, {})).first(4)), "563a765f");
}

INSTANTIATE_TEST_SUITE_P(Both, BenchmarkContracts, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
