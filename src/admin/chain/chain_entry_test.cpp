// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/chain_entry.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <fstream>

#include "admin/chain/new_chain.hpp"
#include "admin/chain/new_node.hpp"
#include "admin/chain/test_organisations.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "crypto/x509/x509.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/certificate_files.hpp"
#include "keys/key_file.hpp"
#include "net/tls/tls.hpp"
#include "node/config/config_edit.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

struct TwoBanks : TestOrganisations {
  TwoBanks() {
    const std::vector<std::string> files{request("bank-a"), request("bank-b")};
    chain = assemble(files).value().chain;
    for (const char* name : {"bank-a", "bank-b"}) {
      const auto entered = enter_chain(folder(name), chain);
      EXPECT_TRUE(entered) << (entered ? "" : entered.error().text);
    }
  }
  std::vector<LocalNode> nodes(const std::string& name) const { return load_nodes(folder(name)).value(); }
  Invitation chain;
};

TEST(ChainEntry, GivesEachNodeWhatItNeeds) {
  const TwoBanks banks;
  for (const char* name : {"bank-a", "bank-b"}) {
    const node::NodeConfig config = banks.nodes(name).front().config;
    EXPECT_EQ(config.gateway.peers, std::vector{banks.chain.peers[name == std::string("bank-a") ? 1 : 0]});
    EXPECT_EQ(config.name, std::string(name) + "-node0");
    for (const node::GroupFolder& group : config.groups) {
      const auto genesis = Genesis::load(group.genesis_file);
      ASSERT_TRUE(genesis) << genesis.error().text;
      EXPECT_TRUE(is_sealer(genesis->config, load_key_file(group.key_file)->public_key));
    }
    const auto tls =
        net::TlsContext::from_files(config.gateway.ca_file, config.gateway.cert_file, config.gateway.key_file);
    ASSERT_TRUE(tls) << tls.error().text;
    EXPECT_TRUE((*tls)->check_own_certificate());
    const auto clients = split_certificates(read_small_file(served_rpc(config).ca_file).value());
    ASSERT_EQ(clients.size(), 1u) << "clients of others ask their own nodes";
    EXPECT_EQ(organisation_of(x509::parse_certificate(clients.front())->name), name);
  }
}

void set_listen_host(node::NodeConfig config, const std::string& host) {
  config.gateway.listen_host = host;
  std::ofstream(config.folder + "/config.ini") << to_text(config);
}

TEST(ChainEntry, AnInvitationHasTheAddressToWhichANodeHasMoved) {
  const TwoBanks banks;
  const node::NodeConfig config = banks.nodes("bank-a").front().config;
  set_listen_host(config, "127.0.0.2");
  const std::vector expected{banks.chain.peers[1], fmt::format("127.0.0.2:{}", config.gateway.listen_port)};
  EXPECT_EQ(invite(banks.folder("bank-a"), {}).value().peers, expected);
}

TEST(ChainEntry, AnInvitationHasTheRequestedAddressOfANodeThatListensEverywhere) {
  const TwoBanks banks;
  set_listen_host(banks.nodes("bank-a").front().config, "0.0.0.0");
  EXPECT_EQ(invite(banks.folder("bank-a"), {}).value().peers.back(), banks.chain.peers[0]);
}

TEST(ChainEntry, AnInvitationHasOnlyThePeersThatAreNamed) {
  const TwoBanks banks;
  const std::vector<std::string> peers{"node.example:30300"};
  EXPECT_EQ(invite(banks.folder("bank-a"), {}, peers).value().peers, peers);
  EXPECT_FALSE(invite(banks.folder("bank-a"), {}, {"node.example"}));
}

