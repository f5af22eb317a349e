// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <strings.h>

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::cli {
namespace {

using Read = Result<std::string> (*)(const std::string& typed);
using Ask = Result<std::string> (client::GroupClient::*)(const std::string&);

struct QueryOptions {
  client::Endpoint endpoint;
  std::string name;
};

// What a person calls a block or a transaction, in the one form that every node takes.
Result<std::string> read_hash(const std::string& typed) {
  const auto hash = fixed_from_hex<Hash::kSize>(typed);
  if (!hash) return fail(Code::bad_request, "invalid transaction hash \"{}\": {}", typed, hash.error().text);
  return to_hex0x(*hash);
}
Result<std::string> read_block(const std::string& typed) {
  if (::strcasecmp(typed.c_str(), "latest") == 0) return "latest";
  if (::strcasecmp(typed.c_str(), "earliest") == 0) return "0";
  if (const auto hash = fixed_from_hex<Hash::kSize>(typed)) return to_hex0x(*hash);
  const auto number = client::parse_number(typed);
  if (!number)
    return fail(Code::bad_request, "invalid block \"{}\": expected a number, a hash, latest or earliest", typed);
  return number->to_decimal();
}

// The node's own answer: in one line for programs, indented for people.
Answer answer_of(std::string json) {
  const auto document = nlohmann::json::parse(json, nullptr, false);
  std::string text = document.is_discarded() ? json : document.dump(2);
  return {std::move(text), std::move(json)};
}

Result<Answer> show(const QueryOptions& options, Read read, Ask ask) {
  const auto name = TRY(read(options.name));
  const auto group = TRY(client::connect(options.endpoint));
  return answer_of(TRY(((*group).*ask)(name)));
}

void add_show(Commands& commands, const char* noun, const char* description, const char* argument,
              const char* argument_help, const char* example, std::string otherwise, Read read, Ask ask) {
  auto options = std::make_shared<QueryOptions>();
  options->name = std::move(otherwise);
  Command& app = commands.add(commands.noun(noun, description), "show", description, example,
                              [=](Format) { return show(*options, read, ask); });
  Option* name = app.add_option(argument, options->name, argument_help);
  options->name.empty() ? name->required() : name->capture_default_str();
  add_endpoint_options(app, options->endpoint);
}

}  // namespace

void add_query(Commands& commands) {
  add_show(commands, "block", "show a block", "BLOCK", "block number, hash, latest or earliest",
           "hanse block show latest -o json", "latest", read_block, &client::GroupClient::block);
  add_show(commands, "tx", "show a transaction", "HASH", "transaction hash", "hanse tx show 0x88df…", "", read_hash,
           &client::GroupClient::transaction);
  add_show(commands, "receipt", "show a transaction's receipt", "HASH", "transaction hash",
           "hanse receipt show 0x88df…", "", read_hash, &client::GroupClient::receipt);
}

}  // namespace hanse::cli
