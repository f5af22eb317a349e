// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/head_tracker.hpp"

#include <gtest/gtest.h>

#include <functional>

namespace hanse::fabric {
namespace {

constexpr TimeMs kTickMs = 250, kMinuteMs = 60'000;

enum class Orderer : std::uint8_t { hanse, fabric, down, isolated_hanse, leaderless_fabric, without_channel };

// A peer and its orderers. All that are not isolated have `height` blocks.
struct Network {
  std::string respond(Orderer orderer, const SeekInfo& seek) {
    if (orderer == Orderer::leaderless_fabric) return encode(DeliverResponse{Status::service_unavailable});
    if (orderer == Orderer::without_channel) return encode(DeliverResponse{Status::not_found});
    const std::uint64_t own_height = orderer == Orderer::isolated_hanse ? ledger.height : height;
    const std::uint64_t number = seek.start->specified ? seek.start->specified->number : own_height - 1;
    block_count += number < own_height ? 1 : 0;
    std::string message = encode(number < own_height ? DeliverResponse{.block = encode(Block{{number}})}
                                                     : DeliverResponse{Status::not_found});
    if (orderer == Orderer::hanse) message += encode(HeadExtension{HeadReport{own_height, 2'000}});
    if (orderer == Orderer::isolated_hanse) message += encode(HeadExtension{HeadReport::unconfirmed(own_height)});
    return message;
  }

  // Returns for how long the peer was current.
  TimeMs run(TimeMs duration_ms, const std::function<void()>& on_tick = [] {}) {
    TimeMs current_ms = 0;
    for (const TimeMs end_ms = now_ms + duration_ms; now_ms < end_ms; now_ms += kTickMs) {
      on_tick();
      if (const auto probe = tracker.next_probe(ledger, now_ms)) {
        ++probe_count;
        const Orderer orderer = orderers[probe->orderer % orderers.size()];
        if (orderer != Orderer::down) tracker.on_response(*probe, respond(orderer, probe->seek));
      }
      if (tracker.report(ledger.height, now_ms).is_current()) current_ms += kTickMs;
    }
    return current_ms;
  }

  std::vector<Orderer> orderers;
  std::uint64_t height = 5;
  HeadTracker::Ledger ledger{5, 5, true};
  TimeMs now_ms = 1'000'000;
  HeadTracker tracker{now_ms};
  int probe_count = 0;
  int block_count = 0;
};

constexpr Orderer kWorking[] = {Orderer::hanse, Orderer::fabric};
constexpr Orderer kBroken[] = {Orderer::down, Orderer::isolated_hanse, Orderer::leaderless_fabric,
                               Orderer::without_channel};

TEST(HeadTracker, AnIdlePeerStaysCurrentWithoutFetchingBlocks) {
  for (const Orderer orderer : kWorking) {
    Network network{{orderer}};
    EXPECT_EQ(network.run(kMinuteMs), kMinuteMs);
    EXPECT_EQ(network.block_count, 1);
    EXPECT_LE(network.probe_count, orderer == Orderer::fabric ? 20 : 60);
  }
}

TEST(HeadTracker, APeerUnderLoadIsCurrentUnlessItLagsTooFar) {
  for (const Orderer orderer : kWorking) {
    for (const std::uint64_t lag_ticks : {0U, 1U, 8U, 24U, 41U}) {
      Network network{{orderer}};
      const auto grow = [&] {
        ++network.height;
        network.ledger.height = std::max(network.height, 5 + lag_ticks) - lag_ticks;
        network.ledger.received_height = std::min(network.height, network.ledger.height + 16);
      };
      network.run(kMinuteMs, grow);
      EXPECT_EQ(network.run(kMinuteMs, grow), lag_ticks * kTickMs < 10'000 ? kMinuteMs : 0) << lag_ticks;
    }
  }
}

TEST(HeadTracker, APeerThatMissesABlockIsStaleWithinTenSeconds) {
  for (const Orderer orderer : kWorking) {
    Network network{{orderer}};
    network.run(kMinuteMs);
    EXPECT_FALSE(network.tracker.misses_blocks(network.ledger, network.now_ms));
    ++network.height;
    EXPECT_LE(network.run(kMinuteMs), 10'000);
    EXPECT_TRUE(network.tracker.misses_blocks(network.ledger, network.now_ms));
    network.ledger = {6, 6, true};
    EXPECT_EQ(network.run(kMinuteMs), kMinuteMs);
  }
}

TEST(HeadTracker, OnlyAWorkingOrdererConfirms) {
  for (const Orderer broken : kBroken) {
    EXPECT_EQ(Network{{broken}}.run(kMinuteMs), 0);
    for (const Orderer working : kWorking) {
      Network network{{working, working, working, working}};
      network.run(kMinuteMs);
      network.orderers = {Orderer::down, broken, broken, working};
      EXPECT_EQ(network.run(kMinuteMs), kMinuteMs);
      network.orderers.back() = Orderer::down;
      EXPECT_LE(network.run(kMinuteMs), 10'000);
    }
  }
}

TEST(HeadTracker, ALaggingOrdererOfFabricConfirmsNothing) {
  Network network{{Orderer::fabric}, 4};
  EXPECT_EQ(network.run(kMinuteMs), 0);
}

TEST(HeadTracker, AFollowerNeedsNoProbes) {
  Network network{{Orderer::hanse}};
  network.ledger.has_remote_orderer = false;
  EXPECT_EQ(network.run(kMinuteMs, [&] { network.tracker.add(Confirmation::of({5, 4'000}, network.now_ms)); }),
            kMinuteMs);
  EXPECT_EQ(network.probe_count, 0);
}

TEST(HeadTracker, PeersCannotKeepEachOtherCurrent) {
  HeadTracker first(0);
  HeadTracker second(0);
  first.add({5, 0});
  for (TimeMs now_ms = 0; now_ms < kMinuteMs; now_ms += kTickMs) {
    second.add(Confirmation::of(first.report(5, now_ms), now_ms));
    first.add(Confirmation::of(second.report(5, now_ms), now_ms));
    EXPECT_EQ(second.report(5, now_ms).is_current(), now_ms < 10'000);
  }
}

TEST(HeadReport, KeepsItsAgeOnTheWire) {
  for (const std::uint64_t age_ms : {0U, 1U, 10'000U})
    EXPECT_EQ(decode<HeadExtension>(encode(HeadExtension{HeadReport{5, age_ms}}))->head->age_ms, age_ms);
}

TEST(HeadTracker, RequestsWaitOnlyInTheFirstSeconds) {
  HeadTracker tracker(0);
  EXPECT_TRUE(tracker.is_starting(5, 9'000));
  EXPECT_FALSE(tracker.is_starting(5, 10'000));
  tracker.add({5, 0});
  EXPECT_FALSE(tracker.is_starting(5, 1'000));
}

}  // namespace
}  // namespace hanse::fabric
