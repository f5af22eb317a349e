// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/functions.hpp"

#include <map>

#include "base/hex.hpp"
#include "codec/scale.hpp"
#include "computing/liquid/built_in_functions.hpp"
#include "computing/liquid/paths.hpp"

namespace hanse::liquid {
namespace {

using precompiled::Call;

constexpr std::string_view kAbiTable = "abi";
constexpr std::string_view kTypeTable = "function_types";
constexpr std::uint64_t kAbiByteGas = 4;  // for parsing the text and hashing its signatures

Bytes type_row_key(const Address& contract, const Selector& selector) {
  Bytes key = to_bytes(contract);
  append(key, selector);
  return key;
}

Bytes encode_type_row(const AbiFunction& function) {
  Bytes row;
  scale::append_bytes(row, as_bytes(function.name));
  scale::append_bytes(row, as_bytes(function.inputs));
  append(row, as_bytes(function.outputs));
  return row;
}

AbiFunction decode_type_row(BytesView row) {
  const BytesView name = scale::read_bytes(row).value_or(BytesView());
  const BytesView inputs = scale::read_bytes(row).value_or(BytesView());
  return {std::string(as_text(name)), std::string(as_text(inputs)), std::string(as_text(row))};
}

Result<Abi> charge_and_parse_abi(Call& call, std::string_view json) {
  TRY(call.charge(json.size() * kAbiByteGas));
  return parse_abi(json);
}

std::optional<FoundFunction> find_in_abi(Suite suite, const Abi& abi, const Selector& selector) {
  for (const AbiFunction& function : abi.functions)
    if (selector_of(suite, function.signature()) == selector) return FoundFunction{function};
  for (const AbiFunction& function : abi.functions)
    if (text_address_selector(suite, function) == selector) return FoundFunction{function, true};
  return std::nullopt;
}

}  // namespace

Selector selector_of(Suite suite, std::string_view signature) {
  return Selector::of(hash_of(suite, as_bytes(signature)));
}

std::optional<Selector> text_address_selector(Suite suite, const AbiFunction& function) {
  constexpr std::string_view kAddress = "address";
  std::string_view rest = function.inputs;
  if (!rest.contains(kAddress)) return std::nullopt;
  std::string signature = function.name;
  for (auto at = rest.find(kAddress); at != std::string_view::npos; at = rest.find(kAddress)) {
    signature.append(rest.substr(0, at)).append("string");
    rest.remove_prefix(at + kAddress.size());
  }
  return selector_of(suite, signature.append(rest));
}

Result<Abi> register_abi(Call& call, const Address& contract, std::string_view json) {
  Abi abi = TRY(charge_and_parse_abi(call, json));
  if (!json.empty()) TRY(call.set_row(kAbiTable, contract, to_bytes(json)));
  std::map<Selector, const AbiFunction*> registered;
  for (const AbiFunction& function : abi.functions) {
    const Selector selector = selector_of(call.config.suite, function.signature());
    const auto [entry, is_new] = registered.emplace(selector, &function);
    if (*entry->second != function)
      return fail(Code::bad_request, "invalid ABI: two different functions have the selector {}", to_hex0x(selector));
    if (is_new) TRY(call.set_row(kTypeTable, type_row_key(contract, selector), encode_type_row(function)));
  }
  return abi;
}

Result<FoundFunction> find_function(Call& call, const Address& contract, const Selector& selector,
                                    std::string_view name) {
  const Suite suite = call.config.suite;
  if (const FoundFunction* function = find_built_in_function(suite, contract, selector)) return *function;
  if (const auto row = TRY(call.row(kTypeTable, type_row_key(contract, selector))))
    return FoundFunction{decode_type_row(*row)};

  // The ABI of an EVM contract is not validated at deployment. A link can replace an invalid or incomplete one.
  const Bytes stored = TRY(call.row(kAbiTable, contract)).value_or(Bytes());
  const Result<Abi> own = charge_and_parse_abi(call, as_text(stored));
  if (auto function = own ? find_in_abi(suite, *own, selector) : std::nullopt) return std::move(*function);
  const std::string link_json = TRY(abi_of_link(call, name, contract));
  const Abi linked = TRY(charge_and_parse_abi(call, link_json));
  if (auto function = find_in_abi(suite, linked, selector)) return std::move(*function);
  if (!own) return pass(own);
  return fail(Code::not_found,
              "cannot convert the call: no ABI of contract {} has the selector {}; check the function's signature, and "
              "deploy or link the contract with its ABI",
              to_hex0x(contract), to_hex0x(selector));
}

}  // namespace hanse::liquid
