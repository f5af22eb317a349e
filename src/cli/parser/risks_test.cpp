// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/risks.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>

#include "cli/command.hpp"
#include "cli/parser/command_table.hpp"

namespace hanse::cli {
namespace {

// Returns what the line accepts, or "invalid".
std::string accepted_by(const std::string& line, bool has_named_risk = false) {
  CLI::App app;
  Command command(app);
  bool outage = false, loss = false;
  std::vector<std::string> lifted;
  std::vector<Risk> risks{outage_risk(outage), history_risk(loss)};
  if (has_named_risk) risks.push_back({"lift", lifted, "a revocation ends", "--lift"});
  add_risks(command, risks);
  try {
    app.parse(line);
  } catch (const CLI::ParseError&) {
    return "invalid";
  }
  return fmt::format("{} {} {}", outage, loss, fmt::join(lifted, "+"));
}

TEST(Risks, AcceptsOnlyWhatIsNamed) {
  EXPECT_EQ(accepted_by(""), "false false ");
  EXPECT_EQ(accepted_by("--accept outage"), "true false ");
  EXPECT_EQ(accepted_by("--accept data-loss"), "false true ");
  EXPECT_EQ(accepted_by("--accept=outage,data-loss"), "true true ");
  EXPECT_EQ(accepted_by("--accept lift:client:a,b --accept outage", true), "true false client:a,b");
  EXPECT_EQ(accepted_by("--accept rollback"), "invalid");
  EXPECT_EQ(accepted_by("--accept lift", true), "invalid");
  EXPECT_EQ(accepted_by("--accept"), "invalid");
}

TEST(Risks, ReleasedOptionsKeepTheirMeaning) {
  EXPECT_EQ(accepted_by("--force"), "true true ");
  EXPECT_EQ(accepted_by("--force=false"), "false false ");
  EXPECT_EQ(accepted_by("--accept lift:a --lift b --lift c", true), "false false a+b+c");
}

TEST(Risks, ARefusalLeadsToTheExactCommand) {
  EXPECT_EQ(command_accepting("add --accept outage. Or add --accept outage", {"group", "stop", "--", "my chain"}),
            "To accept this risk: hanse group stop --accept outage -- 'my chain'");
  EXPECT_EQ(command_accepting("promote the other process with --accept double-vote", {"site", "promote", "a"}), "");
  EXPECT_EQ(command_accepting("add --accept supersede:12ab", {"deploy", "apply"}), "");
}

TEST(Risks, HelpHasNoOtherOverride) {
  Commands commands;
  add_all_commands(commands);
  int accepting_count = 0;
  for (const CommandEntry& command : command_table(commands.root().parser())) {
    for (const OptionEntry& option : command.options) {
      const std::string& name = option.names.back();
      accepting_count += name == "--accept" ? 1 : 0;
      EXPECT_FALSE(name.starts_with("--force") || name.starts_with("--accept-")) << command.path << " " << name;
    }
  }
  EXPECT_GT(accepting_count, 0);
}

}  // namespace
}  // namespace hanse::cli
