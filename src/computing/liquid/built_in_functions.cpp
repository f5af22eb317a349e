// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/built_in_functions.hpp"

#include <map>

#include "computing/precompiled/tables/table_rows.hpp"

namespace hanse::liquid {
namespace {

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the members are in the order of the table's columns
struct BuiltInFunction {
  std::uint32_t contract;
  const char* name;
  const char* inputs;
  const char* outputs;
  bool has_text_addresses = false;
};

// This list is part of consensus: a new entry needs a new feature.
constexpr BuiltInFunction kBuiltInFunctions[] = {
    // SystemConfig
    {0x1000, "setValueByKey", "(string,string)", "(int32)"},
    {0x1000, "getValueByKey", "(string)", "(string,int64)"},
    // Table
    {0x1001, "select", "(string)", "((string,string[]))"},
    {0x1001, "select", "((uint8,string)[],(uint32,uint32))", "((string,string[])[])"},
    {0x1001, "select", "((uint8,string,string)[],(uint32,uint32))", "((string,string[])[])"},
    {0x1001, "count", "((uint8,string)[])", "(uint32)"},
    {0x1001, "count", "((uint8,string,string)[])", "(uint32)"},
    {0x1001, "insert", "((string,string[]))", "(int32)"},
    {0x1001, "update", "(string,(string,string)[])", "(int32)"},
    {0x1001, "update", "((uint8,string)[],(uint32,uint32),(string,string)[])", "(int32)"},
    {0x1001, "update", "((uint8,string,string)[],(uint32,uint32),(string,string)[])", "(int32)"},
    {0x1001, "remove", "(string)", "(int32)"},
    {0x1001, "remove", "((uint8,string)[],(uint32,uint32))", "(int32)"},
    {0x1001, "remove", "((uint8,string,string)[],(uint32,uint32))", "(int32)"},
    {0x1001, "set", "(string,string)", "(int32)"},
    {0x1001, "get", "(string)", "(bool,string)"},
    // TableManager
    {0x1002, "createTable", "(string,(string,string[]))", "(int32)"},
    {0x1002, "createTable", "(string,(uint8,string,string[]))", "(int32)"},
    {0x1002, "createKVTable", "(string,string,string)", "(int32)"},
    {0x1002, "appendColumns", "(string,string[])", "(int32)"},
    {0x1002, "desc", "(string)", "((string,string[]))"},
    {0x1002, "descWithKeyOrder", "(string)", "((uint8,string,string[]))"},
    // Consensus
    {0x1003, "addSealer", "(string,uint256)", "(int32)"},
    {0x1003, "addSealer", "(string,uint256,uint256)", "(int32)"},
    {0x1003, "addObserver", "(string)", "(int32)"},
    {0x1003, "remove", "(string)", "(int32)"},
    {0x1003, "setWeight", "(string,uint256)", "(int32)"},
    {0x1003, "setTermWeight", "(string,uint256)", "(int32)"},
    // ContractAuth
    {0x1005, "getAdmin", "(address)", "(address)"},
    {0x1005, "resetAdmin", "(address,address)", "(int256)"},
    {0x1005, "setMethodAuthType", "(address,bytes4,uint8)", "(int256)"},
    {0x1005, "openMethodAuth", "(address,bytes4,address)", "(int256)"},
    {0x1005, "closeMethodAuth", "(address,bytes4,address)", "(int256)"},
    {0x1005, "checkMethodAuth", "(address,bytes4,address)", "(bool)"},
    {0x1005, "getMethodAuth", "(address,bytes4)", "(uint8,string[],string[])"},
    {0x1005, "setContractStatus", "(address,bool)", "(int256)"},
    {0x1005, "setContractStatus", "(address,uint8)", "(int256)"},
    {0x1005, "contractAvailable", "(address)", "(bool)"},
    {0x1005, "deployType", "()", "(uint256)"},
    {0x1005, "setDeployAuthType", "(uint8)", "(int256)"},
    {0x1005, "openDeployAuth", "(address)", "(int256)"},
    {0x1005, "closeDeployAuth", "(address)", "(int256)"},
    {0x1005, "hasDeployAuth", "(address)", "(bool)"},
    {0x1005, "initAuth", "(string)", "(int256)"},
    // Crypto
    {0x100a, "sm3", "(bytes)", "(bytes32)"},
    {0x100a, "keccak256Hash", "(bytes)", "(bytes32)"},
    {0x100a, "sm2Verify", "(bytes32,bytes,bytes32,bytes32)", "(bool,address)"},
    {0x100a, "curve25519VRFVerify", "(bytes,bytes,bytes)", "(bool,uint256)"},
    // DagTransfer
    {0x100c, "userAdd", "(string,uint256)", "(uint256)"},
    {0x100c, "userSave", "(string,uint256)", "(uint256)"},
    {0x100c, "userDraw", "(string,uint256)", "(uint256)"},
    {0x100c, "userTransfer", "(string,string,uint256)", "(uint256)"},
    {0x100c, "userBalance", "(string)", "(uint256,uint256)"},
    // BFS
    {0x100e, "list", "(string)", "(int32,(string,string,string[])[])"},
    {0x100e, "list", "(string,uint256,uint256)", "(int256,(string,string,string[])[])"},
    {0x100e, "mkdir", "(string)", "(int32)"},
    {0x100e, "link", "(string,string,string,string)", "(int32)"},
    {0x100e, "link", "(string,string,string)", "(int256)"},
    {0x100e, "readlink", "(string)", "(address)", true},
    {0x100e, "touch", "(string,string)", "(int32)"},
    {0x100e, "setWriter", "(string,address,bool)", "()"},
    {0x100e, "initBfs", "()", "(int32)"},
    {0x100e, "fixBfs", "(uint256)", "(int32)"},
    {0x100e, "rebuildBfs", "(uint256,uint256)", "(int32)"},
    // Cast
    {0x100f, "stringToS256", "(string)", "(int256)"},
    {0x100f, "stringToS64", "(string)", "(int64)"},
    {0x100f, "stringToU256", "(string)", "(uint256)"},
    {0x100f, "stringToAddr", "(string)", "(address)"},
    {0x100f, "stringToBytes32", "(string)", "(bytes32)"},
    {0x100f, "s256ToString", "(int256)", "(string)"},
    {0x100f, "s64ToString", "(int64)", "(string)"},
    {0x100f, "u256ToString", "(uint256)", "(string)"},
    {0x100f, "addrToString", "(address)", "(string)"},
    {0x100f, "bytes32ToString", "(bytes32)", "(string)"},
    // Sharding
    {0x1010, "makeShard", "(string)", "(int256)"},
    {0x1010, "linkShard", "(string,string)", "(int256)"},
    {0x1010, "getContractShard", "(string)", "(int256,string)"},
    // Balance
    {0x1011, "getBalance", "(address)", "(uint256)"},
    {0x1011, "addBalance", "(address,uint256)", "(int32)"},
    {0x1011, "subBalance", "(address,uint256)", "(int32)"},
    {0x1011, "transfer", "(address,address,uint256)", "(int32)"},
    {0x1011, "registerCaller", "(address)", "(int32)"},
    {0x1011, "unregisterCaller", "(address)", "(int32)"},
    {0x1011, "listCaller", "()", "(address[])"},
    // Paillier
    {0x5003, "paillierAdd", "(string,string)", "(string)"},
    {0x5003, "paillierAdd", "(bytes,bytes)", "(bytes)"},
    // GroupSig
    {0x5004, "groupSigVerify", "(string,string,string,string)", "(int32,bool)"},
    // RingSig
    {0x5005, "ringSigVerify", "(string,string,string)", "(int32,bool)"},
    // DiscreteZkp
    {0x5100, "verifyEitherEqualityProof", "(bytes,bytes,bytes,bytes,bytes,bytes)", "(bool)"},
    {0x5100, "verifyKnowledgeProof", "(bytes,bytes,bytes,bytes)", "(bool)"},
    {0x5100, "verifyFormatProof", "(bytes,bytes,bytes,bytes,bytes,bytes)", "(bool)"},
    {0x5100, "verifySumProof", "(bytes,bytes,bytes,bytes,bytes,bytes)", "(bool)"},
    {0x5100, "verifyProductProof", "(bytes,bytes,bytes,bytes,bytes,bytes)", "(bool)"},
    {0x5100, "verifyEqualityProof", "(bytes,bytes,bytes,bytes,bytes)", "(bool)"},
    {0x5100, "aggregatePoint", "(bytes,bytes)", "(int32,bytes)"},
    // AccountManager
    {0x10003, "setAccountStatus", "(address,uint8)", "(int32)"},
    {0x10003, "getAccountStatus", "(address)", "(uint8)"},
};

using FunctionIndex = std::map<std::pair<Address, Selector>, FoundFunction>;

FunctionIndex index_functions(Suite suite) {
  FunctionIndex index;
  for (const BuiltInFunction& entry : kBuiltInFunctions) {
    const Address contract = built_in(entry.contract);
    const AbiFunction function{entry.name, entry.inputs, entry.outputs};
    const Selector selector = selector_of(suite, function.signature());
    index[{contract, selector}] = {function, entry.has_text_addresses};
    if (const auto alias = text_address_selector(suite, function)) index[{contract, *alias}] = {function, true};
  }
  return index;
}

}  // namespace

const FoundFunction* find_built_in_function(Suite suite, const Address& contract, const Selector& selector) {
  static const FunctionIndex standard = index_functions(Suite::standard);
  static const FunctionIndex sm = index_functions(Suite::sm);
  const FunctionIndex& index = suite == Suite::standard ? standard : sm;
  const auto found = index.find({precompiled::is_table(contract) ? precompiled::kTables : contract, selector});
  return found == index.end() ? nullptr : &found->second;
}

}  // namespace hanse::liquid
