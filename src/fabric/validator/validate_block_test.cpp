// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/validate_block.hpp"

#include "fabric/validator/test_validation.hpp"

namespace hanse::fabric {
namespace {

TEST_F(BlockValidation, DetectsConflictsWithinAndAcrossBlocks) {
  const std::tuple<const char*, const char*, ValidationCode> cases[] = {
      {"put b", "get b", mvcc_read_conflict},
      {"delete b", "get b", mvcc_read_conflict},
      {"put absent", "get absent", mvcc_read_conflict},
      {"policy b A", "get b", mvcc_read_conflict},
      {"policy absent A", "get absent", valid},
      {"put b", "get d put b", valid},
      {"get b", "get b put b", valid},
      {"in _implicit_org_A put b", "in _implicit_org_A get b", mvcc_read_conflict},
      {"in _implicit_org_A put b", "get b range a z", valid},
      {"put b", "range b f", phantom_read_conflict},
      {"put c", "range b f", phantom_read_conflict},
      {"put e", "range b f", phantom_read_conflict},
      {"delete d", "range b f", phantom_read_conflict},
      {"put a put f delete c", "range b f", valid},
      {"put y", "range x z", phantom_read_conflict},
      {"put a", "first a f", phantom_read_conflict},
      {"put b", "first a f", phantom_read_conflict},
      {"put c", "first a f", valid},
      {"put n2500", "range n o", phantom_read_conflict},
      {"delete n299", "range n o", phantom_read_conflict},
      {"put o", "range n o", valid},
      {"put b", "range b f get b", mvcc_read_conflict},
      {"policy b C", "put b", endorsement_policy_failure},
  };
  for (const auto& [first_script, second_script, code] : cases) {
    SCOPED_TRACE(std::string(first_script) + ", then " + second_script);
    state_.view = test_ledger();
    const std::string first = endorse({first_script});
    const std::string second = endorse({second_script});
    EXPECT_EQ(commit({first, second}), (Codes{valid, code}));
    state_.view = test_ledger();
    EXPECT_EQ(commit({first}), Codes{valid});
    EXPECT_EQ(commit({second}), Codes{code});
  }
}

TEST_F(BlockValidation, ChecksHeadersAndEndorsementPolicies) {
  const std::pair<Draft, ValidationCode> cases[] = {
      {{"put b", "BC"}, valid},
      {{"put b", "XAB!C"}, valid},
      {{"put b", "AB!"}, endorsement_policy_failure},
      {{"put b", "Aa"}, endorsement_policy_failure},
      {{"put b", "AX"}, endorsement_policy_failure},
      {{"get owned", "C"}, endorsement_policy_failure},
      {{"put owned", "C"}, valid},
      {{"put owned", "AB"}, endorsement_policy_failure},
      {{"delete owned", "AB"}, endorsement_policy_failure},
      {{"policy owned A", "AB"}, endorsement_policy_failure},
      {{"put owned put b", "C"}, endorsement_policy_failure},
      {{"put owned put b", "AC"}, valid},
      {{"in _implicit_org_C put b", "C"}, valid},
      {{"in _implicit_org_C put b", "AB"}, endorsement_policy_failure},
      {{"in undefined put b", "ABC"}, endorsement_policy_failure},
      {{.creator = 'x'}, bad_creator_signature},
      {{.chaincode = "undefined"}, invalid_chaincode},
  };
  for (const auto& [draft, code] : cases) {
    state_.view = test_ledger();
    EXPECT_EQ(commit({endorse(draft)}), Codes{code}) << draft.script << " by " << draft.endorsers;
  }
}

TEST_F(BlockValidation, AppliesItsChecksInOrder) {
  const std::tuple<const char*, std::vector<Draft>, Codes> cases[] = {
      {"invalid writes have no effect", {{"put b", "A"}, {"get b"}}, {endorsement_policy_failure, valid}},
      {"a duplicate id", {{.nonce = "1"}, {.nonce = "1"}}, {valid, duplicate_txid}},
      {"a policy failure leaves its id free",
       {{.endorsers = "A", .nonce = "1"}, {.nonce = "1"}},
       {endorsement_policy_failure, valid}},
      {"a conflict uses its id",
       {{"put b"}, {.script = "get b", .nonce = "1"}, {.nonce = "1"}},
       {valid, mvcc_read_conflict, duplicate_txid}},
      {"a policy change blocks its key even after a conflict",
       {{"put b"}, {"get b policy d A"}, {"put d", "ABC"}},
       {valid, mvcc_read_conflict, endorsement_policy_failure}},
      {"an unendorsed policy change does not", {{"policy d A", "A"}, {"put d"}}, {endorsement_policy_failure, valid}},
      {"an insert that is deleted is no phantom", {{"put c"}, {"delete c"}, {"range b f"}}, {valid, valid, valid}},
  };
  for (const auto& [name, drafts, codes] : cases) {
    state_.view = test_ledger();
    std::vector<std::string> envelopes;
    envelopes.reserve(drafts.size());
    for (const Draft& draft : drafts) envelopes.push_back(endorse(draft));
    EXPECT_EQ(commit(envelopes), codes) << name;
  }
}

TEST_F(BlockValidation, RejectsDuplicatesAcrossParallelBatchesAndBlocks) {
  const std::string envelope = endorse({"put b"});
  Codes expected(130, duplicate_txid);
  expected.front() = valid;
  EXPECT_EQ(commit(std::vector(expected.size(), envelope)), expected);
  EXPECT_EQ(commit({envelope}), Codes{duplicate_txid});
}

TEST_F(BlockValidation, KeepsAKeyPolicyUntilTheKeyIsDeleted) {
  EXPECT_EQ(commit({endorse({"put owned", "C"})}), Codes{valid});
  EXPECT_EQ(commit({endorse({"delete owned", "C"})}), Codes{valid});
  EXPECT_EQ(commit({endorse({"put owned", "C"})}), Codes{endorsement_policy_failure});
}

}  // namespace
}  // namespace hanse::fabric
