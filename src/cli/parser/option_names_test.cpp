// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps option names uniform across commands. docs/develop/shell.md lists the common names.
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>
#include <map>
#include <set>
#include <sstream>

#include "cli/command.hpp"
#include "cli/parser/command_table.hpp"

namespace hanse::cli {
namespace {

class OptionNames : public testing::Test {
 protected:
  void SetUp() override {
    add_all_commands(commands_);
    for (const CommandEntry& command : command_table(commands_.root().parser()))
      for (const OptionEntry& option : command.options)
        if (!option.is_argument() && !command.path.empty()) options_.emplace_back(command.path, option);
    ASSERT_FALSE(options_.empty());
  }

  Commands commands_;
  std::vector<std::pair<std::string, OptionEntry>> options_;
};

TEST_F(OptionNames, EveryAliasSelectsTheOptionWithTheCommonName) {
  struct Alias {
    const char *command, *alias, *name;
  };
  const Alias aliases[] = {
      {"dev", "--chain-id", "--web3-chain-id"},
      {"dev", "--data", "--dir"},
      {"channel archive", "--before", "--below"},
      {"committee new", "--file", "--out"},
      {"node suspend", "--file", "--out"},
      {"recover collect", "--to", "--out"},
      {"archive make", "--to", "--out"},
      {"group usage", "--top", "--limit"},
      {"site log", "--lines", "--limit"},
      {"deploy logs", "--lines", "--limit"},
      {"amop publish", "--key", "--from"},
      {"amop subscribe", "--key", "--from"},
      {"client explain", "--sender", "--from"},
      {"signer allow", "--as", "--from"},
      {"light run", "--from", "--rpc"},
      {"light run", "--host", "--listen"},
      {"chain start", "--wait", "--timeout"},
      {"site upgrade", "--wait", "--timeout"},
      {"committee new", "--wait", "--expiry-blocks"},
      {"node suspend", "--wait", "--expiry-blocks"},
      {"proposal new", "--blocks", "--expiry-blocks"},
      {"ca new", "--parent-cert", "--parent-ca"},
      {"encryption on", "--password-file", "--encrypt-password-file"},
      {"encryption rotate", "--password-file", "--encrypt-password-file"},
      {"encryption on", "--vault", "--encrypt-vault"},
      {"encryption rotate", "--vault", "--encrypt-vault"},
      {"encryption on", "--pkcs11", "--encrypt-pkcs11"},
      {"encryption rotate", "--pkcs11", "--encrypt-pkcs11"},
  };
  for (const auto& [command, alias, name] : aliases) {
    const CLI::App* app = &commands_.root().parser();
    std::istringstream path(command);
    for (std::string word; path >> word;) app = app->get_subcommand(word);
    EXPECT_EQ(app->get_option(alias)->get_name(), name) << command;
  }
}

TEST_F(OptionNames, NoOptionIsNamedByASynonymOfACommonName) {
  const std::map<std::string, std::set<std::string>> synonyms{
      {"--below", {"--before"}},
      {"--dir", {"--directory", "--folder", "--datadir", "--data-dir"}},
      {"--from", {"--sender", "--as", "--signer"}},
      {"--group", {"--group-id"}},
      {"--limit", {"--top", "--lines", "--max", "--tail"}},
      {"--listen", {"--bind", "--listen-host"}},
      {"--out", {"--file", "--out-file", "--output-file", "--destination"}},
      {"--rpc", {"--url", "--rpc-url", "--endpoint"}},
      {"--web3-chain-id", {"--chain-id"}},
  };
  // These read a file, so --out would be wrong.
  const std::set<std::string> inputs{"migrate ethereum import --file", "migrate ethereum verify --file"};
  for (const auto& [command, option] : options_) {
    const std::string usage = command + " " + option.names.back();
    if (inputs.contains(usage)) continue;
    for (const auto& [name, others] : synonyms)
      EXPECT_FALSE(others.contains(option.names.back())) << usage << ": use " << name;
  }
}

TEST_F(OptionNames, OptionsWithTheSameDescriptionHaveTheSameName) {
  std::map<std::string, std::string> names;
  for (const auto& [command, option] : options_) {
    const std::string& first = names.try_emplace(option.description, option.names.back()).first->second;
    EXPECT_EQ(option.names.back(), first) << command << ": " << option.description;
  }
}

TEST_F(OptionNames, ANameTakesTheSameKindOfValueInAllCommands) {
  const std::set<std::string> exceptions{
      // These count accounts, as in anvil. Elsewhere, --accounts is the directory of account keys.
      "dev --accounts",
      "bench run --accounts",
      "bench prepare --accounts",
      // This names a batch. In `bench`, it is a size.
      "pay --batch",
      // These also accept a hash or "latest".
      "proof make --block",
      "export run --to-block",
  };
  std::map<std::string, std::string> kinds;
  for (const auto& [command, option] : options_) {
    const std::string usage = command + " " + option.names.back();
    if (exceptions.contains(usage)) continue;
    std::string kind = option.value.empty() ? "flag" : "text";
    if (option.value.ends_with("INT") || option.value == "FLOAT") kind = "number";
    EXPECT_EQ(kind, kinds.try_emplace(option.names.back(), kind).first->second) << usage;
  }
}

}  // namespace
}  // namespace hanse::cli