TEST(ChainEntry, NoSecretLeavesAnOrganisation) {
  TestOrganisations all;
  const std::string text = read_small_file(all.request("bank-a")).value();
  EXPECT_EQ(text.find("PRIVATE"), text.npos);
  for (const char* name : {"ca/ca.key", "sdk/sdk.key", "governor.pem", "governor-sm.pem", "node0/conf/tls.key",
                           "node0/groups/group1/node.key"}) {
    struct stat status{};
    ASSERT_EQ(::stat((all.folder("bank-a") + "/" + name).c_str(), &status), 0) << name;
    EXPECT_EQ(status.st_mode & 0777, 0600u) << name;
  }
  // The node's own folder has no key that votes.
  const std::string governor = all.folder("bank-a") + "/node0/groups/group0/governor.pem";
  EXPECT_TRUE(std::filesystem::is_symlink(governor));
  EXPECT_EQ(load_key_file(governor)->secret, load_key_file(all.folder("bank-a") + "/governor.pem")->secret);
}

TEST(ChainEntry, AFurtherNodeOfAnOrganisationIsLikeItsFirst) {
  const TwoBanks banks;
  const auto added = write_new_node(banks.folder("bank-b"));
  ASSERT_TRUE(added) << added.error().text;
  const node::NodeConfig config = node::load_node_config(*added).value();
  EXPECT_EQ(config.name, "bank-b-node1");
  EXPECT_EQ(x509::load_certificate(config.gateway.cert_file)->issuer, "bank-b-ca");
  EXPECT_EQ(read_small_file(config.gateway.ca_file).value(), banks.chain.authorities);
  EXPECT_EQ(split_certificates(read_small_file(served_rpc(config).ca_file).value()).size(), 1u);
  EXPECT_TRUE(load_key_file(*added + "/groups/group1/governor.pem"));
}

TEST(ChainEntry, ANodeWithBlocksKeepsItsGenesis) {
  TwoBanks banks;
  const std::string group = banks.folder("bank-a") + "/node0/groups/group0";
  EXPECT_TRUE(enter_chain(banks.folder("bank-a"), banks.chain)) << "the same once more";
  std::ofstream(group + "/data.initialised") << "a node id";
  const std::string before = read_small_file(group + "/genesis").value();
  banks.chain.groups[0].timestamp_ms += 1;
  const auto entered = enter_chain(banks.folder("bank-a"), banks.chain);
  ASSERT_FALSE(entered);
  EXPECT_EQ(entered.error().code, Code::wrong_genesis);
  EXPECT_EQ(read_small_file(group + "/genesis").value(), before);
}

TEST(ChainEntry, RefusesAChainThatTheNodeIsNotFor) {
  TwoBanks banks;
  banks.chain.groups.pop_back();
  EXPECT_EQ(enter_chain(banks.folder("bank-a"), banks.chain).error().code, Code::group_not_found);
}

TEST(ChainEntry, ANewcomerIsTrustedAndDistrusted) {
  TwoBanks banks;
  const std::string file = banks.request("bank-e");
  const NodeRequest newcomer = load_requests({file})->front().request;
  const auto trusted = [&] {
    return split_certificates(read_small_file(banks.folder("bank-a") + "/node0/conf/ca.crt").value());
  };
  for (int times = 0; times < 2; ++times) {
    ASSERT_TRUE(trust(banks.folder("bank-a"), newcomer));
    EXPECT_EQ(trusted().size(), 3u);
    EXPECT_EQ(banks.nodes("bank-a").front().config.gateway.peers.size(), 2u);
  }
  const auto invitation = invite(banks.folder("bank-a"));
  ASSERT_TRUE(invitation) << invitation.error().text;
  EXPECT_TRUE(enter_chain(banks.folder("bank-e"), *invitation));
  EXPECT_EQ(banks.nodes("bank-e").front().config.gateway.peers.size(), 2u);

  ASSERT_TRUE(distrust(banks.folder("bank-a"), "bank-e", {newcomer.address}));
  EXPECT_EQ(trusted().size(), 2u);
  EXPECT_EQ(banks.nodes("bank-a").front().config.gateway.peers, std::vector{banks.chain.peers[1]});
  EXPECT_EQ(distrust(banks.folder("bank-a"), "bank-e", {}).error().code, Code::not_found);
  EXPECT_EQ(distrust(banks.folder("bank-a"), "bank-a", {}).error().code, Code::refused);
}

