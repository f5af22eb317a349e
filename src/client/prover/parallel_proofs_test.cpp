// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks of confidential payments that conflict (computing/executor/parallel_proofs.hpp).
#include <gtest/gtest.h>

#include "client/prover/claims_fixture.hpp"
#include "computing/precompiled/privacy/proof_cache.hpp"
#include "node/executors/test_blocks.hpp"

namespace hanse::confidential {
namespace {

using precompiled::verified_claim_count;

// Where the context starts in a call with one bucket.
constexpr std::uint64_t kKeyContextOffset = 132, kTransferContextOffset = 644;

// Passes its input to the verifier, and increments a counter if that succeeds. With an offset, it first writes the
// counter into the input, so each proof is valid only after those before it.
vm::Assembly counting_token(std::optional<std::uint64_t> context_offset) {
  using namespace hanse::vm;
  Assembly code;
  code.op({CALLDATASIZE}).push(0).push(0).op({CALLDATACOPY});
  if (context_offset) code.push(0).op({SLOAD}).push(*context_offset).op({MSTORE});
  code.push(0).push(0).op({CALLDATASIZE}).push(0).push(BytesView(kVerifierAddress)).op({GAS, STATICCALL});
  code.push(std::uint64_t{code.bytes.size() + 6}).op({JUMPI}).revert().op({JUMPDEST});
  return code.push(0).op({SLOAD}).push(1).op({ADD}).push(0).op({SSTORE});
}

struct ParallelProofs : testing::Test, node::executors::TestBlocks {
  Parties parties;
  std::size_t verified = 0;  // by the last block
  std::size_t spread = 0;    // Of those, the proofs that were separate items of a parallel loop.

  ParallelProofs() : TestBlocks(hanse::node::executors::kOnce) {
    parallel.threads = 2;
    parallel.for_each = [this](std::size_t count, const std::function<void(std::size_t)>& each) {
      while (count > 0) {
        const std::uint64_t before = verified_claim_count();
        each(--count);
        if (verified_claim_count() == before + 1) ++spread;
      }
    };
  }

  void deploy(const vm::Assembly& code) { chain.state.put_code(Suite::standard, kTokenAddress, code.bytes); }
  Transaction submit(std::uint32_t account, const Claim& claim) {
    Transaction tx = chain.native(executor::address(account), kTokenAddress, call_input(Suite::standard, claim));
    tx.gas_limit = 10'000'000;
    return tx;
  }
  // Returns key proofs of one account for these values of the counter.
  std::vector<Transaction> key_proofs(std::initializer_list<std::uint64_t> counters) {
    std::vector<Transaction> transactions;
    for (const std::uint64_t counter : counters) {
      parties.context = to_bytes(U256(counter).to_be());
      transactions.push_back(submit(0, parties.key()));
    }
    return transactions;
  }
  // Compares a block with a serial run that has no cache, and returns a letter for each success or revert.
  std::string run(const std::vector<Transaction>& transactions) {
    const std::uint64_t before = verified_claim_count();
    spread = 0;
    const executor::ExecutedBlock block = execute(transactions).value();
    verified = verified_claim_count() - before;
    precompiled::clear_proof_cache();
    EXPECT_TRUE(executor::is_bit_equal(block, chain.execute(transactions).value()));
    std::string outcomes;
    for (const Receipt& receipt : block.receipts) outcomes += receipt.status == 0 ? 's' : 'r';
    return outcomes;
  }
};

TEST_F(ParallelProofs, OneSendersChainOfTransfersIsSpread) {
  deploy(counting_token(kTransferContextOffset));
  std::vector<Transaction> transactions;
  Bucket balance = public_bucket(100);
  for (std::uint64_t counter = 0; counter < 4; ++counter) {
    parties.context = to_bytes(U256(counter).to_be());
    const Claim claim = parties.transfer({balance}, 100 - counter, 1);
    balance = remainder_in(claim);
    transactions.push_back(submit(0, claim));
  }
  EXPECT_EQ(run(transactions), "ssss");
  EXPECT_EQ(verified, 4u);
  EXPECT_EQ(spread, 4u);
}

TEST_F(ParallelProofs, PartitionsThatConflictVerifyNothingTwice) {
  deploy(counting_token({}));
  parallel.few_transactions = 0;
  std::vector<Transaction> transactions;
  transactions.reserve(6);
  for (std::uint32_t account = 0; account < 6; ++account) transactions.push_back(submit(account, parties.key()));
  EXPECT_EQ(run(transactions), "ssssss");
  EXPECT_TRUE(parallel.contention.is_contended(kTokenAddress, 1));
  EXPECT_EQ(verified, 6u);
  EXPECT_EQ(spread, 6u);
}

TEST_F(ParallelProofs, AnInvalidProofIsRejectedAndTheOthersAreStillSpread) {
  deploy(counting_token({}));
  auto transactions = key_proofs({0, 1, 2, 3});
  transactions[1].input[kKeyContextOffset] ^= 1;
  transactions.push_back(transactions[1]);
  EXPECT_EQ(run(transactions), "srssr");
  EXPECT_EQ(verified, 4u);
  EXPECT_EQ(spread, 4u);
}

TEST_F(ParallelProofs, NothingRestsOnAnAssumptionThatFailed) {
  deploy(counting_token(kKeyContextOffset));
  // The third proof would be valid if the second were. The fourth is valid only because both are not.
  EXPECT_EQ(run(key_proofs({0, 7, 2, 1})), "srrs");
}

TEST_F(ParallelProofs, AProofThatAClientEstimatedIsNotVerifiedAgain) {
  deploy(counting_token(kKeyContextOffset));
  const auto transactions = key_proofs({0});
  const executor::CallRequest request{.to = kTokenAddress, .input = transactions[0].input};
  ASSERT_TRUE(executor::estimate_gas(chain.context(), request, chain.state).has_value());
  EXPECT_EQ(run(transactions), "s");
  EXPECT_EQ(verified, 0u);
}

// Only the work that follows a valid proof hashes the parent block, so the calls of `block_hash` count that work.
struct UnpaidWork : ParallelProofs {
  std::size_t unpaid_count = 0;

