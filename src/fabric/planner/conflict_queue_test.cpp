// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/planner/conflict_queue.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <functional>
#include <random>

namespace hanse::fabric {
namespace {

using Ms = ConflictQueue::Ms;
using Ids = std::vector<std::string>;

Footprint update_of(const std::string& key) { return {{key}, {key}, {}}; }

TEST(ConflictQueue, ConflictsAreBetweenAReadAndAWrite) {
  const Footprint read{{"b"}, {}, {}}, write{{}, {"b"}, {}}, range{{}, {}, {{"a", "c"}}}, before{{}, {}, {{"a", "b"}}};
  const std::tuple<Footprint, Footprint, bool> cases[] = {
      {write, read, true},    {read, write, true},
      {write, range, true},   {range, write, true},
      {read, read, false},    {write, write, false},
      {before, write, false}, {write, before, false},
      {range, range, false},  {update_of("a"), update_of("b"), false}};
  for (const auto& [first, second, conflicts] : cases) {
    ConflictQueue queue;
    ASSERT_FALSE(queue.admit({"1", 0, 1}, first, 0));
    EXPECT_EQ(queue.admit({"2", 0, 2}, second, 0), conflicts ? std::optional<std::string>("b") : std::nullopt);
  }
}

TEST(ConflictQueue, AProposalDoesNotWaitForItself) {
  ConflictQueue queue;
  for (const std::uint64_t ticket : {1, 2}) {
    EXPECT_FALSE(queue.admit({"1", 0, ticket}, update_of("a"), 0));
    EXPECT_FALSE(queue.confirm("1", 0));
  }
}

TEST(ConflictQueue, ARepeatedProposalThatIsStillBlockedWakesNobody) {
  ConflictQueue queue;
  ASSERT_FALSE(queue.admit({"1", 0, 1}, update_of("a"), 0));
  for (const std::uint64_t ticket : {2, 3}) ASSERT_TRUE(queue.admit({"2", 0, ticket}, update_of("a"), 0));
  EXPECT_EQ(queue.take_turns(), Ids{});
}

TEST(ConflictQueue, AStalledEndorsementLosesItsClaim) {
  ConflictQueue queue;
  ASSERT_FALSE(queue.admit({"1", 0, 1}, update_of("a"), 0));
  ASSERT_TRUE(queue.admit({"2", 0, 2}, update_of("a"), 0));
  queue.expire(ConflictQueue::kStepMsMax);
  EXPECT_EQ(queue.take_turns(), Ids{"2"});
}

TEST(ConflictQueue, ARetriedForeignProposalYieldsToAnOlderOneThatItHasBlocked) {
  ConflictQueue queue;
  const Contender older{"1", 0, 1, "A"}, younger{"2", 0, 2, "B"};
  ASSERT_FALSE(queue.admit(younger, update_of("a"), 0));
  ASSERT_TRUE(queue.admit(older, update_of("a"), 1));
  EXPECT_TRUE(queue.admit(younger, update_of("a"), 2));
  EXPECT_FALSE(queue.admit(older, update_of("a"), 3));
}

TEST(ConflictQueue, WritersDoNotOvertakeAWaitingReader) {
  ConflictQueue queue;
  ASSERT_FALSE(queue.admit({"write", 0, 1}, {{}, {"b"}, {}}, 0));
  ASSERT_TRUE(queue.admit({"sum", 0, 2}, {{}, {}, {{"a", "z"}}}, 0));
  EXPECT_TRUE(queue.admit({"later", 0, 3}, {{}, {"c"}, {}}, 0));
  queue.on_finished("write", 1);
  EXPECT_EQ(queue.take_turns(), Ids{"sum"});
}

TEST(ConflictQueue, AClientThatNeverSubmitsDelaysOthersBriefly) {
  ConflictQueue queue;
  Ids turns{"0"};
  for (std::uint64_t i = 0; i < 200; ++i) queue.admit({std::to_string(i), 7, i + 1}, update_of("a"), 0);
  ASSERT_TRUE(queue.admit({"other", 8, 1000}, update_of("a"), 0));
  for (Ms now_ms = 0; turns != Ids{"other"}; ++now_ms) {
    ASSERT_LT(now_ms, 3 * ConflictQueue::kLeaseMsMax);
    for (const std::string& id : turns) {
      ASSERT_FALSE(queue.admit({id, 7, std::stoull(id) + 1}, update_of("a"), now_ms));
      ASSERT_FALSE(queue.confirm(id, now_ms));
    }
    queue.expire(now_ms);
    turns = queue.take_turns();
  }
}

// Two gateways, each of whose peers endorses every proposal, and one ledger. No call has a time limit.
class SimulatedGateways {
 public:
  enum class Client : std::uint8_t { prompt, crashes, disconnects, late };
  struct Call {
    Contender contender;
    Client client = Client::prompt;
    std::size_t gateway = 0;
    Footprint footprint;
    std::size_t height = 0;  // The number of commits that its last simulation has seen.
    bool is_waiting = false, has_ended = false;
    const Call* invalidated_by = nullptr;
  };

