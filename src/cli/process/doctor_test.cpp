// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/process/doctor.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace hanse::cli {
namespace {

TEST(Doctor, SaysOnceWhatManyNodesHaveInCommon) {
  const Finding common{true, "no_quorum", "nothing is decided", "start the others"};
  std::vector<Examined> nodes;
  nodes.reserve(50);
  for (int i = 0; i < 50; ++i)
    nodes.push_back({.name = fmt::format("node{}", i), .findings = {common}, .runs = true, .notes = {"an open group"}});
  nodes[3].findings.push_back({false, "disk", "it is nearly full", "free some space"});
  nodes[3].findings.push_back({false, "disk", "it will be full", "free some space"});
  const Answer answer = render_diagnosis(nodes);
  EXPECT_TRUE(answer.text.contains("node7 and 42 more  error    no_quorum: nothing is decided\n"));
  EXPECT_TRUE(answer.text.contains("node3  warning  disk: it will be full\n                fix: free some space\n"));
  EXPECT_EQ(std::ranges::count(answer.text, '\n'), 8) << answer.text;
  EXPECT_EQ(apply_verdict(answer).exit_code, kFailed);
}

TEST(Doctor, LinksEachFindingToItsRunbook) {
  const Finding finding{true, "disk", "the disk is full", "free some space", "docs/README.md"};
  const Answer answer = render_diagnosis({Examined{.name = "node0", .findings = {finding}}});
  EXPECT_TRUE(answer.text.contains("fix: free some space\n                runbook: docs/README.md\n"));
  EXPECT_TRUE(answer.json.contains(R"("runbook":"docs/README.md")"));
}

}  // namespace
}  // namespace hanse::cli