  // Runs a block in which no proof is valid.
  void attack(const std::vector<Transaction>& transactions) {
    executor::BlockContext context = chain.context();
    context.is_over = true;  // Skips the block's system calls.
    context.block_hash = [this](BlockNumber) {
      ++unpaid_count;
      return Hash();
    };
    EXPECT_TRUE(executor::execute_block(context, executor::pointers_to(transactions), chain.state, &parallel));
  }
  // Settles the debt, which all tests of the process share.
  void pay_for_proofs() {
    const std::vector<Transaction> payments(250, submit(0, parties.transfer({Bucket()}, 0, 0)));
    deploy(counting_token({}));
    EXPECT_TRUE(chain.execute(payments));
  }
  void TearDown() override { pay_for_proofs(); }
};

TEST_F(UnpaidWork, ALargeGasLimitNeverRunsOnItsOwnAssumption) {
  deploy(counting_token(kKeyContextOffset).push(0).op({vm::BLOCKHASH}));
  for (const std::uint64_t gas_limit : {0, 10'000'001, 10'000'000}) {
    auto transactions = key_proofs({7});
    transactions[0].gas_limit = gas_limit;
    attack(transactions);
    EXPECT_EQ(unpaid_count, gas_limit == 10'000'000 ? 1u : 0u) << gas_limit;
  }
}

TEST_F(UnpaidWork, ALargeGasLimitNeverRunsOnAnEarlierAssumption) {
  // Without input, the contract works only if the counter is set.
  vm::Assembly code;
  code.op({vm::CALLDATASIZE, vm::ISZERO}).push(200).op({vm::JUMPI});
  code.op({vm::CALLDATASIZE}).push(0).push(0).op({vm::CALLDATACOPY});
  code.push(0).push(0).op({vm::CALLDATASIZE}).push(0).push(BytesView(kVerifierAddress)).op({vm::GAS, vm::STATICCALL});
  code.push(0).op({vm::SSTORE}).bytes.resize(200);
  code.op({vm::JUMPDEST}).push(0).op({vm::SLOAD}).push(207).op({vm::JUMPI, vm::STOP, vm::JUMPDEST});
  deploy(code.push(0).op({vm::BLOCKHASH}));
  for (const std::uint64_t gas_limit : {0, 10'000'000}) {
    auto transactions = key_proofs({0});
    transactions[0].input[kKeyContextOffset] ^= 1;
    transactions.push_back(chain.native(executor::address(0), kTokenAddress));
    transactions.back().gas_limit = gas_limit;
    attack(transactions);
    EXPECT_EQ(unpaid_count, gas_limit == 0 ? 0u : 1u) << gas_limit;
  }
}

TEST_F(UnpaidWork, IsBoundedAndSuspendsAssumptionsUntilProofsHavePaidForIt) {
  // Each call uses up its 10 million gas if its proof was assumed.
  deploy(counting_token(kKeyContextOffset).op({vm::INVALID}));
  std::vector<Transaction> transactions;
  transactions.reserve(50);
  for (int i = 0; i < 50; ++i) transactions.push_back(key_proofs({7}).front());
  EXPECT_EQ(run(transactions), std::string(50, 'r'));
  EXPECT_EQ(spread, 12u);  // three batches of 40 million gas

  deploy(counting_token({}));
  EXPECT_EQ(run(key_proofs({0, 1})), "ss");
  EXPECT_EQ(spread, 0u);
  pay_for_proofs();
  EXPECT_EQ(run(key_proofs({0, 1})), "ss");
  EXPECT_EQ(spread, 2u);
}

TEST_F(ParallelProofs, ProofsAfterAnInvalidBatchAreStillSpread) {
  deploy(counting_token({}));
  auto transactions = key_proofs({0, 1, 2, 3, 4});
  transactions[0].input[kKeyContextOffset] ^= 1;
  transactions[2].gas_limit = 0;  // This one ends the first batch, and is verified by itself.
  EXPECT_EQ(run(transactions), "rssss");
  EXPECT_EQ(verified, 5u);
  EXPECT_EQ(spread, 4u);
}

TEST_F(ParallelProofs, AnExecutorProcessVerifiesEachProofOnce) {
  deploy(counting_token(kKeyContextOffset));
  add({}, {.threads = 2, .guessing = hanse::node::executors::Guessing::never});
  EXPECT_EQ(run(key_proofs({0, 1, 2, 3})), "ssss");
  EXPECT_EQ(verified, 4u);
  EXPECT_EQ(run(key_proofs({0, 7, 2, 1})), "srrs");
  EXPECT_EQ(node.parts_elsewhere.value(), 2u);
  EXPECT_EQ(node.parts_here.value(), 0u);
}

}  // namespace
}  // namespace hanse::confidential
