// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "fabric/gossip/test_members.hpp"

namespace hanse::fabric {
namespace {

class GossipMembership : public testing::Test {
 protected:
  GossipMessage alive(char name, const std::string& endpoint, std::uint64_t sequence = 1) const {
    return {.alive_msg = AliveMessage{{endpoint, peers_.id(name)}, {1, sequence}}};
  }
  GossipMessage state(char name, const std::string& channel, std::uint64_t height) const {
    return {.state_info = StateInfo{{1, height}, peers_.id(name), channel_mac_of(peers_.id(name), channel), {height}}};
  }
  void send(char name, const GossipMessage& message) { peers_.receive(name, peers_.sign(name, message)); }
  std::vector<GossipPeer> listed() const { return peers_.membership.peers_of(*peers_.config); }
  std::set<std::string> disclosed_to(char name) {
    const auto out = peers_.receive(name, unsigned_envelope({.mem_req = MembershipRequest()}));
    std::set<std::string> endpoints;
    for (const GossipEnvelope& one : out.replies.at(0).mem_res->alive)
      endpoints.insert(decode<GossipMessage>(one.payload)->alive_msg->membership.endpoint + (one.secret ? "+" : ""));
    return endpoints;
  }

  const TestNetwork network_;
  TestMembers peers_{network_};
};

TEST_F(GossipMembership, RejectsAHandshakeThatIsReplayedForgedOrFromAnOutsider) {
  const Membership& membership = peers_.membership;
  EXPECT_TRUE(membership.authenticate(peers_.handshake('B'), "tls"));
  EXPECT_FALSE(membership.authenticate(peers_.handshake('B'), "another certificate"));
  EXPECT_FALSE(membership.authenticate(peers_.handshake('x'), "tls"));
  EXPECT_FALSE(membership.authenticate(peers_.handshake('O'), "tls"));
  EXPECT_FALSE(membership.authenticate(peers_.handshake('a'), "tls"));
  EXPECT_FALSE(membership.authenticate({peers_.handshake('B').payload, peers_.handshake('c').signature}, "tls"));
  const GossipMessage borrowed_id{.conn = ConnEstablish{peers_.id('B'), peers_.identity('c'), "tls"}};
  EXPECT_FALSE(membership.authenticate(peers_.sign('c', borrowed_id), "tls"));
}

TEST_F(GossipMembership, BelievesOnlyAMembersOwnNewestMessagesAboutThisChannel) {
  send('b', alive('b', "b:1"));
  send('b', state('b', "another", 9));
  send('c', state('b', "channel", 9));
  EXPECT_TRUE(listed().empty());
  send('b', state('b', "channel", 5));
  send('b', state('b', "channel", 4));
  send('c', alive('b', "c:1", 2));
  ASSERT_EQ(listed().size(), 1U);
  EXPECT_EQ(listed()[0].address, "b:1");
  EXPECT_EQ(listed()[0].properties.ledger_height, 5U);
}

TEST_F(GossipMembership, HidesThirdOrganisationsAndInternalEndpoints) {
  GossipEnvelope own = peers_.sign('A', alive('A', "A:1"));
  const std::string secret = encode(TextValue{"internal:1"});
  own.secret = Envelope{secret, network_.signers.at('A').sign({secret})};
  peers_.receive('A', own);
  send('b', alive('b', "b:1"));
  send('c', alive('c', "c:1"));
  EXPECT_EQ(disclosed_to('b'), (std::set<std::string>{"a:1", "A:1"}));
  EXPECT_EQ(disclosed_to('A'), (std::set<std::string>{"a:1+", "b:1", "c:1"}));
  send('A', state('A', "channel", 1));
  EXPECT_EQ(listed().at(0).address, "A:1");
  EXPECT_EQ(listed().at(0).internal_address, "internal:1");
}

TEST_F(GossipMembership, DoesNotListAHansePeer) {
  GossipMessage message = alive('b', "b:1");
  message.alive_msg->membership.metadata = "hanse";
  send('b', message);
  send('b', state('b', "channel", 5));
  EXPECT_TRUE(listed().empty());
}

TEST_F(GossipMembership, RemovesAMemberWhoseCertificateHasExpired) {
  peers_.membership.update({{peers_.config, {1}}}, std::numeric_limits<std::int64_t>::max());
  EXPECT_FALSE(peers_.membership.contains(peers_.id('b')));
}

}  // namespace
}  // namespace hanse::fabric
