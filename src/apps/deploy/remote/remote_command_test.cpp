// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/remote/remote_command.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/incomplete_status.hpp"

namespace hanse::deploy {
namespace {

struct HostOutcome {
  Result<CommandOutput> result;
  std::string_view verdict;
};

std::vector<HostOutcome> host_outcomes() {
  return {{CommandOutput{0, "fine"}, "passed"},
          {CommandOutput{0, R"({"verdict":"passed","unchecked":[]})"}, "passed"},
          {CommandOutput{0, R"(1}],"verdict":"passed","x":[{"y":1)"}, "passed"},
          {CommandOutput{1, R"({"verdict":"failed","unchecked":["a"]})"}, "failed"},
          {CommandOutput{2, ""}, "failed"},
          {CommandOutput(), "failed"},
          {CommandOutput{kIncompleteStatus, "INCOMPLETE: a"}, "incomplete"},
          {CommandOutput{kIncompleteStatus, R"({"unchecked":["a",7]})"}, "incomplete"},
          {fail(Code::unreachable, "no route"), "incomplete"},
          {fail(Code::unknown_method, "too old"), "incomplete"}};
}

TEST(RemoteCommand, TheWorstVerdictOfAnyThreeProcessesCounts) {
  const auto outcomes = host_outcomes();
  const std::size_t count = outcomes.size();
  for (std::size_t code = 0; code < count * count * count; ++code) {
    std::vector<ProcessOutput> outputs;
    std::vector<std::string_view> verdicts;
    for (const std::size_t index : {code % count, code / count % count, code / count / count}) {
      outputs.push_back({fmt::format("node{}", outputs.size()), "host", outcomes[index].result});
      verdicts.push_back(outcomes[index].verdict);
    }
    // The names happen to sort from the worst to the best.
    ASSERT_EQ(verdict_of(outputs).name(), std::ranges::min(verdicts)) << code;
    const auto json = nlohmann::json::parse(json_of(outputs));
    ASSERT_EQ(json.size(), 1U) << code;
    for (std::size_t i = 0; i < verdicts.size(); ++i)
      ASSERT_EQ(json.at("processes").at(i).at("verdict").get<std::string>(), verdicts[i]) << code;
  }
}

TEST(RemoteCommand, NoProcessIsNoSuccess) {
  EXPECT_EQ(verdict_of(std::span<const ProcessOutput>()).name(), "incomplete");
}

}  // namespace
}  // namespace hanse::deploy
