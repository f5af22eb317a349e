// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/shell/commands.hpp"
#include "client/shell/contract_names.hpp"
#include "codec/json_writer.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

struct NameOptions {
  client::Endpoint endpoint;
  std::string name, address, abi_file;
};

// Lists all names, or one contract with its functions.
Result<Answer> list_contracts(const NameOptions& options) {
  const auto names = options.name.empty() ? shell::contract_files(options.endpoint).names() : std::vector{options.name};
  std::string text = names.empty() ? "no named contracts for this URL and group; see `hanse contract add --help`" : "";
  JsonWriter json;
  json.begin_object().key("contracts").begin_array();
  for (const std::string& name : names) {
    const shell::NamedContract contract = TRY(shell::load_contract(options.endpoint, name));
    text += fmt::format("{}  {}\n", contract.address, name);
    json.begin_object().key("name").text(name).key("address").text(contract.address).key("functions").begin_array();
    for (const abi::Declaration& function : contract.functions) {
      const std::string signature =
          function.signature() + (function.outputs.children.empty() ? "" : function.outputs.text);
      json.text(signature);
      if (!options.name.empty())
        text += fmt::format("  {}  {}\n", function.is_read_only ? "call" : "send", printable(signature));
    }
    json.end_array().end_object();
  }
  return Answer{text, json.end_array().end_object().take()};
}

Result<Answer> name_contract(const NameOptions& options) {
  const std::string abi = options.abi_file.empty() ? "" : TRY(read_text_file(options.abi_file));
  TRY(shell::add_contract(options.endpoint, options.name, options.address, abi));
  return list_contracts(options);
}

Result<Answer> remove_contract_name(const NameOptions& options) {
  TRY(shell::contract_files(options.endpoint).remove(options.name));
  return Answer{"removed the name " + options.name,
                JsonWriter().begin_object().key("removed").text(options.name).end_object().take()};
}

}  // namespace

void add_contract_names(Commands& commands, Command& contract) {
  const auto options = std::make_shared<NameOptions>();
  Command& add = commands.add(contract, "add", "save a local name and an ABI for a deployed contract",
                              "hanse contract add Points 0x5fbd… --abi Token.json",
                              [options](Format) { return name_contract(*options); });
  Command& list = commands.add(contract, "list", "list the named contracts, or one contract's functions",
                               "hanse contract list Points", [options](Format) { return list_contracts(*options); });
  Command& remove =
      commands.add(contract, "remove", "delete a contract's local name; the chain is not changed",
                   "hanse contract remove Points", [options](Format) { return remove_contract_name(*options); });
  for (Command* app : {&add, &list, &remove})
    app->add_option("NAME", options->name, "contract name")->required(app != &list);
  add.add_option("ADDRESS", options->address, "contract address")->required();
  add.add_option("--abi", options->abi_file,
                 "file containing a JSON ABI, a compiler artifact or Solidity declarations");
  for (Command* app : {&add, &list, &remove}) add_endpoint_options(*app, options->endpoint);
}

}  // namespace hanse::cli
