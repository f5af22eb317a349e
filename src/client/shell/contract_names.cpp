// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/contract_names.hpp"

#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "base/nearest_word.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/contract_code.hpp"
#include "codec/abi_json.hpp"
#include "os/files.hpp"

namespace hanse::shell {
namespace {

using Json = nlohmann::json;

std::string json_text(const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace); }

// Returns "" if the address has no code.
Result<std::string> query_code_hash(const client::Endpoint& endpoint, const std::string& address) {
  TRY(client::connect(endpoint));  // It explains a wrong URL or port.
  sdk::JsonRpcClient node(client::server_of(endpoint));
  const std::string response =
      TRY(endpoint.group.empty() ? node.call("eth_getCode", json_text(Json::array({address, "latest"})))
                                 : node.call("getCode", json_text(Json::array({endpoint.group, "", address}))));
  const Json hex = Json::parse(response, nullptr, false);
  const Bytes code = TRY(from_hex(hex.is_string() ? hex.get<std::string>() : ""));
  return code.empty() ? "" : to_hex(sha256(code));
}

Result<std::vector<abi::Declaration>> functions_in(const std::string& abi) {
  if (abi.empty() || abi == "[]") return std::vector<abi::Declaration>();
  auto declarations = TRY(abi::parse_abi(abi));
  std::erase_if(declarations, [](const abi::Declaration& one) { return one.is_event; });
  return declarations;
}

}  // namespace

NamedFiles contract_files(const client::Endpoint& endpoint) {
  const std::string url = client::url_of(endpoint);
  const std::string scope = url.substr(0, url.find_last_not_of('/') + 1) + " " + endpoint.group;
  return {fmt::format("{}/contracts/{:.16}", user_directory(), to_hex(sha256(as_bytes(scope)))), ".json", "contract"};
}

Result<void> add_contract(const client::Endpoint& endpoint, const std::string& name, const std::string& address,
                          const std::string& abi) {
  const Address parsed = TRY(client::parse_address(address));
  TRY(functions_in(abi));
  const std::string code_hash = TRY(query_code_hash(endpoint, to_hex0x(parsed)));
  if (code_hash.empty()) return fail(Code::not_found, "there is no contract at {}", to_hex0x(parsed));
  const auto compact = client::parse_contract_abi(abi);  // An artifact is much larger than its ABI.
  const Json entry{{"address", to_hex0x(parsed)}, {"code_hash", code_hash}, {"abi", compact ? compact->json : abi}};
  return contract_files(endpoint).write(name, json_text(entry));
}

Result<NamedContract> load_contract(const client::Endpoint& endpoint, const std::string& name) {
  const std::string path = TRY(contract_files(endpoint).find(name));
  const std::string text = TRY(read_text_file(path));
  const Json entry = Json::parse(text, nullptr, false);
  for (const char* key : {"address", "code_hash", "abi"})
    if (!entry.contains(key) || !entry[key].is_string())
      return fail(Code::corrupt, "{} is damaged; replace it with `hanse contract add`", path);
  auto functions = TRY(functions_in(entry["abi"].get<std::string>()));
  return NamedContract{entry["address"].get<std::string>(), entry["code_hash"].get<std::string>(), std::move(functions),
                       entry["abi"].get<std::string>()};
}

Result<NamedContract> find_contract(const client::Endpoint& endpoint, const std::string& name) {
  NamedContract contract = TRY(load_contract(endpoint, name));
  const std::string code_hash = TRY(query_code_hash(endpoint, contract.address));
  if (code_hash == contract.code_hash) return contract;
  return fail(Code::not_found, "{} is no longer at {}; if the chain was reset, deploy the contract again", name,
              contract.address);
}

Result<abi::Declaration> find_function(const NamedContract& contract, const std::string& text,
                                       std::size_t argument_count) {
  std::vector<std::string> overloads;
  std::vector<std::string> names;
  std::vector<const abi::Declaration*> fitting;
  for (const abi::Declaration& function : contract.functions) {
    if (function.signature() == text) return function;
    names.push_back(function.name);
    if (function.name != text) continue;
    overloads.push_back(function.signature());
    if (function.inputs.children.size() == argument_count) fitting.push_back(&function);
  }
  if (fitting.size() == 1) return *fitting.front();
  if (overloads.empty())
    return fail(Code::not_found, "the contract's ABI has no function {:.100}; see `hanse contract list NAME`{}",
                printable(text), did_you_mean(text, names));
  if (fitting.empty())
    return fail(Code::bad_request, "got {} argument(s) for {}", argument_count, fmt::join(overloads, " or "));
  return fail(Code::bad_request, "{} is overloaded; use one of these signatures: {}", text, fmt::join(overloads, ", "));
}

Result<bool> resolve_names(client::ContractRequest& request) {
  if (!is_valid_name(request.address)) return true;
  const NamedContract contract = TRY(find_contract(request.endpoint, request.address));
  request.address = contract.address;
  request.abi = contract.abi_text;
  const auto function = find_function(contract, request.function, request.arguments.size());
  if (!function && (request.function.empty() || request.function.contains('('))) return true;
  if (!function) return pass(function);
  request.function = function->signature() + function->outputs.text;
  return function->is_read_only;
}

}  // namespace hanse::shell
