// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/writer.hpp"

#include <gtest/gtest.h>

#include <future>
#include <mutex>

#include "node/runtime/threads.hpp"

namespace hanse::node {
namespace {

Genesis genesis_of() {
  Genesis genesis;
  SecretKey secret;
  secret.bytes[31] = 1;
  genesis.config.sealers.push_back({KeyPair::from_secret(Suite::standard, secret)->public_key, 1});
  return genesis;
}

// What happened, on whichever thread.
class Events {
 public:
  void add(std::string one) {
    const std::lock_guard lock(mutex_);
    all_.push_back(std::move(one));
  }
  std::vector<std::string> all() const {
    const std::lock_guard lock(mutex_);
    return all_;
  }
  void clear() { all_.clear(); }

 private:
  mutable std::mutex mutex_;
  std::vector<std::string> all_;
};

// A disk that refuses writes until it is repaired, and remembers what was asked of it.
class TroubledStore final : public kv::KvStore {
 public:
  explicit TroubledStore(Events& events) : below_(kv::open_memory()), events_(events) {}
  Result<void> write(const kv::WriteBatch& batch, bool sync) override {
    if (full) return fail(Code::io, "no space left: free some disk space");
    syncs_begun += sync;
    while (sync && writes < sync_waits_for) std::this_thread::yield();
    events_.add(sync ? "sync" : "write");
    writes += !sync;
    return below_->write(batch, sync);
  }
  Result<std::optional<Bytes>> get(BytesView key) const override { return below_->get(key); }
  std::unique_ptr<kv::Snapshot> snapshot() const override {
    std::this_thread::sleep_for(std::chrono::milliseconds(snapshot_takes_ms));
    return below_->snapshot();
  }

  std::atomic<bool> full{false};
  std::atomic<int> snapshot_takes_ms{0};
  std::atomic<int> writes{0}, syncs_begun{0}, sync_waits_for{0};

 private:
  std::unique_ptr<kv::KvStore> below_;
  Events& events_;
};

struct Fixture {
  Fixture() {
    auto owned = std::make_unique<TroubledStore>(events);
    store = owned.get();
    ledger = std::move(*ledger::Ledger::open(std::move(owned), genesis_of()));
    events.clear();
    store->writes = store->syncs_begun = 0;
  }
  ~Fixture() { writer.reset(); }

  void start(std::uint64_t last_ticket, BlockNumber last_block = 0) {
    writer = std::make_unique<Writer>(
        *ledger, threads,
        WriterCallbacks{[this](std::span<const ExecutedPtr> blocks) {
                          events.add(fmt::format("published {}, view at {}", blocks.back()->block.header.number,
                                                 ledger->view()->head().number));
                        },
                        [this, last_ticket, last_block](std::uint64_t ticket, BlockNumber appended) {
                          if (ledger->view()->head().number < appended) told_too_early = true;
                          events.add(fmt::format("durable {} appended {}", ticket, appended));
                          if (ticket == last_ticket && appended == last_block) done.set_value();
                        },
                        [this](const std::optional<Error>& error) {
                          if (error) failed.set_value(error->text);
                        }},
        Log());
  }

  Events events;
  std::atomic<bool> told_too_early{false};
  TroubledStore* store = nullptr;
  std::unique_ptr<ledger::Ledger> ledger;
  std::promise<void> done;
  std::promise<std::string> failed;
  Threads threads;
  std::unique_ptr<Writer> writer;
};

WriteRecord record(std::uint64_t ticket) { return {ticket, {ticket, 1, Bytes{1}}, {}, {}}; }
WriteBlock block(BlockNumber number, std::uint64_t ticket = 0) {
  auto executed = std::make_shared<ExecutedProposal>();
  executed->block.header.number = executed->proposal.head.number = number;
  executed->block.diff = std::make_shared<const state::StateDiff>();
  executed->config = std::make_shared<const GroupConfig>();
  return {ticket, std::move(executed), {}};
}

TEST(Writer, ARecordIsDurableAfterItsSync) {
  Fixture fixture;
  fixture.start(1);
  fixture.writer->write(record(1));
  fixture.done.get_future().wait();
  EXPECT_EQ(fixture.events.all(), (std::vector<std::string>{"write", "sync", "durable 1 appended 0"}));
}

TEST(Writer, ABlockIsVisibleBeforeItsSyncAndReportedAfterIt) {
  Fixture fixture;
  fixture.start(0, 1);
  fixture.writer->write(block(1));
  fixture.done.get_future().wait();
  EXPECT_EQ(fixture.events.all(),
            (std::vector<std::string>{"write", "published 1, view at 1", "sync", "durable 0 appended 1"}));
}

TEST(Writer, WhatWaitsDuringATroubleIsOneBatchAfterIt) {
  Fixture fixture;
  fixture.store->full = true;
  fixture.start(4, 2);
  fixture.writer->write(record(1));
  const std::string reason = fixture.failed.get_future().get();
  EXPECT_NE(reason.find("free some disk space"), std::string::npos);
  fixture.writer->write(record(2));
  fixture.writer->write(block(1));
  fixture.writer->write(record(3));
  fixture.writer->write(block(2, 4));
  EXPECT_EQ(fixture.ledger->view()->head().number, 0);
  fixture.store->full = false;
  fixture.done.get_future().wait();
  std::vector<std::string> events = fixture.events.all();
  std::erase_if(events, [](const auto& one) {
    return one == "sync" || one == "durable 1 appended 0";
  });  // before it, or together
  EXPECT_EQ(events, (std::vector<std::string>{"write", "write", "published 2, view at 2", "durable 4 appended 2"}));
}

TEST(Writer, WritesOnWhileALargeBatchIsSynced) {
  Fixture fixture;
  fixture.store->sync_waits_for = 2;
  fixture.start(2);
  fixture.writer->write({WriteRecord{1, {1, 1, Bytes(20'000)}, {}, {}}});
  while (fixture.store->syncs_begun < 1) std::this_thread::yield();
  fixture.writer->write(record(2));
  fixture.done.get_future().wait();
  EXPECT_EQ(fixture.events.all(), (std::vector<std::string>{"write", "write", "sync", "durable 1 appended 0", "sync",
                                                            "durable 2 appended 0"}));
}

// The next sync is due before the block is shown, which takes a while.
TEST(Writer, ABlockCanBeSeenBeforeItIsDurable) {
  Fixture fixture;
  fixture.store->sync_waits_for = 3;
  fixture.store->snapshot_takes_ms = 50;
  fixture.start(2, 1);
  const auto large = [](std::uint64_t ticket) { return WriteRecord{ticket, {ticket, 1, Bytes(20'000)}, {}, {}}; };
  fixture.writer->write(large(1));
  while (fixture.store->syncs_begun < 1) std::this_thread::yield();
  fixture.writer->write(large(2));
  while (fixture.store->writes < 2) std::this_thread::yield();
  fixture.writer->write(block(1, 2));
  fixture.done.get_future().wait();
  EXPECT_FALSE(fixture.told_too_early);
}

TEST(Writer, WritesWhatWaitsBeforeItGoes) {
  Fixture fixture;
  fixture.start(9);
  for (std::uint64_t ticket = 1; ticket <= 5; ++ticket) fixture.writer->write(record(ticket));
  fixture.writer.reset();
  EXPECT_EQ(fixture.events.all().back(), "durable 5 appended 0");
}

}  // namespace
}  // namespace hanse::node
