// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/pair.hpp"

#include <gtest/gtest.h>

#include "access/port/test_link.hpp"
#include "node/failover/replicator.hpp"
#include "node/failover/settings_link.hpp"
#include "node/failover/test_runtime.hpp"
#include "storage/kv/write_claim.hpp"

namespace hanse::failover {
namespace {

class LonePrimary : public testing::Test {
 protected:
  LonePrimary() {
    const Stores stores{{"group0", kv::open_memory()}};
    const Etcd etcd = std::bind_front(&LonePrimary::exchange, this);
    pair_ = Pair::open({.name = "node0", .founds = true}, stores, etcd, runtime_, metrics_, Log()).value();
    runtime_.run_for(1'000);
  }
  void exchange(std::optional<Revision> swap, port::OneReply<Revision> reply) {
    if (swap && is_full_) {
      reply(fail(Code::refused, "out of space"));
      return;
    }
    if (swap && swap->number == revision_.number) revision_ = {revision_.number + 1, swap->row};
    reply(revision_);
  }
  std::string etcd_problem() const {
    const auto problems = pair_->problems();
    const auto found = std::ranges::find(problems, port::Severity::error, &port::Problem::severity);
    return found == problems.end() ? "" : found->text;
  }

  bool is_full_ = false;
  Revision revision_;
  SteppedRuntime runtime_;
  Registry metrics_;
  std::unique_ptr<Pair> pair_;
};

TEST_F(LonePrimary, ReportsAFullEtcdUntilItAcceptsWritesAgain) {
  is_full_ = true;
  runtime_.run_for(6'000);
  for (int i = 0; i < 100; ++i) {
    runtime_.run_for(100);
    ASSERT_EQ(etcd_problem(), "etcd rejects writes: out of space");
  }
  EXPECT_EQ(pair_->role(), Pair::Role::primary);
  is_full_ = false;
  runtime_.run_for(6'000);
  EXPECT_EQ(etcd_problem(), "");
}

TEST_F(LonePrimary, ProbesDoNotChangeTheKey) {
  runtime_.run_for(20'000);
  EXPECT_EQ(revision_.number, 1);
}

TEST_F(LonePrimary, RecordsItsProgressInEtcdEveryTenMinutes) {
  kv::WriteBatch batch;
  batch.put(Bytes{1}, Bytes{1});
  ASSERT_TRUE(pair_->store("group0")->write(batch, true));
  runtime_.run_for(500'000);
  EXPECT_EQ(revision_.number, 1);
  runtime_.run_for(1'000'000);
  EXPECT_EQ(revision_.number, 2);
  EXPECT_EQ(revision_.row->progress.confirmed.size(), 1u);
}

TEST_F(LonePrimary, OffersFlowOnlyTowardsTheProcessThatDialed) {
  SettingsLink accepting, dialing;
  accepting.publish({.is_primary = true});
  port::TestLink link;
  const auto accepted = accepting.join(link.node.channel, false, pair_->join(link.node.channel, false));
  const auto dialed = dialing.join(link.service.channel, true, pair_->join(link.service.channel, true));
  link.node.serve = std::bind_front(&site::Endpoint::serve, accepted.get());
  link.service.serve = std::bind_front(&site::Endpoint::serve, dialed.get());
  ReplicationWire::notify(*link.service.channel, SettingsOffer());
  link.pass_all();
  EXPECT_EQ(accepting.take_received(), std::nullopt);
  EXPECT_EQ(dialing.take_received(), SettingsOffer{.is_primary = true});
  accepting.publish({.is_primary = true});
  link.pass_all();
  EXPECT_EQ(dialing.take_received(), std::nullopt);
  accepting.publish({.revocation_lists = {"list"}});
  link.pass_all();
  EXPECT_EQ(dialing.take_received(), SettingsOffer{.revocation_lists = {"list"}});
}

Stores copy_of(const Stores& stores) {
  Stores copies;
  for (const auto& [name, store] : stores) {
    kv::WriteBatch rows;
    EXPECT_TRUE(store->snapshot()->scan({}, Bytes{0xff, 0xff}, [&](BytesView key, BytesView value) {
      rows.put(key, value);
      return true;
    }));
    copies[name] = kv::open_memory();
    EXPECT_TRUE(copies[name]->write(rows, true));
  }
  return copies;
}

// Two processes, each with two groups and a channel. The parameter names the database that the tests write to.
class Rollback : public testing::TestWithParam<std::string> {
 protected:
  static constexpr const char* kChannel = "peer/c";
  struct Process {
    SteppedRuntime runtime;
    Registry metrics;
    std::unique_ptr<Pair> pair;
  };
  struct Link {
    std::unique_ptr<site::Endpoint> accepted, dialed;
    port::TestLink frames;
  };

  Rollback() {
    for (Stores& disk : disks_)
      for (const char* name : {"g", "h", kChannel}) disk[name] = kv::open_memory();
    start(0);
    start(1);
    run();
    write(0);
  }

  void start(std::size_t index, std::optional<std::uint64_t> promoted_over = {}) {
    Stores groups = disks_[index];
    const SharedStore channel = groups.extract(kChannel).mapped();
    PairConfig config{.name = fmt::format("process{}", index),
                      .founds = index == 0,
                      .promoted_over = promoted_over,
                      .seed = ++starts_,
                      .inquiry_ms = 800,
                      .log_bytes = 10'000};
    config.attachments = {[] { return std::vector<std::string>{kChannel}; },
                          [this, channel, index](const std::string& name) -> Result<SharedStore> {
                            return name == kChannel ? channel : joined_[index];
                          },
                          {}};
    config.set_aside = [this](const std::string& name, const kv::KvStore& store, Loss loss) {
      set_aside_.emplace_back(name, loss, store.get(Bytes{written_}).value().has_value());
      return Result<void>();
    };
    const Etcd etcd = [this](std::optional<Revision> swap, port::OneReply<Revision> reply) {
      if (swap && swap->number == etcd_.number) etcd_ = {etcd_.number + 1, swap->row};
      reply(etcd_);
    };
    Process& process = processes_[index].emplace();
    process.pair = Pair::open(std::move(config), groups, etcd, process.runtime, process.metrics, Log()).value();
    for (std::size_t dialer = 0; dialer < 2 && processes_[1 - index]; ++dialer) {
      Link& link = links_[dialer].emplace();
      link.accepted = pair(1 - dialer).join(link.frames.node.channel, false);
      link.dialed = pair(dialer).join(link.frames.service.channel, true);
      link.frames.node.serve = std::bind_front(&site::Endpoint::serve, link.accepted.get());
      link.frames.service.serve = std::bind_front(&site::Endpoint::serve, link.dialed.get());
    }
  }
  void crash(std::initializer_list<std::size_t> indices) {
    for (auto& link : links_) link.reset();
    for (const std::size_t index : indices) processes_[index].reset();
  }
  void run() {
    for (int step = 0; step < 60; ++step) {
      for (auto& process : processes_)
        if (process) process->runtime.run_for(50);
      for (auto& link : links_)
        if (link) link->frames.pass_all();
    }
  }
  void write(std::size_t index) {
    ASSERT_TRUE(leads(index));
    kv::WriteBatch batch;
    batch.put(Bytes{++written_}, Bytes{1});
    const auto store = GetParam() == kChannel ? pair(index).attach(kChannel).value() : pair(index).store(GetParam());
    ASSERT_TRUE(store->write(batch, true));
    run();
  }
  // Leaves both processes down, and the primary's disk without the last write.
  void roll_back_primary() {
    const Stores snapshot = copy_of(disks_[0]);
    write(0);
    told_ = pair(0).progress();
    crash({0, 1});
    disks_[0] = snapshot;
  }
  Pair& pair(std::size_t index) { return *processes_[index]->pair; }
  bool leads(std::size_t index) { return pair(index).role() == Pair::Role::primary; }
  bool has_last_write(std::size_t index) { return disks_[index][GetParam()]->get(Bytes{written_}).value().has_value(); }
  bool is_stale_by(std::size_t index, const std::string& witness) {
    const auto problems = pair(index).problems();
    return !leads(index) && std::ranges::any_of(problems, [&](const port::Problem& problem) {
      return problem.text.contains(witness + " has seen newer data") && problem.text.contains(GetParam() + " lacks");
    });
  }

  std::uint64_t full_copies(std::size_t index) {
    return processes_[index]->metrics.counter("hanse_standby_full_copies_total", "").value();
  }

  std::array<Stores, 2> disks_;
  std::array<SharedStore, 2> joined_{kv::open_memory(), kv::open_memory()};  // A channel that a test joins.
  Revision etcd_;
  std::uint64_t starts_ = 0;
  std::uint8_t written_ = 0;
  Bytes told_;                                                  // What a service remembers.
  std::vector<std::tuple<std::string, Loss, bool>> set_aside_;  // The flag says that the copy has the last write.
  std::array<std::optional<Process>, 2> processes_;
  std::array<std::optional<Link>, 2> links_;
};
INSTANTIATE_TEST_SUITE_P(Databases, Rollback, testing::Values("h", "peer/c"));

TEST_P(Rollback, RestartsAndTakeoversAreNotMistakenForIt) {
  for (std::size_t primary : {0U, 1U, 0U}) {
    crash({0, 1});
    start(0);
    start(1);
    run();
    write(primary);
    crash({primary});
    run();
    start(primary);
    run();
    write(1 - primary);
    EXPECT_TRUE(has_last_write(primary));
    EXPECT_EQ(full_copies(1 - primary), 0U);
  }
  EXPECT_TRUE(set_aside_.empty());
}

TEST_P(Rollback, AStandbyFollowsAgain) {
  const Stores snapshot = copy_of(disks_[1]);
  write(0);
  crash({0, 1});
  disks_[1] = snapshot;
  start(0);
  start(1);
  run();
  EXPECT_TRUE(leads(0));
  EXPECT_TRUE(has_last_write(1));
}

TEST_P(Rollback, AStandbyCatchesUpOnlyWhileTheLogReachesBack) {
  for (const auto& [missed_count, copy_count] : {std::pair(5, 1U), std::pair(100, 2U)}) {
    crash({1});
    for (int count = 0; count < missed_count; ++count) write(0);
    start(1);
    run();
    EXPECT_NE(etcd_.row->standby, 0U);
    EXPECT_TRUE(has_last_write(1));
    EXPECT_EQ(full_copies(0), copy_count);
  }
}

TEST_P(Rollback, APrimaryThatStopsInOrderKeepsWhatItsStandbyLacks) {
  for (const bool is_orderly : {true, false}) {
    crash({1});
    write(0);
    pair(0).stop();
    if (is_orderly) ASSERT_TRUE(pair(0).save_log());
    crash({0});
    start(0);
    start(1);
    run();
    EXPECT_TRUE(has_last_write(1));
    EXPECT_EQ(full_copies(0), is_orderly ? 0U : 1U);
  }
}

TEST_P(Rollback, AFormerPrimaryGetsBackTheBatchesThatItsDiskLost) {
  const Stores synced = copy_of(disks_[0]);
  write(0);
  crash({0});
  disks_[0] = synced;
  run();
  start(0);
  run();
  EXPECT_TRUE(has_last_write(0));
  EXPECT_EQ(full_copies(1), 0U);
}

TEST_P(Rollback, AFormerPrimaryWithABatchOfItsOwnIsCopied) {
  kv::WriteBatch batch;
  batch.put(Bytes{0xf0}, Bytes{1});
  const auto store = GetParam() == kChannel ? pair(0).attach(kChannel).value() : pair(0).store(GetParam());
  ASSERT_TRUE(store->write(batch, true));
  crash({0});
  run();
  write(1);
  start(0);
  run();
  EXPECT_FALSE(disks_[0][GetParam()]->get(Bytes{0xf0}).value());
  EXPECT_EQ(full_copies(1), 1U);
}

TEST_P(Rollback, AChangeToAStoppedDatabaseLeadsToAFullCopy) {
  for (const std::uint8_t changed : {std::uint8_t{0}, std::uint8_t{1}}) {
    crash({0, 1});
    kv::KvStore& store = *disks_[changed][GetParam()];
    kv::WriteBatch batch;
    batch.put(Bytes{0xf0, changed}, Bytes{1});
    ASSERT_TRUE(kv::WriteClaim().check(store, batch));
    ASSERT_TRUE(store.write(batch, true));
    start(0);
    start(1);
    run();
    write(0);
    EXPECT_EQ(disks_[1][GetParam()]->get(Bytes{0xf0, changed}).value().has_value(), changed == 0);
    EXPECT_EQ(full_copies(0), 1U);
  }
}

TEST_P(Rollback, ANewDatabaseNeedsAFullCopyOnlyIfItStartsWithEntries) {
  const bool starts_empty = GetParam() == kChannel;
  kv::WriteBatch before, after;
  if (!starts_empty) before.put(Bytes{1}, Bytes{1});
  after.put(Bytes{2}, Bytes{2});
  ASSERT_TRUE(joined_[0]->write(before, true));
  ASSERT_TRUE(pair(0).attach("peer/joined").value()->write(after, true));
  run();
  EXPECT_NE(etcd_.row->standby, 0U);
  EXPECT_EQ(joined_[1]->get(Bytes{1}).value().has_value(), !starts_empty);
  EXPECT_TRUE(joined_[1]->get(Bytes{2}).value());
  EXPECT_EQ(full_copies(0), starts_empty ? 1U : 2U);
}

TEST_P(Rollback, APrimaryWaitsUntilItsStandbyIsPromoted) {
  roll_back_primary();
  start(0);
  start(1);
  run();
  EXPECT_TRUE(is_stale_by(0, "process1"));
  EXPECT_EQ(etcd_.row->term, 1u);
  crash({0, 1});
  start(1, etcd_.row->life);
  start(0);
  run();
  EXPECT_TRUE(leads(1));
  EXPECT_TRUE(has_last_write(0));
  crash({1});
  run();
  EXPECT_TRUE(leads(0));
}

TEST_P(Rollback, APrimaryResignsWhenItsStandbyReturnsLater) {
  roll_back_primary();
  start(0);
  run();
  const std::uint8_t lost = written_;
  write(0);
  write(0);
  written_ = lost;
  start(1);
  run();
  EXPECT_EQ(pair(0).role(), Pair::Role::resigned);
  EXPECT_TRUE(has_last_write(1));
  crash({0, 1});
  start(0);
  run();
  EXPECT_TRUE(is_stale_by(0, "process1")) << "although no witness is running now";
}

TEST_P(Rollback, AServiceIsAWitnessAgainstBothProcesses) {
  const Stores standby = copy_of(disks_[1]);
  roll_back_primary();
  disks_[1] = standby;
  start(0);
  start(1);
  processes_[0]->runtime.run_for(500);
  EXPECT_FALSE(pair(0).check_progress("rpc0", told_));
  run();
  EXPECT_TRUE(is_stale_by(0, "rpc0"));
  EXPECT_EQ(etcd_.row->term, 1u);
}

TEST_P(Rollback, EtcdIsAWitnessOfAPrimaryThatStoppedInOrder) {
  crash({1});
  run();
  const Stores snapshot = copy_of(disks_[0]);
  write(0);
  pair(0).record_progress();
  run();
  EXPECT_FALSE(pair(0).is_recording_progress());
  crash({0});
  disks_[0] = snapshot;
  start(0);
  run();
  EXPECT_TRUE(is_stale_by(0, "etcd"));
}

TEST_P(Rollback, ARestoredEtcdDoesNotMakeTheFormerPrimaryLead) {
  const Revision backup = etcd_;
  crash({0});
  run();
  write(1);
  crash({1});
  etcd_ = backup;
  start(0);
  start(1);
  run();
  EXPECT_TRUE(is_stale_by(0, "process1"));
  EXPECT_EQ(etcd_.number, backup.number);
}

TEST_P(Rollback, AnOperatorCanAcceptTheOlderCopyAndTheNewerOneIsSetAside) {
  roll_back_primary();
  start(0, etcd_.row->life);
  start(1);
  run();
  EXPECT_TRUE(pair(0).check_progress("rpc0", told_));
  run();
  EXPECT_TRUE(leads(0));
  EXPECT_FALSE(has_last_write(1));
  EXPECT_EQ(set_aside_, (decltype(set_aside_){{GetParam(), Loss::confirmed, true}}));
}

}  // namespace
}  // namespace hanse::failover
