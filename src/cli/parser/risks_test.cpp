// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/risks.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>

#include "cli/command.hpp"
#include "cli/parser/command_table.hpp"
#include "os/files.hpp"
#include "testing/source_dir.hpp"

namespace hanse::cli {
namespace {

// Returns what the line accepts, or "invalid".
std::string accepted_by(const std::string& line, bool has_named_risk = false) {
  CLI::App app;
  Command command(app);
  Risks accepted;
  std::vector<std::string> lifted;
  std::vector<NamedRiskOption> named;
  if (has_named_risk) named.push_back({"lift", &lifted, "a revocation ends"});
  add_risks(command, accepted, {kOutageRisk, kHistoryRisk}, named);
  try {
    app.parse(line);
  } catch (const CLI::ParseError&) {
    return "invalid";
  }
  return fmt::format("{} {} {}", accepted.has(Risk::outage), accepted.has(Risk::data_loss), fmt::join(lifted, "+"));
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
  EXPECT_EQ(accepted_by("--force"), "invalid");
}

TEST(Risks, EachNameAcceptsOneRiskAndIsInTheManual) {
  const std::string manual = read_small_file(std::string(kSourceDir) + "/docs/operate/risks.md").value();
  for (const std::string_view name : kRiskNames) {
    Risks risks;
    ASSERT_TRUE(risks.add(name));
    EXPECT_EQ(risks.names(), std::vector{name});
    EXPECT_TRUE(manual.contains(fmt::format("\n| `{}` |", name))) << name;
  }
}

TEST(Risks, ARefusalLeadsToTheExactCommand) {
  const Error refusal = fail(fail(Risk::outage, "any text").error(), "with context").error();
  EXPECT_EQ(command_accepting(refusal.risks, {"group", "stop", "--", "my chain"}),
            "To accept this risk: hanse group stop --accept outage -- 'my chain'");
  EXPECT_EQ(command_accepting(fail(Code::refused, "add --accept outage").error().risks, {"group", "stop"}), "");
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
