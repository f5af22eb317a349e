// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <array>

#include "base/hex.hpp"
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/precompiled/tables/call_targets.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kSetWriter = "setWriter(string,address,bool)", kLink = "link(string,string,string)";
constexpr Address kTableManager = built_in(0x1002), kBfs = built_in(0x100e);

abi::Tail list_with(const abi::Value& item) { return abi::list(std::span(&item, 1)); }

struct PathOwners : ContractFixture {
  struct Change {
    std::string path;
    Address contract;
    Bytes input;
  };
  const Address owner = vm::address(0xa1), stranger = vm::address(0xa2);

  bool succeeds(const Address& from, const Address& to, const Bytes& input) {
    const vm::Message sent{.keep_nonce = true, .from = from, .to = to, .gas_limit = 100'000'000, .input = input};
    return start(sent).value().ending == vm::Ending::success;
  }
  bool set_writer(const Address& from, const std::string& path, const Address& writer, bool is_allowed) {
    const Bytes input = call_of(suite, kSetWriter, {std::string_view(path), U256::from_be(writer), U256(is_allowed)});
    return succeeds(from, kBfs, input);
  }
  Bytes link_to(const Address& target) {
    return call_of(suite, kLink, {"/apps/bank", std::string_view(to_hex(target)), ""});
  }
  Address open(std::string_view name) {
    return address_in(U256::from_be(output(kTableManager, "openTable(string)", {name})));
  }

  // Creates two tables and a link, and returns one call of each function that changes them.
  std::vector<Change> create_paths() {
    for (const Bytes& input :
         {call_of(suite, "createTable(string,(string,string[]))", {"rows", abi::tuple({"id", texts({"a"})})}),
          call_of(suite, "createKVTable(string,string,string)", {"pairs", "id", "a"})})
      EXPECT_TRUE(succeeds(owner, kTableManager, input));
    EXPECT_TRUE(succeeds(owner, kBfs, link_to(owner)));
    const Address table = open("rows");
    const auto on_rows = [&](std::string_view signature, Arguments arguments) {
      return Change{"/tables/rows", table, call_of(suite, signature, arguments)};
    };
    const auto by_key = [] { return list_with(abi::tuple({U256(), "k"})); };
    const auto by_field = [] { return list_with(abi::tuple({U256(), "a", "k"})); };
    const auto values = [] { return list_with(abi::tuple({"a", "1"})); };
    return {
        on_rows("insert((string,string[]))", {abi::tuple({"k", texts({"1"})})}),
        on_rows("update(string,(string,string)[])", {"k", values()}),
        on_rows("update((uint8,string)[],(uint32,uint32),(string,string)[])", {by_key(), U256(), U256(9), values()}),
        on_rows("update((uint8,string,string)[],(uint32,uint32),(string,string)[])",
                {by_field(), U256(), U256(9), values()}),
        on_rows("remove(string)", {"k"}),
        on_rows("remove((uint8,string)[],(uint32,uint32))", {by_key(), U256(), U256(9)}),
        on_rows("remove((uint8,string,string)[],(uint32,uint32))", {by_field(), U256(), U256(9)}),
        {"/tables/pairs", open("pairs"), call_of(suite, "set(string,string)", {"k", "1"})},
        {"/apps/bank", kBfs, link_to(stranger)},
        {"/tables/rows", kTableManager, call_of(suite, "appendColumns(string,string[])", {"rows", texts({"b"})})},
    };
  }
  void set_feature(bool is_enabled) {
    config.features.bits &= ~(1ULL << std::to_underlying(Feature::explicit_grants));
    if (is_enabled) config.features.set(Feature::explicit_grants);
  }
};
INSTANTIATE_TEST_SUITE_P(OwnerSuites, PathOwners, testing::Values(Suite::standard, Suite::sm));

TEST_P(PathOwners, OnlyTheCreatorAndItsWritersChangeAPath) {
  for (const auto& [path, contract, input] : create_paths()) {
    SCOPED_TRACE(to_hex(BytesView(input).first(4)));
    EXPECT_TRUE(succeeds(owner, contract, input));
    EXPECT_FALSE(succeeds(stranger, contract, input));
    EXPECT_FALSE(set_writer(stranger, path, stranger, true));
    for (const Address& writer : std::array{stranger, Address()}) {
      EXPECT_TRUE(set_writer(owner, path, writer, true));
      EXPECT_TRUE(succeeds(stranger, contract, input));
      EXPECT_FALSE(set_writer(stranger, path, stranger, true)) << "a writer grants nothing";
      EXPECT_TRUE(set_writer(owner, path, writer, false));
      EXPECT_FALSE(succeeds(stranger, contract, input));
    }
  }
}

TEST_P(PathOwners, AWritersLinkAlsoRedirectsCalls) {
  create_paths();
  const Address target = fixed_from_hex<Address::kSize>(std::string(40, '7')).value();
  ASSERT_TRUE(set_writer(owner, "/apps/bank", stranger, true));
  ASSERT_TRUE(succeeds(stranger, kBfs, link_to(target)));
  EXPECT_EQ(call_target(*journal, "/apps/bank").value(), target);
}

TEST_P(PathOwners, PathsFromBeforeTheFeatureStayOpen) {
  set_feature(false);
  const std::vector<Change> changes = create_paths();
  EXPECT_EQ(refusal(kBfs, kSetWriter, {"/apps/bank", U256(), U256(1)}), "the contract has no such function");
  set_feature(true);
  for (const auto& [path, contract, input] : changes) {
    EXPECT_TRUE(succeeds(stranger, contract, input)) << path;
    EXPECT_FALSE(set_writer(stranger, path, stranger, true)) << path;
  }
}

}  // namespace
}  // namespace hanse::precompiled
