// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/command_table.hpp"

#include <gtest/gtest.h>

#include "cli/command.hpp"

namespace hanse::cli {
namespace {

std::vector<CommandEntry> table() {
  Commands commands;
  Command& app = commands.add(commands.noun("thing", "a thing"), "do", "it's [done]",
                              "hanse thing do\n  hanse thing do x", [](Format) -> Result<Answer> { return Answer{}; });
  std::string folder;
  int port = 8545;
  bool flag = false;
  app.add_option("DIR", folder, "a folder")->required();
  app.add_option("--port", port, "a port")->check(Range(1, 65535))->capture_default_str();
  app.add_flag("--sm", flag, "a flag");
  return command_table(commands.root().parser());
}

TEST(CommandTable, HasWhatTheParserKnows) {
  const auto commands = table();
  ASSERT_EQ(commands.size(), 3u);
  EXPECT_EQ(commands[0].next, std::vector<std::string>{"thing"});
  EXPECT_EQ(commands[1].next, std::vector<std::string>{"do"});
  const CommandEntry& command = commands[2];
  EXPECT_EQ(command.path, "thing do");
  EXPECT_EQ(command.example, "hanse thing do\nhanse thing do x\n");
  ASSERT_EQ(command.options.size(), 4u);
  EXPECT_EQ(command.options[0].names, (std::vector<std::string>{"-o", "--output"}));
  EXPECT_EQ(command.options[0].choices, (std::vector<std::string>{"text", "json"}));
  EXPECT_TRUE(command.options[1].is_argument() && command.options[1].required);
  EXPECT_EQ(command.options[1].names, std::vector<std::string>{"DIR"});
  EXPECT_EQ(command.options[2].otherwise, "8545");
  EXPECT_TRUE(command.options[2].choices.empty());
  EXPECT_EQ(command.options[2].range, "1 to 65535");
  EXPECT_FALSE(command.options[2].value.empty());
  EXPECT_TRUE(command.options[3].value.empty()) << "a flag takes none";
}

TEST(CommandTable, ItsTextSurvivesRoffAndShells) {
  EXPECT_NE(manual_page(table(), "1").find(R"(\fB\-\-port\fR)"), std::string::npos);
  EXPECT_NE(zsh_completion(table()).find(R"('--port[a port]:)"), std::string::npos);
  EXPECT_NE(fish_completion(table()).find(R"(-d 'it'\''s [done]')"), std::string::npos);
  EXPECT_NE(bash_completion(table()).find("-o|--output) words='text json'"), std::string::npos);
}

}  // namespace
}  // namespace hanse::cli
