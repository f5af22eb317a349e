// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/admission.hpp"

#include <gtest/gtest.h>

#include "node/runtime/threads.hpp"
#include "protocol/transactions/identity.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::node {
namespace {

TEST(Admission, WhatCameWhileItsBlockWasWrittenMayBeDropped) {
  Threads threads;
  Registry registry;
  GroupMetrics metrics(registry, "group0");
  BodyStore bodies(1 << 20);
  RecentHints hints;
  const auto ledger = *ledger::Ledger::open(kv::open_memory(), ledger::genesis_of());
  const auto no = [] { return false; };
  Admission admission(Suite::standard, *ledger, bodies, hints, threads, metrics, {no, no, [](group::Event) {}}, Log());

  Transaction tx;
  tx.kind = TransactionKind::web3;
  tx.type = 2;
  tx.chain_id = GroupConfig().web3_chain_id;
  tx.gas_limit = 21'000;
  tx.to = ledger::address(2);
  const KeyPair account = *KeyPair::from_secret(Suite::standard, ledger::hash(5));
  const auto write_its_block = [&](const Result<Body>& body) {
    ASSERT_TRUE(body) << body.error().text;
    ledger::TestBlock block(1);
    block.bodies[0] = **body;
    std::ranges::copy((*body)->identity.bytes, block.proposal.payload.begin());
    block.append_to(*ledger);
  };
  ASSERT_TRUE(admission.push(AdmitFromClient{{tx.kind, sign_web3_transaction(account, tx)}, 0, write_its_block}));
  admission.stop();
  EXPECT_EQ(ledger->view()->head().number, 1);
  EXPECT_EQ(bodies.size(), 1u);
  EXPECT_EQ(bodies.memory().waiting, 0u);
}

TEST(Admission, KeepsFetchedBodiesOfALaterEpochUnderTheListedIdentities) {
  Threads threads;
  Registry registry;
  GroupMetrics metrics(registry, "group0");
  BodyStore bodies(1 << 20);
  RecentHints hints;
  const auto ledger = *ledger::Ledger::open(kv::open_memory(), ledger::genesis_of());
  const auto no = [] { return false; };
  Admission admission(Suite::standard, *ledger, bodies, hints, threads, metrics, {no, no, [](const group::Event&) {}},
                      Log());

  const KeyPair account = *KeyPair::from_secret(Suite::standard, ledger::hash(5));
  CertifiedBlock block;
  block.proposal.head.number = 9;
  for (const std::string_view nonce : {"v1", "v2", "unlisted"}) {
    Transaction tx{.kind = TransactionKind::native, .nonce_text = std::string(nonce)};
    tx = *decode_transaction(Suite::standard, tx.kind, sign_native_transaction(account, tx, "chain0", "group0"));
    if (nonce == "v2") use_identity_v2(Suite::standard, tx);
    if (nonce != "unlisted") append(block.proposal.payload, tx.identity);
    block.transactions.push_back({tx.kind, tx.encoded});
  }
  ASSERT_TRUE(admission.push(AdmitBlocks{NodeId(), group::BlockReply{{block}, 0}}));
  admission.stop();
  EXPECT_EQ(bodies.find_all(ledger::split_hashes(block.proposal.payload)).size(), 2u);
}

}  // namespace
}  // namespace hanse::node
