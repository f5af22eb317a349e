// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Certificates, authorities and revocation lists that are replaced under gateways that run.
#include <gtest/gtest.h>

#include "access/gateway/test_nodes.hpp"

namespace hanse::gateway {
namespace {

// a and b are connected; each has files of its own, so that they can differ.
struct Connected {
  Connected() {
    for (auto& [node, files] : {std::pair{&a, &files_of_a}, {&b, &files_of_b}}) {
      shared.issue(node->name);
      for (const std::string& file : {node->name + ".crt", node->name + ".key", std::string("ca.crt")})
        copy(file, *files);
      node->join("group0");
    }
    make_members({&a, &b});
    EXPECT_TRUE(a.start(files_of_a, {}));
    EXPECT_TRUE(b.start(files_of_b, {.peers = {a.address()}}));
    EXPECT_TRUE(a.wait_for_peers(1) && b.wait_for_peers(1)) << a.log_text() << b.log_text();
  }
  void copy(const std::string& from, const net::TestCertificates& to, const std::string& name = "") const {
    to.write(name.empty() ? from : name, shared.text(from));
  }
  bool talk(std::string_view text) {
    a.gateway->send("group0", b.id(), text_message(text));
    return b.wait([&] {
      const auto& messages = b.inboxes["group0"].messages;
      return !messages.empty() && messages.back().second == to_bytes(text);
    });
  }

  net::TestCertificates shared, files_of_a, files_of_b;
  TestNode a{"a"}, b{"b"};
};

TEST(GatewayReload, ARenewedCertificateLeavesTheOpenSessionAsItIs) {
  Connected two;
  two.shared.issue("b");
  two.copy("b.crt", two.files_of_b);
  two.copy("b.key", two.files_of_b);
  const Hash before = two.a.gateway->neighbours()[1].certificate;
  ASSERT_TRUE(two.b.gateway->reload_certificates());
  EXPECT_TRUE(two.talk("the session goes on"));
  EXPECT_EQ(two.a.gateway->neighbours()[1].certificate, before);
  EXPECT_NE(two.b.gateway->neighbours()[0].certificate, before);
  EXPECT_EQ(two.a.inboxes["group0"].peer_events, std::vector{true});
  EXPECT_TRUE(two.a.gateway->outlook("group0").two_processes.empty());
}

TEST(GatewayReload, ANewPeerIsDialledAndTheSessionOfAFormerOneStays) {
  Connected two;
  TestNode c("c");
  two.shared.issue("c");
  c.join("group0");
  make_members({&two.a, &two.b, &c});
  ASSERT_TRUE(c.start(two.shared, {}));
  EXPECT_FALSE(two.b.gateway->set_peers({c.address(), "no port"}));
  ASSERT_TRUE(two.b.gateway->set_peers({c.address()}));
  EXPECT_TRUE(c.wait_for_peers(1)) << two.b.log_text();
  EXPECT_TRUE(two.talk("the session continues"));
  EXPECT_EQ(two.a.inboxes["group0"].peer_events, std::vector{true});
}

TEST(GatewayReload, AnAuthorityIsReplacedNodeByNode) {
  Connected two;
  two.shared.trust_both("both.crt");
  for (auto& [node, files] : {std::pair{&two.a, &two.files_of_a}, {&two.b, &two.files_of_b}}) {
    two.copy("both.crt", *files, "ca.crt");
    ASSERT_TRUE(node->gateway->reload_certificates());
  }
  two.shared.issue_by_other_ca("b");
  two.copy("b.crt", two.files_of_b);
  two.copy("b.key", two.files_of_b);
  ASSERT_TRUE(two.b.gateway->reload_certificates());
  EXPECT_TRUE(two.talk("both authorities are good"));

  two.copy("other-ca.crt", two.files_of_a, "ca.crt");
  const auto refused = two.a.gateway->reload_certificates();
  ASSERT_FALSE(refused) << "a would cut itself off";
  EXPECT_NE(refused.error().text.find("renew the certificate first"), std::string::npos) << refused.error().text;
  EXPECT_EQ(two.a.inboxes["group0"].peer_events, std::vector{true});

  two.shared.issue_by_other_ca("a");
  two.copy("a.crt", two.files_of_a);
  two.copy("a.key", two.files_of_a);
  ASSERT_TRUE(
      two.a.gateway->reload_certificates());  // ends the session under b's old certificate; b comes with its new one
  EXPECT_TRUE(two.a.wait([&] { return two.a.inboxes["group0"].peer_events == std::vector{true, false, true}; }))
      << two.a.log_text();
  EXPECT_TRUE(two.b.wait_for_peers(1));
  EXPECT_TRUE(two.talk("the old one is gone"));
  EXPECT_TRUE(two.a.gateway->outlook("group0").two_processes.empty()) << "a renewed certificate is no second process";
}

TEST(GatewayReload, ARevokedNodeLosesItsSessionAndGetsNoOther) {
  Connected two;
  two.shared.revoke("b");
  two.copy("crl.pem", two.files_of_a);
  ASSERT_TRUE(two.a.gateway->reload_certificates());
  EXPECT_TRUE(two.a.wait([&] { return two.a.inboxes["group0"].peer_events == std::vector{true, false}; }))
      << two.a.log_text();
  EXPECT_TRUE(two.b.wait_for_log("the certificate of CN=b is revoked")) << two.b.log_text();
  EXPECT_TRUE(two.b.wait_for_log("certificate revoked")) << "the alert for the next session: " << two.b.log_text();
  EXPECT_TRUE(two.a.wait_for_log("rejected 127.0.0.1:")) << two.a.log_text();
  EXPECT_GE(two.a.gateway->stats().refused["revoked"], 2u);
  EXPECT_EQ(two.a.gateway->stats().refused["certificate"], 0u);
}

TEST(GatewayReload, AFileThatIsWrongChangesNothingButTheRevocations) {
  Connected two;
  two.files_of_a.write("a.key", "no key");
  const auto refused = two.a.gateway->reload_certificates();
  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().text.find("a.key is not PEM"), std::string::npos) << refused.error().text;
  EXPECT_TRUE(two.talk("the old ones are in force"));
  two.shared.revoke("b");
  two.copy("crl.pem", two.files_of_a);
  ASSERT_FALSE(two.a.gateway->reload_certificates());
  EXPECT_TRUE(two.b.wait_for_log("the certificate of CN=b is revoked")) << two.b.log_text();
}

}  // namespace
}  // namespace hanse::gateway
