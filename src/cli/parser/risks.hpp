// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `--accept RISK` is the only way to override a refusal. A risk (base/risk.hpp) means the same in every command.
#pragma once

#include "base/risk.hpp"
#include "cli/parser/options.hpp"

namespace hanse::cli {

struct RiskOption {
  Risk risk;
  const char* description;
};
inline constexpr RiskOption kOutageRisk{Risk::outage, "a group or channel may lose its quorum and stop"};
inline constexpr RiskOption kHistoryRisk{Risk::data_loss, "no remaining member may have the group's old blocks"};
inline constexpr RiskOption kIrreversibleRisk{Risk::irreversible, "a feature or an abolition can never be undone"};

// A risk that is accepted for one thing at a time, with `--accept kind:NAME`.
struct NamedRiskOption {
  std::string kind;
  std::vector<std::string>* names;
  const char* description;
};

// Call it once for a command. `accepted` and each list of names must outlive the command.
void add_risks(Command& command, Risks& accepted, const std::vector<RiskOption>& risks,
               const std::vector<NamedRiskOption>& named = {});

// Returns a line with the typed command that also accepts these risks, or "" if there are none.
std::string command_accepting(Risks risks, std::vector<std::string> typed);

}  // namespace hanse::cli
