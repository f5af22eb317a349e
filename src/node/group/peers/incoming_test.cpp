// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/peers/incoming.hpp"

#include <gtest/gtest.h>

#include <thread>

#include "node/runtime/threads.hpp"

namespace hanse::node {
namespace {

TEST(Incoming, TakesNothingWhileTheCoreHasMuchToRead) {
  constexpr std::size_t kMost = 3u << 20;
  Threads threads;
  Counter dropped;
  std::atomic<std::size_t> unread{0};
  std::atomic<int> arrived{0};
  const auto nothing = [](const auto&...) { FAIL(); };
  Incoming incoming(
      {},
      {[&] { return unread > kMost; }, [] { return Settled(); }, [&](std::size_t bytes) { unread += bytes; },
       [&](const auto&) { ++arrived; }, nothing, nothing, nothing},
      threads, dropped, Log());
  const Bytes message = encode_peer(group::ProposalReply{{{}, Bytes(2u << 20)}});
  for (int i = 0; i < 10; ++i) incoming.push(NodeId{{1}}, message);
  for (int seen = 0; seen < 10; unread = 0) {
    while (unread <= kMost && arrived < 10) std::this_thread::yield();
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
    EXPECT_LE(arrived - seen, 3);
    seen = arrived;
  }
  EXPECT_EQ(dropped.value(), 0u);
}

// Nobody signed these votes. Those of decided numbers only tell that their sender is behind, and a Prepare after the
// quorum nothing at all; every other one has to be signed.
TEST(Incoming, ChecksTheSignaturesThatMatter) {
  Threads threads;
  Counter dropped;
  std::mutex mutex;
  std::vector<BlockNumber> told;
  std::atomic<std::size_t> taken{0};
  const auto nothing = [](const auto&...) { FAIL(); };
  const auto to_core = [&](const group::Event& event) {
    const std::lock_guard lock(mutex);
    const auto& message = std::get<group::VoteReceived>(event).message;
    if (const auto* vote = std::get_if<pbft::Prepare>(&message)) told.push_back(vote->number);
    else told.push_back(100 + std::get<ordering::Commit>(message).number);
  };
  Incoming incoming({},
                    {[] { return false; }, [] { return Settled{.epoch = 1, .view = 2, .decided = 5, .prepared = 7}; },
                     [&](std::size_t bytes) { taken += bytes; }, to_core, nothing, nothing, nothing},
                    threads, dropped, Log());
  std::size_t sent = 0;
  const auto send = [&](const ordering::Message& vote) {
    const Bytes bytes = encode_vote(vote, Bytes(64));
    sent += bytes.size();
    incoming.push(NodeId{{1}}, bytes);
  };
  for (const BlockNumber number : {5, 7, 8}) {
    send(pbft::Prepare{.epoch = 1, .view = 2, .number = number, .proposal = {}});
    send(ordering::Commit{.epoch = 1, .view = 2, .number = number, .proposal = {}, .header = {}});
  }
  send(pbft::Prepare{.epoch = 1, .view = 3, .number = 7, .proposal = {}});
  send(pbft::Prepare{.epoch = 2, .view = 2, .number = 7, .proposal = {}});
  while (taken < sent || dropped.value() < 5) std::this_thread::yield();
  const std::lock_guard lock(mutex);
  EXPECT_EQ(told, (std::vector<BlockNumber>{5, 105}));
  EXPECT_EQ(dropped.value(), 5u);  // Commits for 7 and 8, Prepares for 8, of view 3 and of epoch 2
}

}  // namespace
}  // namespace hanse::node
