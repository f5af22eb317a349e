// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: the built-in contracts of a group with Feature::fisco2_rules. All calls belong to one transaction of the
// journal, so temporary objects last until next_transaction().
#pragma once

#include "computing/fisco2/rules.hpp"
#include "computing/precompiled/contract_fixture.hpp"

namespace hanse::precompiled::fisco2 {

constexpr Address kFactory = built_in(0x1001);
constexpr Address kCrud = built_in(0x1002);
constexpr Address kPermission = built_in(0x1005);
constexpr Address kKeyValueFactory = built_in(0x1010);
constexpr std::string_view kCreateTable = "createTable(string,string,string)";

struct Fisco2Fixture : ContractFixture {
  Fisco2Fixture() {
    config.chain_id = "1";
    config.group_id = "1";
    config.sealers = {{NodeId{{1}}, 3}};
    config.features.set(Feature::native_rules);
    config.features.set(Feature::fisco2_rules);
    install(config, contracts);
  }

  void next_transaction() {
    journal->end_transaction(true);
    journal->begin_transaction();
  }

  Address object(const Address& contract, std::string_view signature, Arguments arguments = {}) {
    return address_in(U256::from_be(output(contract, signature, arguments)));
  }
  std::string text(const Address& contract, std::string_view signature, Arguments arguments) {
    const Bytes result = output(contract, signature, arguments);
    return std::string(abi::Reader(result).text().value_or("not a string"));
  }
  // Returns the code with which the call reverts, or 0 if it ends in any other way.
  std::int64_t revert_code(const Address& contract, std::string_view signature, Arguments arguments) {
    return revert_code_of(ask(contract, signature, arguments));
  }
  static std::int64_t revert_code_of(const vm::Outcome& outcome) {
    if (outcome.ending != vm::Ending::reverted || outcome.output.size() != 32) return 0;
    return static_cast<std::int64_t>(U256::from_be(outcome.output).limbs[0]);
  }

  // These use CRUD on the table "t".
  void create() { ASSERT_EQ(code(kFactory, kCreateTable, {"t", "k", "a, b"}), 0); }
  std::int64_t insert(std::string_view key, std::string_view entry) {
    return code(kCrud, "insert(string,string,string,string)", {"t", key, entry, ""});
  }
  std::int64_t update(std::string_view key, std::string_view entry, std::string_view condition) {
    return code(kCrud, "update(string,string,string,string,string)", {"t", key, entry, condition, ""});
  }
  std::int64_t remove(std::string_view key, std::string_view condition) {
    return code(kCrud, "remove(string,string,string,string)", {"t", key, condition, ""});
  }
  std::string select(std::string_view key, std::string_view condition = "{}") {
    return text(kCrud, "select(string,string,string,string)", {"t", key, condition, ""});
  }
};

}  // namespace hanse::precompiled::fisco2
