// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The cases in which Fabric's rules and the legacy rules give different results.
#include "fabric/validator/test_validation.hpp"

namespace hanse::fabric {
namespace {

class RuleSets : public BlockValidation {
 protected:
  void use(ValidationRules rules, Origin origin = Origin::hanse) {
    ChannelPlan plan = network_.plan;
    plan.rules = rules;
    start_channel(ChannelConfig::from(genesis_block(plan), origin).value());
  }

  static Draft with_results(const std::function<void(ReadWriteSet&)>& edit, std::string script = "put b") {
    return {.script = std::move(script), .edit_action = [edit](ChaincodeAction& action) {
              ReadWriteSet results = decode<ReadWriteSet>(action.results).value();
              edit(results);
              action.results = encode(results);
            }};
  }

  static Draft with_writes(const KeySet& set) {
    return with_results([set](ReadWriteSet& results) { results.namespaces[0].set = encode(set); });
  }

  static void read_stale_key_in_later_namespace(ReadWriteSet& results) {
    results.namespaces.push_back({"other", encode(KeySet{{{"key", Version{1, 1}}}})});
  }
};

TEST_F(RuleSets, GiveTheirOwnCodes) {
  const auto pad = [](EndorsedAction& action) { action.endorsements.insert(action.endorsements.begin(), 256, {}); };
  const auto repeat_collection = [](ReadWriteSet& results) {
    results.namespaces[0].collections.push_back(results.namespaces[0].collections[0]);
  };
  const struct {
    const char* name;
    Draft draft;
    ValidationCode by_legacy, by_fabric;
  } cases[] = {
      {"a stale range, then a stale private read",
       {"range b f in _implicit_org_A get b"},
       mvcc_read_conflict,
       phantom_read_conflict},
      {"a stale range, then a stale read in a later namespace",
       with_results(read_stale_key_in_later_namespace, "range b f"), mvcc_read_conflict, phantom_read_conflict},
      {"a stale range and a stale public read", {"range b f get c"}, mvcc_read_conflict, mvcc_read_conflict},
      {"a current range, then a stale private read",
       {"range x z in _implicit_org_A get b"},
       mvcc_read_conflict,
       mvcc_read_conflict},
      {"a byte after an endorsement",
       {.edit_endorsements = [](EndorsedAction& action) { action.endorsements[0].signature += 'x'; }},
       endorsement_policy_failure,
       valid},
      {"256 useless endorsements first", {.edit_endorsements = pad}, endorsement_policy_failure, valid},
      {"a group in the payload", {.payload_suffix = "\x7b\x7c"}, bad_payload, valid},
      {"a group in the results",
       {.edit_action = [](ChaincodeAction& action) { action.results += "\x7b\x7c"; }},
       bad_rwset,
       valid},
      {"a key that is not UTF-8", {"put \xff"}, valid, bad_rwset},
      {"an id that is not UTF-8",
       {.edit_header = [](ChannelHeader& header) { header.tx_id = "\xff"; }},
       bad_proposal_txid,
       bad_common_header},
      {"another channel", {.channel = "other"}, target_chain_not_found, bad_creator_signature},
      {"no proposal payload", {.proposal_payload = ""}, valid, invalid_endorser_transaction},
      {"a collection twice", with_results(repeat_collection, "in _implicit_org_A put x"), illegal_writeset, valid},
      {"an unnamed collection",
       with_results([](ReadWriteSet& results) { results.namespaces[0].collections.emplace_back(); }), illegal_writeset,
       valid},
      {"a malformed inner set and no version",
       {.edit_action =
            [](ChaincodeAction& action) {
              action = {encode(ReadWriteSet{{{"basic", "\xff"}}}), "", {}, ChaincodeId{"", "basic"}};
            }},
       invalid_chaincode,
       bad_rwset},
      {"a namespace twice, then a malformed set",
       with_results([](ReadWriteSet& results) { results.namespaces = {{"basic"}, {"basic"}, {"other", "\xff"}}; }),
       illegal_writeset, bad_rwset},
      {"an inclusive end key before the start", with_writes({.ranges = {{"y", "d"}}}), valid, phantom_read_conflict},
  };
  for (const auto& test : cases)
    for (const auto& [rules, code] :
         {std::pair(ValidationRules::legacy, test.by_legacy), {ValidationRules::fabric, test.by_fabric}}) {
      use(rules);
      EXPECT_EQ(commit({endorse({"put c in _implicit_org_A put b"}), endorse(test.draft)}), (Codes{valid, code}))
          << test.name;
    }
}

TEST_F(RuleSets, CombineRepeatedWritesDifferently) {
  const KeyWrite first{"b", false, "1"}, second{"b", false, "2"}, deletion{"b", true};
  const struct {
    std::vector<KeyWrite> writes;
    const char *by_legacy, *by_fabric;
  } cases[] = {
      {{first}, "1", "1"},
      {{first, second}, "2", "old"},
      {{first, first, second}, "2", "2"},
      {{deletion, first}, "1", "absent"},
      {{deletion, deletion}, "absent", "old"},
  };
  for (const auto& test : cases)
    for (const auto& [rules, value] :
         {std::pair(ValidationRules::legacy, test.by_legacy), {ValidationRules::fabric, test.by_fabric}}) {
      use(rules);
      EXPECT_EQ(commit({endorse(with_writes({.writes = test.writes}))}), Codes{valid});
      EXPECT_EQ(RowReader(*state_.view).state({{"basic"}, "b"}).value_or(StateRow{{}, "absent"}).value, value);
    }
}

TEST_F(RuleSets, DifferOnWhetherAMissingIdIsUsedUp) {
  for (const auto& [rules, code] :
       {std::pair(ValidationRules::legacy, valid), {ValidationRules::fabric, duplicate_txid}}) {
    use(rules);
    const Draft unnamed{.nonce = "1", .edit_header = [](ChannelHeader& header) { header.tx_id.clear(); }};
    EXPECT_EQ(commit({endorse(unnamed)}), Codes{bad_proposal_txid});
    EXPECT_EQ(commit({endorse({.nonce = "1"})}), Codes{code});
  }
}

TEST_F(RuleSets, RejectWritesOnlyBesideCouchDbPeers) {
  const std::pair<KeyWrite, ValidationCode> cases[] = {
      {{"key", false, R"({"a":{"_b":1}})"}, valid},
      {{"key", false, R"(["_id"])"}, valid},
      {{"key", false, R"({"_id":1)"}, valid},
      {{"key", false, R"({"_id":1})"}, invalid_writeset},
      {{"key", false, R"({"~version":1})"}, invalid_writeset},
      {{"_key", false, "1"}, invalid_writeset},
      {{"_key", true}, invalid_writeset},
      {{"", false, "1"}, invalid_writeset},
  };
  for (const auto& [write, code] : cases) {
    use(ValidationRules::legacy, Origin::fabric_with_couchdb);
    EXPECT_EQ(commit({endorse(with_writes({.writes = {write}}))}), Codes{code}) << write.key << write.value;
    use(ValidationRules::legacy, Origin::fabric);
    EXPECT_EQ(commit({endorse(with_writes({.writes = {write}}))}), Codes{valid}) << write.key << write.value;
  }
}

TEST_F(RuleSets, StopAtWhatOnlyFabricCanValidate) {
  const std::string idemix = encode(SerializedIdentity{"I", "pseudonym"});
  const auto add_idemix = [&](EndorsedAction& action) { action.endorsements.push_back({idemix}); };
  const auto write_to_old = [](ReadWriteSet& results) { results.namespaces[0].name = "old"; };
  const ChannelHeader header{.type = HeaderType::endorser_transaction, .channel_id = "channel"};
  const auto by_idemix =
      encode(Envelope{encode(Payload{Header{encode(header), encode(SignatureHeader{idemix, "1"})}})});
  const struct {
    const char* name;
    std::string envelope;
    Origin origin;
    bool stops;
    const char* capability = "V2_5";
  } cases[] = {
      {"lscc chaincode", endorse({.chaincode = "old"}), Origin::fabric, true},
      {"a write to lscc chaincode", endorse(with_results(write_to_old)), Origin::fabric, true},
      {"undefined chaincode", endorse({.chaincode = "undefined"}), Origin::fabric, false},
      {"a plugin", endorse({.chaincode = "plugged"}), Origin::fabric, true},
      {"a plugin that Hanse has always ignored", endorse({.chaincode = "plugged"}), Origin::hanse, false},
      {"an Idemix creator", by_idemix, Origin::fabric, true},
      {"an Idemix endorser that may be needed", endorse({.endorsers = "A", .edit_endorsements = add_idemix}),
       Origin::fabric, true},
      {"a spare Idemix endorser", endorse({.edit_endorsements = add_idemix}), Origin::fabric, false},
      {"Fabric 1", endorse({}), Origin::fabric, true, "V1_4_2"},
  };
  for (const auto& test : cases) {
    Config tree = network_.config()->tree;
    ConfigGroup& application = tree.channel_group.groups[kApplication];
    set_value(application, "Capabilities", encode(Capabilities{{{test.capability, {}}, {kFabricRulesCapability, {}}}}));
    set_value(tree.channel_group.groups[kOrderer].groups["I"], "MSP", encode(MspConfig{1, encode(TextValue{"I"})}));
    start_channel(ChannelConfig::from("channel", tree, test.origin).value());
    state_.view = commit_changes(state_.view, [](LedgerWriter& writer) {
      writer.set_public(legacy_key("old"), StateRow{{1, 0}, "definition"});
    });
    const auto validated = validate({test.envelope});
    EXPECT_EQ(!validated && validated.error().code == Code::not_supported, test.stops) << test.name;
  }
}

}  // namespace
}  // namespace hanse::fabric
