// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <set>

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "protocol/status.hpp"

namespace hanse::precompiled {
namespace {

const Address kContractAuth = built_in(0x1005), kContract = vm::address(0x99);
const Address kAdmin = vm::address(1), kUser = vm::address(2), kOther = vm::address(3), kNobody = {};
constexpr std::string_view kSetRule = "setMethodAuthType(address,bytes4,uint8)",
                           kOpen = "openMethodAuth(address,bytes4,address)",
                           kClose = "closeMethodAuth(address,bytes4,address)";

U256 word(const Address& address) { return U256::from_be(address); }
// As an argument bytes4, which stands in front.
U256 method(std::uint8_t first) { return U256::from_be(BytesView(Hash{{first, 2, 3, 4}})); }

struct ContractAuth : ContractFixture {
  ContractAuth() {
    config.features.set(Feature::governance);
    config.features.bits &= ~(1ULL << std::to_underlying(Feature::explicit_grants));
    contracts = precompiled::contracts(config);
    begin();
    deploy(kAdmin, kContract);
  }
  void next_transaction() {
    journal->end_transaction(true);
    journal->begin_transaction();
  }
  vm::Outcome send(const Address& from, std::optional<Address> to, const Bytes& input,
                   std::optional<Address> created = {}) {
    next_transaction();
    vm::Message sent = message(to, input);
    sent.from = from;
    sent.created = created;
    return start(sent).value_or(vm::Outcome{});
  }
  vm::Outcome deploy(const Address& from, const Address& at) {
    return send(from, std::nullopt, vm::deployment_of(vm::Assembly().push(1).return_top().bytes), at);
  }
  vm::Outcome ask_as(const Address& from, std::string_view signature, Arguments arguments) {
    return send(from, kContractAuth, call_of(suite, signature, arguments));
  }
  std::int64_t code_as(const Address& from, std::string_view signature, Arguments arguments) {
    const vm::Outcome outcome = ask_as(from, signature, arguments);
    EXPECT_EQ(outcome.ending, vm::Ending::success) << signature << ": " << why(outcome);
    return outcome.output.size() < 32 ? INT64_MIN : static_cast<std::int64_t>(U256::from_be(outcome.output).limbs[0]);
  }
  std::string refusal_as(const Address& from, std::string_view signature, Arguments arguments) {
    const vm::Outcome outcome = ask_as(from, signature, arguments);
    EXPECT_EQ(outcome.ending, vm::Ending::reverted) << signature;
    return why(outcome);
  }
  // The refusal of a call, or 0.
  std::int32_t call_method(const Address& from, std::uint8_t first) {
    return send(from, kContract, {first, 2, 3, 4}).refusal;
  }
  Address admin_of(const Address& contract) {
    return address_in(U256::from_be(output(kContractAuth, "getAdmin(address)", {word(contract)})));
  }
  // "rule: opened … / closed …"
  std::string rights(std::uint8_t first) {
    const Bytes encoded = output(kContractAuth, "getMethodAuth(address,bytes4)", {word(kContract), method(first)});
    abi::Reader results(encoded);
    std::string text = fmt::format("{}:", results.number()->limbs[0]);
    for (const auto* before : {"", " /"}) {
      text += before;
      auto list = results.list().value();
      for (std::size_t i = 0; i < list.size; ++i) text += fmt::format(" {}", list.items.text().value().substr(38));
    }
    return text;
  }
  // Without a committee, as a passed proposal would.
  template <class Change>
  std::int64_t decide(const Change& change) {
    next_transaction();
    const Bytes selector_only(4);
    const vm::Callee callee{.to = built_in(0x10001), .input = selector_only, .gas = 1'000'000};
    Call call(callee, *evm, config);
    const Result<std::int64_t> done = change(call);
    EXPECT_TRUE(done) << done.error().text;
    return done.value_or(INT64_MIN);
  }
};

constexpr std::int32_t kDenied = number_of(TransactionStatus::permission_denied);

TEST_P(ContractAuth, WithExplicitGrantsADeployerHasNoPower) {
  config.features.set(Feature::explicit_grants);
  contracts = precompiled::contracts(config);
  begin();
  const Address contract = vm::address(0x98);
  constexpr std::string_view kSetStatus = "setContractStatus(address,uint8)";
  deploy(kAdmin, contract);
  EXPECT_EQ(admin_of(contract), kNobody);
  EXPECT_EQ(code(kContractAuth, "contractAvailable(address)", {word(contract)}), 1);
  EXPECT_EQ(code_as(kAdmin, kSetStatus, {word(contract), U256(1)}), kNotAuthorised);
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(contract), method(1), U256(1)}), kNotAuthorised);
  EXPECT_EQ(send(kUser, contract, {0x55, 0x85, 0x25, 0x8d}).refusal, kDenied) << "a Stylus constructor";

  EXPECT_EQ(decide([&](Call& call) { return set_admin(call, contract, kUser); }), 0);
  EXPECT_EQ(code_as(kUser, kSetStatus, {word(contract), U256(1)}), 0);
  EXPECT_TRUE(refusal_as(kUser, kSetStatus, {word(contract), U256(2)}).contains("cannot abolish"));
}

