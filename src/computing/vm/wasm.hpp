// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// WebAssembly contracts, as the C++ side sees them. They run in bridge/, in the same frames as EVM code. The bridge
// sends a WasmRequest for whatever needs paths, ABIs or Liquid's storage; computing/liquid handles those.
#pragma once

#include "base/result.hpp"
#include "protocol/types.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::vm {

// The numbers match bridge/src/wasm/host.rs. Each comment gives the meaning of `key` and `value`, then the output.
enum class WasmOperation : std::uint8_t {
  get_storage = 0,        // key -> its value, empty if absent
  set_storage = 1,        // key, value; an empty value deletes the key
  name_of = 2,            // -> the canonical path of `contract`, or its 40 lower-case hex digits
  resolve = 3,            // key: a path or hex address -> 20 bytes, or nothing if it names no account
  register_stylus = 4,    // key: the ABI
  register_liquid = 5,    // key: the ABI, value: the constructor's arguments -> the arguments in SCALE
  input_to_scale = 6,     // value: selector and ABI-encoded arguments -> selector and SCALE arguments
  input_to_abi = 7,       // the reverse; key: the name that a Liquid contract called
  output_to_abi = 8,      // key: the caller's selector, value: SCALE results -> ABI-encoded results
  output_to_scale = 9,    // the reverse; that name follows the selector
  checksum_address = 10,  // -> the 40 hex digits of `contract` in EIP-55 case
};

// The Answer to a request is `ok` with the output, or `reverted` with a reason in plain text, which becomes the frame's
// Error(string). The frame is out of gas if the Answer used more than `gas`. Registration is `failed` if the path is in
// use.
struct WasmRequest {
  WasmOperation operation = WasmOperation::get_storage;
  Address contract;
  BytesView key;
  BytesView value;
  std::uint64_t gas = 0;
  std::uint32_t depth = 0;  // of the frame of `contract`
  bool is_static = false;
};

struct WasmSummary {
  WasmInterface interface = WasmInterface::stylus;
  std::uint32_t functions = 0;
  std::uint32_t initial_pages = 0;
  std::uint64_t load_gas = 0;    // for the first call in each transaction
  std::uint64_t deploy_gas = 0;  // for validating and storing the module
};

// Applies the checks of a deployment. The error names the instruction, import or limit that the module violates.
Result<WasmSummary> check_wasm_module(BytesView module);

// All threads share one cache of loaded modules. Its size never affects results or gas.
void set_wasm_cache_limit(std::size_t bytes);
std::size_t wasm_cache_bytes();

}  // namespace hanse::vm
