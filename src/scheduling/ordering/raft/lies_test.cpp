// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Raft promises no agreement among sealers that lie. But no message of theirs may stop a process or fill its memory.
#include <gtest/gtest.h>

#include <limits>

#include "base/prng.hpp"
#include "scheduling/ordering/raft/raft.hpp"

namespace hanse::ordering::raft {
namespace {

NodeId liar_id(std::uint64_t index) { return NodeId{{static_cast<std::uint8_t>(index + 1)}}; }

class AmongLiars {
 public:
  explicit AmongLiars(std::uint64_t seed) : prng_(seed), raft_(first_start(), Limits{}) {}
  const Raft& raft() const { return raft_; }

  void step() {
    Effects effects;
    if (prng_.chance(1, 5)) raft_.on_tick(now_ += 100, {}, 0, false, effects);
    else if (raft_.may_propose() && prng_.chance(1, 3)) raft_.propose({1}, effects);
    else raft_.on_vote(liar_id(prng_.between(1, 3)), lie(), {}, effects);
    std::ranges::move(effects, std::back_inserter(open_));
    while (!open_.empty() && prng_.chance(3, 4)) {
      std::swap(open_[prng_.below(open_.size())], open_.back());
      const Effect effect = std::move(open_.back());
      open_.pop_back();
      answer(effect);
    }
  }

 private:
  static Start first_start() {
    Start start{.config = {.sealers = {{liar_id(0)}, {liar_id(1)}, {liar_id(2)}}}, .self = liar_id(0)};
    choose_consensus(start.config.features, ConsensusKind::raft);
    return start;
  }
  static Hash hash_for(const Proposal& one) { return proposal_hash(Suite::standard, "chain0", "group0", one.head); }

  void answer(const Effect& effect) {
    if (const auto* one = std::get_if<Consider>(&effect)) raft_.on_considered(hash_for(one->proposal), open_);
    if (const auto* one = std::get_if<SendVote>(&effect)) raft_.on_vote(liar_id(0), one->message, {}, open_);
    if (const auto* one = std::get_if<Execute>(&effect)) {
      last_ = one->proposal;
      raft_.on_executed({.proposal = hash_for(last_)}, open_);
    }
    if (const auto* one = std::get_if<Decide>(&effect)) {
      EXPECT_EQ(one->proposal.head.number, one->certificate.number);
    }
  }

  template <class Number>
  Number near(Number value) {
    if (prng_.chance(1, 100)) return std::numeric_limits<Number>::max();
    return prng_.chance(5, 6) ? value : static_cast<Number>(static_cast<std::uint64_t>(value) + prng_.below(4) - 2);
  }

  Message lie() {
    const Term term = near(raft_.view());
    const BlockNumber decided = raft_.decided().number;
    const Hash parent = prng_.chance(1, 2) ? raft_.decided().proposal : hash_for(last_);
    const Proposal entry{{0, near(decided + static_cast<BlockNumber>(prng_.between(1, 2))), parent, near(now_),
                          near(1u), near(term), payload_hash_of(Suite::standard, {})}};
    const Commit commit{0, term, near(last_.head.number), hash_for(last_), {}};
    const Message lies[] = {commit,
                            commit,
                            AppendEntry{0, term, near(decided), entry},
                            AppendEntry{0, term, near(decided), last_},
                            VoteRequest{0, term, prng_.chance(1, 2), {near(term), near(decided)}},
                            VoteReply{0, term, prng_.chance(1, 2), true},
                            AppendReply{0, term, near(decided), true, near(term)},
                            pbft::PrePrepare{term, entry}};
    return lies[prng_.below(std::size(lies))];
  }

  Prng prng_;
  Raft raft_;
  Effects open_;
  Proposal last_;  // that was executed
  TimeMs now_ = 1'000;
};

TEST(Raft, StaysBoundedAmongLiarsAndNamesOne) {
  BlockNumber decided = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    AmongLiars run(seed);
    for (int step = 0; step < 1'000; ++step) run.step();
    EXPECT_LT(run.raft().kept(), (4 + 3 * CommitVotes::kViewsMax) * 2 * Limits{}.window_max) << seed;
    EXPECT_FALSE(run.raft().misconduct().empty()) << seed;
    decided += run.raft().decided().number;
  }
  EXPECT_GT(decided, 300) << "the lies were too crude to get anywhere";
}

}  // namespace
}  // namespace hanse::ordering::raft
