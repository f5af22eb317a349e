// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/change_risks.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "node/group/admission/admission.hpp"
#include "node/runtime/threads.hpp"
#include "protocol/ports/accepted_risks.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::node {
namespace {

// Four sealers that are online, seen by the first. The sender of each transaction is the first governor.
class ChangeRisks : public testing::Test {
 protected:
  static KeyPair key(std::uint64_t number) { return *KeyPair::from_secret(Suite::standard, ledger::hash(number + 1)); }
  static NodeId node(std::uint64_t number) { return key(number).public_key; }

  void open(std::uint64_t governors) {
    Genesis genesis;
    genesis.config.features = {Features::newest().bits & ~(1ULL << std::to_underlying(Feature::wasm))};
    genesis.config.features.bits &= ~(1ULL << std::to_underlying(Feature::explicit_grants));
    if (governors > 0) genesis.config.features.set(Feature::governance);
    for (std::uint64_t i = 0; i < governors; ++i)
      genesis.committee.governors.push_back({address_of(Suite::standard, node(10 + i)), 1});
    for (std::uint64_t i = 0; i < 4; ++i) genesis.config.sealers.push_back({node(i), 1});
    facts = {node(0)};
    for (std::uint64_t i = 1; i < 4; ++i)
      facts.peers.push_back({.node = node(i), .supported_features = Features::known().bits});
    chain = ledger::Ledger::open(kv::open_memory(), genesis).value();
  }

  // Its nonce is not the next one.
  static Transaction call(std::uint32_t contract, std::string_view signature, std::initializer_list<abi::Value> values,
                          Risks accepted = {}) {
    Transaction tx{.kind = TransactionKind::web3, .type = 2, .to = built_in(contract), .nonce = 7};
    tx.gas_limit = 10'000'000;
    tx.chain_id = GroupConfig().web3_chain_id;
    tx.input = to_bytes(BytesView(keccak256(as_bytes(signature))).first(4));
    append(tx.input, abi::encode(values));
    append_accepted_risks(tx.input, accepted);
    return decode_transaction(Suite::standard, tx.kind, sign_web3_transaction(key(10), tx)).value();
  }
  static Transaction removal(std::uint64_t number, Risks accepted = {}) {
    return call(0x1003, "remove(string)", {to_hex(node(number))}, accepted);
  }

  // Returns the names of the risks that the transaction does not accept.
  std::string risks_of(const Transaction& tx) const {
    const auto checked = check_change_risks(tx, *chain->view(), facts, 0);
    if (checked) return "";
    return checked.error().risks == Risks() ? checked.error().text
                                            : fmt::format("{}", fmt::join(checked.error().risks.names(), " "));
  }

