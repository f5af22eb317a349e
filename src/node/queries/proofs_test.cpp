// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/proofs.hpp"

#include <gtest/gtest.h>

#include "codec/tars.hpp"
#include "node/queries/test_chain.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/proof/verifier.hpp"

namespace hanse::node {
namespace {

using commitment::RandomState;

template <class Fact>
Fact proven(const TestChain& chain, Prover& prover, port::GetProof request) {
  const auto made = prover.prove(chain.ledger->view(), std::move(request));
  EXPECT_TRUE(made) << made.error().text;
  const auto checked = proof::verify(chain.genesis, made.value());
  EXPECT_TRUE(checked) << checked.error().text;
  return std::get<Fact>(checked.value().fact);
}

// With no memory the tries are saved with each block, with little now and then, and with much never.
TEST(Proofs, HoldForEachEarlierBlockWhateverWasSavedAndWhenTheNodeCrashed) {
  for (std::uint64_t seed = 0; seed < 12; ++seed) {
    TestChain chain(seed, std::array<std::size_t, 3>{0, 60u << 10, 32u << 20}[seed % 3],
                    seed < 9 ? Suite::standard : Suite::sm);
    std::vector<state::MapState> states(1);
    for (std::uint64_t number = 1; number <= 40; ++number) {
      chain.append(30);
      states.push_back(chain.random.state);
      if ((number + seed) % 13 == 0) chain.crash();
      ASSERT_EQ(chain.ledger->view()->tries()->root, chain.random.root()) << seed << " " << number;
    }
    Prover prover;
    for (std::size_t number = 1; number < states.size(); number += 3) {
      const Address address = RandomState::address(number % 3);
      const auto at = static_cast<BlockNumber>(number);
      const auto account = proven<proof::ProvenAccount>(
          chain, prover, {.claim = proof::AccountClaim{address, {}, {{U256(number).to_be()}}}, .at = at});
      EXPECT_EQ(account.account.balance, states[number].account(address).balance);
      EXPECT_EQ(account.slots.at(0).second, states[number].slot(address, number).to_be());
      const Bytes row(number, static_cast<std::uint8_t>(number));
      EXPECT_EQ(proven<proof::ProvenRow>(chain, prover, {.claim = proof::RowClaim{"/tables/t", row}, .at = at}).value,
                states[number].get(state::table_key("/tables/t", row)).value());
    }
  }
}

TEST(Proofs, LeadFromTheGenesisToEachImportedBlockInFewSteps) {
  TestChain chain;
  chain.import_history(127);
  chain.append(1);
  Prover prover;
  for (BlockNumber number = 0; number <= 129; ++number) {
    const auto made = prover.prove(chain.ledger->view(), {.at = number}).value();
    EXPECT_LE(made.history.size(), 28U);
    const auto block = proof::verify(chain.genesis, made).value().block;
    EXPECT_EQ(block.header.number, number);
    EXPECT_EQ(web3_hash_of(block.header, block.hash), chain.ledger->view()->web3_hash(number).value());
  }
  const Transaction& sent = chain.history.blocks.at(33).transactions.at(0);
  const auto fact = proven<proof::ProvenTransaction>(
      chain, prover, {.claim = proof::TransactionClaim{.receipt_nodes = proof::Nodes()}, .transaction = sent.hash});
  EXPECT_EQ(fact.transaction.sender, chain.history.sender);
  EXPECT_EQ(fact.receipt.value().logs, chain.history.blocks[33].receipts[0].logs);
  const port::GetProof account{.claim = proof::AccountClaim{chain.history.sender}, .at = BlockNumber{128}};
  EXPECT_EQ(proven<proof::ProvenAccount>(chain, prover, account).account.nonce, 254U);
}

TEST(Proofs, OfAnImportedBlockFailWithAnyChangeToThePath) {
  TestChain chain;
  chain.import_history(20);
  chain.append(1);
  Prover prover;
  const auto real = prover.prove(chain.ledger->view(), {.at = BlockNumber{5}}).value();
  for (void (*spoil)(proof::Proof&) : std::initializer_list<void (*)(proof::Proof&)>{
           [](proof::Proof& made) { made.history.clear(); },
           [](proof::Proof& made) { made.history.erase(made.history.begin()); },
           [](proof::Proof& made) { made.history.pop_back(); },
           [](proof::Proof& made) { made.history.at(1).at(120) ^= 1; },
           [](proof::Proof& made) { made.block.header.at(120) ^= 1; }, [](proof::Proof& made) { made.block.view = 1; },
           [](proof::Proof& made) { made.block.signatures.emplace_back(); }}) {
    proof::Proof wrong = real;
    spoil(wrong);
    EXPECT_FALSE(proof::verify(chain.genesis, wrong));
  }
  auto stripped = prover.prove(chain.ledger->view(), {}).value();
  stripped.block.signatures.clear();
  EXPECT_FALSE(proof::verify(chain.genesis, stripped)) << "a block after the genesis needs signatures";
}

TEST(Proofs, DoNotNameASenderForAPrivateTransactionOfGoQuorum) {
  const proof::ProvenHeader block{.old_chain_id = 1337};
  EXPECT_FALSE(proof::check_sender_is_proven(block, {.chain_id = 1}));  // v = 37 or 38
  EXPECT_TRUE(proof::check_sender_is_proven(block, {.chain_id = 1337}));
  EXPECT_TRUE(proof::check_sender_is_proven(block, {}));
}

TEST(Proofs, ACrashLeavesFewBlocksToRedoWhereTriesAreSavedByBlocks) {
  TestChain chain;
  chain.ledger->set_checkpoint_policy([] { return ledger::CheckpointPolicy{.blocks_max = 4}; });
  for (BlockNumber number = 1; number <= 14; ++number) {
    chain.append(5);
    const auto row = chain.ledger->written()->get(key_of(ledger::Tag::saved_tries)).value();
    EXPECT_EQ(tars::decode<ledger::SavedTries>(row.value())->number, number - number % 4);
  }
  chain.crash();
  EXPECT_EQ(chain.ledger->view()->tries()->root, chain.random.root());
}

TEST(Proofs, ShowATransactionOfEitherKindWithItsEvent) {
  TestChain chain;
  chain.append(1);
  chain.append(1);
  Prover prover;
  for (const BlockNumber number : {1, 2}) {
    const Transaction tx = chain.transaction(number, 1);
    const auto fact =
        proven<proof::ProvenTransaction>(chain, prover, {proof::TransactionClaim{0, {}, proof::Nodes(), 0}, tx.hash});
    EXPECT_EQ(std::tie(fact.transaction.hash, fact.transaction.sender, fact.transaction.to, fact.transaction.input),
              std::tie(tx.hash, tx.sender, tx.to, tx.input));
    EXPECT_EQ(fact.index, 1u);
    EXPECT_EQ(fact.receipt->logs, (std::vector<LogEntry>{{tx.sender, {tx.hash}, {1, 2}}}));
    EXPECT_EQ(
        prover.prove(chain.ledger->view(), {proof::TransactionClaim{0, {}, proof::Nodes(), 1}, tx.hash}).error().code,
        Code::not_found);
  }
}

TEST(Proofs, NameTheOldestBlockWhoseStateCanBeProved) {
  TestChain chain(1, 0);
  for (BlockNumber number = 0; number < ledger::kProvableBlocks + 5; ++number) chain.append(1);
  Prover prover;
  EXPECT_TRUE(prover.prove(chain.ledger->view(), {.claim = proof::AccountClaim(), .at = 5}));
  const auto older = prover.prove(chain.ledger->view(), {.claim = proof::AccountClaim(), .at = 4});
  EXPECT_EQ(older.error().text,
            "cannot prove the state of block 4 on this node; the oldest provable state is at block 5");
}

TEST(Proofs, AStateThatDoesNotGiveItsRootAfterACrashIsDamage) {
  TestChain chain;
  chain.append(50);
  kv::WriteBatch damage;
  damage.erase(chain.random.state.rows.begin()->first);
  ASSERT_TRUE(chain.ledger->write(damage, false));
  EXPECT_THROW(chain.crash(), std::logic_error);
}

}  // namespace
}  // namespace hanse::node
