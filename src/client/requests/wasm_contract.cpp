// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/wasm_contract.hpp"

#include "base/text_encoding.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/built_in_calls.hpp"
#include "computing/liquid/transcode.hpp"
#include "os/files.hpp"
#include "protocol/contract_path.hpp"

namespace hanse::client {
namespace {

bool is_wasm_text(std::string_view contents) {
  const std::string_view text = trimmed(contents);
  return text.starts_with('(') || text.starts_with(";;");
}

bool is_wasm_hex(std::string_view contents) {
  const std::string_view text = trimmed(contents);
  const std::string_view digits = text.substr(text.starts_with("0x") ? 2 : 0);
  return digits.starts_with("0061736d") || digits.starts_with("0061736D");
}

Result<Bytes> encode_constructor_input(WasmInterface interface, const ConstructorCall& constructor, bool has_path) {
  if (interface == WasmInterface::liquid)
    return has_path ? liquid::to_scale(constructor.types, constructor.arguments) : constructor.arguments;
  // stylus-sdk uses this selector whatever the constructor's parameters are.
  const auto function = TRY(parse_signature("stylus_constructor()"));
  Bytes input = TRY(encode_call(Suite::standard, function, {}));
  append(input, constructor.arguments);
  return input;
}

}  // namespace

bool looks_like_wasm(std::string_view contents) {
  return has_wasm_magic(as_bytes(contents)) || is_wasm_text(contents) || is_wasm_hex(contents);
}

Result<WasmContract> parse_wasm_contract(std::string_view contents) {
  if (contents.empty()) return fail(Code::bad_encoding, "the file is empty; build the contract again");
  if (is_wasm_text(contents))
    return fail(Code::bad_encoding, "the file is WebAssembly text; convert it to a binary module with `wat2wasm`");
  if (is_wasm_hex(contents))
    return fail(Code::bad_encoding, "the module is hex-encoded; convert it to binary with `xxd -r -p`");
  if (!has_wasm_magic(as_bytes(contents)))
    return fail(Code::bad_encoding, "not a WebAssembly module; specify the .wasm file that the compiler produced");
  const auto summary = vm::check_wasm_module(as_bytes(contents));
  if (!summary && contents.size() > kWasmModuleSizeMax)
    return fail(summary.error(), "{}; build it with --release and strip = true", summary.error().text);
  if (!summary) return pass(summary);
  return WasmContract{to_bytes(as_bytes(contents)), *summary};
}

Result<WasmContract> read_wasm_contract(const std::string& file) {
  const auto contents = read_small_file(file);
  if (!contents && contents.error().code == Code::too_large)
    return fail(Code::too_large,
                "{} exceeds the limit of {} bytes for a module; build it with --release and strip = true", file,
                kWasmModuleSizeMax);
  if (!contents) return pass(contents);
  auto contract = parse_wasm_contract(*contents);
  if (!contract) return fail(contract.error(), "{}: {}", file, contract.error().text);
  return contract;
}

Result<Order> make_wasm_deployment(const WasmContract& contract, const std::string& abi,
                                   const std::optional<ConstructorCall>& constructor, const std::string& path) {
  const WasmInterface interface = contract.summary.interface;
  if (interface == WasmInterface::liquid && abi.empty() && path.empty())
    return fail(Code::bad_request, "a Liquid contract needs its ABI to be called by address; add --abi FILE");
  Bytes input;
  if (constructor) input = TRY(encode_constructor_input(interface, *constructor, !path.empty()));
  if (path.empty()) return Order{.input = encode_wasm_init_code({contract.module, abi, input})};
  const auto canonical = canonical_contract_path(path);
  if (!canonical || !canonical->starts_with(kAppsDirectory))
    return fail(Code::bad_request, "invalid --path {}: expected a path below /apps, such as /apps/token", path);
  return Order{.input = encode_liquid_deployment({contract.module, input}), .abi = abi, .path = *canonical};
}

}  // namespace hanse::client
