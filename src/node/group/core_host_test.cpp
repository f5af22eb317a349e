// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/core_host.hpp"

#include <gtest/gtest.h>

namespace hanse::node {
namespace {

// Records what reaches the disk, the network and the core, in order.
class RecordingHost final : public CoreHost {
 public:
  RecordingHost() : CoreHost(Log()) {}

  // Both return the actions since the previous call.
  std::string run(group::Effects effects) {
    carry_out(effects);
    return std::exchange(actions_, {});
  }
  std::string sync(Ticket ticket) {
    on_durable(ticket);
    return std::exchange(actions_, {});
  }

  bool fails_on_write = false;

 private:
  void sign_and_send(group::SendVote& vote, Ticket after) override { send_vote({}, std::move(vote), {}, after); }
  Bytes serialize_vote(const ordering::Message&, const Bytes&) const override { return {}; }
  void transmit(Outgoing outgoing) override { actions_ += outgoing.is_vote ? "vote;" : "message;"; }
  void queue_own_vote(group::VoteReceived) override { actions_ += "own vote;"; }
  void on_send_dropped() override { actions_ += "dropped;"; }
  void write_record(group::Persist&, Ticket ticket) override { actions_ += fmt::format("record {};", ticket); }
  void write_block(group::Append&, Ticket ticket) override { actions_ += fmt::format("block {};", ticket); }
  bool has_failed() const override { return fails_on_write && last_ticket() > 0; }
  void on(group::SendPeer& effect) override { send(effect.to, {}); }
  void on(const group::Gossip&) override { actions_ += "gossip;"; }
  void on(group::Verify&) override {}
  void on(const group::ServeBlocks&) override {}
  void on(const group::Execute&) override {}
  void on(const group::Discard&) override {}
  void on(const group::DropBodies&) override {}
  void on(const group::Verdict&) override {}
  void on(const group::Accepted&) override {}
  void on(const group::Decided&) override {}

  std::string actions_;
};

group::Persist persist_promise() { return {0, ordering::Record(std::in_place_type<ordering::pbft::VoteBound>)}; }
group::Persist persist_prepared() { return {0, ordering::Record(std::in_place_type<ordering::pbft::PreparedRecord>)}; }
group::SendVote vote_after_promise() { return {.to = NodeId(), .needs_promise_alone = true}; }

TEST(CoreHost, HoldsOnlyTheMessagesThatFollowAWrite) {
  RecordingHost host;
  EXPECT_EQ(host.run({group::SendPeer{}, persist_prepared(), group::SendPeer{}, group::Gossip{}}),
            "message;record 1;gossip;");
  EXPECT_EQ(host.sync(1), "message;");
}

TEST(CoreHost, CountsItsOwnVoteOnlyWhenAllEarlierRecordsAreDurable) {
  RecordingHost host;
  EXPECT_EQ(host.run({persist_promise(), persist_prepared(), group::SendVote{}}), "record 1;record 2;");
  EXPECT_EQ(host.sync(1), "");
  EXPECT_EQ(host.sync(2), "own vote;vote;");
}

TEST(CoreHost, AVoteCoveredByAPromiseDoesNotWaitForLaterRecords) {
  RecordingHost host;
  EXPECT_EQ(host.run({persist_promise(), persist_prepared(), vote_after_promise()}), "record 1;record 2;");
  EXPECT_EQ(host.sync(1), "vote;");
}

TEST(CoreHost, ABlockHoldsMessagesOnlyIfItIsABarrier) {
  RecordingHost host;
  EXPECT_EQ(host.run({group::Append{}, group::SendPeer{}}), "block 0;message;");
  EXPECT_EQ(host.run({group::Append{.barrier = true}, group::SendPeer{}}), "block 1;");
  EXPECT_EQ(host.sync(1), "message;");
}

TEST(CoreHost, AWriteBarrierHoldsEveryKindOfMessage) {
  RecordingHost host;
  host.add_write_barrier();
  EXPECT_EQ(host.run({vote_after_promise(), group::SendPeer{}}), "");
  EXPECT_EQ(host.sync(1), "vote;message;");
}

TEST(CoreHost, SkipsTheEffectsAfterAFailedWrite) {
  RecordingHost host;
  host.fails_on_write = true;
  EXPECT_EQ(host.run({persist_prepared(), group::Gossip{}, group::Append{}}), "record 1;");
}

TEST(CoreHost, ReportsAMessageThatItCannotHold) {
  RecordingHost host;
  host.add_write_barrier();
  EXPECT_EQ(host.run(group::Effects(HeldSends<int>::kHeldMax + 1, group::SendPeer{})), "dropped;");
}

}  // namespace
}  // namespace hanse::node
