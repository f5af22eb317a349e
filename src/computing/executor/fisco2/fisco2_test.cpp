// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs blocks and calls in a group with Feature::fisco2_rules. The contract is tests/conformance/fisco2/contracts.
#include <gtest/gtest.h>

#include <fstream>

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/executor/mixed_load.hpp"
#include "computing/executor/run_parts.hpp"
#include "computing/vm/assembler.hpp"
#include "computing/vm/tracer.hpp"
#include "protocol/created_address.hpp"
#include "protocol/status.hpp"
#include "testing/source_dir.hpp"

namespace hanse::executor {
namespace {

Bytes encode_call(std::string_view signature, std::initializer_list<abi::Value> arguments) {
  Bytes input = to_bytes(BytesView(keccak256(as_bytes(signature))).first(4));
  append(input, abi::encode(arguments));
  return input;
}

Bytes int_result(std::int64_t number) { return abi::encode({abi::signed_number(number)}); }

struct Fisco2Chain : Chain {
  const Address alice = address(1);

  explicit Fisco2Chain(bool has_fisco2_rules = true) {
    config.features.set(Feature::native_rules);
    if (has_fisco2_rules) config.features.set(Feature::fisco2_rules);
  }
  Receipt send(const Address& to, Bytes input) { return append({native(alice, to, std::move(input))}).receipts.at(0); }
  Address deploy(Bytes code) {
    return append({native(alice, std::nullopt, std::move(code))}).receipts.at(0).contract_address.value();
  }
  Address deploy(const vm::Assembly& code) { return deploy(vm::deployment_of(code.bytes)); }
  // Returns the word that the code leaves on the stack.
  U256 evaluate(vm::Assembly code) { return U256::from_be(send(deploy(code.return_top()), {}).output); }
  CallResult query(const Address& to, Bytes input, vm::Tracer* tracer = nullptr) const {
    return call(context(), {.from = alice, .to = to, .input = std::move(input), .is_native = true}, state, tracer)
        .value();
  }
};

struct Fisco2Solidity : testing::TestWithParam<std::string_view>, Fisco2Chain {
  Address inventory;

  void SetUp() override {
    std::string hex;
    std::ifstream(fmt::format("{}/tests/conformance/fisco2/contracts/{}/Inventory.bin", kSourceDir, GetParam())) >> hex;
    ASSERT_FALSE(hex.empty());
    inventory = deploy(from_hex(hex).value());
  }

  static Bytes add_call(std::string_view owner, std::string_view item, std::int64_t quantity) {
    return encode_call("add(string,string,int256)", {owner, item, abi::signed_number(quantity)});
  }
  Bytes add(std::string_view item, std::int64_t quantity) {
    return send(inventory, add_call("ann", item, quantity)).output;
  }

  // Returns "item=quantity " for each of the owner's rows.
  std::string list(std::string_view owner = "ann") const {
    const Bytes output = query(inventory, encode_call("list(string)", {owner})).output;
    abi::Reader reader(output);
    abi::List items = reader.list().value();
    abi::List quantities = reader.list().value();
    std::string rows;
    for (std::size_t i = 0; i < items.size; ++i) {
      const Hash item = items.items.number().value().to_be();
      rows += fmt::format("{}={} ", as_text(item).substr(0, as_text(item).find('\0')),
                          static_cast<std::int64_t>(quantities.items.number().value().limbs[0]));
    }
    return rows;
  }

