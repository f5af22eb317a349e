// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `--accept RISK` is the only way to override a refusal. A risk's name says what may go wrong, and means the same in
// every command; docs/operate/risks.md lists them. A refusal that the same command can override says
// "add --accept RISK".
#pragma once

#include <string_view>

#include "cli/parser/options.hpp"

namespace hanse::cli {

struct Risk {
  std::string name;
  // A list receives the NAME of each `--accept name:NAME`.
  ReferenceToOneOf<bool, std::vector<std::string>> accepted;
  std::string description;
  std::string released_option;  // It still accepts the risk, but help omits it. May be empty.
};

Risk outage_risk(bool& accepted);
Risk history_risk(bool& accepted);

// Call it once for a command.
void add_risks(Command& command, std::vector<Risk> risks);

// Returns a line with the typed command and each risk that `refusal` asks to add, or "" if it asks for none.
std::string command_accepting(std::string_view refusal, const std::vector<std::string>& typed);

}  // namespace hanse::cli
