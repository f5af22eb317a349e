// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/tasks/task.hpp"

#include <gtest/gtest.h>

namespace hanse::console {
namespace {

using Strings = std::vector<std::string>;

TaskContext context_with(const std::string& organisation) {
  return {organisation, "/c/node0", "/c/node0", "/c/node0/backups/now"};
}

Result<TaskPlan> plan_confirmed(std::string_view name, TaskRequest request, const std::string& organisation = "/c") {
  request.is_confirmed = true;
  return plan_task(*find_task(name).value(), request, context_with(organisation));
}

std::optional<Code> error_code(const Result<TaskPlan>& plan) {
  return plan ? std::nullopt : std::optional(plan.error().code);
}

TEST(Task, MapsValuesToArguments) {
  const TaskRequest request{.values = {{"new_group", {"trade"}},
                                       {"nodes", {"node0", "node2"}},
                                       {"sm", {"false"}},
                                       {"web3", {"true"}},
                                       {"settings", {"a=1"}}}};
  const TaskPlan plan = plan_confirmed("group-new", request).value();
  EXPECT_EQ(plan.arguments,
            (Strings{"group", "new", "/c", "trade", "--node=node0", "--node=node2", "--web3", "--set=a=1"}));
  EXPECT_EQ(plan.results, Strings{"/c/trade.genesis"});
}

TEST(Task, DoesNotSplitOrExpandADirectory) {
  EXPECT_EQ(plan_confirmed("doctor", {}, "/a b/{}$NODE").value().arguments, (Strings{"doctor", "/a b/{}$NODE"}));
}

TEST(Task, NoParameterAcceptsAnOptionOrAPath) {
  const Strings invalid{"",
                        "--force",
                        "-h",
                        "++",
                        "..",
                        "/a",
                        "a/b",
                        "node0/..",
                        "~",
                        "@a",
                        "$DIR",
                        "[a,b]",
                        "a\nb",
                        std::string("a\0b", 3),
                        std::string(1'001, '1')};
  ASSERT_FALSE(all_tasks().empty());
  for (const Task& task : all_tasks())
    for (const TaskParameter& parameter : task.parameters)
      for (const std::string& value : invalid) {
        TaskRequest request;
        request.values[std::string(parameter.name)] = {value};
        EXPECT_FALSE(preview_task(task, request, context_with("/c")))
            << task.name << " " << parameter.name << " " << value;
      }
}

TEST(Task, RejectsMissingUnknownAndRepeatedValues) {
  const TaskRequest requests[] = {{},
                                  {.values = {{"node", {"node1"}}, {"from", {"alice"}}}},
                                  {.values = {{"node", {"node1", "node2"}}}},
                                  {.values = {{"node", {"node1"}}, {"weight", {"010"}}}},
                                  {.uploads = {{"node", "node1"}}}};
  for (const TaskRequest& request : requests)
    EXPECT_EQ(error_code(plan_confirmed("node-promote", request)), Code::bad_request);
}

TEST(Task, OnlyReportsAndBackupsRunWithoutTheOptIn) {
  Strings enabled;
  for (const Task& task : all_tasks())
    if (error_code(plan_confirmed(task.name, {}, "")) != Code::refused) enabled.emplace_back(task.name);
  EXPECT_EQ(enabled,
            (Strings{"doctor", "chain-status", "backup", "encryption-status", "group-usage", "certificate-show",
                     "client-list", "client-explain", "committee-show", "site-status", "site-log"}));
  EXPECT_EQ(plan_confirmed("doctor", {}, "").value().arguments, (Strings{"doctor", "/c/node0"}));
}

TEST(Task, PreviewsADisabledTaskWithPlaceholders) {
  EXPECT_EQ(preview_task(*find_task("node-demote").value(), {}, context_with("")).value(),
            (Strings{"node", "demote", "DIR", "NODE"}));
}

TEST(Task, RequiresConfirmationIfDangerous) {
  EXPECT_EQ(error_code(plan_task(*find_task("node-add").value(), {}, context_with("/c"))), Code::bad_request);
  EXPECT_TRUE(plan_confirmed("node-add", {}));
}

TEST(Task, EveryTaskWithForceIsDangerous) {
  for (const Task& task : all_tasks())
    for (const TaskParameter& parameter : task.parameters) {
      if (!parameter.pattern.starts_with("--accept")) continue;
      EXPECT_EQ(task.risk, TaskRisk::dangerous) << task.name;
    }
}

TEST(Task, KeepsUploadsAndThePasswordOutOfTheArguments) {
  const TaskPlan plan =
      plan_confirmed("certificate-issue", {.uploads = {{"signing_request", "PEM"}}, .password = "secret"}).value();
  EXPECT_EQ(plan.arguments,
            (Strings{"certificate", "issue", "/c", "request.csr", "node.crt", "--password-file=/dev/stdin"}));
  EXPECT_EQ(plan.files.at("request.csr"), "PEM");
  EXPECT_EQ(plan.input, "secret\n");
}

TEST(Task, NeverStopsItsOwnNode) {
  for (const char* node : {"node0", "0"})
    EXPECT_EQ(error_code(plan_confirmed("node-remove", {.values = {{"node", {node}}}})), Code::not_supported);
  EXPECT_TRUE(plan_confirmed("node-remove", {.values = {{"node", {"node1"}}}}));
  EXPECT_TRUE(plan_confirmed("node-remove", {.values = {{"node", {"node0"}}, {"group", {"trade"}}}}));
  EXPECT_EQ(error_code(plan_confirmed("site-add-executor", {})), Code::not_supported);
  EXPECT_FALSE(plan_confirmed("site-remove", {.values = {{"service", {"standby0"}}}}));
  EXPECT_FALSE(plan_confirmed("site-restart", {.values = {{"service", {"node0"}}}}));
}

}  // namespace
}  // namespace hanse::console
