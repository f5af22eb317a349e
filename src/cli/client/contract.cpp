// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <unistd.h>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "cli/parser/risks.hpp"
#include "cli/projects/project_commands.hpp"
#include "cli/shell/commands.hpp"
#include "client/projects/deployment.hpp"
#include "client/requests/contract_effects.hpp"
#include "client/requests/wasm_contract.hpp"
#include "client/shell/contract_names.hpp"
#include "client/shell/payments.hpp"
#include "codec/json_writer.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::cli {
namespace {

Answer render_call(const client::CallOutput& output) {
  std::string text = output.values.empty() ? to_hex0x(output.bytes) : "";
  JsonWriter json;
  json.begin_object().key("output").hex(output.bytes).key("values").begin_array();
  const bool is_terminal = ::isatty(STDOUT_FILENO) == 1;  // There, a line break must not pass for another value.
  for (std::size_t i = 0; i < output.values.size(); ++i) {
    text += (is_terminal ? printable(output.checksummed_values[i]) : output.values[i]) + "\n";
    json.text(output.values[i]);
  }
  return {text, json.end_array().end_object().take()};
}

std::string values_text(const std::vector<client::DecodedValue>& values) {
  std::vector<std::string> texts;
  texts.reserve(values.size());
  for (const client::DecodedValue& one : values)
    texts.push_back(one.name.empty() ? one.shown : one.name + ": " + one.shown);
  return fmt::format("{}", fmt::join(texts, ", "));
}

// Adds the effects to an open JSON object, and returns them as text.
std::string write_effects(JsonWriter& json, const client::TransactionEffects& effects) {
  const std::string result = effects.result_problem + values_text(effects.results);
  std::string text = result.empty() ? "" : fmt::format("result       {}\n", result);
  if (effects.result_problem.empty()) {
    json.key("values").begin_array();
    for (const client::DecodedValue& one : effects.results) json.text(one.value);
    json.end_array();
  } else {
    json.key("values").null();
  }
  json.key("events").begin_array();
  for (const auto& [address, contract, name, values] : effects.events) {
    const std::string emitter = contract.empty() ? checksum_address(Suite::standard, address) : contract;
    const std::string call = name.empty() ? "not decoded" : fmt::format("{}({})", printable(name), values_text(values));
    text += fmt::format("event        {}: {}\n", emitter, call);
    json.begin_object().key("address").hex(address).key("name");
    name.empty() ? json.null() : json.text(name);
    json.key("arguments").begin_array();
    for (const client::DecodedValue& one : values)
      json.begin_object().key("name").text(one.name).key("value").text(one.value).end_object();
    json.end_array().end_object();
  }
  json.end_array();
  return text;
}

Answer render_outcome(const client::Outcome& outcome, const client::TransactionEffects* effects = nullptr) {
  if (outcome.is_repeat) print_notice(kRepeatNotice);
  Answer answer;
  if (!outcome.contract_address.empty()) answer.text += fmt::format("contract     {}\n", outcome.contract_address);
  answer.text += fmt::format("transaction  {}\nblock        {}\n", outcome.transaction_hash, outcome.block_number);
  JsonWriter json;
  json.begin_object().key("transaction").text(outcome.transaction_hash).key("block_number").number(outcome.block_number);
  json.key("contract");
  outcome.contract_address.empty() ? json.null() : json.text(outcome.contract_address);
  if (effects != nullptr) answer.text += write_effects(json, *effects);
  answer.json = json.key("receipt").raw(outcome.receipt).end_object().take();
  return answer;
}

Answer render_check(const client::WasmContract& contract) {
  const vm::WasmSummary& summary = contract.summary;
  const std::string_view interface = summary.interface == WasmInterface::stylus ? "stylus" : "liquid";
  std::string text = fmt::format("the module is valid\ninterface     {}\n", interface);
  text += fmt::format("size          {} bytes (limit: {})\n", contract.module.size(), kWasmModuleSizeMax);
  text += fmt::format("functions     {}\nmemory pages  {}\n", summary.functions, summary.initial_pages);
  text += fmt::format("deploy gas    {}, plus calldata, ABI and constructor\n", summary.deploy_gas);
  text += fmt::format("load gas      {} in each transaction that calls it\n", summary.load_gas);
  JsonWriter json;
  json.begin_object().key("interface").text(interface).key("size").number(std::uint64_t{contract.module.size()});
  json.key("functions")
      .number(std::uint64_t{summary.functions})
      .key("pages")
      .number(std::uint64_t{summary.initial_pages});
  json.key("deploy_gas").number(summary.deploy_gas).key("load_gas").number(summary.load_gas);
  return {text, json.end_object().take(), kDone, Verdict()};
}

Result<client::ContractRequest> with_value_in_wei(client::ContractRequest request) {
  const auto value = shell::parse_coins(request.value);
  if (!value) return fail(value.error(), "--value: {}", value.error().text);
  request.value = value->to_decimal();
  return request;
}

Result<Answer> run_deploy(const client::ContractRequest& options, const projects::DeploymentOptions& deployment) {
  client::ContractRequest request = TRY(with_value_in_wei(options));
  shell::attach_names(request);
  const auto deployed = TRY(projects::deploy_contract(request, deployment, print_notice));
  Answer answer = render_outcome(deployed.outcome);
  if (!deployed.name.empty()) answer.text += fmt::format("name         {}\n", deployed.name);
  return answer;
}

void warn_if_no_contract(const client::ContractRequest& request) {
  if (client::calls_no_contract(request))
    print_notice(fmt::format("warning: there is no contract at {}, so no function will run", request.address));
}

Result<Answer> run_call(client::ContractRequest request) {
  const bool is_read_only = TRY(shell::resolve_names(request, false));
  TRY(shell::convert_token_amounts(request, print_notice));
  warn_if_no_contract(request);
  if (!is_read_only)
    print_notice("note: `call` only simulates this function; use `send` to change the contract's state");
  return render_with(render_call, client::contract_call(request));
}

Result<Answer> run_send(const client::ContractRequest& options) {
  client::ContractRequest request = TRY(with_value_in_wei(options));
  TRY(shell::resolve_names(request, true));
  TRY(shell::convert_token_amounts(request, print_notice));
  warn_if_no_contract(request);
  const client::Outcome outcome = TRY(client::contract_send(request));
  const client::TransactionEffects effects = client::query_effects(request, outcome);
  return render_outcome(outcome, &effects);
}

void add_signer(Command& app, client::ContractRequest& options) {
  add_account_options(app, options.from, options.accounts)->required();
  app.add_option("--value", options.value, "amount to send, in wei or with a unit, such as 1.5ether")
      ->capture_default_str();
  add_id_option(app, options.tracking.id);
}

void add_target(Command& app, client::ContractRequest& options) {
  app.add_option("ADDRESS", options.address, "contract address or name")->required();
  app.add_option(
      "FUNCTION", options.function,
      "function signature, such as \"balanceOf(address)(uint256)\"; for a named contract, the function name is enough");
  app.add_word_list(kVerbatim, options.arguments,
                    "function arguments; write arrays as [a,b], and tuples as (a,b) or as JSON");
  app.add_option("--data", options.data, "hex calldata to use instead of FUNCTION");
}

}  // namespace

