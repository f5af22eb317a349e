// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/client/contract_calls.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {
namespace {

Answer render_call(const CallOutput& output) {
  std::string text = output.values.empty() ? to_hex0x(output.bytes) : "";
  JsonWriter json;
  json.begin_object().key("output").hex(output.bytes).key("values").begin_array();
  for (const std::string& value : output.values) {
    text += value + "\n";
    json.text(value);
  }
  return {text, json.end_array().end_object().take()};
}

Answer render_outcome(const Outcome& outcome) {
  Answer answer;
  if (!outcome.contract_address.empty()) answer.text += fmt::format("contract     {}\n", outcome.contract_address);
  answer.text += fmt::format("transaction  {}\nblock        {}\n", outcome.transaction_hash, outcome.block_number);
  JsonWriter json;
  json.begin_object().key("transaction").text(outcome.transaction_hash).key("block_number").number(outcome.block_number);
  json.key("contract");
  outcome.contract_address.empty() ? json.null() : json.text(outcome.contract_address);
  answer.json = json.key("receipt").raw(outcome.receipt).end_object().take();
  return answer;
}

void add_endpoint(Command& app, ContractRequest& options) {
  app.add_option("--rpc", options.endpoint.url, "a node's address; without it http://127.0.0.1:8545, with --group :20200");
  app.add_option("--group", options.endpoint.group, "use the FISCO BCOS port and this group; needed for groups of the sm suite");
}

void add_signer(Command& app, ContractRequest& options) {
  app.add_option("--from", options.from, "who signs: an address of `hanse account list`, a key file, or test0 to test9")->required();
  app.add_option("--accounts", options.accounts, "the folder that keeps the accounts")->capture_default_str();
  app.add_option("--value", options.value, "in wei")->capture_default_str();
}

void add_target(Command& app, ContractRequest& options) {
  app.add_option("ADDRESS", options.address, "the contract")->required();
  app.add_option("FUNCTION", options.function, "as \"balanceOf(address)(uint256)\"");
  app.add_word_list(kVerbatim, options.arguments, "its values; arrays as [a,b], tuples as (a,b)");
  app.add_option("--data", options.data, "the encoded call, in place of FUNCTION");
}

}  // namespace

void add_contract(Commands& commands) {
  auto options = std::make_shared<ContractRequest>();
  Command& noun = commands.noun("contract", "deploy and use contracts");
  Command& deploying = commands.add(noun, "deploy", "create a contract and wait until that is decided",
                                    "hanse contract deploy Token.json Coin 1000 --from test0", [options](Format) {
                                      return render_with(render_outcome, contract_deploy(*options));
                                    });
  deploying.add_option("FILE", options->file, "hex of the init code, or a compiler's JSON")->required();
  deploying.add_word_list(kVerbatim, options->arguments, "values of the constructor; arrays as [a,b], tuples as (a,b)");
  deploying.add_option("--contract", options->contract, "which one of FILE, where a compiler wrote several");
  deploying.add_option("--constructor", options->constructor,
                       "the constructor's types, as \"(string,uint256)\"; needed where FILE has no ABI");
  add_signer(deploying, *options);
  add_endpoint(deploying, *options);

  Command& calling = commands.add(noun, "call", "ask a contract, without effect",
                                  "hanse contract call 0x5fbd… \"balanceOf(address)(uint256)\" 0xf39f…",
                                  [options](Format) { return render_with(render_call, contract_call(*options)); });
  add_target(calling, *options);
  add_endpoint(calling, *options);
  calling.add_option("--from", options->from, "the address that the contract sees as its caller")->excludes("--group");

  Command& sending = commands.add(noun, "send", "send a transaction to a contract and wait until it is decided",
                                  "hanse contract send 0x5fbd… \"transfer(address,uint256)\" 0x7099… 100 --from test0",
                                  [options](Format) { return render_with(render_outcome, contract_send(*options)); });
  add_target(sending, *options);
  add_signer(sending, *options);
  add_endpoint(sending, *options);
  sending.add_flag("--check-code", options->checks_code,
                   "fail where the result is a negative number, by which FISCO BCOS's built-in contracts refuse");
}

}  // namespace hanse::cli
