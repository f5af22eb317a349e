// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/device_votes.hpp"

#include <gtest/gtest.h>

#include "keys/device/test_device.hpp"

namespace hanse::node {
namespace {

// Its requests are closed, so the test gives the device's answers, in any order. Tickets tell the votes apart.
struct VotesAtADevice {
  VotesAtADevice() { requests.close(); }
  void add(std::uint64_t ticket, bool is_signed) {
    votes.add({{}, ticket, {}}, is_signed ? std::optional(Hash()) : std::nullopt);
  }
  std::string released() {
    std::string text;
    while (const auto vote = votes.pop_ready())
      text += fmt::format("{}{} ", vote->after_ticket, as_text(vote->signature));
    return text;
  }

  TestDevice device{Suite::sm};
  KeyPair key = device.key();
  Registry registry;
  DeviceRequests requests;
  DeviceVotes votes{key, requests, registry, {}, [](const VoteSigned&) {}};
};

TEST(DeviceVotes, LeaveInTheirOrderWithTheirTicketsAndNeverUnsigned) {
  VotesAtADevice at;
  at.add(1, false);
  EXPECT_EQ(at.released(), "1 ");
  at.add(2, true);
  at.add(3, false);
  at.add(4, true);
  at.add(5, true);
  at.votes.add_signature({4, to_bytes("e")});
  EXPECT_EQ(at.released(), "");
  at.votes.add_signature({1, to_bytes("b")});
  EXPECT_EQ(at.released(), "2b 3 ");
  at.votes.add_signature({3, std::nullopt});
  EXPECT_EQ(at.released(), "5e ");
}

TEST(DeviceVotes, AreAllDroppedWhileTheDeviceIsInTrouble) {
  VotesAtADevice at;
  at.device.set_mode("gone");
  ASSERT_FALSE(at.key.device->probe());
  at.add(1, false);
  at.add(2, true);
  EXPECT_EQ(at.released(), "");
  at.votes.publish_metrics();
  EXPECT_TRUE(at.registry.render().contains("hanse_key_device_dropped_votes_total 2"));
}

}  // namespace
}  // namespace hanse::node
