// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Liquid contracts in whole blocks. The EVM side of mixed calls is a proxy that has the ABI of the Liquid contract.
#include "computing/executor/liquid_fixture.hpp"
#include "computing/executor/mixed_load.hpp"
#include "computing/vm/assembler.hpp"
#include "protocol/checksum_address.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::executor {
namespace {

testing::AssertionResult failed_with(const Receipt& receipt, TransactionStatus status, std::string_view text = {}) {
  if (receipt.status == number_of(status) && receipt.message.contains(text)) return testing::AssertionSuccess();
  return testing::AssertionFailure() << "status " << receipt.status << ": " << receipt.message;
}
testing::AssertionResult reverted_with(const Receipt& receipt, std::string_view text) {
  return failed_with(receipt, TransactionStatus::revert_instruction, text);
}

struct Liquid : testing::TestWithParam<Suite>, LiquidChain {
  using Status = TransactionStatus;
  using enum vm::Op;

  Bytes module;
  Address probe;
  ParallelExecution parallel{.threads = 4, .for_each = [](std::size_t count, const auto& each) {
                               while (count > 0) each(--count);
                             }};

  void SetUp() override {
    config.suite = GetParam();
    config.features.set(Feature::governance);
    config.features.bits &= ~(1ULL << std::to_underlying(Feature::explicit_grants));  // as in FISCO BCOS
    config.tx_gas_limit = 10'000'000;
    const auto compiled = compile_probe(config.suite);
    if (!compiled) GTEST_SKIP() << "wat2wasm is not installed";
    module = *compiled;
    const Receipt receipt = deploy_probe("/probe");
    ASSERT_EQ(receipt.status, 0) << receipt.message;
    probe = receipt.contract_address.value();
  }

  Receipt deploy_probe(std::string_view path, std::string_view abi = kProbeAbi) {
    return deploy_at(path, module, abi, scale_strings({"Alice"}));
  }
  Address deploy_evm(const vm::Assembly& code, std::string_view abi = kProbeAbi) {
    Transaction tx = native(sender, std::nullopt, vm::deployment_of(code.bytes));
    tx.abi = abi;
    return run(tx).contract_address.value();
  }

  // Passes the input to the probe, and leaves the success flag on the stack.
  vm::Assembly call_probe(vm::Op opcode) const {
    vm::Assembly code;
    code.op({CALLDATASIZE}).push(0).push(0).op({CALLDATACOPY}).push(0).push(0).op({CALLDATASIZE}).push(0);
    if (opcode == CALL) code.push(0);
    return code.push(BytesView(probe)).op({GAS, opcode});
  }
  // The proxy returns or reverts with the probe's output.
  Address deploy_proxy(vm::Op opcode = CALL, std::string_view abi = kProbeAbi) {
    vm::Assembly code = call_probe(opcode).op({RETURNDATASIZE}).push(0).push(0).op({RETURNDATACOPY});
    code.push(code.bytes.size() + 6).op({JUMPI, RETURNDATASIZE}).push(0).op({REVERT});
    return deploy_evm(code.op({JUMPDEST, RETURNDATASIZE}).push(0).op({RETURN}), abi);
  }

  // Returns the input that makes the probe call `name`.
  Bytes forward(std::string_view name, BytesView input) const {
    return scale_call("forward(string,bytes)", {name, as_text(input)});
  }
  Bytes forwarded_output(std::string_view name, BytesView input) {
    const Bytes wrapped = output("/probe", forward(name, input));
    BytesView rest = wrapped;
    return to_bytes(scale::read_bytes(rest).value());
  }
  void link(std::string_view path, std::string_view target, std::string_view abi) {
    EXPECT_EQ(output("/sys/bfs", scale_call("link(string,string,string)", {path, target, abi})), Bytes(32));
  }

