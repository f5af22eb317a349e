// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/verification/source_match.hpp"

#include "base/text_encoding.hpp"

namespace hanse::console {
namespace {

// Code is compared as hex, because unlinked code has placeholders that are not hex digits.
constexpr std::size_t kHashDigits = 2 * Hash::kSize, kAddressDigits = 2 * Address::kSize;
constexpr char kMismatchAdvice[] =
    "check the source, contract name, compiler version, optimiser runs, viaIR, EVM version and libraries";

std::pair<std::string, std::string> file_and_contract(std::string_view name) {
  const std::size_t colon = name.rfind(':');
  if (colon == std::string_view::npos) return {"*", std::string(name)};
  return {std::string(name.substr(0, colon)), std::string(name.substr(colon + 1))};
}

struct CompiledContract {
  std::string path, name;
  Json output;
};

Result<std::vector<CompiledContract>> find_contracts(const Json& output, std::string_view wanted) {
  for (const Json& error : output.value("errors", Json::array()))
    if (error.at("severity") == "error")
      return fail(Code::bad_request, "the source does not compile: {:.1000}",
                  trimmed(error.value("formattedMessage", "")));
  const auto [wanted_path, wanted_name] = file_and_contract(wanted);
  const Json files = output.value("contracts", Json::object());
  std::vector<CompiledContract> found;
  for (const auto& [path, contracts] : files.items())
    for (const auto& [name, contract] : contracts.items())
      if ((wanted_path == "*" || wanted_path == path) && (wanted_name == "*" || wanted_name == name))
        found.push_back({path, name, contract});
  if (found.empty()) return fail(Code::bad_request, "the source has no contract named '{}'", wanted);
  return found;
}

// Copies the value at the first reference to all of them, so deployed code that has different values does not match.
void fill_references(const Json& references, std::string_view deployed, std::string& compiled) {
  const auto digits = [](const Json& reference, const char* field) {
    return 2 * reference.at(field).get<std::size_t>();
  };
  for (const Json& reference : references) {
    const std::string_view value = deployed.substr(digits(references.at(0), "start"), digits(reference, "length"));
    compiled.replace(digits(reference, "start"), value.size(), value);
  }
}

// `deployed` must be at least as long as the compiled code.
std::string linked_like(const Json& bytecode, std::string_view deployed) {
  std::string code = bytecode.at("object");
  for (const Json& references : bytecode.value("immutableReferences", Json::object()))
    fill_references(references, deployed, code);
  for (const Json& libraries : bytecode.value("linkReferences", Json::object()))
    for (const Json& references : libraries) fill_references(references, deployed, code);
  return code;
}

// Returns the offset of the hash in the CBOR metadata at the end of compiled code.
std::optional<std::size_t> metadata_hash_offset(const Json& input, std::string_view code) {
  // Without metadata, the code may end in a constant that looks like metadata.
  if (!input.value("/settings/metadata/appendCBOR"_json_pointer, true) || code.size() < 4) return std::nullopt;
  const std::size_t digits = 2 * std::stoul(std::string(code.substr(code.size() - 4)), nullptr, 16) + 4;
  if (digits > code.size()) return std::nullopt;
  const std::size_t first_key = code.size() - digits + 2;
  for (const std::string_view key :
       {"646970667358221220", "65627a7a72305820", "65627a7a72315820"})  // ipfs, bzzr0, bzzr1
    if (code.substr(first_key).starts_with(key)) return first_key + key.size();
  return std::nullopt;
}

// Returns null unless the creation code matches, apart from the metadata hash. The runtime code must already match.
Json constructor_arguments(const Json& input, const Json& evm, const DeployedCode& deployed) {
  const std::string sent = to_hex(deployed.creation_input), runtime = evm.at("deployedBytecode").at("object");
  const std::string object = evm.at("bytecode").at("object");
  if (sent.size() < object.size()) return nullptr;
  std::string compiled = linked_like(evm.at("bytecode"), sent);
  const std::size_t runtime_offset = object.find(runtime);
  if (const auto offset = metadata_hash_offset(input, runtime); offset && runtime_offset != std::string::npos)
    compiled.replace(runtime_offset + *offset, kHashDigits, to_hex(deployed.code), *offset, kHashDigits);
  return sent.starts_with(compiled) ? Json("0x" + sent.substr(compiled.size())) : Json();
}

// Returns the addresses that were linked after compiling, and those in the compiler's settings.
Json linked_libraries(const Json& metadata, const Json& bytecode, BytesView code) {
  Json addresses = metadata.at("settings").value("libraries", Json::object());
  const Json files = bytecode.value("linkReferences", Json::object());
  for (const auto& [path, libraries] : files.items())
    for (const auto& [name, references] : libraries.items())
      addresses[fmt::format("{}:{}", path, name)] =
          "0x" + to_hex(code).substr(2 * references.at(0).at("start").get<std::size_t>(), kAddressDigits);
  return addresses;
}

// Returns true for an exact match and false for a partial one.
Result<bool> compare_code(const Json& input, const Json& bytecode, const DeployedCode& deployed) {
  const std::string code = to_hex(deployed.code), object = bytecode.at("object");
  if (object.size() != code.size())
    return fail(Code::bad_request,
                "the source does not match: it compiles to {} bytes, but the deployed code has {}; {}",
                object.size() / 2, code.size() / 2, kMismatchAdvice);
  std::string compiled = linked_like(bytecode, code);
  // A library starts by pushing its own address.
  if (compiled.starts_with("73" + std::string(kAddressDigits, '0')))
    compiled.replace(2, kAddressDigits, to_hex(deployed.address));
  const auto hash_offset = metadata_hash_offset(input, object);
  if (compiled == code) return hash_offset.has_value();
  if (hash_offset) compiled.replace(*hash_offset, kHashDigits, code, *hash_offset, kHashDigits);
  if (compiled == code) return false;
  return fail(Code::bad_request, "the source does not match: its code differs from the deployed code at byte {}; {}",
              (std::ranges::mismatch(compiled, code).in2 - code.begin()) / 2, kMismatchAdvice);
}

// Returns the contract that matches best, and whether the match is exact.
Result<std::pair<CompiledContract, bool>> choose_contract(const Json& input,
                                                          const std::vector<CompiledContract>& candidates,
                                                          const DeployedCode& deployed) {
  const CompiledContract* partial = nullptr;
  for (const CompiledContract& contract : candidates) {
    const auto is_exact = compare_code(input, contract.output.at("evm").at("deployedBytecode"), deployed);
    if (!is_exact && candidates.size() == 1) return pass(is_exact);
    if (is_exact && *is_exact) return std::pair{contract, true};
    if (is_exact) partial = &contract;
  }
  if (partial != nullptr) return std::pair{*partial, false};
  return fail(Code::bad_request, "none of the source's {} contracts matches the deployed code; {}", candidates.size(),
              kMismatchAdvice);
}

}  // namespace

Result<Json> parse_compiler_input(std::string_view text) {
  auto input = parse_json(TRY(decode_text(text, "the compiler input")));
  if (!input || !input->is_object() || (*input)["language"] != "Solidity" || !(*input)["sources"].is_object())
    return fail(Code::bad_request, R"(expected solc's standard JSON input, with "language": "Solidity" and "sources")");
  Json sources = Json::object(), settings = input->value("settings", Json::object());
  for (const auto& [path, source] : input->at("sources").items()) {
    if (!source.contains("content") || !source.at("content").is_string())
      return fail(Code::bad_request, R"(the source {:.200} has no "content"; URLs are not supported)", printable(path));
    sources[path]["content"] = source.at("content");
  }
  if (!settings.is_object()) return fail(Code::bad_request, R"("settings" must be an object)");
  settings.erase("modelChecker");
  return Json{{"language", "Solidity"}, {"sources", std::move(sources)}, {"settings", std::move(settings)}};
}

void select_output(Json& input, std::string_view name) {
  const auto [file, contract] = file_and_contract(name);
  Json& selection = input["settings"]["outputSelection"] = Json::object();
  selection[file][contract] = {"abi",
                               "metadata",
                               "evm.methodIdentifiers",
                               "evm.bytecode.object",
                               "evm.bytecode.linkReferences",
                               "evm.deployedBytecode.object",
                               "evm.deployedBytecode.linkReferences",
                               "evm.deployedBytecode.immutableReferences"};
}

Result<Json> match_source(const Json& input, const Json& output, std::string_view name,
                          const DeployedCode& deployed) try {
  const auto candidates = TRY(find_contracts(output, name));
  const auto [chosen, is_exact] = TRY(choose_contract(input, candidates, deployed));
  const Json& contract = chosen.output;
  const Json& evm = contract.at("evm");
  const Json metadata = TRY(parse_json(contract.value("metadata", "")));
  // Files that the contract does not import are dropped, because they could mislead a reader.
  Json sources = Json::object(), settings = input.at("settings");
  for (const auto& used : metadata.at("sources").items()) sources[used.key()] = input.at("sources").at(used.key());
  settings.erase("outputSelection");
  if (const Json& used = metadata.at("settings"); used.contains("evmVersion"))
    settings["evmVersion"] = used.at("evmVersion");
  return Json{{"name", chosen.name},
              {"path", chosen.path},
              {"match", is_exact ? "exact" : "partial"},
              {"compiler", metadata.at("compiler").at("version")},
              {"abi", json_text(contract.at("abi"))},
              {"constructor_arguments", constructor_arguments(input, evm, deployed)},
              {"libraries", linked_libraries(metadata, evm.at("deployedBytecode"), deployed.code)},
              {"settings", std::move(settings)},
              {"sources", std::move(sources)}};
} catch (const std::exception& error) {
  return fail(Code::bad_request, "cannot read the compiler's output: {}", error.what());
}

}  // namespace hanse::console