TEST_P(ContractAuth, WhoeverSignsACreationAdministersTheContract) {
  EXPECT_EQ(admin_of(kContract), kAdmin);
  EXPECT_EQ(admin_of(kUser), kNobody);
  EXPECT_EQ(admin_of(kContractAuth), kNobody);
  const Bytes init_code = vm::Assembly().push(1).push(0).op({vm::RETURN}).bytes;
  const vm::Assembly factory = vm::Assembly()
                                   .push(init_code)
                                   .push(0)
                                   .op({vm::MSTORE})
                                   .push(init_code.size())
                                   .push(32 - init_code.size())
                                   .push(0)
                                   .op({vm::CREATE})
                                   .return_top();
  send(kOther, std::nullopt, vm::deployment_of(factory.bytes), vm::address(0x98));
  const Address made = address_in(U256::from_be(send(kUser, vm::address(0x98), {}).output));
  EXPECT_EQ(admin_of(made), kUser) << "and not whose factory it is";
}

TEST_P(ContractAuth, TablesHaveAnAdministratorToo) {
  const Bytes make = call_of(suite, "createKVTable(string,string,string)", {"t", "k", "v"});
  ASSERT_EQ(send(kUser, built_in(0x1002), make).ending, vm::Ending::success);
  const Address table = address_in(U256::from_be(output(built_in(0x1002), "openTable(string)", {"t"})));
  EXPECT_EQ(admin_of(table), kUser);
  EXPECT_EQ(code_as(kUser, "setContractStatus(address,bool)", {word(table), 1}), 0);
  const vm::Outcome refused = send(kOther, table, call_of(suite, "set(string,string)", {"a", "b"}));
  EXPECT_EQ(refused.refusal, number_of(TransactionStatus::contract_frozen));
  EXPECT_EQ(why(refused), "Contract is frozen.");
}

TEST_P(ContractAuth, OnlyTheAdministratorSetsRules) {
  for (const Address& stranger : {kUser, kNobody}) {
    EXPECT_EQ(code_as(stranger, kSetRule, {word(kContract), method(1), 1}), -50000);
    EXPECT_EQ(code_as(stranger, kOpen, {word(kContract), method(1), word(kUser)}), -50000);
    EXPECT_EQ(code_as(stranger, kSetRule, {word(kOther), method(1), 1}), -50000) << "of no contract";
    EXPECT_EQ(code_as(stranger, "setContractStatus(address,bool)", {word(kContract), 1}), -50000);
    EXPECT_EQ(code_as(stranger, "setContractStatus(address,uint8)", {word(kContract), 2}), -50000);
  }
  for (const auto* for_the_committee : {"resetAdmin(address,address)", "setDeployAuthType(uint8)",
                                        "openDeployAuth(address)", "closeDeployAuth(address)"})
    EXPECT_EQ(code_as(kAdmin, for_the_committee, {word(kContract), word(kAdmin)}), -50000);
  EXPECT_EQ(refusal_as(kAdmin, "initAuth(string)", {"0x01"}), "Committee contract already exist.");
}