  SimulatedGateways(std::uint32_t seed, std::size_t gateway_count) : random_(seed) {
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      Call& call = calls_[i];
      const Ms start_ms = below(200);
      call.client = below(4) > 0 ? Client::prompt : static_cast<Client>(1 + below(3));
      call.contender = {std::to_string(i), static_cast<std::uint64_t>(call.client), 1 + start_ms * calls_.size() + i};
      call.gateway = below(static_cast<Ms>(gateway_count));
      const std::string a = any_key(), b = any_key();
      const Footprint kinds[] = {update_of(a), {{a, b}, {a, b}, {}}, {{}, {a}, {}}, {{}, {"sum"}, {{a, b}}}};
      call.footprint = kinds[below(4)];
      after(start_ms, [this, &call] { simulate(call); });
    }
  }

  void run_until(Ms end_ms) {
    for (; now_ms_ < end_ms && !is_idle(); ++now_ms_) {
      while (auto event = events_.extract(now_ms_)) event.mapped()();
      for (ConflictQueue& queue : queues_) {
        queue.expire(now_ms_);
        for (const std::string& id : queue.take_turns())
          if (Call& call = calls_[std::stoul(id)]; std::exchange(call.is_waiting, false)) simulate(call);
      }
    }
  }

  bool is_idle() const { return events_.empty() && queues_[0].is_empty() && queues_[1].is_empty(); }
  const auto& calls() const { return calls_; }

 private:
  Ms below(Ms end) { return static_cast<Ms>(random_() % end); }
  std::string any_key() { return std::string(1, static_cast<char>('a' + below(6))); }
  void after(Ms delay_ms, std::function<void()> event) { events_.emplace(now_ms_ + delay_ms, std::move(event)); }
  void soon(std::function<void()> event) { after(1 + below(3), std::move(event)); }

  // Returns a committed transaction that has changed what the call has read.
  const Call* find_overwrite(const Call& call) const {
    const auto& [reads, writes, ranges] = call.footprint;
    for (std::size_t i = call.height; i < commits_.size(); ++i)
      for (const std::string& key : commits_[i]->footprint.writes)
        if (std::ranges::count(reads, key) > 0 || (!ranges.empty() && ranges[0].first <= key && key < ranges[0].second))
          return commits_[i];
    return nullptr;
  }

  void simulate(Call& call) {
    call.height = commits_.size();
    soon([this, &call] {
      ConflictQueue& queue = queues_[call.gateway];
      const bool is_blocked = queue.admit(call.contender, call.footprint, now_ms_).has_value();
      if (call.client == Client::disconnects) {
        call.has_ended = true;
        after(below(50), [this, &queue, &call] { queue.cancel(call.contender.tx_id, now_ms_); });
      } else if (is_blocked) {
        call.is_waiting = true;
      } else if (find_overwrite(call) != nullptr) {
        simulate(call);
      } else {
        soon([this, &call] { endorse_remotely(call); });
      }
    });
  }

  void endorse_remotely(Call& call) {
    Contender foreign = call.contender;
    foreign.gateway = std::to_string(call.gateway);
    if (queues_[1 - call.gateway].admit(foreign, call.footprint, now_ms_) || find_overwrite(call) != nullptr) {
      after(1 + below(20), [this, &call] { simulate(call); });
      return;
    }
    soon([this, &call] {
      call.is_waiting = queues_[call.gateway].confirm(call.contender.tx_id, now_ms_).has_value();
      call.has_ended = !call.is_waiting;
      if (call.has_ended && call.client != Client::crashes)
        after(1 + below(call.client == Client::late ? 3000 : 5), [this, &call] { submit(call); });
    });
  }

  void submit(Call& call) {
    queues_[call.gateway].on_submitted(call.contender.tx_id, now_ms_);
    soon([this, &call] {
      call.invalidated_by = find_overwrite(call);
      if (call.invalidated_by == nullptr) commits_.push_back(&call);
      for (ConflictQueue& queue : queues_) queue.on_finished(call.contender.tx_id, now_ms_);
    });
  }

  std::mt19937 random_;
  Ms now_ms_ = 0;
  std::multimap<Ms, std::function<void()>> events_;
  std::array<ConflictQueue, 2> queues_;
  std::array<Call, 60> calls_;
  std::vector<const Call*> commits_;
};

TEST(ConflictQueue, EveryCallEndsAndOnlyALateClientCanInvalidateAPromptOne) {
  using enum SimulatedGateways::Client;
  for (std::uint32_t seed = 0; seed < 200; ++seed) {
    SimulatedGateways network(seed, 1 + seed % 2);
    network.run_until(30'000);
    ASSERT_TRUE(network.is_idle()) << "seed " << seed;
    for (const auto& call : network.calls()) {
      ASSERT_TRUE(call.has_ended) << "seed " << seed;
      if (call.client != prompt || call.invalidated_by == nullptr) continue;
      ASSERT_EQ(call.invalidated_by->client, late) << "seed " << seed << ", call " << call.contender.tx_id;
    }
  }
}

}  // namespace
}  // namespace hanse::fabric
