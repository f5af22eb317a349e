// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "cli/command.hpp"

namespace hanse::cli {
namespace {

struct Ran {
  int code = 0;
  std::string out, err;
};

struct Values {
  std::string folder, address, data, suite, rpc, reason, value;
  unsigned nodes = 4;
  std::vector<std::string> groups;
};

Ran run(std::vector<const char*> words) {
  Commands commands;
  Values values;
  const Action done = [](Format) -> Result<Answer> { return Answer{"done", "{}"}; };
  Command& chain = commands.noun("chain", "a chain");
  Command& fresh = commands.add(chain, "new", "makes one", "hanse chain new /tmp/chain", done);
  fresh.add_option("DIR", values.folder, "the chain's folder")->required();
  fresh.add_option("--nodes", values.nodes, "how many")->check(Range(1, 64));
  fresh.add_option("--suite", values.suite, "of keys")->one_of({"standard", "sm"});
  commands.add(chain, "status", "shows it", "hanse chain status /tmp/chain", done).add_option("DIR", values.folder);
  Command& node = commands.noun("node", "a node");
  commands.add(node, "run", "runs it", "hanse node run --dir x", done).add_option("--dir", values.folder)->required();
  Command& call = commands.add(node, "call", "asks it", "hanse node call 0x", done);
  call.add_option("ADDRESS", values.address);
  call.add_option("--data", values.data);
  call.add_option("--rpc", values.rpc);
  call.add_option("--reason", values.reason);
  call.add_option("--value", values.value);
  commands.add(commands.noun("tx", "a transaction"), "show", "shows it", "hanse tx show 0x88df", done)
      .add_option("HASH", values.address, "its hash")
      ->required();
  words.insert(words.begin(), "hanse");
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  Ran outcome{.code = commands.run(static_cast<int>(words.size()), words.data())};
  outcome.out = testing::internal::GetCapturedStdout();
  outcome.err = testing::internal::GetCapturedStderr();
  return outcome;
}

void expect_error(const std::vector<const char*>& words, const std::string& text) {
  const Ran outcome = run(words);
  EXPECT_EQ(outcome.code, kUsage) << text;
  EXPECT_EQ(outcome.err, text + "\n");
  EXPECT_EQ(outcome.out, "") << text;
}

TEST(CommandErrors, AnUnknownCommandIsNamedWithTheNearest) {
  expect_error({"nod", "members"}, R"(hanse: unknown command "nod"; did you mean "node"?)");
  expect_error({"Chain", "status"}, R"(hanse: unknown command "Chain"; did you mean "chain"?)");
  expect_error({"chain", "satus", "x"}, R"(hanse chain: unknown command "satus"; did you mean "status"?)");
  expect_error({"help"}, R"(hanse: unknown command "help"; did you mean "--help"?)");
  expect_error({"status", "x"}, R"(hanse: unknown command "status"; did you mean "chain status"?)");
  expect_error({"node", "members"}, R"(hanse node: unknown command "members"; available commands: run, call)");
}

TEST(CommandErrors, AMistypedVerbIsCorrectedWithoutItsNounAndWhereItIsOptional) {
  expect_error({"staus", "x"}, R"(hanse: unknown command "staus"; did you mean "chain status"?)");
  expect_error({"tx", "shwo", "0x88"}, R"(hanse tx: unknown command "shwo"; did you mean "show"?)");
}

TEST(CommandErrors, AnUnknownOptionIsNamedWithTheNearest) {
  expect_error({"chain", "new", "x", "--node", "5"},
               R"(hanse chain new: unknown option "--node"; did you mean "--nodes"?)");
  expect_error({"chain", "new", "--node=5", "x"},
               R"(hanse chain new: unknown option "--node"; did you mean "--nodes"?)");
  expect_error({"chain", "new", "x", "nodes", "5"},
               R"(hanse chain new: unexpected argument "nodes"; did you mean "--nodes"?)");
  expect_error({"chain", "--nodes", "4", "new", "x"}, R"(hanse chain new: --nodes must come after "hanse chain new")");
  expect_error({"chain", "new", "x", "--colour"},
               "hanse chain new: unknown option \"--colour\"; see `hanse chain new --help`");
}

TEST(CommandErrors, WhatIsMissingOrTooMuchIsNamed) {
  expect_error({}, "hanse: missing command: expected chain, node or tx; see `hanse --help`");
  expect_error({"chain"}, "hanse chain: missing command: expected new or status; see `hanse chain --help`");
  expect_error({"chain", "new"},
               "hanse chain new: DIR is required: the chain's folder. Example: hanse chain new /tmp/chain");
  expect_error({"tx"}, "hanse tx show: HASH is required: its hash. Example: hanse tx show 0x88df");
  expect_error({"chain", "new", "x", "y"}, R"(hanse chain new: unexpected argument "y": the command takes DIR)");
  expect_error({"node", "run", "x"}, R"(hanse node run: unexpected argument "x"; did you mean "--dir x"?)");
  expect_error({"chain", "new", "x", "--nodes"}, "hanse chain new: --nodes needs a value: how many");
}

TEST(CommandErrors, AWrongValueIsNamedWithWhatIsTaken) {
  expect_error({"chain", "new", "x", "--nodes", "65"},
               R"(hanse chain new: --nodes must be a whole number from 1 to 64, not "65" (how many))");
  expect_error({"chain", "new", "x", "--nodes", "4x"},
               R"(hanse chain new: --nodes must be a whole number from 1 to 64, not "4x"; use digits only (how many))");
  expect_error({"chain", "new", "x", "--suite", "SM"},
               R"(hanse chain new: --suite must be standard or sm, not "SM"; did you mean "sm"?)");
  expect_error({"chain", "new", " "}, "hanse chain new: DIR: the value is empty; check for an unset shell variable");
  const TemporaryFolder folder("command-errors");
  const std::string file = (folder.path() / "file").string();
  std::ofstream(file) << "text";
  expect_error({"chain", "status", file.c_str()}, "hanse chain status: DIR: " + file + " is a file, not a directory");
}

TEST(CommandErrors, AnEmptyValueDoesNotSelectTheDefault) {
  const std::string empty = ": the value is empty; check for an unset shell variable";
  expect_error({"node", "call", "--rpc", ""}, "hanse node call: --rpc" + empty);
  expect_error({"node", "call", "--reason=", "--rpc=", "0x1"}, "hanse node call: --rpc" + empty);
  EXPECT_EQ(run({"node", "call", "--value", ""}).code, kUsage);
  EXPECT_EQ(run({"node", "call", "--reason", "", "--data="}).code, kDone);
  EXPECT_EQ(run({"node", "call", "--reason=", "-ojson"}).out, "{}\n");
}

TEST(CommandErrors, AMistypedAddressIsRefusedAndCallDataIsNot) {
  const char* const wrong = "0x5AAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
  EXPECT_NE(run({"node", "call", wrong}).err.find("0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"), std::string::npos);
  EXPECT_EQ(run({"node", "call", wrong}).code, kUsage);
  EXPECT_EQ(run({"node", "call", "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"}).code, kDone);
  EXPECT_EQ(run({"node", "call", "--data", wrong}).code, kDone);
}

TEST(CommandErrors, AProgramReadsThemWhereItReadsTheAnswer) {
  const std::string json =
      "{\"error\":{\"code\":501,\"text\":\"unknown command \\\"nod\\\"; did you mean \\\"node\\\"?\"}}\n";
  for (const std::vector<const char*>& words : {std::vector<const char*>{"nod", "members", "-o", "json"},
                                                {"-o", "json", "nod", "members"},
                                                {"nod", "--output=json", "members"},
                                                {"nod", "-ojson"},
                                                {"--output", "JSON", "nod"}}) {
    EXPECT_EQ(run(words).out, json);
    EXPECT_EQ(run(words).code, kUsage);
  }
}

TEST(CommandErrors, TheFormOfTheAnswerMayStandAnywhere) {
  for (const std::vector<const char*>& words : {std::vector<const char*>{"-o", "json", "chain", "status"},
                                                {"chain", "-o", "json", "status"},
                                                {"chain", "status", "-o", "JSON"}})
    EXPECT_EQ(run(words).out, "{}\n");
}

}  // namespace
}  // namespace hanse::cli