  // Runs the block in parts, and checks that the result equals that of serial execution.
  std::size_t count_parts(const std::vector<Transaction>& transactions) {
    const ExecutedBlock block = execute(transactions, &parallel).value();
    EXPECT_TRUE(is_bit_equal(block, execute(transactions).value()));
    for (const Receipt& receipt : block.receipts) EXPECT_EQ(receipt.status, 0) << receipt.message;
    return block.parts;
  }
};

TEST_P(Liquid, StoresReadsAndDeletesKeysOfAnyLength) {
  EXPECT_EQ(stored(probe, "name"), "Alice");
  for (const std::size_t size : {0, 1, 128, 129, 5000}) {
    const std::string key(size, 'k');
    output("/probe", scale_call("set(string,string)", {key, "value"}));
    EXPECT_EQ(output("/probe", scale_call("get(string)", {key})), scale_strings({"value"}));
    const Hash hash = hash_of(config.suite, as_bytes(key));
    EXPECT_EQ(output("/probe", scale_call("get(string)", {as_text(hash)})), scale_strings({""}));
    output("/probe", scale_call("set(string,string)", {key, ""}));
    EXPECT_EQ(stored(probe, key), std::nullopt);
  }
}

TEST_P(Liquid, DoesNotOverflowTheStorageBuffer) {
  output("/probe", scale_call("set(string,string)", {"k", std::string(16384, 'v')}));
  EXPECT_EQ(send("/probe", scale_call("get(string)", {"k"})).status, 0);
  output("/probe", scale_call("set(string,string)", {"k", std::string(16385, 'v')}));
  EXPECT_TRUE(reverted_with(send("/probe", scale_call("get(string)", {"k"})), "reads at most 16384"));
}

TEST_P(Liquid, ChargesOnlyAReadForAnUnchangedValue) {
  const Bytes input = scale_call("set(string,string)", {"name", "Bob"});
  const std::uint64_t first = send("/probe", input).gas_used;
  EXPECT_EQ(send("/probe", input).gas_used, first - 5000);
}

TEST_P(Liquid, SeesContractsByPathAndOtherAccountsInHex) {
  ASSERT_EQ(deploy_probe("a//b/").status, 0);
  EXPECT_EQ(output("a/b", scale_call("self()")), scale_strings({"/apps/a/b"}));
  EXPECT_EQ(output("a/b", scale_call("caller()")), scale_strings({to_hex(sender)}));
  EXPECT_EQ(forwarded_output("a/b", scale_call("caller()")), scale_strings({"/apps/probe"}));
  EXPECT_EQ(forwarded_output("a/b", scale_call("origin()")),
            scale_strings({checksum_address(config.suite, sender).substr(2)}));
  const Address proxy = deploy_proxy();
  EXPECT_EQ(output(proxy, abi_call("caller()")), abi::encode({to_hex(proxy)}));
}

TEST_P(Liquid, ReadsTheBlockAndCodeSizes) {
  const auto read_number = [&](const Bytes& input) {
    Bytes bytes = output("/probe", input);
    std::ranges::reverse(bytes);
    return U256::from_be(bytes).limbs[0];
  };
  EXPECT_EQ(read_number(scale_call("number()")), 2U);
  EXPECT_EQ(read_number(scale_call("time()")), 1'700'000'000U);
  config.features.set(Feature::native_rules);
  EXPECT_EQ(read_number(scale_call("time()")), 1'700'000'000'999U);
  EXPECT_EQ(read_number(scale_call("size(string)", {"probe"})), module.size() + 3);
  EXPECT_EQ(read_number(scale_call("size(string)", {"missing"})), 0U);
}

TEST_P(Liquid, EmitsLogsWithoutConversion) {
  const Receipt receipt = send(probe, abi_call("emit(string)", {"data"}));
  ASSERT_EQ(receipt.logs.size(), 1U);
  EXPECT_EQ(receipt.logs[0].address, probe);
  EXPECT_EQ(receipt.logs[0].topics, (std::vector{Hash::of(as_bytes("name")), Hash::of(as_bytes("data"))}));
  EXPECT_EQ(as_text(receipt.logs[0].data), "data");
}

TEST_P(Liquid, ReportsItsOwnFailuresAndThoseOfItsCallee) {
  const std::tuple<Bytes, Status, std::string_view> cases[] = {
      {scale_call("fail(string)", {"no"}), Status::revert_instruction, "reverted: no"},
      {scale_call("trap()"), Status::wasm_unreachable_instruction, ""},
      {scale_call("spin()"), Status::out_of_gas, ""},
      {scale_call("recurse(string)", {"probe"}), Status::out_of_stack, ""},
      {scale_call("recurse(string)", {"missing"}), Status::revert_instruction, "does not exist"},
      {scale_call("recurse(string)", {to_hex(sender)}), Status::revert_instruction, "there is no contract"}};
  config.tx_gas_limit = 2'000'000;
  for (const auto& [input, status, text] : cases) {
    EXPECT_TRUE(failed_with(send("/probe", input), status, text));
    EXPECT_TRUE(failed_with(send("/probe", forward("probe", input)), status, text));
  }
  EXPECT_TRUE(failed_with(send("/missing", scale_call("self()")), Status::call_address_error));
  EXPECT_EQ(stored(probe, "name"), "Alice");
}

TEST_P(Liquid, CreatesDirectoriesAndRejectsAPathInUse) {
  ASSERT_EQ(deploy_probe("/a/b").status, 0);
  link("/alias", "/probe", "");
  for (const auto* path : {"/a", "/a/b", "/a/b/c", "/alias"})
    EXPECT_TRUE(failed_with(deploy_probe(path), Status::contract_address_already_used)) << path;
  const auto list = [&](std::string_view path) {
    return to_hex(output("/sys/bfs", scale_call("list(string)", {path})));
  };
  EXPECT_EQ(list("/apps/a"), "0000000004" + to_hex(scale_strings({"b", "contract"}, "1404300430000000")));
  EXPECT_EQ(list("/apps/probe"), "0000000004" + to_hex(scale_strings({"probe", "contract"}, "08")) +
                                     to_hex(scale_strings({to_hex(probe), ""})));
}

TEST_P(Liquid, LeavesThePathFreeAfterAFailedDeployment) {
  EXPECT_TRUE(reverted_with(deploy_probe("/a/b", "[{]"), "invalid ABI: expected a string at byte 2"));
  EXPECT_TRUE(reverted_with(deploy_probe("/a/b", R"([{"name":"f"},{"name":"f","outputs":[{"type":"bool"}]}])"),
                            "two different functions"));
  const Bytes other_suite = compile_probe(config.suite == Suite::sm ? Suite::standard : Suite::sm).value();
  EXPECT_TRUE(failed_with(deploy_at("/a/b", other_suite, "", {}), Status::wasm_validation_failure));
  EXPECT_EQ(deploy_probe("/a").status, 0);
}

TEST_P(Liquid, FollowsLinksButALinkCannotReplaceIt) {
  EXPECT_EQ(output("/sys/bfs", scale_call("link(string,string,string,string)", {"hello", "v1", "/probe", ""})),
            Bytes(4));
  EXPECT_EQ(output("/hello/v1", scale_call("self()")), scale_strings({"/apps/probe"}));
  EXPECT_EQ(output("/sys/bfs", scale_call("readlink(string)", {"/apps/hello/v1"})), scale_strings({"/apps/probe"}));
  EXPECT_EQ(output("/sys/bfs", scale_call("readlink(string)", {"/apps/probe"})), scale_strings({""}));
  EXPECT_EQ(output("/sys/bfs", scale_call("link(string,string,string)", {"/probe", to_hex(sender), ""})),
            abi::encode({abi::signed_number(-53002)}));
}

TEST_P(Liquid, FollowsOnlyWhatTheCreatorOfALinkSet) {
  const std::string proxy = to_hex(deploy_proxy(CALL, ""));
  const Bytes input = scale_call("caller()");
  link("/service", proxy, kProbeAbi);
  const Address creator = std::exchange(sender, address(2));
  link("/service", "/probe", "[]");
  EXPECT_EQ(output("/service", input), scale_strings({proxy}));
  EXPECT_EQ(forwarded_output("/service", input), scale_strings({proxy}));
  EXPECT_EQ(output(built_in(0x100e), abi_call("readlink(string)", {"/apps/service"})),
            abi::encode({U256::from_be(probe)}));
  sender = creator;
  link("/service", proxy, "");
  EXPECT_TRUE(reverted_with(send("/service", input), "no ABI of contract"));
  link("/service", "/probe", "");
  EXPECT_EQ(output("/service", input), scale_strings({to_hex(creator)}));
}

TEST_P(Liquid, DoesNotFollowALinkToABuiltInContractOrWithoutACreator) {
  link("/disguised", to_hex(built_in(0x1011)), "");
  const Features features = std::exchange(config.features, {});
  config.features.set(Feature::system_contracts);
  EXPECT_EQ(output(built_in(0x100e), abi_call("link(string,string,string)", {"/old", to_hex(probe), ""})), Bytes(32));
  config.features = features;
  link("/old", "/probe", "");
  for (const auto* path : {"/disguised", "/old"}) {
    EXPECT_TRUE(failed_with(send(path, scale_call("self()")), Status::call_address_error));
    EXPECT_TRUE(reverted_with(send("/probe", forward(path, scale_call("self()"))), "does not exist"));
  }
}

TEST_P(Liquid, JoinsAShardByPath) {
  config.features.bits &= ~(1ULL << std::to_underlying(Feature::governance));
  output("/sys/sharding", scale_call("linkShard(string,string)", {"orders", "/probe"}));
  EXPECT_TRUE(as_text(output("/sys/sharding", scale_call("getContractShard(string)", {"/probe"}))).ends_with("orders"));
}

TEST_P(Liquid, IsDeployedAndCalledByEthereumClients) {
  const Receipt receipt =
      run(web3(sender, std::nullopt, 0, encode_wasm_init_code({module, kProbeAbi, abi::encode({"Bob"})})));
  ASSERT_EQ(receipt.status, 0) << receipt.message;
  const Address contract = receipt.contract_address.value();
  const auto result = call(context(), {.to = contract, .input = abi_call("get(string)", {"name"})}, state);
  EXPECT_EQ(result.value().output, abi::encode({"Bob"}));
  EXPECT_EQ(stored(probe, "name"), "Alice");
  EXPECT_EQ(forwarded_output(to_hex0x(contract), scale_call("self()")), scale_strings({to_hex(contract)}));
}

TEST_P(Liquid, ConvertsCallsFromTheEvm) {
  const Address proxy = deploy_proxy();
  const Bytes arguments = abi::encode({abi::signed_number(-2), "text"});
  EXPECT_EQ(output(proxy, call_data("echo(int16,string)", arguments)), arguments);
  EXPECT_TRUE(reverted_with(send(proxy, abi_call("echo(int16,string)", {U256(32768), ""})), "out of range"));
  EXPECT_TRUE(reverted_with(send(proxy, abi_call("self()")), "no ABI of contract"));
  EXPECT_TRUE(reverted_with(send(proxy, {}), "function selector"));
  EXPECT_TRUE(reverted_with(send(proxy, abi_call("garble(string)", {"x"})), "results of garble(string)"));
  EXPECT_TRUE(reverted_with(send(proxy, abi_call("fail(string)", {"no"})), "reverted: no"));
}

TEST_P(Liquid, IsRolledBackIfTheEvmCallerContinuesAfterAFailure) {
  const Address caller = deploy_evm(call_probe(CALL).return_top());
  config.tx_gas_limit = 2'000'000;
  for (const Bytes& input : {abi_call("fail(string)", {"x"}), abi_call("garble(string)", {"x"}), abi_call("spin()"),
                             abi_call("trap()"), abi_call("recurse(string)", {"probe"})}) {
    EXPECT_EQ(output(caller, input), Bytes(32));
    EXPECT_EQ(stored(probe, "name"), "Alice");
  }
}

TEST_P(Liquid, FailsLikeItsEvmCallee) {
  const std::pair<vm::Assembly, Status> cases[] = {
      {vm::Assembly().revert(), Status::revert_instruction},
      {vm::Assembly().op({INVALID}), Status::bad_instruction},
      {vm::Assembly().op({JUMPDEST}).push(0).op({JUMP}), Status::out_of_gas}};
  for (const auto& [code, status] : cases) {
    const std::string callee = to_hex(deploy_evm(code));
    EXPECT_TRUE(failed_with(send("/probe", scale_call("recurse(string)", {callee})), status));
    EXPECT_EQ(stored(probe, "name"), "Alice");
  }
}

TEST_P(Liquid, IsReentrantInBothDirections) {
  const Address proxy = deploy_proxy();
  const std::string name = to_hex(proxy);
  forwarded_output(name, scale_call("set(string,string)", {"name", "Bob"}));
  const Bytes inner = scale_call("get(string)", {"name"});
  EXPECT_EQ(output(proxy, abi_call("forward(string,bytes)", {name, as_text(inner)})),
            abi::encode({as_text(scale_strings({"Bob"}))}));
  EXPECT_TRUE(reverted_with(send("/probe", forward(name, scale_call("fail(string)", {"no"}))), "reverted: no"));
}

TEST_P(Liquid, NestsAtMost64FramesAcrossEvmContracts) {
  const std::string proxy = to_hex(deploy_proxy());
  config.tx_gas_limit = 300'000'000;
  Bytes input = scale_call("get(string)", {"name"});
  for (int frames = 1; frames < 64; ++frames) input = forward(proxy, input);
  EXPECT_TRUE(as_text(output("/probe", input)).ends_with("Alice"));
  EXPECT_TRUE(failed_with(send("/probe", forward(proxy, input)), Status::revert_instruction));
}

TEST_P(Liquid, CannotChangeAnythingInAStaticCall) {
  const Address proxy = deploy_proxy(STATICCALL);
  EXPECT_EQ(output(proxy, abi_call("get(string)", {"name"})), abi::encode({"Alice"}));
  EXPECT_EQ(send(proxy, abi_call("set(string,string)", {"name", "Alice"})).status, 0);
  EXPECT_TRUE(reverted_with(send(proxy, abi_call("set(string,string)", {"name", "Bob"})), "static call"));
  EXPECT_TRUE(failed_with(send(proxy, abi_call("emit(string)", {"x"})), Status::revert_instruction));
  const std::string writer = to_hex(deploy_evm(vm::Assembly().sstore(1, 1)));
  const Bytes write = abi_call("forward(string,bytes)", {writer, as_text(scale_call("caller()"))});
  EXPECT_TRUE(failed_with(send(proxy, write), Status::revert_instruction));
  EXPECT_EQ(send(probe, write).status, 0);
}

TEST_P(Liquid, RejectsDelegationAndValue) {
  const Bytes input = abi_call("caller()");
  EXPECT_TRUE(failed_with(send(deploy_proxy(DELEGATECALL), input), Status::revert_instruction));
  state.put(sender, {.balance = 1});
  EXPECT_TRUE(failed_with(run(web3(sender, probe, 0, input, 1)), Status::revert_instruction));
}

TEST_P(Liquid, RunsOutOfGasAtEveryStepOfAMixedCall) {
  const std::string proxy =
      to_hex(deploy_proxy(CALL, R"([{"name":"get","inputs":[{"type":"string"}],"outputs":[{"type":"string"}]}])"));
  Transaction tx = path_transaction("/probe", forward(proxy, scale_call("get(string)", {"name"})));
  const Receipt complete = execute({tx}).value().receipts.at(0);
  ASSERT_EQ(complete.status, 0);
  for (tx.gas_limit = 25'000; tx.gas_limit < complete.gas_used; tx.gas_limit += 97) {
    const Receipt receipt = execute({tx}).value().receipts.at(0);
    // The proxy reverts without a reason if its callee runs out of gas.
    ASSERT_TRUE(failed_with(receipt, receipt.message == "reverted" ? Status::revert_instruction : Status::out_of_gas));
  }
}

TEST_P(Liquid, UsesTheAbiOfALinkOnlyThroughThatLink) {
  const std::string proxy = to_hex(deploy_proxy(CALL, ""));
  const Bytes input = scale_call("get(string)", {"name"});
  link("/proxy", proxy, kProbeAbi);
  EXPECT_EQ(forwarded_output("/proxy", input), scale_strings({"Alice"}));
  EXPECT_EQ(output("/proxy", input), scale_strings({"Alice"}));
  EXPECT_TRUE(reverted_with(send("/probe", forward(proxy, input)), "no ABI of contract"));
  link("/proxy", to_hex(deploy_proxy()), R"([{"name":"get","inputs":[{"type":"string"}]}])");
  EXPECT_EQ(output("/proxy", input), scale_strings({"Alice"})) << "the contract's own ABI takes precedence";
}

TEST_P(Liquid, PassesAddressesAsStringsWithoutBypassingMethodPermissions) {
  const std::string identity =
      to_hex(deploy_evm(vm::Assembly().push(4).op({CALLDATALOAD}).return_top(),
                        R"([{"name":"f","inputs":[{"type":"address"}],"outputs":[{"type":"address"}]}])"));
  EXPECT_EQ(forwarded_output(identity, call_data("f(address)", probe)), to_bytes(probe));
  EXPECT_EQ(forwarded_output(identity, scale_call("f(string)", {"probe"})), scale_strings({"/apps/probe"}));
  EXPECT_EQ(forwarded_output(identity, scale_call("f(string)", {to_hex0x(sender)})), scale_strings({to_hex(sender)}));
  EXPECT_TRUE(reverted_with(send("/probe", forward(identity, scale_call("f(string)", {"missing"}))), "neither"));
  output("/sys/auth",
         scale_call("setMethodAuthType(string,bytes4,uint8)", {identity}, to_hex(abi_call("f(address)")) + "01"));
  EXPECT_TRUE(
      reverted_with(send("/probe", forward(identity, scale_call("f(string)", {"probe"}))), "permission denied"));
}

TEST_P(Liquid, CallsStylusWithKeccakSelectorsUntilItIsFrozen) {
  const Bytes returns_selector = vm::compile_wat(R"((module
      (import "vm_hooks" "read_args" (func $read (param i32)))
      (import "vm_hooks" "write_result" (func $write (param i32 i32)))
      (memory (export "memory") 1)
      (func (export "user_entrypoint") (param i32) (result i32)
        (call $read (i32.const 0)) (call $write (i32.const 0) (i32.const 32)) (i32.const 0))))")
                                     .value();
  ASSERT_EQ(deploy_at("/stylus", returns_selector, R"([{"name":"get","outputs":[{"type":"bytes4"}]}])", {}).status, 0);
  EXPECT_EQ(to_hex(forwarded_output("/stylus", scale_call("get()"))), "6d4ce63c");
  output("/sys/auth", scale_call("setMethodAuthType(string,bytes4,uint8)", {"/stylus"}, "6d4ce63c01"));
  EXPECT_TRUE(failed_with(send("/stylus", scale_call("get()")), Status::permission_denied));
  output("/sys/auth", scale_call("setContractStatus(string,bool)", {"/stylus"}, "01"));
  EXPECT_TRUE(failed_with(send(address_at("/stylus"), {}), Status::contract_frozen));
}

TEST_P(Liquid, ObeysMethodPermissionsAndFreezing) {
  const Address proxy = deploy_proxy();
  const Bytes input = scale_call("caller()");
  EXPECT_EQ(output("/sys/auth", scale_call("getAdmin(string)", {"/probe"})), scale_strings({to_hex(sender)}));
  output("/sys/auth", scale_call("setMethodAuthType(string,bytes4,uint8)", {"/probe"}, to_hex(input) + "01"));
  EXPECT_TRUE(failed_with(send("/probe", input), Status::permission_denied));
  EXPECT_TRUE(failed_with(send(probe, input), Status::permission_denied));
  output("/sys/auth", scale_call("openMethodAuth(string,bytes4,string)", {"/probe"},
                                 to_hex(input) + to_hex(scale_strings({to_hex(sender)}))));
  EXPECT_EQ(send("/probe", input).status, 0);
  EXPECT_TRUE(reverted_with(send(proxy, input), "permission denied"));
  EXPECT_TRUE(reverted_with(send("/probe", forward("probe", input)), "permission denied"));
  output("/sys/auth", scale_call("setContractStatus(address,bool)", {}, to_hex(probe) + "01"));
  EXPECT_TRUE(failed_with(send("/probe", input), Status::contract_frozen));
  EXPECT_TRUE(failed_with(send(probe, input), Status::contract_frozen));
  EXPECT_TRUE(reverted_with(send(proxy, input), "frozen"));
}

TEST_P(Liquid, UsesKeyValueTables) {
  const Bytes create = scale_call("createKVTable(string,string,string)", {"t", "key", "value"});
  EXPECT_EQ(to_hex(forwarded_output("/sys/table_manager", create)), "00000000");
  EXPECT_EQ(to_hex(output("/sys/table_manager", create)), "af3cffff");  // -50001: the table exists
  EXPECT_EQ(to_hex(forwarded_output("/tables/t", scale_call("get(string)", {"k"}))), "0000");
  EXPECT_EQ(to_hex(forwarded_output("/tables/t", scale_call("set(string,string)", {"k", "v"}))), "01000000");
  EXPECT_EQ(to_hex(output("/tables/t", scale_call("get(string)", {"k"}))), "010476");
  EXPECT_TRUE(failed_with(send("/tables/t", scale_call("set(string,string)", {"", "v"})), Status::precompiled_error));
}

TEST_P(Liquid, SelectsTableRowsByCondition) {
  // The key column is "k", and the value column is "v". The rows are ("a", ["x"]) and ("b", ["y"]).
  forwarded_output("/sys/table_manager", scale_call("createTable(string,(string,string[]))", {"t", "k"}, "040476"));
  forwarded_output("/tables/t", scale_call("insert((string,string[]))", {"a"}, "040478"));
  forwarded_output("/tables/t", scale_call("insert((string,string[]))", {"b"}, "040479"));
  const Bytes above_a =
      scale_call("select((uint8,string,string)[],(uint32,uint32))", {}, "0400046b04610000000009000000");
  EXPECT_EQ(to_hex(forwarded_output("/tables/t", above_a)), "040462040479");
}

TEST_P(Liquid, RunsInParallelByItsConflictFields) {
  std::vector<Transaction> transactions;
  for (int i = 0; i < 15; ++i) {
    const std::string key = std::to_string(i % 3);
    const std::string value = std::to_string(i);
    transactions.push_back(i % 2 == 0 ? path_transaction("/probe", scale_call("set(string,string)", {key, value}))
                                      : native(sender, probe, abi_call("set(string,string)", {key, value})));
  }
  EXPECT_EQ(count_parts(transactions), 3U);
  EXPECT_FALSE(parallel.contention.is_contended(probe, number + 1));
}

TEST_P(Liquid, ConflictsOnlyIfAValueChanges) {
  const auto put_from_four_senders = [&](std::string_view value) {
    std::vector<Transaction> transactions;
    for (std::uint32_t i = 0; i < 4; ++i) {
      sender = address(i);
      transactions.push_back(path_transaction("/probe", scale_call("put(string,string)", {"name", value})));
    }
    return transactions;
  };
  EXPECT_EQ(count_parts(put_from_four_senders("Alice")), 4U);
  EXPECT_EQ(count_parts(put_from_four_senders("Bob")), 1U);
  EXPECT_TRUE(parallel.contention.is_contended(probe, number + 1));
}

INSTANTIATE_TEST_SUITE_P(BothSuites, Liquid, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::executor
