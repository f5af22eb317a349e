// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/quorum_recovery.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "base/temporary_folder.hpp"
#include "codec/tars.hpp"
#include "keys/key_file.hpp"
#include "node/group/restore.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"
#include "os/files.hpp"
#include "protocol/transactions/identity.hpp"

namespace hanse::node {
namespace {

// The folders of four nodes that are stopped. Nodes 0 and 1 have voted.
class QuorumRecovery : public testing::Test {
 protected:
  QuorumRecovery() {
    for (const KeyPair& key : keys) genesis.config.sealers.push_back({key.public_key, 1});
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const std::string node = (folder.path() / fmt::format("node{}", i)).string();
      std::filesystem::create_directories(node);
      configs[i].name = fmt::format("node{}", i);
      configs[i].groups = {{"group0", node + "/genesis", node + "/node.key", node + "/data"}};
      EXPECT_TRUE(write_small_file(node + "/genesis", genesis.to_text(), kPublicMode));
      EXPECT_TRUE(save_key_file(node + "/node.key", keys[i]));
    }
    write(0, pbft::ViewRecord{0, 1, {}});
    write(1, pbft::ViewRecord{0, 2, {}});
  }

  const GroupFolder& group(std::size_t i) const { return configs[i].groups[0]; }
  std::unique_ptr<ledger::Ledger> open(std::size_t i) const {
    return std::move(*open_ledger(group(i).data_folder, genesis, 0));
  }
  void write(std::size_t i, const ordering::Record& record) const {
    const auto ledger = open(i);
    kv::WriteBatch batch;
    ledger->log().add(batch, {ledger->log().next_position(), ordering::number_of(record), tars::encode(record)});
    ASSERT_TRUE(ledger->write(batch, true));
  }

  // Block 1 is prepared with this transaction, and only node 1 of those that have their logs has committed to it.
  Transaction commit_to_block_1(TransactionKind kind = TransactionKind::web3) const {
    Transaction tx{.kind = kind, .type = 2, .nonce_text = "nonce"};
    tx.chain_id = genesis.config.web3_chain_id;
    tx.gas_limit = 21'000;
    tx.to = Address();
    const Bytes encoded = kind == TransactionKind::web3 ? sign_web3_transaction(keys[0], tx)
                                                        : sign_native_transaction(keys[0], tx, "chain0", "group0");
    tx = *decode_transaction(Suite::standard, kind, encoded);
    use_identity_v2(Suite::standard, tx);
    pbft::PreparedRecord record;
    ProposalHead& head = record.proposal.head;
    head.number = 1;
    head.payload_hash = payload_hash_of(Suite::standard, tx.identity);
    record.prepared = {
        0, 2, 1, proposal_hash(Suite::standard, genesis.config.chain_id, genesis.config.group_id, head), {}};
    const ordering::GroupName name{Suite::standard, genesis.config.chain_id, genesis.config.group_id};
    for (NodeIndex i = 1; i < 4; ++i)
      record.prepared.signatures.push_back(
          {i, sign(keys[i], ordering::pbft::prepare_digest(name, {0, 2, 1, record.prepared.proposal}))});
    const auto ledger = open(1);
    kv::WriteBatch batch;
    const Transaction* const plain[] = {&tx};
    ledger->proposed().add(batch, {head, to_bytes(tx.identity)}, plain);
    ledger->log().add(batch, {ledger->log().next_position(), 1, tars::encode(ordering::Record(record))});
    EXPECT_TRUE(ledger->write(batch, true));
    return tx;
  }

  std::vector<std::string> lost() const {
    std::vector<std::string> out;
    for (const std::size_t i : {2, 3}) out.push_back(to_text(**find_lost_log(configs[i], group(i))));
    return out;
  }
  std::vector<SignedStatement> statements(const std::vector<std::string>& lost) const {
    std::vector<SignedStatement> out;
    for (const std::size_t i : {0, 1}) {
      auto one = make_statement(configs[i], group(i), {.lost = lost});
      EXPECT_TRUE(one) << one.error().text;
      out.push_back(*parse_statement(tars::encode(*one)));
    }
    return out;
  }
  group::Restored restored(std::size_t i, BodyStore& bodies) const {
    return *restore(*open(i), keys[i].public_key, bodies);
  }
  template <class T>
  static std::string refusal(const Result<T>& result) {
    return result ? "it was taken" : result.error().text;
  }