void add_contract(Commands& commands) {
  auto options = std::make_shared<client::ContractRequest>();
  const auto deployment = std::make_shared<projects::DeploymentOptions>();
  Command& noun = commands.noun("contract", "compile, deploy and call contracts");
  add_contract_compile(commands, noun);
  Command& deploying = commands.add(noun, "deploy", "deploy a contract and wait for the receipt",
                                    "hanse contract deploy Token.sol Coin 1000 --from test0",
                                    [options, deployment](Format) { return run_deploy(*options, *deployment); });
  deploying
      .add_option("FILE", options->file,
                  "file containing Solidity source, hex bytecode, a JSON compiler artifact or a WebAssembly module")
      ->required();
  deploying.add_word_list(kVerbatim, options->arguments,
                          "constructor arguments; write arrays as [a,b], and tuples as (a,b) or as JSON");
  deploying.add_option(
      "--name", deployment->name,
      "local name under which to save the address and ABI (default for a Solidity file: the contract's name)");
  deploying.add_option("--console-url", deployment->console_url, "console to register the ABI with");
  deploying.add_option("--console-token-file", deployment->console_token_file,
                       "file containing a console token that has the developer role");
  deploying.add_option("--contract", options->contract, "contract name, if FILE contains several");
  deploying.add_option("--constructor", options->constructor,
                       "constructor parameter types, such as \"(string,uint256)\"; required if FILE has no ABI");
  deploying.add_option("--abi", options->abi_file, "file containing the JSON ABI of a WebAssembly contract");
  deploying.add_option("--path", options->path,
                       "BFS path for a WebAssembly contract, such as /apps/token; requires --group");
  add_compiler_options(deploying, deployment->compiler);
  add_signer(deploying, *options);
  add_endpoint_options(deploying, options->endpoint);

  Command& checking = commands.add(
      noun, "check", "check offline whether a WebAssembly module can be deployed", "hanse contract check token.wasm",
      [options](Format) { return render_with(render_check, client::read_wasm_contract(options->file)); });
  checking.add_option("FILE", options->file, "WebAssembly module")->required();

  Command& calling = commands.add(noun, "call", "call a contract without changing state",
                                  "hanse contract call 0x5fbd… \"balanceOf(address)(uint256)\" 0xf39f…",
                                  [options](Format) { return run_call(*options); });
  add_target(calling, *options);
  add_endpoint_options(calling, options->endpoint);
  calling
      .add_option("--from", options->from,
                  "caller (msg.sender): an address, a contract name, a key file, or test0 to test9")
      ->excludes("--group");

  Command& sending = commands.add(noun, "send", "send a transaction to a contract and wait for the receipt",
                                  "hanse contract send 0x5fbd… \"transfer(address,uint256)\" 0x7099… 100 --from test0",
                                  [options](Format) { return run_send(*options); });
  add_target(sending, *options);
  add_signer(sending, *options);
  add_endpoint_options(sending, options->endpoint);
  add_risks(sending, options->accepted, {kOutageRisk, kHistoryRisk, kIrreversibleRisk});
  add_contract_names(commands, noun);
  add_contract_library(commands, noun);
}

}  // namespace hanse::cli
