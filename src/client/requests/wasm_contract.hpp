// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks a WebAssembly contract offline and builds the transaction that deploys it.
#pragma once

#include "client/requests/group_client.hpp"
#include "computing/vm/wasm.hpp"

namespace hanse::client {

struct WasmContract {
  Bytes module;
  vm::WasmSummary summary;
};

// Whether a file contains WebAssembly, as binary, text or hex, rather than EVM code.
bool looks_like_wasm(std::string_view contents);
// Applies the checks that a node applies at deployment. If `contents` is in another format, the error says how to
// convert it.
Result<WasmContract> parse_wasm_contract(std::string_view contents);
// Like parse_wasm_contract, but reads a file and names it in errors.
Result<WasmContract> read_wasm_contract(const std::string& file);

struct ConstructorCall {
  std::string types;  // such as "(string,uint256)"
  Bytes arguments;    // ABI-encoded
};

// Without `constructor`, a Stylus contract's constructor does not run, and a Liquid contract's gets no arguments.
// `abi` and `path` may be empty, but a Liquid contract needs one of them to be callable.
Result<Order> make_wasm_deployment(const WasmContract& contract, const std::string& abi,
                                   const std::optional<ConstructorCall>& constructor, const std::string& path);

}  // namespace hanse::client
