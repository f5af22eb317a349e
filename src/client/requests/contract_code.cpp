// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/contract_code.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/abi_text.hpp"

namespace hanse::client {
namespace {

using Json = nlohmann::json;

struct Compiled {
  std::string name;  // contracts/Token.sol:Token
  const Json* contract;
};

Result<Bytes> parse_hex_code(std::string_view text) {
  text = trimmed(text);
  if (text.find("Binary:") != text.npos)
    return fail(Code::bad_encoding, "cannot parse solc's text output; use `solc --combined-json abi,bin`");
  if (text.find("__") != text.npos)
    return fail(Code::bad_encoding, "the bytecode has unlinked libraries; link them with the compiler");
  auto code = from_hex(text);
  if (!code) return fail(Code::bad_encoding, "the bytecode is neither hex nor JSON: {}", code.error().text);
  if (code->empty())
    return fail(Code::bad_encoding, "no bytecode; interfaces and abstract contracts cannot be deployed");
  return code;
}

const Json* member(const Json* object, std::string_view key) {
  if (!object || !object->is_object()) return nullptr;
  const auto found = object->find(key);
  return found == object->end() ? nullptr : &*found;
}

// `bin` is that of solc's combined output; `data` and `evm` hold a `bytecode` of their own.
const Json* find_code(const Json* contract) {
  for (const Json* holder : {contract, member(contract, "evm"), member(contract, "data")})
    if (const Json* code = member(holder, "bytecode")) return code->is_object() ? member(code, "object") : code;
  return member(contract, "bin");
}

// The keys are "file:contract", or a file and in it a contract.
std::vector<Compiled> contracts_in(const Json& output) {
  std::vector<Compiled> all;
  for (const auto& [name, value] : output.items()) {
    if (!value.is_object()) continue;
    if (find_code(&value) || value.contains("abi")) {
      all.push_back({name, &value});
      continue;
    }
    for (const auto& [inner, contract] : value.items()) all.push_back({fmt::format("{}:{}", name, inner), &contract});
  }
  return all;
}

bool has_code(const Compiled& one) {
  const Json* code = find_code(one.contract);
  return code && code->is_string() && !code->get_ref<const std::string&>().empty();
}

bool is_meant(const Compiled& one, std::string_view wanted) {
  if (wanted.empty()) return has_code(one);
  return one.name == wanted || one.name.ends_with(fmt::format(":{}", wanted));
}

Result<const Json*> choose(const std::vector<Compiled>& all, std::string_view wanted) {
  std::vector<const Json*> found;
  std::vector<std::string_view> names;
  for (const Compiled& one : all) {
    if (has_code(one)) names.push_back(one.name);
    if (is_meant(one, wanted)) found.push_back(one.contract);
  }
  if (found.size() == 1) return found.front();
  if (names.empty())
    return fail(Code::bad_encoding, "no contract has bytecode; compile with the output `bin` or `evm.bytecode.object`");
  const std::string problem = found.empty() ? fmt::format("contract {} not found", wanted) : "found several contracts";
  return fail(Code::not_found, "{}; choose one with --contract: {}", problem, fmt::join(names, ", "));
}

Result<Json> parse_json(std::string_view document) {
  try {
    return Json::parse(document);
  } catch (const Json::exception& problem) {
    const std::string_view text = problem.what();  // begins with "[json.exception…] "
    return fail(Code::bad_encoding, "invalid JSON: {}", text.substr(text.find(' ') + 1));
  }
}

// What the compiler said instead of an output.
std::string compiler_error(const Json& document) {
  const Json* errors = member(&document, "errors");
  if (!errors || !errors->is_array()) return {};
  for (const Json& one : *errors)
    if (one.is_object() && one.value("severity", Json()) == "error" && one.contains("message") &&
        one["message"].is_string())
      return one["message"];
  return {};
}

Result<const Json*> find_contract(const Json& document, std::string_view wanted) {
  const Json* build = member(&document, "output");
  const Json& output = build ? *build : document;
  if (const std::string error = compiler_error(output); !error.empty())
    return fail(Code::bad_encoding, "compilation failed: {}", error);
  if (const Json* contracts = member(&output, "contracts")) return choose(contracts_in(*contracts), wanted);
  return &document;
}

std::string types_in(const Json& parameters, bool has_names = false);

// "(uint8,string)[2]" for a struct's "tuple[2]".
std::string type_of(const Json& parameter, bool has_names) {
  const Json* type = member(&parameter, "type");
  const std::string name = type && type->is_string() ? type->get<std::string>() : "";
  const Json* members = member(&parameter, "components");
  return members && name.starts_with("tuple") ? types_in(*members, has_names) + name.substr(5) : name;
}

std::string types_in(const Json& parameters, bool has_names) {
  std::vector<std::string> types;
  for (const Json& parameter : parameters) {
    const Json* name = has_names ? member(&parameter, "name") : nullptr;
    types.push_back(
        parameter_text(type_of(parameter, has_names), name && name->is_string() ? name->get<std::string>() : ""));
  }
  return fmt::format("({})", fmt::join(types, ","));
}

std::optional<std::string> constructor_in(std::string_view abi, bool has_names = false) {
  const Json entries = Json::parse(abi, nullptr, false);
  for (const Json& entry : entries.is_array() ? entries : Json::array())
    if (const Json* type = member(&entry, "type"); type && *type == "constructor")
      return entry.contains("inputs") ? types_in(entry["inputs"], has_names) : "()";
  return std::nullopt;
}

bool is_deeper_than(const Json& value, int depth) {
  if (!value.is_structured()) return false;
  return depth == 0 || std::ranges::any_of(value, [&](const Json& inner) { return is_deeper_than(inner, depth - 1); });
}

// Returns the signatures of the errors in a JSON ABI, or in Solidity declarations.
std::vector<std::string> error_signatures(std::string_view abi) {
  std::vector<std::string> signatures;
  if (const auto checked = parse_contract_abi(abi)) {  // It limits the depth.
    for (const Json& entry : Json::parse(checked->json)) {
      const Json *type = member(&entry, "type"), *name = member(&entry, "name"), *inputs = member(&entry, "inputs");
      if (type && *type == "error" && name && name->is_string() && inputs)
        signatures.push_back(name->get<std::string>() + types_in(*inputs));
    }
    return signatures;
  }
  constexpr std::string_view kKeyword = "error ";
  for (std::size_t at = abi.find(kKeyword); at != abi.npos; at = abi.find(kKeyword, at + 1)) {
    const std::string_view rest = abi.substr(at + kKeyword.size());
    signatures.emplace_back(rest.substr(0, rest.find_first_of(";\"\n", rest.find(')'))));
  }
  return signatures;
}

}  // namespace

Result<ContractCode> parse_contract_code(std::string_view text, std::string_view wanted) {
  ContractCode contract;
  text = trimmed(text);
  if (text.starts_with('['))
    return fail(Code::bad_encoding,
                "this looks like an ABI, which has no code; deploy a compiler artifact, "
                "or a .wasm file with --abi");
  if (!text.starts_with('{')) {
    contract.init_code = TRY(parse_hex_code(text));
    return contract;
  }
  const auto document = TRY(parse_json(text));
  const auto found = TRY(find_contract(document, wanted));
  const Json* hex = find_code(found);
  if (!hex || !hex->is_string()) return fail(Code::bad_encoding, "the JSON has neither `bytecode` nor `evm.bytecode.object`");
  contract.init_code = TRY(parse_hex_code(hex->get_ref<const std::string&>()));
  if (const Json* abi = member(found, "abi")) contract.abi = abi->is_string() ? abi->get<std::string>() : abi->dump();
  contract.constructor = constructor_in(contract.abi).value_or("()");
  if (const Json* suite = member(found, "suite")) contract.suite = *suite == "sm" ? Suite::sm : Suite::standard;
  return contract;
}

Result<ContractAbi> parse_contract_abi(std::string_view text) {
  constexpr int kDepthMax = 128;  // Json::dump is recursive
  const auto document = TRY(parse_json(text));
  const Json* entries = document.is_object() ? member(&document, "abi") : &document;
  if (!entries || !entries->is_array() || !std::ranges::all_of(*entries, &Json::is_object))
    return fail(Code::bad_encoding, "not an ABI: expected a JSON array of objects");
  if (is_deeper_than(*entries, kDepthMax))
    return fail(Code::bad_encoding, "the ABI is nested more than {} levels deep", kDepthMax);
  const std::string json = entries->dump();
  return ContractAbi{json, constructor_in(json).value_or("")};
}

std::string named_constructor(std::string_view abi) { return constructor_in(abi, true).value_or("()"); }

std::optional<std::string> describe_custom_error(std::string_view abi, BytesView output) {
  constexpr std::size_t kSelectorSize = 4;
  if (output.size() < kSelectorSize) return std::nullopt;
  for (const std::string& signature : error_signatures(abi)) {
    const auto error = parse_signature(signature);
    const auto has_selector = [&](Suite suite) {
      return equal(BytesView(hash_of(suite, as_bytes(error->canonical))).first(kSelectorSize),
                   output.first(kSelectorSize));
    };
    if (!error || !(has_selector(Suite::standard) || has_selector(Suite::sm))) continue;
    if (const auto values = decode_values(error->inputs, output.subspan(kSelectorSize), AddressCase::checksum))
      return printable(fmt::format("{}({})", error->name, fmt::join(*values, ", ")));
  }
  return std::nullopt;
}

}  // namespace hanse::client