TEST_P(ContractAuth, AnAllowListLetsPassWhomItHas) {
  EXPECT_EQ(code_as(kAdmin, kOpen, {word(kContract), method(1), word(kUser)}), -51003) << "there is no rule";
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(1), 3}), -51003);
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(1), word(kAdmin)}), -51003);
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(1), 1}), 0);
  EXPECT_EQ(call_method(kUser, 1), kDenied);
  EXPECT_EQ(call_method(kAdmin, 1), kDenied) << "administrators have no privilege";
  EXPECT_EQ(call_method(kUser, 2), 0);
  EXPECT_EQ(code_as(kAdmin, kOpen, {word(kContract), method(1), word(kUser)}), 0);
  EXPECT_EQ(call_method(kUser, 1), 0);
  EXPECT_EQ(call_method(kOther, 1), kDenied);
  EXPECT_EQ(rights(1), "1: 02 /");
  EXPECT_EQ(code_as(kAdmin, kClose, {word(kContract), method(1), word(kUser)}), 0);
  EXPECT_EQ(call_method(kUser, 1), kDenied);
  EXPECT_EQ(rights(1), "1: / 02");
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(1), 0}), 0);
  EXPECT_EQ(call_method(kOther, 1), 0) << "no rule, no limits";
  EXPECT_EQ(rights(1), "0: /");
}

TEST_P(ContractAuth, ADenyListRefusesWhomItHas) {
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(7), 2}), 0);
  EXPECT_EQ(call_method(kUser, 7), 0);
  EXPECT_EQ(code_as(kAdmin, kClose, {word(kContract), method(7), word(kUser)}), 0);
  EXPECT_EQ(call_method(kUser, 7), kDenied);
  EXPECT_EQ(call_method(kOther, 7), 0);
  const std::string_view check = "checkMethodAuth(address,bytes4,address)";
  EXPECT_EQ(code(kContractAuth, check, {word(kContract), method(7), word(kUser)}), 0);
  EXPECT_EQ(code(kContractAuth, check, {word(kContract), method(7), word(kOther)}), 1);
  EXPECT_EQ(code(kContractAuth, check, {word(kContract), method(8), word(kUser)}), 1);
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(7), 1}), 0);
  EXPECT_EQ(rights(7), "1: /") << "each rule has a list of its own";
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(7), 2}), 0);
  EXPECT_EQ(rights(7), "2: / 02");
}

TEST_P(ContractAuth, RulesOfManyMethodsDoNotDisturbOneAnother) {
  for (int i = 0; i < 200; i += 2) {
    const auto first = static_cast<std::uint8_t>(i * 37);
    EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(first), 1}), 0);
  }
  std::set<int> ruled;
  for (int i = 0; i < 200; i += 2) ruled.insert(static_cast<std::uint8_t>(i * 37));
  for (int first = 0; first < 256; ++first)
    EXPECT_EQ(call_method(kUser, static_cast<std::uint8_t>(first)), ruled.contains(first) ? kDenied : 0) << first;
}

TEST_P(ContractAuth, ACallWithFewerThanFourBytesNamesNoMethod) {
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(0), 1}), 0);
  EXPECT_EQ(send(kUser, kContract, {0, 2, 3}).refusal, 0);
  EXPECT_EQ(send(kUser, kContract, {0, 2, 3, 4}).refusal, kDenied);
}

TEST_P(ContractAuth, AnAbolishedContractStaysSo) {
  const std::string_view set = "setContractStatus(address,uint8)", available = "contractAvailable(address)";
  EXPECT_EQ(code(kContractAuth, available, {word(kContract)}), 1);
  EXPECT_EQ(refusal(kContractAuth, available, {word(kUser)}), "Cannot get contract status");
  EXPECT_EQ(code_as(kAdmin, set, {word(kContract), 1}), 0);
  EXPECT_EQ(code(kContractAuth, available, {word(kContract)}), 0);
  EXPECT_EQ(call_method(kUser, 1), number_of(TransactionStatus::contract_frozen));
  EXPECT_EQ(code_as(kAdmin, set, {word(kContract), 0}), 0);
  EXPECT_EQ(call_method(kUser, 1), 0);
  EXPECT_EQ(refusal_as(kAdmin, set, {word(kContract), 3}), "Unrecognized status type.");
  EXPECT_EQ(code_as(kAdmin, set, {word(kContract), 2}), 0);
  EXPECT_EQ(call_method(kUser, 1), number_of(TransactionStatus::contract_abolished));
  EXPECT_EQ(code_as(kAdmin, set, {word(kContract), 2}), 0);
  const std::string final = "Contract already abolish, should not set any status.";
  EXPECT_EQ(refusal_as(kAdmin, set, {word(kContract), 0}), final);
  EXPECT_EQ(refusal_as(kAdmin, "setContractStatus(address,bool)", {word(kContract), 0}), final);
}

