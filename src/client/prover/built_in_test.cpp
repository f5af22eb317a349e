// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The built-in contract 0x5101 (computing/precompiled/privacy/confidential.cpp).
#include <gtest/gtest.h>

#include "client/prover/claims_fixture.hpp"
#include "computing/confidential/gas.hpp"
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/precompiled/privacy/proof_cache.hpp"
#include "protocol/settings.hpp"

namespace hanse::confidential {
namespace {

struct ConfidentialContract : precompiled::ContractFixture {
  Parties parties;

  ConfidentialContract() { parties.domain = domain_of("chain0", "group0", 20200, sender); }

  // Calls the contract without a transaction, whose gas would depend on the zero bytes of the input.
  vm::Answer submit(const Claim& claim, std::uint64_t gas = 10'000'000) {
    const Bytes input = call_input(suite, claim);
    return contracts.run({.to = kVerifierAddress, .from = sender, .input = input, .gas = gas, .is_static = true}, *evm);
  }
};
INSTANTIATE_TEST_SUITE_P(Suites, ConfidentialContract, testing::Values(Suite::standard, Suite::sm));

TEST_P(ConfidentialContract, ReturnsTheBucketsThatATokenStores) {
  const std::vector<Claim> claims = parties.one_of_each();
  const EncryptedAmount amount = amount_in(claims[1]);
  EXPECT_EQ(submit(claims[0]).output, abi::encode({U256(1)}));
  EXPECT_EQ(submit(claims[1]).output,
            abi::encode({as_text(remainder_in(claims[1])), as_text(credit_of(amount)), as_text(refund_of(amount))}));
  EXPECT_EQ(submit(claims[2]).output, abi::encode({as_text(remainder_in(claims[2]))}));
  EXPECT_EQ(submit(claims[3]).output, abi::encode({U256(1)}));
  EXPECT_EQ(submit(parties.disclosure({remainder_in(claims[2])}, 99'999, Reader::auditor)).output,
            abi::encode({U256(1)}));
}

TEST_P(ConfidentialContract, UsesTheDomainOfItsCaller) {
  EXPECT_EQ(output(kVerifierAddress, "domain()", {}), to_bytes(parties.domain));
  const Bytes input = call_input(suite, parties.key());
  EXPECT_EQ(start(message(kVerifierAddress, input))->ending, vm::Ending::success);
  const Address proxy = proxy_of(kVerifierAddress, vm::STATICCALL);
  EXPECT_EQ(output(proxy, "domain()", {}), to_bytes(domain_of("chain0", "group0", 20200, proxy)));
  EXPECT_EQ(why(start(message(proxy, input)).value()), failure_of(Check::zero).error().text);
}

TEST_P(ConfidentialContract, AddsBucketsAndAmounts) {
  const Bucket one = public_bucket(0x1'0001), three = public_bucket(0x3'0003);
  EXPECT_EQ(output(kVerifierAddress, "add(bytes,bytes)", {"", as_text(one)}), abi::encode({as_text(one)}));
  EXPECT_EQ(output(kVerifierAddress, "add(bytes,bytes)", {as_text(one), as_text(public_bucket(0x2'0002))}),
            abi::encode({as_text(three)}));
  EXPECT_EQ(output(kVerifierAddress, "addAmount(bytes,uint64)", {as_text(one), U256(0x2'0002)}),
            abi::encode({as_text(three)}));
  EXPECT_EQ(output(kVerifierAddress, "addAmount(bytes,uint64)", {"", U256()}), abi::encode({as_text(Bucket())}));
}

TEST_P(ConfidentialContract, RevertsOnMalformedArguments) {
  const std::string_view disclose = "verifyDisclosure(bytes32,uint8,bytes,uint64,bytes,bytes)";
  const std::string bucket(Bucket::kSize, '\0'), proof(kZeroProofSize, '\0'), huge(1u << 20, 'A');
  U256 too_large;
  too_large.limbs[1] = 1;
  EXPECT_EQ(refusal(kVerifierAddress, "addAmount(bytes,uint64)", {"", too_large}),
            "the amount does not fit in 64 bits");
  EXPECT_EQ(refusal(kVerifierAddress, "add(bytes,bytes)", {"", "short"}), "a bucket must be empty or have 384 bytes");
  EXPECT_EQ(refusal(kVerifierAddress, "add(bytes,bytes)", {"", as_text(Bucket{{1}})}),
            "a bucket contains an invalid point");
  EXPECT_EQ(refusal(kVerifierAddress, disclose, {U256(), U256(2), bucket, U256(), "", proof}),
            "the reader must be 0 (owner) or 1 (auditor)");
  EXPECT_EQ(refusal(kVerifierAddress, disclose, {U256(), U256(), huge, U256(), "", proof}),
            "expected 1 to 16 buckets of 384 bytes each");
  EXPECT_EQ(refusal(kVerifierAddress, disclose, {U256(), U256(), bucket, U256(), huge, proof}),
            "the context is longer than 1024 bytes");
  EXPECT_EQ(refusal(kVerifierAddress, disclose, {U256(), U256(), bucket, U256(), "", huge}),
            "the proof or payload must have 96 bytes");
  EXPECT_EQ(refusal(kVerifierAddress, disclose, {}), "invalid ABI data: truncated after 0 bytes");
}

TEST_P(ConfidentialContract, ChargesBeforeItVerifies) {
  for (const Claim& claim : parties.one_of_each()) {
    const std::uint64_t before = precompiled::verified_claim_count();
    EXPECT_EQ(submit(claim, gas_of(claim)).status, vm::Answered::failed);
    EXPECT_EQ(precompiled::verified_claim_count(), before);
  }
}

TEST_P(ConfidentialContract, GasDependsOnNeitherVerdictNorCache) {
  for (const Claim& valid : parties.one_of_each()) {
    Claim invalid = valid;
    invalid.context[0] ^= 1;
    const std::uint64_t before = precompiled::verified_claim_count();
    const vm::Answer answers[] = {submit(valid), submit(valid), submit(invalid), submit(invalid)};
    EXPECT_EQ(precompiled::verified_claim_count(), before + 2);
    EXPECT_EQ(answers[1].status, vm::Answered::ok);
    EXPECT_EQ(answers[3].status, vm::Answered::reverted);
    EXPECT_EQ(answers[3].output, answers[2].output);
    for (const vm::Answer& answer : answers) EXPECT_EQ(answer.gas_used, answers[0].gas_used);
  }
}

// These prices are part of consensus.
TEST_P(ConfidentialContract, GasDependsOnTheBucketCountButNotOnTheAmount) {
  const Bucket full = public_bucket(UINT64_MAX);
  EXPECT_EQ(submit(parties.transfer({full}, UINT64_MAX, UINT64_MAX)).gas_used, 657'688u);
  EXPECT_EQ(submit(parties.transfer({Bucket()}, 0, 0)).gas_used, 657'688u);
  EXPECT_EQ(submit(parties.withdrawal({full}, UINT64_MAX, 7)).gas_used, 367'508u);
  EXPECT_EQ(submit(parties.key()).gas_used, 30'154u);
  EXPECT_EQ(submit(parties.disclosure({Bucket()}, 0)).gas_used, 47'250u);
  EXPECT_EQ(submit(parties.disclosure(std::vector<Bucket>(16), 0)).gas_used, 153'330u);
}

TEST_P(ConfidentialContract, IsAnEmptyAccountUntilItsFeatureIsEnabled) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::confidential_payments));
  contracts = precompiled::contracts(config);
  const auto probe = [&](const Address& target) {
    vm::Assembly code;
    code.push(BytesView(target)).op({vm::EXTCODESIZE}).push(BytesView(target)).op({vm::EXTCODEHASH, vm::ADD});
    put(kTokenAddress, code.call(target, 0, 4).op({vm::ADD}).return_top());
    const vm::Outcome outcome = run(message(kTokenAddress));
    return std::pair(outcome.output, outcome.gas_used);
  };
  EXPECT_EQ(probe(kVerifierAddress), probe(built_in(0x5199)));
  EXPECT_EQ(output(kVerifierAddress, "domain()", {}), Bytes());

  config.sealers = {{NodeId{{1}}, 1}};
  ASSERT_TRUE(change_setting(config, "feature_confidential_payments", "1", 8).has_value());
  contracts = precompiled::contracts(config);
  begin();
  EXPECT_EQ(output(kVerifierAddress, "domain()", {}), to_bytes(parties.domain));
}

TEST(ProofCache, ForgetsItsOldestVerdicts) {
  const auto verifies = [](std::uint64_t number) {
    Claim claim{.payload = Bytes(kZeroProofSize)};
    append_be(claim.context, number);
    const std::uint64_t before = precompiled::verified_claim_count();
    EXPECT_FALSE(precompiled::verify_once(claim).has_value());
    return precompiled::verified_claim_count() > before;
  };
  precompiled::clear_proof_cache();
  for (std::uint64_t number = 0; number <= 32'768; ++number) ASSERT_TRUE(verifies(number));
  EXPECT_FALSE(verifies(16'384));
  EXPECT_TRUE(verifies(0));
}

}  // namespace
}  // namespace hanse::confidential
