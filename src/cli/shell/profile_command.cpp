// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/shell/commands.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

Result<Answer> list_profiles(const std::vector<std::string>& names) {
  std::string text = names.empty() ? "no profiles; create one with `hanse profile add`" : "";
  JsonWriter json;
  json.begin_object().key("profiles").begin_array();
  for (const std::string& name : names) {
    const auto [endpoint, from, accounts] = TRY(shell::load_profile(name));
    const std::string url = net::redact_url(endpoint.url);
    text += printable(fmt::format("{}  {}{}{}", name, url, endpoint.group.empty() ? "" : "  group " + endpoint.group,
                                  from.empty() ? "" : "  from " + from)) +
            "\n";
    json.begin_object().key("name").text(name).key("url").text(url);
    json.key("group").text(endpoint.group).key("from").text(from).end_object();
  }
  return Answer{text, json.end_array().end_object().take()};
}

}  // namespace

Option* add_account_options(Command& command, std::string& from, std::string& accounts) {
  Option* option = command.add_option(
      "--from", from, "signing account: an address shown by `hanse account list`, a key file, or test0 to test9");
  command.add_option("--accounts", accounts, "directory containing account keys")->capture_default_str();
  return option;
}

void add_profile(Commands& commands) {
  const auto profile = std::make_shared<shell::Profile>();
  const auto name = std::make_shared<std::string>();
  Command& noun = commands.noun("profile", "save connection settings under a name, for use with --profile");
  Command& add = commands.add(
      noun, "add", "create or replace a profile",
      "hanse profile add staging --rpc https://rpc.example.com:8545 --rpc-token-file token --from alice.pem",
      [=](Format) -> Result<Answer> {
        TRY(shell::save_profile(*name, *profile));
        return list_profiles({*name});
      });
  commands.add(noun, "list", "list the profiles", "hanse profile list",
               [](Format) { return list_profiles(shell::profile_files().names()); });
  Command& remove =
      commands.add(noun, "remove", "delete a profile", "hanse profile remove staging", [=](Format) -> Result<Answer> {
        TRY(shell::profile_files().remove(*name));
        return Answer{"removed the profile " + *name,
                      JsonWriter().begin_object().key("removed").text(*name).end_object().take()};
      });
  for (Command* app : {&add, &remove}) app->add_option("NAME", *name, "profile name")->required();
  add_account_options(add, profile->from, profile->accounts);
  add_node_options(add, profile->endpoint);
}

}  // namespace hanse::cli
