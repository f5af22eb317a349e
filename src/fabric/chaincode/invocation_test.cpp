// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/invocation.hpp"

#include <gtest/gtest.h>

#include "fabric/config/test_network.hpp"
#include "fabric/ledger/test_ledger.hpp"

namespace hanse::fabric {
namespace {

class ChaincodeRequests : public testing::Test {
 protected:
  Invocation start(ValidationRules rules, Origin origin = Origin::hanse) {
    network_.plan.rules = rules;
    const ConfigPtr config = ChannelConfig::from(genesis_block(network_.plan), origin).value();
    Simulation defining(test_ledger(), "tx");
    LifecycleRecords(defining).commit({.sequence = 1, .name = "basic", .version = "1"});
    const KeySet definition = lifecycle_set_of(defining);
    const ViewPtr view = commit_changes(defining.view(), [&](LedgerWriter& writer) {
      for (const KeyWrite& write : definition.writes)
        writer.set_public({{kLifecycle}, write.key}, StateRow{{1, 0}, write.value});
      writer.set_public({{"basic"}, "json"}, StateRow{{1, 0}, R"({"b": 1.10, "a": 2})"});
    });
    return {.channel = {view, config, Definitions::read(view, *config, "A").value()},
            .simulation = std::make_shared<Simulation>(view, "tx"),
            .chaincode = "basic"};
  }

  static KeySet lifecycle_set_of(Simulation& simulation) {
    const auto results = decode<ReadWriteSet>(simulation.finish().value().results).value();
    const auto found = std::ranges::find(results.namespaces, kLifecycle, &NamespaceSet::name);
    return found == results.namespaces.end() ? KeySet() : decode<KeySet>(found->set).value();
  }

  TestNetwork network_;
};

TEST_F(ChaincodeRequests, ReadTheDefinitionWhenTheyUseACollection) {
  const std::string collection = "_implicit_org_A";
  const std::tuple<ShimType, std::string, std::size_t> cases[] = {
      {ShimType::get_state, encode(KeyRequest{"b"}), 0},
      {ShimType::get_state, encode(KeyRequest{"b", collection}), 5},
      {ShimType::get_state, encode(KeyRequest{"b", "undefined"}), 5},
      {ShimType::get_private_data_hash, encode(KeyRequest{"b", collection}), 5},
      {ShimType::put_state, encode(WriteRecord{"b", "1", collection}), 5},
      {ShimType::del_state, encode(KeyRequest{"b", collection}), 5},
      {ShimType::get_state_by_range, encode(RangeRequest{"a", "z", collection}), 5},
  };
  for (const auto& [type, request, read_count] : cases)
    for (const ValidationRules rules : {ValidationRules::legacy, ValidationRules::fabric}) {
      const Invocation invocation = start(rules);
      std::ignore = StateRequests(invocation).answer(type, request);
      EXPECT_EQ(lifecycle_set_of(*invocation.simulation).reads.size(),
                rules == ValidationRules::fabric ? read_count : 0)
          << name_of(type);
    }
}

TEST_F(ChaincodeRequests, IteratorsReturnEveryResult) {
  constexpr std::size_t kAdded = 100'050, kCount = kAdded + 205;  // The test ledger has 205 keys.
  Invocation invocation = start(ValidationRules::fabric);
  const ViewPtr view = commit_changes(invocation.channel.view, [&](LedgerWriter& writer) {
    for (std::size_t i = 0; i < kAdded; ++i) writer.set_public({{"basic"}, std::to_string(i)}, StateRow{{1, 0}, "{}"});
  });
  invocation.simulation = std::make_shared<Simulation>(view, "tx");
  StateRequests requests(invocation);
  std::size_t scanned_count = 0;
  const auto send = [&](ShimType type, const std::string& payload) {
    const auto step = requests.begin_rich_query(type, payload).value();
    if (!step) return decode<QueryResponse>(requests.answer(type, payload).value()).value();
    auto results = run_query(*view, step->arguments, [] { return false; }).value();
    scanned_count += results.scanned_count;
    return decode<QueryResponse>(requests.finish_rich_query(*step, std::move(results)).value()).value();
  };
  const auto count_all = [&](QueryResponse response) {
    std::size_t count = response.results.size();
    for (; response.has_more; count += response.results.size())
      response = send(ShimType::query_state_next, encode(KeyRequest{response.id}));
    return count;
  };
  const QueryResponse first = send(ShimType::get_query_result, encode(QueryRequest{R"({"selector": {}, "skip": 5})"}));
  EXPECT_EQ(scanned_count, 106U);
  EXPECT_EQ(count_all(first), kCount - 5);
  EXPECT_EQ(count_all(send(ShimType::get_state_by_range, encode(RangeRequest()))), kCount);
  EXPECT_FALSE(requests.answer(ShimType::get_state_by_range, encode(RangeRequest{.page = encode(Page{kCount})})));
}

TEST_F(ChaincodeRequests, CannotWriteWhatCouchDbPeersReject) {
  for (const Origin origin : {Origin::hanse, Origin::fabric, Origin::fabric_with_couchdb}) {
    const Invocation invocation = start(ValidationRules::fabric, origin);
    StateRequests requests(invocation);
    EXPECT_TRUE(requests.answer(ShimType::put_state, encode(WriteRecord{"key", "{}"})));
    EXPECT_EQ(requests.answer(ShimType::put_state, encode(WriteRecord{"_key", "{}"})).has_value(),
              origin != Origin::fabric_with_couchdb);
  }
}

TEST_F(ChaincodeRequests, ReadAsFromCouchDbOnlyWithTheSetting) {
  for (const bool reads_as_couchdb : {false, true}) {
    Invocation invocation = start(ValidationRules::fabric, Origin::fabric_with_couchdb);
    invocation.reads_as_couchdb = reads_as_couchdb;
    StateRequests requests(invocation);
    const std::string expected = reads_as_couchdb ? R"({"a":2,"b":1.1})" : R"({"b": 1.10, "a": 2})";
    EXPECT_EQ(requests.answer(ShimType::get_state, encode(KeyRequest{"json"})).value(), expected);
    EXPECT_TRUE(
        requests.answer(ShimType::get_state_by_range, encode(RangeRequest{"j", "k"})).value().contains(expected));
    EXPECT_NE(requests.answer(ShimType::get_state, encode(KeyRequest{"_key"})).has_value(), reads_as_couchdb);
    EXPECT_NE(requests.answer(ShimType::put_state, encode(WriteRecord{"key", "{\"_id\":\"\xff\"}"})).has_value(),
              reads_as_couchdb);
  }
}

}  // namespace
}  // namespace hanse::fabric
