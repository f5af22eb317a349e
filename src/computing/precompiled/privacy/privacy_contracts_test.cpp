// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/privacy/kept_cases.hpp"

namespace hanse::precompiled {
namespace {

constexpr Address kPaillierAt = built_in(0x5003), kGroupSigAt = built_in(0x5004), kRingSigAt = built_in(0x5005),
                  kZkpAt = built_in(0x5100);
constexpr std::string_view kGroupSigVerify = "groupSigVerify(string,string,string,string)",
                           kRingSigVerify = "ringSigVerify(string,string,string)";

struct PrivacyContracts : ContractFixture {
  static Bytes with_flag(std::int64_t code) { return abi::encode({abi::signed_number(code), U256(code == 0)}); }
  // The arguments of the first kept case of a kind whose arguments are bytes.
  PrivacyContracts() { config.features.bits &= ~(1ULL << std::to_underlying(Feature::no_ring_signatures)); }
  static std::vector<std::string> binary_case(std::string_view kind) {
    std::vector<std::string> arguments = privacy::kept_cases(kind).front().arguments;
    for (std::string& argument : arguments) argument = std::string(as_text(from_hex(argument).value()));
    return arguments;
  }
};
INSTANTIATE_TEST_SUITE_P(PrivacySuites, PrivacyContracts, testing::Values(Suite::standard, Suite::sm));

TEST_P(PrivacyContracts, ANewGroupVerifiesNoRingSignature) {
  config.features = Features::newest();
  const auto ring = privacy::kept_cases("ring").front().arguments;
  EXPECT_TRUE(refusal(kRingSigAt, kRingSigVerify, {ring[0], ring[1], ring[2]}).contains("reveal the signer"));
}

TEST_P(PrivacyContracts, ANewGroupRejectsAMessageThatAGroupSignatureCannotCover) {
  std::size_t long_count = 0;
  for (const auto& one : privacy::kept_cases("group")) {
    const auto verify = [&](const std::vector<std::string>& group) {
      return output(kGroupSigAt, kGroupSigVerify, {group[0], group[1], group[2], group[3]});
    };
    config.features.bits &= ~(1ULL << std::to_underlying(Feature::no_ring_signatures));
    if (verify(one.arguments) != with_flag(0)) continue;
    std::vector<std::string> extended = one.arguments;
    extended[1] += "!";
    const bool is_long = verify(extended) == with_flag(0);
    long_count += is_long ? 1 : 0;
    config.features = Features::newest();
    EXPECT_EQ(verify(one.arguments), with_flag(is_long ? -51700 : 0));
    EXPECT_EQ(verify(extended), with_flag(-51700));
  }
  EXPECT_GT(long_count, 0U);
}

TEST_P(PrivacyContracts, AnswerWithTheOriginalsCodes) {
  const auto group = privacy::kept_cases("group").front().arguments,
             ring = privacy::kept_cases("ring").front().arguments;
  EXPECT_EQ(output(kGroupSigAt, kGroupSigVerify, {group[0], group[1], group[2], group[3]}), with_flag(0));
  EXPECT_EQ(output(kGroupSigAt, kGroupSigVerify, {group[0], "other", group[2], group[3]}), with_flag(-51700));
  EXPECT_EQ(output(kGroupSigAt, kGroupSigVerify, {}), with_flag(-51700));
  EXPECT_EQ(output(kRingSigAt, kRingSigVerify, {ring[0], ring[1], ring[2]}), with_flag(0));
  EXPECT_EQ(output(kRingSigAt, kRingSigVerify, {ring[0], "other", ring[2]}), with_flag(-51800));

  const auto [sum, terms] = privacy::kept_cases("paillier").front();
  EXPECT_EQ(output(kPaillierAt, "paillierAdd(string,string)", {terms[0], terms[1]}), abi::encode({sum}));
  EXPECT_EQ(code(kPaillierAt, "paillierAdd(string,string)", {"0x" + terms[0], "0x" + terms[1]}), -51600);
  EXPECT_EQ(code(kPaillierAt, "paillierAdd(bytes,bytes)", {"", ""}), -51600);

  for (const Address& contract : {kPaillierAt, kGroupSigAt, kRingSigAt})
    EXPECT_EQ(output(contract, "other()", {}), with_flag(-50101));
  EXPECT_EQ(refusal(kZkpAt, "other()", {}), "the contract has no such function");
}

TEST_P(PrivacyContracts, TheProductProofHasTwoSelectors) {
  const auto a = binary_case("product");
  for (const std::string_view signature : {"verifyProductProof(bytes,bytes,bytes,bytes,bytes,bytes)",
                                           "verifyProductProof(bytes, bytes, bytes, bytes, bytes, bytes)"}) {
    EXPECT_EQ(code(kZkpAt, signature, {a[0], a[1], a[2], a[3], a[4], a[5]}), 1);
    EXPECT_EQ(code(kZkpAt, signature, {a[2], a[1], a[0], a[3], a[4], a[5]}), 0);
  }
}

TEST_P(PrivacyContracts, AnEmptyShareLeavesASumAsItIs) {
  const std::string point = binary_case("knowledge").front();
  const auto sum = [&](std::string_view a, std::string_view b) {
    return output(kZkpAt, "aggregatePoint(bytes,bytes)", {a, b});
  };
  EXPECT_EQ(sum(point, ""), abi::encode({U256(), point}));
  EXPECT_EQ(sum(point, std::string(32, '\0')), abi::encode({U256(), point}));
  EXPECT_EQ(sum("", point), abi::encode({abi::signed_number(-1), ""}));
  EXPECT_EQ(sum(std::string(32, '\xff'), ""), abi::encode({abi::signed_number(-1), ""}));
}

TEST_P(PrivacyContracts, AMegabyteIsRefused) {
  const std::string huge(1u << 20, 'A');
  const auto group = privacy::kept_cases("group").front().arguments, proof = binary_case("knowledge");
  EXPECT_EQ(code(kPaillierAt, "paillierAdd(string,string)", {huge, huge}), -51600);
  EXPECT_EQ(code(kPaillierAt, "paillierAdd(bytes,bytes)", {huge, huge}), -51600);
  EXPECT_EQ(code(kGroupSigAt, kGroupSigVerify, {huge, group[1], group[2], group[3]}), -51700);
  EXPECT_EQ(code(kGroupSigAt, kGroupSigVerify, {group[0], group[1], group[2], huge}), -51700);
  EXPECT_EQ(code(kRingSigAt, kRingSigVerify, {huge, "yes", huge}), -51800);
  EXPECT_EQ(
      code(kZkpAt, "verifyKnowledgeProof(bytes,bytes,bytes,bytes)", {proof[0], proof[1] + huge, proof[2], proof[3]}),
      0);
}

TEST_P(PrivacyContracts, ASignatureIsNotVerifiedForLessThanItsPrice) {
  const auto group = privacy::kept_cases("group").front().arguments;
  const Bytes input = call_of(suite, kGroupSigVerify, {group[0], group[1], group[2], group[3]});
  const auto succeeds_with = [&](std::uint64_t gas) {
    vm::Message call = message(kGroupSigAt, input);
    call.gas_limit = gas;
    return start(call).value().ending == vm::Ending::success;
  };
  EXPECT_FALSE(succeeds_with(2'200'000));
  EXPECT_TRUE(succeeds_with(2'500'000));
}

TEST_P(PrivacyContracts, AreAbsentWithoutTheirFeature) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::privacy_contracts));
  contracts = precompiled::contracts(config);
  begin();
  for (const Address& contract : {kPaillierAt, kGroupSigAt, kRingSigAt, kZkpAt})
    EXPECT_EQ(output(contract, "other()", {}), Bytes());
}

}  // namespace
}  // namespace hanse::precompiled