// A node reads no file again that has a list of somebody whom it does not trust.
TEST(ChainEntry, WhoIsDistrustedLeavesNothingBehind) {
  const TwoBanks banks;
  const std::string conf = banks.folder("bank-a") + "/node0/conf/", of_clients = banks.folder("bank-a") + "/sdk/ca.crt";
  const auto other = load_organisation(banks.folder("bank-b"))->authority;
  const auto next =
      x509::create_authority("bank-b-ca-2", x509::Validity::days(1))->certificate;  // it has begun to renew
  const auto theirs = read_small_file(banks.folder("bank-b") + "/node0/conf/tls.crt").value();
  ASSERT_TRUE(write_small_file(
      conf + "crl.pem", x509::revoke(other, "", std::vector{theirs}, x509::Validity::days(1)).value(), kPublicMode));
  for (const std::string& file : {of_clients, conf + "ca.crt"})
    ASSERT_TRUE(write_small_file(file, banks.chain.authorities + next, kPublicMode));
  const auto reads = [&] { return net::TlsContext::from_files(conf + "ca.crt", conf + "tls.crt", conf + "tls.key"); };
  ASSERT_TRUE(reads());
  ASSERT_TRUE(distrust(banks.folder("bank-a"), "bank-b", {}));
  EXPECT_TRUE(reads()) << reads().error().text;
  for (const std::string& file : {of_clients, conf + "ca.crt"})
    EXPECT_EQ(split_certificates(read_small_file(file).value()).size(), 1u);
}

// The invitation may be older than the trust.
TEST(ChainEntry, ANewcomerTrustsItsOwnAuthorityToo) {
  TwoBanks banks;
  banks.request("bank-e");
  ASSERT_TRUE(enter_chain(banks.folder("bank-e"), invite(banks.folder("bank-b")).value()));
  const gateway::GatewayConfig p2p = banks.nodes("bank-e").front().config.gateway;
  EXPECT_TRUE(net::TlsContext::from_files(p2p.ca_file, p2p.cert_file, p2p.key_file).value()->check_own_certificate());
  EXPECT_EQ(invite(banks.folder("bank-e"))->peers.size(), 3u) << "where it is itself is known here";
}

TEST(ChainEntry, AChainOfOneOwnerCanInvite) {
  const TemporaryFolder folder("invite");
  ChainPlan plan;
  plan.groups = {{"group0"}};
  const std::string chain = (folder.path() / "chain").string();
  ASSERT_TRUE(write_chain(plan, chain));
  const auto invitation = invite(chain);
  ASSERT_TRUE(invitation) << invitation.error().text;
  EXPECT_EQ(invitation->peers.size(), 4u);
  EXPECT_TRUE(read_invitation(to_text(*invitation), "an invitation"));
}

TEST(ChainEntry, ChangesOneValueOfAConfiguration) {
  const std::string text =
      "# ours\n[node]\npeers = not these\n[ p2p ]\n# peers = old\npeers=a:1\n\n[log]\nlevel = info\n";
  EXPECT_EQ(node::set_value(text, "p2p", "peers", "b:2"),
            "# ours\n[node]\npeers = not these\n[ p2p ]\n# peers = old\npeers = b:2\n\n[log]\nlevel = info\n");
  EXPECT_EQ(node::set_value("[p2p]\nport = 1\n[log]\n", "p2p", "peers", "b:2"),
            "[p2p]\npeers = b:2\nport = 1\n[log]\n");
  EXPECT_EQ(node::set_value("[p2p]", "p2p", "peers", "b:2"), "[p2p]\npeers = b:2\n");
  EXPECT_EQ(node::set_value("[log]\n", "p2p", "peers", "b:2"), "[log]\n\n[p2p]\npeers = b:2\n");
}

}  // namespace
}  // namespace hanse::admin
