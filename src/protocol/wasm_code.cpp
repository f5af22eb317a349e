// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/wasm_code.hpp"

namespace hanse {
namespace {

using std::string_view_literals::operator""sv;

constexpr std::string_view kWasmMagic = "\0asm"sv;
constexpr std::string_view kInitCodePrefix = "\xef\x57\x00"sv;

// Removes a size and that many bytes from the front of `input`.
std::optional<BytesView> read_sized(BytesView& input) {
  if (input.size() < 4) return std::nullopt;
  const std::size_t size = read_be<std::uint32_t>(input.data());
  if (size > input.size() - 4) return std::nullopt;
  const BytesView bytes = input.subspan(4, size);
  input = input.subspan(4 + size);
  return bytes;
}

}  // namespace

bool has_wasm_magic(BytesView bytes) { return as_text(bytes).starts_with(kWasmMagic); }

bool is_wasm_init_code(BytesView input) { return has_wasm_magic(input) || as_text(input).starts_with(kInitCodePrefix); }

Bytes encode_wasm_init_code(const WasmDeployment& deployment) {
  Bytes code = to_bytes(as_bytes(kInitCodePrefix));
  for (const BytesView part : {deployment.module, as_bytes(deployment.abi)}) {
    append_be(code, static_cast<std::uint32_t>(part.size()));
    append(code, part);
  }
  append(code, deployment.constructor_input);
  return code;
}

std::optional<WasmDeployment> decode_wasm_init_code(BytesView input) {
  if (has_wasm_magic(input)) return WasmDeployment{input, {}, {}};
  if (!is_wasm_init_code(input)) return std::nullopt;
  input = input.subspan(kInitCodePrefix.size());
  const auto module = read_sized(input);
  const auto abi = read_sized(input);
  if (!module || !abi) return std::nullopt;
  return WasmDeployment{*module, as_text(*abi), input};
}

std::optional<WasmInterface> wasm_interface_of(BytesView code) {
  if (as_text(code).starts_with("\xef\x57\x01")) return WasmInterface::stylus;
  if (as_text(code).starts_with("\xef\x57\x02")) return WasmInterface::liquid;
  return std::nullopt;
}

}  // namespace hanse
