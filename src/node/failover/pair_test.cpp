// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/pair.hpp"

#include <gtest/gtest.h>

#include "access/port/test_link.hpp"
#include "node/failover/settings_link.hpp"

namespace hanse::failover {
namespace {

// Runs one strand under a virtual clock.
class SteppedRuntime final : public node::Runtime {
 public:
  void run_for(TimeMs duration_ms) {
    for (const TimeMs end_ms = now_ms_ + duration_ms; now_ms_ < end_ms; now_ms_ += 50) turn_();
  }

  std::unique_ptr<node::Strand> strand(node::StrandKind, node::Turn turn) override {
    turn_ = std::move(turn);
    return std::make_unique<IdleStrand>();
  }
  std::unique_ptr<node::Jobs> jobs() override { return nullptr; }
  WorkerLimits worker_limits() const override { return {}; }
  TimeMs steady_ms() const override { return now_ms_; }
  TimeMs wall_ms() const override { return now_ms_; }

 private:
  struct IdleStrand final : node::Strand {
    void wake() override {}
    void stop() override {}
  };
  void spread(std::size_t, const std::function<void(std::size_t)>&) override {}

  node::Turn turn_;
  TimeMs now_ms_ = 1'000'000;
};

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

}  // namespace
}  // namespace hanse::failover
