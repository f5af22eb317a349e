// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/risks.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "base/display/shell_quote.hpp"

namespace hanse::cli {
namespace {

using Words = std::vector<std::string>;

Words* list_of(const Risk& risk) {
  const auto* list = std::get_if<1>(&risk.accepted);
  return list == nullptr ? nullptr : &list->get();
}

std::string usage_of(const Risk& risk) { return list_of(risk) == nullptr ? risk.name : risk.name + ":NAME"; }

const Risk* find_risk(const std::vector<Risk>& risks, const std::string& value) {
  for (const Risk& risk : risks)
    if (list_of(risk) == nullptr ? value == risk.name : value.starts_with(risk.name + ':')) return &risk;
  return nullptr;
}

void add_released_options(CLI::App& app, const std::vector<Risk>& risks) {
  for (const Risk& risk : risks) {
    const std::string& name = risk.released_option;
    if (name.empty() || app.get_option_no_throw(name) != nullptr) continue;
    const auto accept = [risks, name](std::int64_t count) {
      for (const Risk& one : risks)
        if (one.released_option == name && count > 0) std::get<0>(one.accepted).get() = true;
    };
    const auto append = [list = list_of(risk)](const Words& names) {
      list->insert(list->end(), names.begin(), names.end());
    };
    if (list_of(risk) == nullptr) app.add_flag_function(name, accept)->group("");
    else app.add_option_function<Words>(name, append)->allow_extra_args(false)->group("");
  }
}

}  // namespace

Risk outage_risk(bool& accepted) {
  return {"outage", accepted, "a group or channel may lose its quorum and stop", "--force"};
}

Risk history_risk(bool& accepted) {
  return {"data-loss", accepted, "no remaining member may have the group's old blocks", "--force"};
}

void add_risks(Command& command, std::vector<Risk> risks) {
  Words names, descriptions;
  for (const Risk& risk : risks) {
    names.push_back(usage_of(risk));
    descriptions.push_back(fmt::format("{} ({})", names.back(), risk.description));
  }
  const auto accept = [risks](const Words& values) {
    for (const std::string& value : values) {
      const Risk& risk = *find_risk(risks, value);
      if (Words* list = list_of(risk)) list->push_back(value.substr(risk.name.size() + 1));
      else std::get<0>(risk.accepted).get() = true;
    }
    return true;
  };
  CLI::App& app = command.parser();
  CLI::Option* option = app.add_option("--accept", CLI::callback_t(accept),
                                       fmt::format("proceed despite a risk: {}", fmt::join(descriptions, "; ")));
  option->expected(1, -1)->allow_extra_args(false)->type_name("RISK");
  if (std::ranges::none_of(risks, list_of)) {
    option->delimiter(',')->check(CLI::IsMember(names));
  } else {
    option->check([risks, names](const std::string& value) {
      return find_risk(risks, value) != nullptr ? "" : fmt::format("expected one of {}", fmt::join(names, ", "));
    });
  }
  add_released_options(app, risks);
}

std::string command_accepting(std::string_view refusal, const Words& typed) {
  constexpr std::string_view kAdvice = "add --accept ";
  Words words = typed;
  for (std::size_t at = refusal.find(kAdvice); at != std::string_view::npos; at = refusal.find(kAdvice)) {
    refusal.remove_prefix(at + kAdvice.size());
    const std::string risk(refusal.substr(0, refusal.find_first_not_of("abcdefghijklmnopqrstuvwxyz-")));
    // A risk with a name is left to the refusal, which quotes that name.
    if (refusal.substr(risk.size()).starts_with(':') || std::ranges::count(words, risk) > 0) continue;
    words.insert(std::ranges::find(words, "--"), {"--accept", risk});
  }
  if (words.size() == typed.size()) return "";
  std::ranges::transform(words, words.begin(), quote_for_shell);
  return fmt::format("To accept this risk: hanse {}", fmt::join(words, " "));
}

}  // namespace hanse::cli