TEST_P(ContractAuth, TheCommitteeNamesAnotherAdministrator) {
  EXPECT_EQ(decide([](Call& call) { return set_admin(call, kContract, kOther); }), 0);
  EXPECT_EQ(admin_of(kContract), kOther);
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(kContract), method(1), 1}), -50000);
  EXPECT_EQ(code_as(kOther, kSetRule, {word(kContract), method(1), 1}), 0);
  next_transaction();
  const Bytes selector_only(4);
  const vm::Callee callee{.to = built_in(0x10001), .input = selector_only, .gas = 1'000'000};
  Call call(callee, *evm, config);
  EXPECT_FALSE(set_admin(call, kUser, kOther)) << "of an account";
  EXPECT_FALSE(check_admin(call, kContract, kOther)) << "who is it already";
}

TEST_P(ContractAuth, DeployRightsHoldForEveryCreation) {
  const auto may_deploy = [&](const Address& account) {
    const bool told = code(kContractAuth, "hasDeployAuth(address)", {word(account)}) == 1;
    static std::uint16_t next = 0x200;
    const vm::Outcome outcome = deploy(account, vm::address(next++));
    EXPECT_EQ(outcome.refusal, told ? 0 : kDenied);
    EXPECT_EQ(why(outcome), told ? "" : "Create permission denied.");
    return told;
  };
  const auto set_type = [&](std::uint32_t type) {
    return decide([&](Call& call) { return set_deploy_rule(call, type); });
  };
  const auto set_right = [&](const Address& account, bool is_open) {
    return decide([&](Call& call) { return set_deploy_right(call, account, is_open); });
  };
  EXPECT_TRUE(may_deploy(kUser));
  EXPECT_EQ(set_right(kUser, false), 0);
  EXPECT_TRUE(may_deploy(kUser)) << "while everybody may, there is no list";
  EXPECT_EQ(set_type(3), -51003);
  EXPECT_EQ(set_type(1), 0);
  EXPECT_EQ(code(kContractAuth, "deployType()", {}), 1);
  EXPECT_FALSE(may_deploy(kUser));
  EXPECT_EQ(set_right(kUser, true), 0);
  EXPECT_TRUE(may_deploy(kUser));
  EXPECT_FALSE(may_deploy(kOther));
  EXPECT_EQ(set_type(2), 0);
  EXPECT_TRUE(may_deploy(kOther));
  EXPECT_EQ(set_right(kOther, false), 0);
  EXPECT_FALSE(may_deploy(kOther));
  EXPECT_EQ(set_type(0), 0);
  EXPECT_TRUE(may_deploy(kOther));
}

// It might vanish at the end of the transaction, and its rules meet another contract.
TEST_P(ContractAuth, ANewContractHasNoRulesInItsFirstTransaction) {
  const Address fresh = vm::address(0x300);
  deploy(kAdmin, fresh);
  vm::Message second = message(kContractAuth);
  const Bytes input = call_of(suite, kSetRule, {word(fresh), method(1), 1});
  second.input = input;
  second.from = kAdmin;
  EXPECT_EQ(start(second)->ending, vm::Ending::reverted);
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(fresh), method(1), 1}), 0);
}