  TemporaryFolder folder{"quorum_recovery"};
  std::vector<KeyPair> keys = [] {
    std::vector<KeyPair> out;
    out.reserve(4);
    for (int i = 0; i < 4; ++i) out.push_back(KeyPair::generate(Suite::standard));
    return out;
  }();
  Genesis genesis;
  std::vector<NodeConfig> configs{4};
};

TEST_F(QuorumRecovery, RestoresABodyUnderItsVersion2Identity) {
  const Transaction tx = commit_to_block_1(TransactionKind::native);
  const auto point = take_statements(configs[2], group(2), statements(lost()));
  ASSERT_TRUE(point) << point.error().text;
  BodyStore bodies(0);
  restored(2, bodies);
  ASSERT_TRUE(bodies.find(tx.identity));
  EXPECT_TRUE(bodies.find(tx.identity)->has_identity_v2);
}

TEST_F(QuorumRecovery, WhoLostItsLogGetsWhatOneOfTheOthersHasCommittedTo) {
  const Transaction tx = commit_to_block_1();
  const auto names = lost();
  EXPECT_EQ(lost(), names) << "it is named by its record, which stays";
  const auto all = statements(names);
  for (const std::size_t i : {2, 3}) {
    const auto point = take_statements(configs[i], group(i), all);
    ASSERT_TRUE(point) << point.error().text;
    BodyStore bodies(0);
    const auto restored = this->restored(i, bodies);
    ASSERT_EQ(restored.records.size(), 2u);
    EXPECT_EQ(std::get<pbft::PreparedRecord>(restored.records[0]).proposal.payload, to_bytes(tx.identity));
    EXPECT_EQ(std::get<ordering::VotesLostRecord>(restored.records[1]).recovery->view, ordering::kViewStep);
    EXPECT_TRUE(bodies.find(tx.identity));
  }
  BodyStore bodies(0);
  EXPECT_EQ(std::get<pbft::ViewRecord>(restored(0, bodies).records.back()).view, ordering::kViewStep) << "a promise";
  EXPECT_EQ(short_digest(all), short_digest(std::vector{all[1], all[0]}));
  EXPECT_NE(short_digest(all), short_digest(std::span(all).first(1)));
}

TEST_F(QuorumRecovery, RefusesAStatementThatWasChangedOrForged) {
  const Transaction tx = commit_to_block_1();
  const auto all = statements(lost());
  const auto changed = [&](auto change, bool signed_again) {
    auto copy = all;
    change(copy[1].statement);
    if (signed_again) copy[1].signature = sign(keys[1], statement_digest(copy[1].statement));
    return refusal(take_statements(configs[2], group(2), copy));
  };
  const auto forget = [](ordering::Statement& one) { one.claims.clear(); };
  EXPECT_NE(changed(forget, false).find("the statement from node1 was modified"), std::string::npos);
  const auto invent = [](ordering::Statement& one) { one.claims[0].record.prepared.signatures[0].signature[5] ^= 1; };
  EXPECT_NE(changed(invent, true).find("forged votes"), std::string::npos);
  const auto lose = [](ordering::Statement& one) { one.claims[0].transactions.clear(); };
  EXPECT_NE(changed(lose, true).find("claims block 1 but lacks its transactions"), std::string::npos);
  const auto other = [](ordering::Statement& one) { one.config.chain_id = "chain9"; };
  EXPECT_NE(changed(other, true).find("on chain chain9"), std::string::npos);
  const auto nobody = [](ordering::Statement& one) { one.config.sealers.clear(); };
  EXPECT_NE(changed(nobody, true), "it was taken");
  EXPECT_NE(refusal(take_statements(configs[0], group(0), all)).find("log is intact"), std::string::npos);
  EXPECT_FALSE(parse_statement({}));
  EXPECT_FALSE(parse_statement(as_bytes("a text")));
}

TEST_F(QuorumRecovery, RefusesToStateWhatHelpsNobody) {
  const auto names = lost();
  const auto made = [&](std::size_t i, const StatementRequest& request) {
    return refusal(make_statement(configs[i], group(i), request));
  };
  EXPECT_NE(made(0, {.lost = {names[0]}}).find("add --lost for each"), std::string::npos);
  EXPECT_NE(made(0, {.lost = {names[0], names[0]}}).find("listed twice"), std::string::npos);
  EXPECT_NE(made(0, {.lost = {names[0], "0123"}}).find("matches no sealer"), std::string::npos);
  EXPECT_NE(made(0, {.lost = {names[0], names[1].substr(0, 20)}}).find("is incomplete"), std::string::npos);
  const std::string one = to_text({keys[1].public_key, 0});
  EXPECT_NE(made(0, {.lost = {names[0], names[1], one}}).find("--accept data-loss"), std::string::npos);
  EXPECT_EQ(made(0, {.lost = {names[0], names[1], one}, .accepted = {Risk::data_loss}}), "it was taken");
  EXPECT_NE(made(2, {.lost = names}).find("has no record of its votes"), std::string::npos);
  std::filesystem::remove_all(group(1).data_folder);
  EXPECT_NE(made(1, {.lost = names}).find("is lost"), std::string::npos);
}

}  // namespace
}  // namespace hanse::node
