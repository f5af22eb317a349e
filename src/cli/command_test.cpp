// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/command.hpp"

#include <gtest/gtest.h>

#include <cstdlib>

#include "base/incomplete_status.hpp"
#include "cli/shell/address_options.hpp"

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

TEST(Command, TellsItsParentOfAnIncompleteVerdictOnRequest) {
  Verdict verdict;
  const auto check = [&](Format) -> Result<Answer> { return Answer{"", "{}", kDone, verdict}; };
  const auto requested_status = [&] {
    ::setenv(kIncompleteStatusVariable, "1", 1);
    return run({"thing", "do"}, check).code;
  };
  EXPECT_EQ(requested_status(), kDone);
  verdict.omit("a node");
  EXPECT_EQ(requested_status(), kIncompleteStatus);
  EXPECT_EQ(run({"thing", "do"}, check).code, kFailed);
  verdict.fail();
  EXPECT_EQ(requested_status(), kFailed);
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

// Returns the values that the command received, or its exit code.
std::string send_text(std::vector<const char*> arguments) {
  Commands commands;
  std::string target, from;
  std::vector<std::string> texts;
  Command& app = commands.add(commands.root(), "send", "sends", "hanse send", good);
  app.add_option("TARGET", target);
  app.add_word_list(kVerbatim, texts, "texts");
  app.add_option("--from", from);
  arguments.insert(arguments.begin(), {"hanse", "send"});
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  const int code = commands.run(static_cast<int>(arguments.size()), arguments.data());
  testing::internal::GetCapturedStdout();
  testing::internal::GetCapturedStderr();
  return code == kDone ? fmt::format("{} {} from {}", target, fmt::join(texts, "|"), from) : std::to_string(code);
}

TEST(Command, TextMayStartWithADash) {
  for (const char* text : {"-high priority", "-help", "-ok", "-x", "-5", "-.5", "-", "--a b", "---", "-->", "-- a"})
    EXPECT_EQ(send_text({"a", text, "--from", "me", "-ojson", text}), fmt::format("a {0}|{0} from me", text));
  EXPECT_EQ(send_text({"--from=me", "a", "--", "--from", "-h"}), "a --from|-h from me");
}

TEST(Command, AMistypedOptionIsNotText) {
  for (const char* option : {"--form", "--form=me", "-from"})
    EXPECT_EQ(send_text({"a", "b", option, "me"}), "2") << option;
  EXPECT_EQ(send_text({"-x", "b"}), "2");
  EXPECT_EQ(send_text({"a", "-h"}), "2");
}

TEST(Command, AddsChecksumsOnlyForPeople) {
  const std::string lower = "0x70997970c51812dc3a010c7d01b50e0d17dc79c8",
                    mixed = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
  const std::string others = fmt::format(" keys/{0} {0}.pem {0}00", lower);
  EXPECT_EQ(add_checksums("proposal show", {}, lower + "." + others, false), mixed + "." + others);
  EXPECT_EQ(add_checksums("contract deploy", {}, lower, true), mixed);
  EXPECT_EQ(add_checksums("contract deploy", {}, lower, false), lower);
  EXPECT_EQ(add_checksums("group usage", {"--csv"}, lower, true), lower);
  EXPECT_EQ(add_checksums("sql", {}, lower, true), lower);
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