  // Deploys a contract that passes its input to the inventory by STATICCALL, and returns whatever comes back.
  Address deploy_static_proxy() {
    vm::Assembly code;
    code.op({vm::CALLDATASIZE}).push(0).push(0).op({vm::CALLDATACOPY});
    code.push(0).push(0).op({vm::CALLDATASIZE}).push(0).push(BytesView(inventory)).op({vm::GAS, vm::STATICCALL});
    code.op({vm::RETURNDATASIZE}).push(0).push(0).op({vm::RETURNDATACOPY, vm::RETURNDATASIZE}).push(0).op({vm::RETURN});
    return deploy(code);
  }
};
INSTANTIATE_TEST_SUITE_P(Compilers, Fisco2Solidity, testing::Values("0.4.25", "0.6.10"));

TEST_P(Fisco2Solidity, AKeyHasSeveralRowsInInsertionOrder) {
  EXPECT_EQ(add("pear", 3), int_result(1));
  add("apple", -1);
  add("pear", 5);
  send(inventory, add_call("bob", "pear", 9));
  EXPECT_EQ(list(), "pear=3 apple=-1 pear=5 ");
  EXPECT_EQ(send(inventory, encode_call("setQuantity(string,string,int256)", {"ann", "pear", U256(7)})).output,
            int_result(2));
  EXPECT_EQ(list(), "pear=7 apple=-1 pear=7 ");
  EXPECT_EQ(send(inventory, encode_call("remove(string,string)", {"ann", "pear"})).output, int_result(2));
  add("fig", 2);
  EXPECT_EQ(list(), "apple=-1 fig=2 ");
  EXPECT_EQ(list("bob"), "pear=9 ");
}

TEST_P(Fisco2Solidity, AConfinedReaderNeedsOnlyTheContractAndTheFactory) {
  add("pear", 3);
  CallRequest request{.from = alice, .to = inventory, .input = encode_call("list(string)", {"ann"})};
  request.is_confined = true;
  request.allowed_functions = {{inventory, {}}};
  EXPECT_EQ(call(context(), request, state).error().code, Code::refused);
  request.allowed_functions.push_back({built_in(0x1001), {}});
  EXPECT_EQ(call(context(), request, state).value().output, query(inventory, request.input).output);
}

TEST_P(Fisco2Solidity, AKeyValueTableHasOneRowPerKey) {
  const Bytes get = encode_call("getNote(string)", {"title"});
  EXPECT_EQ(query(inventory, get).output, abi::encode({U256(), "", U256()}));
  for (const std::string_view text : {"first", "second"}) {
    EXPECT_EQ(send(inventory, encode_call("setNote(string,string)", {"title", text})).output, int_result(1));
    EXPECT_EQ(query(inventory, get).output, abi::encode({U256(1), text, U256::from_be(alice)}));
  }
}

TEST_P(Fisco2Solidity, ARevertUndoesRows) {
  EXPECT_EQ(send(inventory, encode_call("addAndRevert(string,string)", {"ann", "lost"})).message,
            "reverted: changed my mind");
  const Receipt receipt =
      send(inventory, encode_call("addAfterFailures(string,string,string)", {"ann", "lost", "kept"}));
  EXPECT_EQ(receipt.output, int_result(1));
  EXPECT_EQ(receipt.message, "");
  EXPECT_EQ(list(), "kept=1 ");
}

TEST_P(Fisco2Solidity, AFailureIsACodeThatOnlyTheMessageExplains) {
  const Receipt receipt = send(inventory, encode_call("addUnknownField(string)", {"ann"}));
  EXPECT_EQ(receipt.status, number_of(TransactionStatus::revert_instruction));
  EXPECT_EQ(receipt.output, int_result(-50008));
  EXPECT_EQ(receipt.message, "reverted: the table has no field colour (-50008)");
  const Receipt left_out = send(built_in(0x1008), encode_call("listOperators()", {}));
  EXPECT_EQ(left_out.status, number_of(TransactionStatus::precompiled_error));
  EXPECT_EQ(left_out.output, int_result(-50190));
  EXPECT_TRUE(left_out.message.contains("feature_fisco2_rules_v2"));
  const CallResult queried = query(built_in(0x1008), encode_call("listOperators()", {}));
  EXPECT_TRUE(abi::error_text(queried.output).value().contains("feature_fisco2_rules_v2"));
}

TEST_P(Fisco2Solidity, AStaticCallChangesObjectsButNoRows) {
  for (const std::int64_t quantity : {1, 20, 300, 4000, 50}) add("item", quantity);
  const Address proxy = deploy_static_proxy();
  EXPECT_EQ(send(proxy, encode_call("sum(string,int256,int256,int256)", {"ann", U256(20), U256(4000), U256(2)})).output,
            int_result(320));
  EXPECT_EQ(send(proxy, add_call("bob", "item", 1)).output, int_result(-50192));
  EXPECT_EQ(list("bob"), "");
}

TEST_P(Fisco2Solidity, TheSignerMustBeAWriterOfTheTable) {
  const auto grant = [&](const Address& account) {
    send(built_in(0x1005), encode_call("insert(string,string)", {"inventory", to_hex0x(account)}));
  };
  grant(inventory);
  EXPECT_EQ(add("denied", 1), int_result(-50000));
  grant(alice);
  EXPECT_EQ(add("allowed", 1), int_result(1));
  EXPECT_EQ(list(), "allowed=1 ");
}

TEST_P(Fisco2Solidity, EndlessObjectsRunOutOfGas) {
  config.tx_gas_limit = 20'000'000;
  const Receipt receipt = send(inventory, encode_call("createEntriesForever()", {}));
  EXPECT_NE(receipt.status, 0);
  EXPECT_GT(receipt.gas_used, 19'900'000U);
}

TEST_P(Fisco2Solidity, AnEstimateIsTheLowestGasThatSucceeds) {
  const CallRequest request{.from = alice, .to = inventory, .input = add_call("ann", "pear", 1), .is_native = true};
  Transaction tx = native(alice, inventory, request.input);
  tx.gas_limit = estimate_gas(context(), request, state).value();
  EXPECT_EQ(execute({tx}).value().receipts.at(0).status, 0);
  --tx.gas_limit;
  EXPECT_NE(execute({tx}).value().receipts.at(0).status, 0);
}

// Runs the call twice, as the tracers that rehearse do.
struct FrameCounter final : vm::Tracer {
  vm::Tracer* first = nullptr;
  int frames = 0;
  bool wants_instructions() const override { return true; }
  vm::Tracer* rehearsal() override { return first; }
  void begin(const vm::Message& /*message*/, const vm::BlockInfo& /*block*/, state::Journal& /*journal*/) override {}
  bool enter(std::uint8_t /*opcode*/, const vm::Callee& /*frame*/) override { return ++frames > 0; }
  void end(std::uint64_t /*gas_used*/, std::string_view /*error*/) override {}
};

TEST_P(Fisco2Solidity, ATracedCallHasTheSameResult) {
  FrameCounter rehearsal;
  FrameCounter tracer;
  tracer.first = &rehearsal;
  const Bytes input = add_call("ann", "pear", 1);
  const CallResult traced = query(inventory, input, &tracer);
  EXPECT_EQ(traced.output, int_result(1));
  EXPECT_EQ(traced.gas_used, query(inventory, input).gas_used);
  EXPECT_EQ(tracer.frames, 7);
}

// The parts are random, so that no prediction hides a conflict. Their results are encoded, as a remote executor's are.
TEST_P(Fisco2Solidity, ParallelAndSerialExecutionAgree) {
  Prng prng(3);
  const ForEach in_turn = [](std::size_t count, const std::function<void(std::size_t)>& each) {
    for (std::size_t i = 0; i < count; ++i) each(i);
  };
  int divided = 0;
  int conflicting = 0;
  for (int block = 0; block < 100; ++block) {
    std::vector<Transaction> transactions;
    std::vector<std::vector<std::uint32_t>> parts(4);
    for (std::uint32_t i = 0; i < 6; ++i) {
      const std::string owner = std::to_string(prng.below(24));
      const std::string item = std::to_string(prng.below(2));
      const Bytes inputs[] = {add_call(owner, item, block),
                              encode_call("remove(string,string)", {owner, item}),
                              encode_call("setQuantity(string,string,int256)", {owner, item, U256(i)}),
                              encode_call("list(string)", {owner}),
                              encode_call("setNote(string,string)", {owner, item}),
                              encode_call("addAfterFailures(string,string,string)", {owner, "lost", item})};
      transactions.push_back(native(address(10 + i), inventory, inputs[prng.below(std::size(inputs))]));
      parts[i < parts.size() ? i : prng.below(parts.size())].push_back(i);
    }
    const auto pointers = pointers_to(transactions);
    PartsOutcome outcome = run_parts(context(), pointers, state, parts, in_turn).value();
    if (outcome.results.size() != parts.size()) ++conflicting;
    if (outcome.results.empty()) continue;
    if (outcome.results.size() > 1) ++divided;
    for (PartResult& result : outcome.results)
      result = decode_part_result({.indices = result.indices}, tars::encode(result)).value();
    const ExecutedBlock joined = join_parts(context(), pointers, std::move(outcome.results)).value();
    ASSERT_TRUE(is_bit_equal(joined, append(transactions))) << "block " << block;
    for (const Receipt& receipt : joined.receipts) ASSERT_EQ(receipt.status, 0);
  }
  EXPECT_GT(divided, 50);
  EXPECT_GT(conflicting, 5);
}

TEST_P(Fisco2Solidity, ADestroyedContractCannotBeCalled) {
  EXPECT_EQ(send(inventory, encode_call("destroy()", {})).status, 0);
  const Receipt receipt = send(inventory, add_call("ann", "pear", 1));
  EXPECT_EQ(receipt.status, number_of(TransactionStatus::call_address_error));
  EXPECT_EQ(receipt.message, "reverted: CallAddressError");
  EXPECT_EQ(send(inventory, {}).status, 0) << "a transaction without data needs no code";
}

TEST_P(Fisco2Solidity, TheMessageNamesAQueryThatRunsOutOfGas) {
  for (int i = 0; i < 100; ++i) add("item", i);
  config.tx_gas_limit = 200'000;
  const Receipt receipt = send(inventory, encode_call("remove(string,string)", {"ann", "none"}));
  EXPECT_TRUE(receipt.message.contains("remove(string,address) ran out of gas")) << receipt.message;
}

TEST(Fisco2Addresses, FollowTheNumberOfEarlierDeployments) {
  Fisco2Chain chain;
  const vm::Assembly factory = vm::Assembly().push(0).push(0).push(0).op({vm::CREATE}).return_top();
  const auto nth = [](const Address& creator, std::uint64_t n) { return created_address(Suite::standard, creator, n); };
  const auto child_of = [&](const Address& contract) {
    return Address::of(BytesView(chain.send(contract, {}).output).last(20));
  };
  const Address older = chain.deploy(factory);
  EXPECT_NE(older, nth(chain.alice, 0));
  EXPECT_EQ(child_of(older), nth(older, 1));

  chain.config.features.set(Feature::fisco2_addresses);
  const Address first = chain.deploy(factory);
  EXPECT_EQ(first, nth(chain.alice, 0));
  EXPECT_EQ(child_of(first), nth(first, 0));
  EXPECT_EQ(child_of(first), nth(first, 1));
  const Bytes invalid{0xfe};
  EXPECT_NE(chain.append({chain.native(chain.alice, std::nullopt, invalid)}).receipts.at(0).status, 0);
  EXPECT_EQ(chain.deploy(factory), nth(chain.alice, 2)) << "a failed deployment counts, and a call does not";

  const auto list = [&](std::string_view change) {
    chain.send(built_in(0x1005), encode_call(change, {"_sys_tables_", to_hex0x(address(2))}));
  };
  list("insert(string,string)");
  EXPECT_EQ(chain.append({chain.native(chain.alice, std::nullopt, invalid)}).receipts.at(0).status,
            number_of(TransactionStatus::permission_denied));
  list("remove(string,string)");
  EXPECT_EQ(chain.deploy(factory), nth(chain.alice, 3)) << "a denied deployment does not count";
}

// The parameter says whether the group has Feature::fisco2_rules.
struct Fisco2Evm : testing::TestWithParam<bool>, Fisco2Chain {
  Fisco2Evm() : Fisco2Chain(GetParam()) {}
  static vm::Assembly code_size_of(const Address& contract) {
    return vm::Assembly().push(BytesView(contract)).op({vm::EXTCODESIZE});
  }
};
INSTANTIATE_TEST_SUITE_P(Groups, Fisco2Evm, testing::Bool());

TEST_P(Fisco2Evm, TheChainIdIsZero) {
  EXPECT_EQ(evaluate(vm::Assembly().op({vm::CHAINID})), U256(GetParam() ? 0 : config.web3_chain_id));
}

TEST_P(Fisco2Evm, ObjectsAndNewContractsHaveOneByteOfCode) {
  Address object = Address::of(as_bytes("/fisco2/object/\x01"));
  object.bytes.back() = 1;
  for (const Address& contract : {object, built_in(0x1004), built_in(0x5006)})
    EXPECT_EQ(evaluate(code_size_of(contract)), U256(GetParam() ? 1 : 0));
}

TEST_P(Fisco2Evm, AnInnerCallNeedsCodeUnlessItIsAPayment) {
  const Address nobody = address(50);
  EXPECT_EQ(evaluate(vm::Assembly().call(nobody)), U256(GetParam() ? 0 : 1));
  EXPECT_EQ(evaluate(vm::Assembly().call(built_in(4))), U256(1)) << "Ethereum's identity precompile";
  const Address payer = deploy(vm::Assembly().call(nobody, 5).return_top());
  Transaction payment = native(address(51), payer);
  payment.value = 5;
  state.put(payment.sender, {.balance = U256(5)});
  EXPECT_EQ(append({payment}).receipts.at(0).output, int_result(1));
  EXPECT_EQ(evaluate(vm::Assembly().push(BytesView(nobody)).op({vm::BALANCE})), U256(5));
}

TEST_P(Fisco2Evm, SelfDestructionRemovesTheCodeUnlessItIsReverted) {
  const Address victim = deploy(vm::Assembly().op({vm::CALLER, vm::SELFDESTRUCT}));
  send(deploy(vm::Assembly().call(victim).revert()), {});
  EXPECT_EQ(evaluate(code_size_of(victim)), U256(2));
  send(victim, {});
  EXPECT_EQ(evaluate(code_size_of(victim)), U256(GetParam() ? 0 : 2));
}

}  // namespace
}  // namespace hanse::executor
