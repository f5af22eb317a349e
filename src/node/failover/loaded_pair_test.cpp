// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A pair whose primary writes blocks, and whose processes are slow, frozen or of different releases.
#include <gtest/gtest.h>

#include "access/port/test_link.hpp"
#include "node/failover/mark.hpp"
#include "node/failover/messages.hpp"
#include "node/failover/pair.hpp"
#include "node/failover/test_runtime.hpp"
#include "storage/commitment/test_state.hpp"
#include "storage/ledger/test_block.hpp"
#include "storage/ledger/trie_follower.hpp"

namespace hanse::failover {
namespace {

struct LoadedProcess {
  SteppedRuntime runtime;
  Registry metrics;
  std::unique_ptr<Pair> pair;
  std::map<std::string, std::unique_ptr<ledger::Ledger>> ledgers;
  bool is_frozen = false;
};

// Two processes with two groups. Time passes in ticks of the link.
struct LoadedPair {
  static constexpr TimeMs kSilenceMs = 800;
  static constexpr std::array kGroups{"g", "h"};
  struct Link {
    std::unique_ptr<site::Endpoint> accepted, dialed;
    port::TestLink frames;
  };

  explicit LoadedPair(std::uint64_t seed = 0) : prng(seed), cache_bytes((16 + seed) << 10) {
    for (const char* group : kGroups) {
      states.try_emplace(group, prng.next(), 20 + 5 * seed);
      for (Stores& disk : disks) disk[group] = kv::open_memory();
    }
  }
  void start_both() {
    start(0);
    start(1);
    run(2'000);
    ASSERT_NE(etcd.row->standby, 0U);
  }
  void start(std::size_t index) {
    PairConfig config{.name = fmt::format("process{}", index),
                      .founds = index == 0,
                      .seed = prng.next(),
                      .range_bytes = 4'000,
                      .trie_bytes = {{"g", cache_bytes}, {"h", cache_bytes}},
                      .disk_bytes = [this] { return disk_bytes; },
                      .log_bytes = log_bytes};
    const Etcd exchange = [this](std::optional<Revision> swap, port::OneReply<Revision> reply) {
      if (swap && swap->number == etcd.number) etcd = {etcd.number + 1, swap->row};
      reply(etcd);
    };
    LoadedProcess& process = processes[index].emplace();
    process.pair =
        Pair::open(std::move(config), disks[index], exchange, process.runtime, process.metrics, Log()).value();
    for (std::size_t dialer = 0; dialer < 2 && processes[1 - index]; ++dialer) {
      Link& link = links[dialer].emplace();
      link.accepted = processes[1 - dialer]->pair->join(link.frames.node.channel, false);
      link.dialed = processes[dialer]->pair->join(link.frames.service.channel, true);
      link.frames.node.serve = std::bind_front(&LoadedPair::deliver, this, link.accepted.get());
      link.frames.service.serve = std::bind_front(&LoadedPair::deliver, this, link.dialed.get());
    }
  }
  void deliver(site::Endpoint* to, const port::Head& head, BytesView body, port::RawReply reply) {
    Bytes message = to_bytes(body);
    if (head.request == ReplicationWire::index_of<Rows>()) {
      const Rows rows = tars::decode<Rows>(body).value();
      for (const Row& row : rows.rows) checkpoint_row_count += ledger::is_checkpoint_row(row.key, !row.value) ? 1 : 0;
      range_count += rows.range ? 1 : 0;
      if (!rows.rows.empty() && std::exchange(loses_next_batch, false)) return;
      if (holds_rows || (messages_until_cut && (*messages_until_cut)-- <= 0)) return;
    }
    to->serve(head, message, std::move(reply));
  }
  void crash(std::size_t index) {
    for (auto& link : links) link.reset();
    processes[index].reset();
  }
  void run(TimeMs duration_ms) {
    for (; duration_ms > 0; duration_ms -= site::kTickMs) {
      for (std::size_t index = 0; index < 2; ++index) {
        for (auto& link : links)
          if (link) link->frames.pass_all();
        if (!processes[index] || processes[index]->is_frozen) continue;
        processes[index]->runtime.run_for(site::kTickMs);
        if (!links[index]) continue;
        links[index]->dialed->tick();
        links[1 - index]->accepted->tick();
        for (auto& link : links) link->frames.pass_all();
      }
    }
  }
  bool leads(std::size_t index) { return processes[index] && processes[index]->pair->role() == Pair::Role::primary; }

  static Genesis genesis() {
    Genesis genesis = ledger::genesis_of();
    genesis.balances.clear();
    genesis.config.features.set(Feature::state_trie);
    return genesis;
  }
  ledger::Ledger& ledger_of(std::size_t index, const std::string& group) {
    LoadedProcess& process = *processes[index];
    auto& opened = process.ledgers[group];
    if (opened) return *opened;
    auto tries = process.pair->take_tries(group);
    const auto cache = tries ? tries->cache() : nullptr;
    opened =
        ledger::Ledger::open(process.pair->store(group), genesis(), 0, 0, 0, cache_bytes, std::move(tries)).value();
    if (cache && opened->view()->tries().value().cache == cache.get()) ++warm_start_count;
    return *opened;
  }
  void append(std::size_t index, const std::string& group, std::uint64_t change_count) {
    ledger::Ledger& chain = ledger_of(index, group);
    ledger::TestBlock block(chain.view()->head().number + 1);
    block.diff = states.at(group).next_block(change_count);
    for (const auto& [key, value] : block.diff)
      if (key[0] == 'a' || key[0] == 's') keys.insert(to_bytes(key));
    block.tries = commit_after(*chain.view(), {}, block.diff).value();
    block.append_to(chain);
  }
  // Opens a copy of the database as after a crash, and reads every path.
  void expect_recoverable(std::size_t index, const std::string& group) {
    kv::WriteBatch rows;
    ASSERT_TRUE(disks[index][group]->snapshot()->scan({}, Bytes{0xff}, [&](BytesView key, BytesView value) {
      rows.put(key, value);
      return true;
    }));
    auto store = kv::open_memory();
    ASSERT_TRUE(store->write(rows, false));
    const auto opened = ledger::Ledger::open(std::move(store), genesis());
    ASSERT_TRUE(opened) << opened.error().text;
    const auto view = (*opened)->view();
    const commitment::Trie tries = view->tries().value();
    ASSERT_EQ(tries.root, states.at(group).root());
    for (const BytesView key : keys) {
      const Hash slot = key[0] == 's' ? Hash::of(key.last(Hash::kSize)) : Hash();
      ASSERT_TRUE(storage_proof(tries, Address::of(key.subspan(1)), slot));
    }
  }
  bool has_partial_checkpoint(std::size_t index, const std::string& group) {
    return disks[index][group]->get(Bytes{kv::kFormatTag}).value() == Bytes{0, 0, 0, 7};
  }

  Prng prng;
  const std::size_t cache_bytes;
  std::map<std::string, commitment::RandomState> states;
  std::set<Bytes> keys;
  std::array<Stores, 2> disks;
  Revision etcd;
  std::uint64_t disk_bytes = 0;
  std::size_t log_bytes = 0;
  bool loses_next_batch = false, holds_rows = false;
  std::optional<int> messages_until_cut;  // Later rows are lost. It is negative once that has happened.
  int checkpoint_row_count = 0, warm_start_count = 0, range_count = 0;
  std::array<std::optional<LoadedProcess>, 2> processes;
  std::array<std::optional<Link>, 2> links;
};

TEST(BusyStandby, IsWaitedForWhileItsDiskMakesProgress) {
  LoadedPair pair;
  pair.start_both();
  const Revision before = pair.etcd;
  pair.processes[1]->runtime.held = node::StrandKind::failover;
  pair.append(0, "g", 10);
  bool is_durable = false;
  pair.ledger_of(0, "g").when_replicated([&] { is_durable = true; });
  for (int round = 0; round < 20; ++round) {
    pair.run(5'000);
    pair.disk_bytes += 2U << 20;
  }
  EXPECT_FALSE(is_durable);
  pair.processes[1]->runtime.held.reset();
  pair.run(200);
  EXPECT_TRUE(is_durable);
  EXPECT_EQ(pair.etcd.number, before.number);
}

TEST(BusyStandby, IsDroppedIfNothingMakesProgress) {
  LoadedPair pair;
  pair.start_both();
  pair.processes[1]->runtime.held = node::StrandKind::failover;
  pair.run(10 * LoadedPair::kSilenceMs);
  EXPECT_NE(pair.etcd.row->standby, 0U);
  pair.run(2 * LoadedPair::kSilenceMs);
  EXPECT_EQ(pair.etcd.row->standby, 0U);
}

TEST(BusyStandby, IsDroppedAfterTheHeartbeatTimeoutIfItIsFrozen) {
  LoadedPair pair;
  pair.start_both();
  pair.processes[1]->is_frozen = true;
  pair.run(LoadedPair::kSilenceMs + 300);
  EXPECT_EQ(pair.etcd.row->standby, 0U);
}

TEST(BusyStandby, DoesNotTakeOverWhileALargeBatchIsOnItsWay) {
  LoadedPair pair;
  pair.start_both();
  const Revision before = pair.etcd;
  pair.holds_rows = true;
  pair.run(5 * LoadedPair::kSilenceMs);
  EXPECT_EQ(pair.etcd.number, before.number);
  pair.processes[0]->is_frozen = true;
  pair.run(LoadedPair::kSilenceMs + 500);
  EXPECT_TRUE(pair.leads(1));
}

TEST(BusyStandby, CopiesAgainIfTheLastBatchIsLost) {
  LoadedPair pair;
  pair.start_both();
  pair.append(0, "g", 10);
  pair.run(200);
  pair.loses_next_batch = true;
  pair.append(0, "g", 10);
  pair.run(3'000);
  EXPECT_NE(pair.etcd.row->standby, 0U);
  pair.expect_recoverable(1, "g");
}

TEST(OwnTries, SurviveCrashesTakeoversAndCopiesDuringCheckpoints) {
  int partial_copy_count = 0, partial_standby_count = 0;
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    SCOPED_TRACE(seed);
    LoadedPair pair(seed);
    pair.start_both();
    std::size_t primary = 0;
    const auto load = [&] {
      for (const char* group : LoadedPair::kGroups)
        for (std::uint64_t count = 1 + pair.prng.below(2); count > 0; --count)
          pair.append(primary, group, pair.prng.chance(1, 8) ? 60 : pair.prng.below(3));
      const bool is_behind = pair.prng.chance(1, 3);
      pair.processes[1 - primary]->runtime.held = is_behind ? std::optional(node::StrandKind::execution) : std::nullopt;
      pair.run(site::kTickMs);
    };
    for (int round = 0; round < 5; ++round) {
      load();
      pair.checkpoint_row_count = 0;
      for (int step = 0; step < 8; ++step) {
        load();
        partial_standby_count += pair.has_partial_checkpoint(1 - primary, "g") ? 1 : 0;
        if (pair.has_partial_checkpoint(1 - primary, "g") || step == 7) pair.expect_recoverable(1 - primary, "g");
      }
      ASSERT_EQ(pair.checkpoint_row_count, 0);
      const std::size_t crashed = pair.prng.below(2);
      pair.crash(crashed);
      pair.run(500);
      pair.warm_start_count = 0;
      for (const char* group : LoadedPair::kGroups) pair.ledger_of(1 - crashed, group);
      ASSERT_EQ(pair.warm_start_count, crashed == primary ? 2 : 0);
      primary = 1 - crashed;
      pair.start(crashed);
      for (int step = 0; pair.etcd.row->standby == 0; ++step) {
        ASSERT_LT(step, 1'000);
        if (step % 8 == 0) load();
        else pair.run(site::kTickMs);
      }
      partial_copy_count += pair.has_partial_checkpoint(primary, "h") ? 1 : 0;
      pair.run(site::kTickMs);
      for (const char* group : LoadedPair::kGroups) pair.expect_recoverable(1 - primary, group);
    }
  }
  EXPECT_GT(partial_copy_count, 3);
  EXPECT_GT(partial_standby_count, 10);
}

// In the first round, the standby also misses the groups' first checkpoints.
TEST(OwnTries, ContinueThroughCatchUps) {
  for (std::uint64_t seed = 0; seed < 4; ++seed) {
    SCOPED_TRACE(seed);
    LoadedPair pair(seed);
    pair.log_bytes = 16U << 20;
    pair.start_both();
    pair.range_count = 0;
    std::size_t primary = 0;
    const auto load = [&](int block_count) {
      for (; block_count > 0; --block_count)
        for (const char* group : LoadedPair::kGroups) pair.append(primary, group, 1 + pair.prng.below(40));
    };
    for (std::uint64_t round = 0; round < 6; ++round) {
      const std::uint64_t fault = (seed % 2 + round) % 3;
      if (fault == 2) primary = 1 - primary;
      if (fault == 0) pair.processes[1 - primary]->is_frozen = true;
      else pair.crash(1 - primary);
      pair.run(1'500);
      ASSERT_EQ(pair.etcd.row->standby, 0U);
      load(6);
      if (fault == 0) pair.processes[1 - primary]->is_frozen = false;
      else pair.start(1 - primary);
      for (int step = 0; pair.etcd.row->standby == 0; ++step) {
        ASSERT_LT(step, 1'000);
        load(step % 4 == 0 ? 1 : 0);
        pair.run(site::kTickMs);
        ASSERT_NE(read_mark(*pair.disks[1 - primary]["g"]).value().state, StoreMark::State::incomplete);
      }
      pair.checkpoint_row_count = 0;
      load(3);
      pair.run(2 * site::kTickMs);
      EXPECT_EQ(pair.checkpoint_row_count, 0);
      for (const char* group : LoadedPair::kGroups) pair.expect_recoverable(1 - primary, group);
    }
    EXPECT_EQ(pair.range_count, 0);
    EXPECT_EQ(pair.warm_start_count, 4);
  }
}

// The primary has acknowledged the missed blocks alone, so the standby may lead only if it has all of them.
TEST(CatchUp, LosesNothingIfThePrimaryDiesAfterAnyMessage) {
  int wait_count = 0;
  for (int count = 0;; ++count) {
    SCOPED_TRACE(count);
    LoadedPair pair;
    pair.log_bytes = 16U << 20;
    pair.start_both();
    pair.crash(1);
    pair.run(1'500);
    for (int block = 0; block < 4; ++block)
      for (const char* group : LoadedPair::kGroups) pair.append(0, group, 20);
    pair.range_count = 0;
    pair.messages_until_cut = count;
    pair.start(1);
    for (int step = 0; pair.messages_until_cut >= 0 && pair.etcd.row->standby == 0; ++step) {
      ASSERT_LT(step, 1'000);
      pair.run(site::kTickMs);
    }
    ASSERT_EQ(pair.range_count, 0);
    const bool has_caught_up = pair.etcd.row->standby != 0;
    pair.messages_until_cut.reset();
    pair.crash(0);
    pair.run(3'000);
    ASSERT_EQ(pair.leads(1), has_caught_up);
    pair.start(0);
    pair.run(5'000);
    ASSERT_NE(pair.etcd.row->standby, 0U);
    for (const char* group : LoadedPair::kGroups)
      for (const std::size_t index : {0U, 1U}) pair.expect_recoverable(index, group);
    if (has_caught_up) break;
    ++wait_count;
  }
  EXPECT_GT(wait_count, 8);
}

TEST(OwnTries, EndTheCopyIfTheStateDoesNotMatchItsRoot) {
  LoadedPair pair;
  pair.log_bytes = 1U << 20;
  pair.start_both();
  pair.append(0, "g", 30);
  pair.run(200);
  const std::uint64_t copy = pair.etcd.row->standby;
  pair.processes[1]->runtime.held = node::StrandKind::execution;
  pair.append(0, "g", 30);
  pair.run(200);
  kv::WriteBatch damage;
  damage.put(key_of(ledger::Tag::trie_changes, 2), Hash());
  ASSERT_TRUE(pair.disks[1]["g"]->write(damage, false));
  pair.processes[1]->runtime.held.reset();
  pair.run(3'000);
  EXPECT_NE(pair.etcd.row->standby, copy);
  pair.expect_recoverable(1, "g");
}

}  // namespace
}  // namespace hanse::failover
