// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/command.hpp"

#include <gtest/gtest.h>

namespace hanse::cli {
namespace {

struct Ran {
  int code = 0;
  std::string out, err;
};

Ran run(std::vector<const char*> arguments, Action action) {
  Commands commands;
  auto words = std::make_shared<std::vector<std::string>>();
  Command& app = commands.add(commands.noun("thing", "a thing"), "do", "does it", "hanse thing do", std::move(action));
  app.add_option("WORDS", *words)->allow_extra_args(false);
  arguments.insert(arguments.begin(), "hanse");
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  Ran result{.code = commands.run(static_cast<int>(arguments.size()), arguments.data())};
  result.out = testing::internal::GetCapturedStdout();
  result.err = testing::internal::GetCapturedStderr();
  return result;
}

Result<Answer> good(Format) { return Answer{"done", R"({"done":true})"}; }
Result<Answer> bad(Format) { return fail(Code::io, "the \"disk\" is full"); }

TEST(Command, AnswersInTheFormThatWasAskedFor) {
  EXPECT_EQ(run({"thing", "do"}, good).out, "done\n");
  EXPECT_EQ(run({"thing", "do", "-o", "json"}, good).out, "{\"done\":true}\n");
  EXPECT_EQ(run({"thing", "do"}, good).code, kDone);
}

TEST(Command, ANounWithOneVerbNeedsNone) {
  EXPECT_EQ(run({"thing", "word"}, good).out, "done\n");
  EXPECT_EQ(run({"thing", "-o", "json"}, good).out, "{\"done\":true}\n");
  EXPECT_NE(run({"thing", "--help"}, good).out.find("does it"), std::string::npos);
}

TEST(Command, FailsWithOneAndNamesTheCause) {
  const Ran text = run({"thing", "do"}, bad);
  EXPECT_EQ(text.code, kFailed);
  EXPECT_EQ(text.out, "");
  EXPECT_EQ(text.err, "error: the \"disk\" is full\n");
  const Ran json = run({"thing", "do", "--output", "json"}, bad);
  EXPECT_EQ(json.code, kFailed);
  EXPECT_EQ(json.out, "{\"error\":{\"code\":300,\"text\":\"the \\\"disk\\\" is full\"}}\n");
}

TEST(Command, IsUsedWronglyWithTwo) {
  for (std::vector<const char*> arguments :
       {std::vector<const char*>{}, {"other"}, {"thing", "do", "--no-such"}, {"thing", "do", "-o", "yaml"}})
    EXPECT_EQ(run(arguments, good).code, kUsage);
}

TEST(Command, DoesNotTakeTextForARequestForHelp) {
  EXPECT_EQ(run({"thing", "do", "-high priority"}, good).code, kUsage);
  EXPECT_EQ(run({"thing", "do", "--", "-high priority"}, good).out, "done\n");
  EXPECT_EQ(run({"thing", "do", "-h"}, good).code, kDone);
}

TEST(Command, TakesValuesAsPeopleTypeThem) {
  Commands commands;
  std::string text, verbatim;
  unsigned number = 0;
  Command& app = commands.add(commands.noun("thing", "a thing"), "do", "does it", "hanse thing do", good);
  app.add_option("--text", text);
  app.add_option("--number", number)->check(Range(1, 100));
  app.add_option(kVerbatim, verbatim);
  const char* const arguments[] = {"hanse", "thing", "do", " a b ", "--text", "\t0x1 \r\n", "--number", " 010\r"};
  testing::internal::CaptureStdout();
  EXPECT_EQ(commands.run(std::size(arguments), arguments), kDone);
  testing::internal::GetCapturedStdout();
  EXPECT_EQ(text, "0x1");
  EXPECT_EQ(number, 10u);
  EXPECT_EQ(verbatim, " a b ");
}

TEST(Command, HelpHasAnExample) {
  const Ran help = run({"thing", "do", "--help"}, bad);
  EXPECT_EQ(help.code, kDone);
  EXPECT_NE(help.out.find("Example:\n  hanse thing do"), std::string::npos);
}

}  // namespace
}  // namespace hanse::cli
