// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/help_groups.hpp"

#include <CLI/CLI.hpp>

namespace hanse::cli {
namespace {

constexpr std::size_t kCommandColumns = 17;

// CLI11 would list the groups, and the commands in each, in the order of their declaration.
class GroupedFormatter : public CLI::Formatter {
 public:
  std::string make_subcommands(const CLI::App* root, CLI::AppFormatMode /*mode*/) const override {
    std::string text;
    for (const HelpGroup& group : help_groups()) {
      text += "\n" + group.title + ":\n";
      for (const std::string& name : group.commands) text += make_subcommand(root->get_subcommand(name));
    }
    return text;
  }
};

}  // namespace

std::vector<HelpGroup> help_groups() {
  return {
      {"Get started", {"dev", "new", "contract", "chain", "doctor"}},
      {"Use a chain",
       {"account", "balance", "transfer", "pay", "outbox", "block", "tx", "receipt", "sql", "amop", "shell",
        "profile"}},
      {"Proofs and privacy", {"proof", "light", "confidential", "crypto"}},
      {"Run nodes", {"deploy", "node", "site", "rpc", "gateway", "executor", "console", "bench"}},
      {"Govern a network", {"org", "group", "proposal", "committee"}},
      {"Secure a node", {"certificate", "client", "revocation", "key", "signer", "encryption", "audit"}},
      {"Back up and recover", {"backup", "restore", "drill", "recover", "archive", "storage"}},
      {"Move data in and out", {"migrate", "export", "reconcile"}},
      {"Hyperledger Fabric", {"channel", "chaincode", "ca"}},
      {"Help and completion", {"man", "completion"}},
  };
}

void group_help(CLI::App& root) {
  const auto formatter = std::make_shared<GroupedFormatter>();
  formatter->column_width(kCommandColumns);
  formatter->label("SUBCOMMAND", "COMMAND");
  root.formatter(formatter);
  root.footer(
      "Run `hanse COMMAND --help` for a command's options and an example.\n"
      "The manual is installed in share/doc/hanse, for example under /usr.");
}

}  // namespace hanse::cli
