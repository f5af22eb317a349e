// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/key_replacement.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "admin/chain/test_organisations.hpp"
#include "base/hex.hpp"
#include "keys/key_file.hpp"
#include "node/journal/change_journal.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

NextKey next_key(bool is_governor) {
  return {"", is_governor, nullptr, KeyPair::generate(Suite::standard), KeyPair::generate(Suite::standard)};
}

struct Exchange : testing::Test {
  std::string arguments() const {
    const std::vector keys{node, governor, node, governor};  // two groups share their keys
    return fmt::format("{}", fmt::join(replacement_arguments(keys, members, committee), " "));
  }

  const NextKey node = next_key(false), governor = next_key(true);
  const std::string old_id = to_hex(node.current.public_key), new_id = to_hex(node.next.public_key);
  GroupMembers members;
  Committee committee;
};

TEST_F(Exchange, ASealerStaysUntilItsSuccessorIsAdmitted) {
  members.sealers = {{node.current.public_key, 3}};
  EXPECT_EQ(arguments(), fmt::format("node {} 0", new_id));
}

TEST_F(Exchange, ASealerKeepsItsWeights) {
  members.sealers = {{node.current.public_key, 3, 7}};
  members.observers = {node.next.public_key};
  EXPECT_EQ(arguments(), fmt::format("node {0} 3 and setting term_weight.{0} 7 and remove-node {1}", new_id, old_id));
}

TEST_F(Exchange, AnObserverIsNotPromoted) {
  members.observers = {node.current.public_key};
  EXPECT_EQ(arguments(), fmt::format("node {} 0 and remove-node {}", new_id, old_id));
}

TEST_F(Exchange, AGovernorKeepsItsWeight) {
  committee.governors = {{governor_account(governor.current), 5}};
  EXPECT_EQ(arguments(), fmt::format("governor {} 5 and governor {} 0", to_hex0x(governor_account(governor.next)),
                                     to_hex0x(governor_account(governor.current))));
}

TEST_F(Exchange, AThiefDoesNotKeepTheVoteByAppointingASigner) {
  committee.governors = {{.account = governor_account(governor.current), .signers = {{governor_account(node.next)}}}};
  EXPECT_TRUE(arguments().ends_with(fmt::format("governor {} 0", to_hex0x(governor_account(governor.current)))));
}

TEST_F(Exchange, KeysWithoutARoleGainNone) { EXPECT_EQ(arguments(), ""); }

struct NextKeys : testing::Test {
  NextKeys() {
    all.request("bank");
    all.request("bank");
    nodes = load_nodes(all.folder("bank")).value();
  }
  void commit(const node::FileWrites& files) const {
    EXPECT_TRUE(node::ChangeJournal::open(all.folder("bank"), "test").value().commit("test", {}, files));
  }
  std::span<const LocalNode> neighbours() const { return std::span(nodes).subspan(1); }
  PublicKey key_in(const std::string& name) const { return load_key_file(all.folder(name)).value().public_key; }
  void replace_all() const {
    commit(plan_next_keys(nodes[0], neighbours()).value());
    const auto keys = load_next_keys(nodes[0], neighbours()).value();
    for (const NextKey& key : keys) commit(plan_key_switch(key));
  }

  TestOrganisations all;
  std::vector<LocalNode> nodes;
};

TEST_F(NextKeys, ALinkedGovernorKeyChangesForTheWholeOrganisation) {
  const PublicKey before = key_in("bank/governor.pem");
  replace_all();
  EXPECT_NE(key_in("bank/governor.pem"), before);
  EXPECT_EQ(key_in("bank/node1/groups/group0/governor.pem"), key_in("bank/governor.pem"));
  EXPECT_EQ(key_in(fmt::format("bank/governor-{}.old", to_hex0x(address_of(Suite::standard, before)))), before);
  EXPECT_TRUE(load_next_keys(nodes[0], neighbours()).value().empty());
}

TEST_F(NextKeys, TheOriginalOfACopiedGovernorKeyChangesToo) {
  const PublicKey before = key_in("bank/governor.pem");
  std::filesystem::remove(all.folder("bank/node0/groups/group0/governor.pem"));
  std::filesystem::copy(all.folder("bank/governor.pem"), all.folder("bank/node0/groups/group0/governor.pem"));
  replace_all();
  EXPECT_NE(key_in("bank/governor.pem"), before);
  EXPECT_EQ(key_in("bank/governor.pem"), key_in("bank/node0/groups/group0/governor.pem"));
}

TEST_F(NextKeys, ANeighbourKeepsItsNodeKey) {
  const PublicKey before = key_in("bank/node1/groups/group0/node.key");
  replace_all();
  EXPECT_EQ(key_in("bank/node1/groups/group0/node.key"), before);
}

TEST_F(NextKeys, FutureGroupsDoNotGetTheOldKey) {
  const PublicKey before = key_in("bank/node0/groups/group0/node.key");
  std::filesystem::copy(all.folder("bank/node0/groups/group0/node.key"), all.folder("bank/node0/conf/node.key"));
  replace_all();
  EXPECT_NE(key_in("bank/node0/conf/node.key"), before);
  EXPECT_EQ(key_in("bank/node0/conf/node.key"), key_in("bank/node0/groups/group0/node.key"));
}

TEST_F(NextKeys, TheDatabasePassesToTheNewKey) {
  const std::string mark = all.folder("bank/node0/groups/group1/data.initialised");
  std::ofstream(mark) << to_hex(key_in("bank/node0/groups/group1/node.key"));
  replace_all();
  EXPECT_EQ(read_small_file(mark).value(), to_hex(key_in("bank/node0/groups/group1/node.key")));
}

TEST_F(NextKeys, AKeyThatAnotherPartyLeftIsNeverUsed) {
  std::ofstream(all.folder("bank/node0/groups/group0/node.key.next")) << to_pem(KeyPair::generate(Suite::standard));
  EXPECT_EQ(plan_next_keys(nodes[0], neighbours()).error().code, Code::in_use);
}

}  // namespace
}  // namespace hanse::admin
