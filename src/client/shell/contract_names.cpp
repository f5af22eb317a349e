// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/contract_names.hpp"

#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "base/display/nearest_word.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/contract_code.hpp"
#include "client/requests/contract_effects.hpp"
#include "client/requests/node_queries.hpp"
#include "client/shell/address_book.hpp"
#include "codec/abi_json.hpp"
#include "os/files.hpp"

namespace hanse::shell {
namespace {

using Json = nlohmann::json;

std::string json_text(const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace); }

// Returns "" if the address has no code.
Result<std::string> query_code_hash(const client::Endpoint& endpoint, const std::string& address) {
  TRY(client::connect(endpoint));  // It explains a wrong URL or port.
  const Address parsed = TRY(client::parse_address(address));
  const Bytes code = TRY(client::query_code(endpoint, parsed));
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

Result<void> check_code(const client::Endpoint& endpoint, const std::string& name, const NamedContract& contract) {
  const std::string code_hash = TRY(query_code_hash(endpoint, contract.address));
  if (code_hash == contract.code_hash) return {};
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

void attach_names(client::ContractRequest& request) {
  request.find_address = [book = AddressBook{request.endpoint, request.accounts}](const std::string& name) {
    return book.resolve(name);
  };
  for (const std::string& name : contract_files(request.endpoint).names())
    if (const auto contract = load_contract(request.endpoint, name))
      request.known.push_back({name, contract->address, contract->abi_text});
}

Result<bool> resolve_names(client::ContractRequest& request, bool is_transaction) {
  attach_names(request);
  const AddressBook book{request.endpoint, request.accounts};
  std::string name = request.address;
  if (!name.contains('/') || book.has_name(name)) request.address = to_hex0x(TRY(book.resolve(name)));
  // A call by address and signature prints hex, whichever names happen to be saved.
  const bool has_signature = request.function.contains('(');
  const bool is_named = contract_files(request.endpoint).find(name).has_value();
  if (!is_named && has_signature && !is_transaction) return true;
  const auto is_current = [&](const client::KnownContract& one) {
    if (one.address != request.address) return false;
    const auto saved = load_contract(request.endpoint, one.name);
    return saved && check_code(request.endpoint, one.name, *saved);
  };
  if (!is_named) {
    const auto found = std::ranges::find_if(request.known, is_current);
    if (found == request.known.end()) return true;
    name = found->name;
  }
  const NamedContract contract = TRY(load_contract(request.endpoint, name));
  const auto function = find_function(contract, request.function, request.arguments.size());
  if (!function && (request.function.empty() || has_signature)) return true;
  if (!function) return pass(function);
  request.function = function->name + client::named_type(function->inputs) + client::named_type(function->outputs);
  return function->is_read_only;
}

}  // namespace hanse::shell
