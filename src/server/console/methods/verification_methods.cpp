// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for compiling and verifying Solidity sources. A verification counts only while the address has the same
// code, which can change through CREATE2 or when a development chain is reverted.
#include <ranges>

#include "server/console/methods.hpp"
#include "server/console/verification/source_match.hpp"
#include "solidity/compilers.hpp"

namespace hanse::console {
namespace {

using solidity::Compiler;

std::vector<Compiler> compilers_of(const Call& call) {
  const node::ConsoleConfig& config = call.node.config.console;
  return solidity::find_compilers(
      config.is_development ? solidity::developer_compiler_directories() : std::vector{config.compiler_directory},
      call.ledger.endpoint.suite == Suite::sm);
}

Result<Json> compile_input(const Call& call, const Json& input) {
  const std::vector<Compiler> all = compilers_of(call);
  const std::string wanted = call.arguments.text("compiler");
  const auto found = std::ranges::find(all, solidity::version_in(wanted), &Compiler::version);
  if (found == all.end())
    return fail(Code::not_supported, "solc {} is not installed for this group (installed: {}); add it to {}", wanted,
                all.empty() ? "none" : fmt::to_string(fmt::join(all | std::views::transform(&Compiler::version), ", ")),
                call.node.config.console.is_development ? "~/.svm" : "the node's [console] compilers directory");
  return solidity::run_compiler(*found, input, call.ledger.endpoint.suite, {.stop = call.stop, .parse = parse_json});
}

Bytes creation_input(const Call& call, const Address& address) {
  const auto creation = port::ask(call.ledger.endpoint.index, port::FindCreator{address}).value_or(std::nullopt);
  if (!creation) return {};
  const auto view = call.ask(port::GetTransaction{creation->transaction});
  const bool is_direct = view && !view->transaction.to && view->receipt && view->receipt->contract_address == address;
  return is_direct ? to_bytes(view->transaction.input) : Bytes();
}

Result<Json> best_match(const Call& call, const DeployedCode& deployed) {
  const std::string name = call.arguments.text("name");
  Json input = TRY(parse_compiler_input(call.arguments.text("input")));
  select_output(input, name);
  const auto match = [&]() -> Result<Json> {
    const Json output = TRY(compile_input(call, input));
    return match_source(input, output, name, deployed);
  };
  auto linked = match();
  if (!linked || linked->at("match") == "exact" || input["settings"].value("libraries", Json()).empty()) return linked;
  // Hardhat links libraries after compiling, but submits them as a setting, which changes the metadata hash.
  input["settings"].erase("libraries");
  auto unlinked = match();
  return unlinked && unlinked->at("match") == "exact" ? unlinked : linked;
}

// Only a verification with a higher rank replaces a saved one.
std::pair<bool, bool> rank_of(const Json& source) {
  return {source.at("match") == "exact", !source.at("constructor_arguments").is_null()};
}

Result<void> save_verification(const Call& call, BytesView code, const Json& source) {
  constexpr std::size_t kStoredBytesMax = 128u << 20;  // An encrypted node holds its console database in memory.
  const std::string text = json_text(source);
  const Json stored = TRY(call.database.run("SELECT coalesce(sum(size), 0) AS size FROM verified_contracts"));
  if (stored.at(0).at("size").get<std::size_t>() + text.size() > kStoredBytesMax)
    return fail(Code::too_large, "verified sources would exceed {} MiB; ask an administrator to remove some",
                kStoredBytesMax >> 20);
  const Json& address = call.arguments["address"];
  TRY(call.database.run(
      "INSERT OR REPLACE INTO verified_contracts VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
      {call.ledger.id(), address, to_hex(sha256(code)), source.at("match"), text.size(), source.at("abi"), text}));
  // A partial match does not prove the contract's name. The deployer chose that name, so the address stays visible.
  const std::string hex = address;
  const std::string label = fmt::format("{:.16} {:.8}…{}", source.value("name", ""), hex, hex.substr(hex.size() - 6));
  if (source.at("match") == "exact")
    TRY(call.database.run("INSERT OR IGNORE INTO labels VALUES (?1, ?2, ?3)", {call.ledger.id(), address, label}));
  return {};
}

}  // namespace

Result<Json> select_verified(const Call& call, BytesView code, std::string_view columns) {
  return call.database.run(
      fmt::format("SELECT {} FROM verified_contracts WHERE ledger = ?1 AND address = ?2 AND code_hash = ?3", columns),
      {call.ledger.id(), call.arguments["address"], to_hex(sha256(code))});
}

Result<Json> compilers(const Call& call) {
  Json versions = Json::array();
  for (const Compiler& compiler : compilers_of(call)) versions.push_back(compiler.version);
  return versions;
}

Result<Json> compile(const Call& call) {
  const std::lock_guard lock(call.kept.compiler_mutex);
  Json input = TRY(parse_compiler_input(call.arguments.text("input")));
  select_output(input, call.arguments.text("path") + ":*");
  return compile_input(call, input);
}

Result<Json> verified_source(const Call& call) {
  const auto account = TRY(call.ask(port::GetAccount{Address::of(call.arguments.bytes("address"))}));
  const Json rows = TRY(select_verified(call, account.code, "source"));
  return rows.empty() ? Result<Json>(Json()) : parse_json(rows.front().value("source", ""));
}

Result<Json> verify_contract(const Call& call) {
  const Address address = Address::of(call.arguments.bytes("address"));
  const Bytes code = TRY(call.ask(port::GetAccount{address})).code;
  if (code.empty()) return fail(Code::not_found, "{} is not a contract", to_hex0x(address));
  if (contract_kind(code) != "evm") return fail(Code::not_supported, "WebAssembly contracts cannot be verified");
  const std::lock_guard lock(call.kept.compiler_mutex);
  Json source = TRY(best_match(call, {address, code, creation_input(call, address)}));
  source["at_ms"] = wall_ms();
  const Json saved = TRY(verified_source(call));
  const bool is_saved = saved.is_null() || rank_of(source) > rank_of(saved);
  if (is_saved) TRY(save_verification(call, code, source));
  return Json{{"match", source.at("match")}, {"is_saved", is_saved}};
}

Result<Json> remove_verification(const Call& call) {
  return empty_response(call.database.run("DELETE FROM verified_contracts WHERE ledger = ?1 AND address = ?2",
                                          {call.ledger.id(), call.arguments["address"]}));
}

}  // namespace hanse::console
