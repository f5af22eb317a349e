// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/risks.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "base/display/shell_quote.hpp"

namespace hanse::cli {

void add_risks(Command& command, Risks& accepted, const std::vector<RiskOption>& risks,
               const std::vector<NamedRiskOption>& named) {
  std::vector<std::string> names, descriptions;
  const auto list = [&](std::string name, const char* description) {
    descriptions.push_back(fmt::format("{} ({})", name, description));
    names.push_back(std::move(name));
  };
  for (const RiskOption& one : risks) list(std::string(name_of(one.risk)), one.description);
  for (const NamedRiskOption& one : named) list(one.kind + ":NAME", one.description);
  const auto find_named = [named](const std::string& value) {
    const auto found = std::ranges::find_if(named, [&](const auto& one) { return value.starts_with(one.kind + ':'); });
    return found == named.end() ? nullptr : found->names;
  };
  const auto accept = [&accepted, find_named](const std::vector<std::string>& values) {
    for (const std::string& value : values)
      if (auto* list = find_named(value)) list->push_back(value.substr(value.find(':') + 1));
      else accepted.add(value);
    return true;
  };
  const std::string help = fmt::format("proceed despite a risk: {}", fmt::join(descriptions, "; "));
  CLI::Option* option = command.parser().add_option("--accept", CLI::callback_t(accept), help);
  option->expected(1, -1)->allow_extra_args(false)->type_name("RISK");
  if (named.empty()) {
    option->delimiter(',')->check(CLI::IsMember(names));
    return;
  }
  option->check([names, find_named](const std::string& value) {
    const bool is_known = find_named(value) != nullptr || std::ranges::count(names, value) > 0;
    return is_known ? "" : fmt::format("expected one of {}", fmt::join(names, ", "));
  });
}

std::string command_accepting(Risks risks, std::vector<std::string> typed) {
  if (risks == Risks()) return "";
  for (const std::string_view name : risks.names())
    typed.insert(std::ranges::find(typed, "--"), {"--accept", std::string(name)});
  std::ranges::transform(typed, typed.begin(), quote_for_shell);
  return fmt::format("To accept this risk: hanse {}", fmt::join(typed, " "));
}

}  // namespace hanse::cli
