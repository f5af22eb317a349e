// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/admission.hpp"

#include <gtest/gtest.h>

#include "node/runtime/threads.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::node {
namespace {

TEST(Admission, WhatCameWhileItsBlockWasWrittenMayBeDropped) {
  Threads threads;
  Registry registry;
  GroupMetrics metrics(registry, "group0");
  BodyStore bodies(1 << 20);
  const auto ledger = *ledger::Ledger::open(kv::open_memory(), ledger::genesis_of());
  const auto no = [] { return false; };
  Admission admission(Suite::standard, *ledger, bodies, threads, metrics, {no, no, [](group::Event) {}}, Log());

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

}  // namespace
}  // namespace hanse::node