TEST_P(ContractAuth, AFrozenAccountSendsNothingAndReceives) {
  EXPECT_EQ(decide([](Call& call) { return set_account_status(call, kUser, 1); }), 0);
  for (const std::optional<Address>& to :
       {std::optional(kContract), std::optional(kOther), std::optional(kContractAuth), std::optional<Address>()}) {
    const vm::Outcome outcome = send(kUser, to, {}, to ? std::nullopt : std::optional(vm::address(0x400)));
    EXPECT_EQ(outcome.refusal, number_of(TransactionStatus::account_frozen));
    EXPECT_EQ(why(outcome), "Account is frozen.");
  }
  next_transaction();
  EXPECT_EQ(start(message(kUser, {}, 5))->ending, vm::Ending::success);
  EXPECT_EQ(decide([](Call& call) { return set_account_status(call, kUser, 2); }), 0);
  EXPECT_EQ(send(kUser, kOther, {}).refusal, number_of(TransactionStatus::account_abolished));
}

TEST_P(ContractAuth, NobodyPreparesListsForAContractToCome) {
  const Address place = vm::address(0x500);
  send(kAdmin, std::nullopt, vm::Assembly().op({vm::CALLER, vm::SELFDESTRUCT}).bytes, place);
  EXPECT_EQ(code_as(kAdmin, kSetRule, {word(place), method(1), 1}), -50000);
  EXPECT_EQ(code_as(kAdmin, "setContractStatus(address,bool)", {word(place), 1}), -50000);
  EXPECT_EQ(admin_of(place), kNobody);
  EXPECT_EQ(deploy(kOther, place).refusal, 0);
  EXPECT_EQ(admin_of(place), kOther);
}

// With an authorisation that it signed before or while it is frozen, others could make it act (EIP-7702).
TEST_P(ContractAuth, AFrozenAccountDoesNotActThroughDelegatedCode) {
  Bytes delegation{0xef, 0x01, 0x00};
  append(delegation, kContract);
  journal->set_code(kUser, delegation, vm::analyse_code(delegation));
  EXPECT_EQ(send(kOther, kUser, {}).output.size(), 32u) << "it runs the contract's code";
  EXPECT_EQ(decide([](Call& call) { return set_account_status(call, kUser, 1); }), 0)
      << "and is an account all the same";
  EXPECT_EQ(send(kOther, kUser, {}).refusal, number_of(TransactionStatus::account_frozen));
}

TEST_P(ContractAuth, NoContractComesToAFrozenAddress) {
  EXPECT_EQ(decide([](Call& call) { return set_account_status(call, kUser, 1); }), 0);
  EXPECT_EQ(deploy(kOther, kUser).refusal, number_of(TransactionStatus::account_frozen));
  EXPECT_EQ(decide([](Call& call) { return set_account_status(call, kUser, 0); }), 0);
  EXPECT_EQ(deploy(kOther, kUser).refusal, 0);
}

TEST_P(ContractAuth, PermissionsThatCannotBeReadRefuse) {
  next_transaction();
  journal->set_restricted(kContract, true);
  ASSERT_TRUE(journal->set_row(kPermissionTable, kContract, Bytes{0xff}));
  EXPECT_NE(call_method(kUser, 1), 0);
  next_transaction();
  ASSERT_TRUE(journal->set_row(kPermissionTable, kContract, std::nullopt));
  EXPECT_NE(call_method(kUser, 1), 0);
}

INSTANTIATE_TEST_SUITE_P(Suites, ContractAuth, testing::Values(Suite::standard, Suite::sm),
                         [](const auto& suite) { return suite.param == Suite::standard ? "Standard" : "Sm"; });

struct WithoutCommittee : ContractFixture {};

TEST_P(WithoutCommittee, EverybodyMayEverything) {
  put(kContract, vm::Assembly().op({vm::STOP}));
  begin();
  EXPECT_EQ(code(kContractAuth, "getAdmin(address)", {word(kContract)}), 0);
  EXPECT_EQ(code(kContractAuth, "contractAvailable(address)", {word(kContract)}), 1);
  EXPECT_EQ(code(kContractAuth, "hasDeployAuth(address)", {word(kUser)}), 1);
  EXPECT_EQ(code(kContractAuth, kSetRule, {word(kContract), method(1), 1}), -50000);
  EXPECT_EQ(refusal(kContractAuth, "initAuth(string)", {"0x01"}),
            "permissions require a committee, and this group has none");
}

INSTANTIATE_TEST_SUITE_P(Suites, WithoutCommittee, testing::Values(Suite::standard));

}  // namespace
}  // namespace hanse::precompiled