  std::unique_ptr<ledger::Ledger> chain;
  MemberFacts facts;
};

TEST_F(ChangeRisks, AChangeOfSealersNeedsAQuorumOfThoseThatCanVote) {
  open(0);
  const std::vector<PeerHead> all = facts.peers;
  for (unsigned offline = 0; offline < 8; ++offline)  // One bit for each peer.
    for (std::uint64_t removed = 0; removed < 4; ++removed) {
      facts.peers.clear();
      for (std::size_t i = 0; i < all.size(); ++i)
        if ((offline >> i & 1) == 0) facts.peers.push_back(all[i]);
      const bool stalls = ((offline << 1) & ~(1U << removed)) != 0;  // Three sealers need all three.
      EXPECT_EQ(risks_of(removal(removed, {Risk::data_loss})), stalls ? "outage" : "") << offline << " " << removed;
      EXPECT_EQ(risks_of(removal(removed, {Risk::data_loss, Risk::outage})), "");
    }
  facts.peers = all;
  facts.non_voting = {node(3)};
  EXPECT_EQ(risks_of(removal(2, {Risk::irreversible})), "outage");
  EXPECT_EQ(risks_of(call(0x1003, "setWeight(string,uint256)", {to_hex(node(3)), U256(2)})), "outage");
  EXPECT_EQ(risks_of(call(0x1000, "setValueByKey(string,string)", {"tx_count_limit", "5"})), "");
}

TEST_F(ChangeRisks, OnlyTheDecidingVoteCanCostTheQuorum) {
  for (const std::uint64_t governors : {1, 4}) {
    open(governors);
    facts.peers.pop_back();
    EXPECT_EQ(risks_of(call(0x10001, "createRmNodeProposal(string,uint256)", {to_hex(node(2)), U256(100)})),
              governors == 1 ? "outage" : "");
    EXPECT_EQ(risks_of(removal(2)), "") << "the contract does not remove it";
  }
}

TEST_F(ChangeRisks, AFeatureIsIrreversibleAndNeedsEveryMember) {
  open(0);
  const auto enable = [](Risks accepted) {
    return call(0x1000, "setValueByKey(string,string)", {"FEATURE_wasm", "1"}, accepted);
  };
  EXPECT_EQ(risks_of(enable({})), "irreversible");
  EXPECT_EQ(risks_of(enable({Risk::irreversible})), "");
  EXPECT_EQ(risks_of(call(0x1000, "setValueByKey(string,string)", {"feature_execution_v2", "1"})), "") << "it is on";
  EXPECT_EQ(risks_of(call(0x1000, "setValueByKey(string,string)", {"feature_balance", "1"})), "");
  facts.peers.back().supported_features = 1;
  EXPECT_EQ(risks_of(enable({})), "outage irreversible");
  facts.peers.pop_back();
  EXPECT_EQ(risks_of(enable({Risk::irreversible})), "outage");
}

TEST_F(ChangeRisks, EveryApprovalOfAPermanentChangeIsIrreversible) {
  Address marker;
  std::ranges::copy(as_bytes(kFoundingMark), marker.bytes.begin());
  const auto set_status = [](const Address& account, std::uint64_t status) {
    return call(0x10003, "setAccountStatus(address,uint8)", {U256::from_be(account), U256(status)});
  };
  for (const std::uint64_t governors : {1, 4}) {
    open(governors);
    const auto feature = "createSetSysConfigProposal(string,string,uint256)";
    EXPECT_EQ(risks_of(call(0x10001, feature, {"feature_wasm", "1", U256(100)})), "irreversible");
    EXPECT_EQ(risks_of(call(0x10001, feature, {"feature_explicit_grants", "1", U256(100)})), "irreversible");
    EXPECT_EQ(risks_of(set_status(ledger::address(9), 2)), "irreversible");
    EXPECT_EQ(risks_of(set_status(ledger::address(9), 1)), "") << "a freeze can be lifted";
    EXPECT_EQ(risks_of(set_status(marker, 2)), "");
  }
}

TEST_F(ChangeRisks, AdmissionChecksClientsButNotPeers) {
  open(0);
  facts.peers.pop_back();
  Threads threads;
  Registry registry;
  GroupMetrics metrics(registry, "group0");
  BodyStore bodies(1 << 20);
  RecentHints hints;
  const auto no = [] { return false; };
  const auto check = [&](const Transaction& tx) { return check_change_risks(tx, *chain->view(), facts, 0); };
  Admission admission(Suite::standard, *chain, bodies, hints, threads, metrics,
                      {no, no, [](const group::Event&) {}, check}, Log());
  const Transaction from_client = removal(1);
  const Transaction from_peer = removal(2);
  std::string error;
  const auto note_error = [&](const Result<Body>& body) { error = body ? "" : body.error().text; };
  ASSERT_TRUE(admission.push(AdmitFromClient{{from_client.kind, from_client.encoded}, 0, note_error}));
  group::Bodies gossip;
  gossip.transactions.push_back({from_peer.kind, from_peer.encoded});
  ASSERT_TRUE(admission.push(AdmitFromPeer{node(1), std::move(gossip)}));
  admission.stop();
  EXPECT_TRUE(error.ends_with("--group group0 --accept outage")) << error;
  EXPECT_FALSE(bodies.find_by_hash(from_client.hash));
  EXPECT_TRUE(bodies.find_by_hash(from_peer.hash));
}

TEST_F(ChangeRisks, TheLastMemberWithOldBlocksIsNotRemovedUnnoticed) {
  const NodeId old = node(1), young = node(2), stranger = node(3);
  const std::set members{old, young};
  EXPECT_EQ(history_at_risk(members, {old}, {{old, 0}, {young, 90}, {stranger, 0}}),
            "no other connected member has the blocks below 90");
  EXPECT_TRUE(history_at_risk(members, {old}, {{young, 90}})) << "a stopped node may have them";
  EXPECT_TRUE(history_at_risk(members, {old}, {{old, 0}})) << "the other member is not connected";
  EXPECT_FALSE(history_at_risk(members, {young}, {{old, 0}, {young, 90}}));
  EXPECT_FALSE(history_at_risk(members, {old}, {{young, 1}}));
  EXPECT_FALSE(history_at_risk(members, {old}, {{old, 90}, {young, 90}}));
  EXPECT_FALSE(history_at_risk(members, {stranger}, {{young, 90}}));
}

}  // namespace
}  // namespace hanse::node
