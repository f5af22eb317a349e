// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// HANSE_BLOCKS says how many blocks are compared, and HANSE_SEED with which chain they begin.
#include <gtest/gtest.h>

#include "computing/executor/mixed_load.hpp"
#include "node/executors/remote_blocks.hpp"
#include "node/executors/remote_round.hpp"
#include "node/executors/test_site.hpp"

namespace hanse::node::executors {
namespace {

constexpr std::uint64_t kBlocksOfChain = 25;

std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
  const char* text = std::getenv(name);
  return text != nullptr ? std::stoull(text) : otherwise;
}

struct Seen {
  std::uint64_t in_parts = 0, whole = 0, cut = 0, forks = 0, configured = 0;
  std::uint64_t parts_elsewhere = 0, cached_rows = 0, repeated_runs = 0;
};

// A tree of blocks on a site of its own, all chosen by one seed.
class RandomTree {
 public:
  RandomTree(std::uint64_t seed, Seen& seen) : load_(seed), seen_(seen), site_(settings()) {
    if (prng().chance(1, 3)) load_.config.block_gas_limit = load_.config.tx_gas_limit = 300'000;
    if (prng().chance(1, 11)) load_.config.gas_price = 1;
    const bool is_twice = site_.node.settings.check == site::ExecutorSettings::Check::twice;
    for (std::uint64_t count = prng().between(is_twice ? 2 : 1, 4); count > 0; --count)
      site_.add({}, {.threads = prng().between(1, 4),
                     .cache_bytes = prng().chance(1, 4) ? 16u << 10 : 1u << 20,
                     .guessing = static_cast<Guessing>(prng().below(3))});
    states_.push_back({load_.config, {}, 0, {std::shared_ptr<void>(), &load_.state}});
  }

  void add_block() {
    const bool is_fork = prng().chance(1, 8);
    const State parent = is_fork ? states_[prng().below(states_.size())] : states_.back();
    load_.config = parent.config;
    load_.last_header = parent.header;
    load_.number = parent.number;
    std::vector<Transaction> transactions(prng().between(1, 20));
    for (Transaction& tx : transactions) {
      tx = load_.any();
      tx.gas_limit = 300'000;
      tx.gas_price = parent.config.gas_price;
    }
    const auto pointers = executor::pointers_to(transactions);
    const executor::BlockContext context = load_.context();
    const auto serial = executor::execute_block(context, pointers, *parent.reader).value();
    const auto block = prng().chance(1, 2)
                           ? std::optional(blocks_.execute(context, pointers, *parent.reader, parallel_).value())
                           : in_random_parts(context, pointers, *parent.reader);
    if (block) {
      ASSERT_TRUE(executor::is_bit_equal(*block, serial));
      ++(block->serial_reason ? seen_.whole : seen_.in_parts);
      seen_.cut += serial.run.size() < transactions.size();
      seen_.forks += is_fork;
      seen_.configured += serial.next_config.has_value();
    }
    states_.push_back({serial.next_config.value_or(parent.config), serial.header_hash, parent.number + 1,
                       std::make_shared<state::Overlay>(parent.reader, serial.diff)});
  }

  // The node would hide an executor's fault by doing the work itself.
  void finish() {
    for (const JobOutcome outcome : {JobOutcome::failed, JobOutcome::late, JobOutcome::malformed, JobOutcome::wrong})
      ASSERT_EQ(site_.jobs(JobKind::part, outcome), 0u) << kJobOutcomes.at(static_cast<std::size_t>(outcome));
    seen_.parts_elsewhere += site_.node.parts_elsewhere.value();
    for (const TestExecutor& one : site_.linked) {
      seen_.cached_rows += one.rows.cached.value();
      seen_.repeated_runs += one.rows.repeated_runs.value();
    }
  }

 private:
  struct State {
    GroupConfig config;
    Hash header;
    BlockNumber number = 0;
    std::shared_ptr<const state::StateReader> reader;  // shared with its children
  };

  Prng& prng() { return load_.prng; }
  site::ExecutorSettings settings() {
    return {prng().chance(1, 3) ? site::ExecutorSettings::Check::twice : site::ExecutorSettings::Check::once,
            prng().chance(1, 3)};
  }

  // No prediction hides a conflict here. None: the parts were given up.
  std::optional<executor::ExecutedBlock> in_random_parts(const executor::BlockContext& context,
                                                         std::span<const Transaction* const> transactions,
                                                         const state::StateReader& parent) {
    std::vector<std::vector<std::uint32_t>> parts(prng().between(1, 8));
    for (std::uint32_t index = 0; index < transactions.size(); ++index)
      parts[prng().below(parts.size())].push_back(index);
    double ns_per_gas = 0;
    BlockInRounds rounds{site_.node, context, transactions, parent, parallel_, stopping_, ns_per_gas};
    auto outcome = executor::run_rounds(*context.config, transactions.size(), std::move(parts),
                                        std::bind_front(run_round, std::ref(rounds)));
    if (outcome.value().results.empty()) return std::nullopt;
    auto block = executor::join_parts(context, transactions, std::move(outcome->results)).value();
    site_.node.diffs.add(context.parent_header, block.header_hash, block.diff);
    return block;
  }

  executor::MixedLoad load_;
  Seen& seen_;
  TestSite site_;
  const std::atomic<bool> stopping_ = false;
  RemoteBlocks blocks_{site_.node, stopping_};
  executor::ParallelExecution parallel_{.threads = 1 + prng().below(2),
                                        .for_each = [](std::size_t count, const auto& each) {
                                          while (count > 0) each(--count);
                                        }};
  std::vector<State> states_;
};

TEST(RandomBlocks, AtExecutorsTheyAreBitEqualToSerialOrder) {
  const std::uint64_t count = from_environment("HANSE_BLOCKS", 3'000);
  Seen seen;
  for (std::uint64_t seed = from_environment("HANSE_SEED", 1); seen.in_parts + seen.whole < count; ++seed) {
    RandomTree tree(seed, seen);
    for (std::uint64_t block = 0; block < kBlocksOfChain; ++block)
      ASSERT_NO_FATAL_FAILURE(tree.add_block()) << "HANSE_SEED=" << seed << ", block " << block;
    ASSERT_NO_FATAL_FAILURE(tree.finish()) << "HANSE_SEED=" << seed;
  }
  fmt::print(
      "{} blocks in parts and {} whole; {} cut, {} on forks, {} ended an epoch; {} parts at executors, {} rows "
      "from their caches, {} runs repeated\n",
      seen.in_parts, seen.whole, seen.cut, seen.forks, seen.configured, seen.parts_elsewhere, seen.cached_rows,
      seen.repeated_runs);
  if (count < 1'000) return;  // one chain need not have everything
  for (const std::uint64_t times : {seen.in_parts, seen.whole, seen.cut, seen.forks, seen.configured,
                                    seen.parts_elsewhere, seen.cached_rows, seen.repeated_runs})
    EXPECT_GT(times, count / 100);
}

}  // namespace
}  // namespace hanse::node::executors
