// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/export/mapping/test_chain.hpp"
#include "base/prng.hpp"

namespace hanse::exporter::mapping {
namespace {

constexpr BlockNumber kBlockCount = 8;
constexpr std::uint64_t kAddressCount = 5;

std::vector<SourceBlock> random_chain(Prng& random) {
  const auto address = [&] { return random.between(1, kAddressCount); };
  constexpr std::array<std::string_view, 3> kEvents{"A(address)", "B(address)", "Upgraded(address)"};
  std::vector<SourceBlock> chain;
  for (BlockNumber number = 0; number < kBlockCount; ++number) {
    Receipt receipt;
    for (int i = 0; i < 5; ++i) {
      const std::string_view event = kEvents[random.below(kEvents.size())];
      const std::uint64_t emitter = address();
      receipt.logs.push_back(test_log(emitter, event, {address()}));
      if (random.chance(1, 8)) receipt.logs.back().topics[1].bytes[0] = 1;
      if (random.chance(1, 8)) receipt.logs.back().topics.pop_back();
    }
    const Hash argument = test_word(random.below(3));
    chain.push_back(test_block({test_call(address(), "f(bool)", argument)}, {receipt}));
    chain.back().number = number;
  }
  return chain;
}

void toggle(std::vector<std::string>& items, const std::string& item) {
  if (std::erase(items, item) == 0) items.push_back(item);
}

struct RandomConfig {
  MappingOptions options;
  BlockNumber from_block = 0;

  void add_contract() {
    options.contracts.push_back({.name = fmt::format("c{}", options.contracts.size()),
                                 .abis = {"event A(address indexed x); event B(address indexed x); function f(bool)"},
                                 .events = std::vector<std::string>{"A"}});
  }

  void mutate(Prng& random) {
    if (options.contracts.empty() || (options.contracts.size() < 3 && random.chance(1, 4))) add_contract();
    ContractOptions& contract = options.contracts[random.below(options.contracts.size())];
    const std::string parent = options.contracts[random.below(options.contracts.size())].name;
    const std::string event = random.chance(1, 2) ? "A" : "B";
    const std::string address = random.chance(1, 8) ? "any" : to_hex0x(test_address(random.between(1, kAddressCount)));
    const std::string table(kFixedTableNames[random.below(kFixedTableNames.size())]);
    const auto block = static_cast<BlockNumber>(random.below(kBlockCount / 2));
    switch (random.below(9)) {
      case 0:
        from_block = block;
        break;
      case 1:
        contract.from_block = block;
        break;
      case 2:
        toggle(*contract.events, event);
        break;
      case 3:
        contract.factories.push_back({parent, event, "x"});
        break;
      case 4:
        contract.factories = {{parent, event, "x"}};
        break;
      case 5:
        toggle(contract.addresses, address);
        break;
      case 6:
        contract.addresses.clear();
        break;
      default:
        if (options.fixed_tables.erase(table) == 0) options.fixed_tables.insert(table);
    }
    for (ContractOptions& each : options.contracts)
      if (each.addresses.empty() && each.factories.empty()) each.addresses = {address};
  }

  std::unique_ptr<Mapper> make_mapper(const State& state) const {
    return make_group_mapper(options, {}, from_block, state).value();
  }
};

struct Destination {
  State state;
  std::map<std::string, std::string> rows;  // by table and key

  // Commits the blocks before `end`, and returns the number of state changes.
  std::size_t run(Mapper& mapper, const std::vector<SourceBlock>& chain, BlockNumber end) {
    Batch batch;
    while (mapper.next_block() < end) mapper.add_block(chain[mapper.next_block()], batch);
    mapper.finish_batch(batch);
    for (const Rows& table : batch.tables)
      for (std::size_t row = 0; row < table.size(); ++row) insert(table, row);
    apply_state_changes(state, batch.state_changes);
    return batch.state_changes.size();
  }

  void insert(const Rows& table, std::size_t row) {
    std::string key = table.table().name;
    std::string value;
    for (std::size_t column = 0; column < table.table().columns.size(); ++column)
      (column < table.table().key_size ? key : value).append(" ").append(cell_text(table, row, column));
    EXPECT_TRUE(rows.emplace(key, value).second) << "duplicate key " << key;
  }
};

// The destination must equal the union of clean runs of each configuration, up to the block that it reached.
// --gtest_shuffle with --gtest_repeat tries other seeds.
TEST(Selection, ChangesAndRestartsEqualCleanRuns) {
  const std::uint64_t round = GTEST_FLAG_GET(shuffle) ? testing::UnitTest::GetInstance()->random_seed() : 0;
  for (std::uint64_t seed = round * 50; seed < (round + 1) * 50; ++seed) {
    SCOPED_TRACE(seed);
    Prng random(seed);
    const std::vector<SourceBlock> chain = random_chain(random);
    std::vector<RandomConfig> history(1);
    Destination actual;
    std::map<std::string, std::string> expected;
    for (std::uint64_t step = 0; step < 16; ++step) {
      RandomConfig config = random.chance(1, 5) ? history[random.below(history.size())] : history.back();
      for (auto count = random.below(4); count > 0; --count) config.mutate(random);
      history.push_back(config);
      const auto mapper = config.make_mapper(actual.state);
      actual.run(*mapper, chain, std::min(kBlockCount, static_cast<BlockNumber>(random.below(step + 2))));
      ASSERT_GE(config.make_mapper(actual.state)->next_block(), mapper->next_block());
      const auto clean_mapper = config.make_mapper({});
      clean_mapper->replay_from(0);
      Destination clean;
      clean.run(*clean_mapper, chain, mapper->next_block());
      expected.merge(clean.rows);
      ASSERT_TRUE(actual.rows == expected) << "step " << step;
    }
  }
}

TEST(Selection, KeepsTheStateSmallAndNeedsNoBackfillAfterARemoval) {
  Prng random(1);
  const std::vector<SourceBlock> chain = random_chain(random);
  const RandomConfig small;
  const RandomConfig large{test_options("event A(address indexed)")};
  Destination grown;
  grown.run(*small.make_mapper({}), chain, 4);
  grown.run(*large.make_mapper(grown.state), chain, 5);
  EXPECT_EQ(grown.run(*large.make_mapper(grown.state), chain, 6), 1U);
  Destination clean;
  clean.run(*large.make_mapper({}), chain, 6);
  EXPECT_EQ(grown.state, clean.state);
  EXPECT_EQ(small.make_mapper(grown.state)->next_block(), 6);
}

}  // namespace

}  // namespace hanse::exporter::mapping
