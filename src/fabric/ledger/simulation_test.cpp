// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "fabric/ledger/test_ledger.hpp"

namespace hanse::fabric {
namespace {

std::string public_set_of(const std::string& script) {
  return decode<ReadWriteSet>(simulate_script(test_ledger(), script).results).value().namespaces.at(0).set;
}

TEST(TxSimulation, RecordsReadsAndWritesInKeyOrder) {
  const KeyRead b{"b", Version{1, 0}};
  const KeyRead d{"d", Version{1, 0}};
  const std::pair<const char*, KeySet> cases[] = {
      {"get d get b get d", {.reads = {b, d}}},
      {"get absent", {.reads = {{"absent"}}}},
      {"put d put b delete d", {.writes = {{"b", false, "new"}, {"d", true}}}},
      {"range b f range b f", {.ranges = {{"b", "f", true, RangeReads{{b, d}}}}}},
      {"first a f", {.ranges = {{"a", "b", false, RangeReads{{b}}}}}},
      {"put x range x z", {.ranges = {{"x", "z", true}}, .writes = {{"x", false, "new"}}}},
  };
  for (const auto& [script, expected] : cases) EXPECT_EQ(public_set_of(script), encode(expected)) << script;
}

TEST(TxSimulation, SummarisesRangesOfMoreThanFiftyKeys) {
  for (const auto& [end, hash_count] : {std::pair("n150", 0u), {"n151", 1u}, {"n152", 2u}, {"n300", 4u}}) {
    const RangeQuery range = decode<KeySet>(public_set_of(std::string("range n ") + end)).value().ranges.at(0);
    EXPECT_EQ(range.summary.value_or(RangeSummary()).hashes.size(), hash_count) << end;
  }
}

TEST(TxSimulation, ReportsWhichPoliciesApply) {
  const std::pair<const char*, std::vector<ChaincodeCall>> cases[] = {
      {"get owned", {{"basic"}}},
      {"put owned", {{.name = "basic", .key_policies = {member_policy("C")}, .disregard_namespace_policy = true}}},
      {"put owned put b", {{.name = "basic", .key_policies = {member_policy("C")}}}},
      {"in secret put b", {{"basic", {"secret"}, true}}},
      {"in secret get b put b", {{"basic", {"secret"}, false}}},
  };
  for (const auto& [script, calls] : cases)
    EXPECT_EQ(encode(simulate_script(test_ledger(), script).interest), encode(ChaincodeInterest{calls})) << script;
}

TEST(TxSimulation, KeepsPrivateDataOutOfItsResults) {
  const Simulated simulated = simulate_script(test_ledger(), "in secret put salary");
  EXPECT_FALSE(simulated.results.contains("salary"));
  EXPECT_FALSE(simulated.results.contains("new"));
  EXPECT_EQ(simulated.private_values.at(0).write.value, "new");
}

TEST(TxSimulation, AllowsPrivateAndPaginatedQueriesOnlyWithoutWrites) {
  for (const auto& [collection, is_paginated, is_allowed] :
       {std::tuple("", false, true), {"", true, false}, {"secret", false, false}}) {
    Simulation query_first(test_ledger(), "tx");
    ASSERT_TRUE(query_first.record_query({"basic", collection}, is_paginated));
    EXPECT_EQ(query_first.put({{"basic"}, "b"}, "new").has_value(), is_allowed);
    Simulation write_first(test_ledger(), "tx");
    ASSERT_TRUE(write_first.put({{"basic"}, "b"}, "new"));
    EXPECT_EQ(write_first.record_query({"basic", collection}, is_paginated).has_value(), is_allowed);
  }
}

}  // namespace
}  // namespace hanse::fabric
