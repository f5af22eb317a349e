// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The allow-list of `hanse` commands that console administrators can run, and the pure mapping from a request to argv.
//
// Every option and path comes from the table. A user's value is either joined to its option with `=`, or is a
// positional argument that starts with a letter, digit or underscore. No value can contain a slash.
//
// The table's patterns use these placeholders:
//   $DIR     the organisation directory or, for a task that works without one, the node's directory
//   $NODE    the directory of this process
//   $SITE    the same, except on a standby, where it is the directory of its node
//   $BACKUP  a new backup directory
//   {}       the parameter's value
// Relative paths are in the job's own temporary directory.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::console {

enum class ParameterType : std::uint8_t {
  name,        // Letters, digits and `_.-`, which also covers addresses and node IDs.
  text,        // A name that may also contain spaces and `:=,'()*`.
  node,        // node0, node1, ...
  service,     // rpc0, gateway0, executor0, ...
  number,      // The command checks the range.
  choice,      // One of the words in `detail`.
  flag,        // "true" or "false"
  upload,      // A file, which is stored under the name in `detail`.
  ca_password  // Passed on standard input.
};

struct TaskParameter {
  std::string_view name;
  ParameterType type = ParameterType::name;
  std::string_view pattern;  // The argument that each value adds, if any.
  std::string_view detail = {};
  bool is_required = false;
  bool is_list = false;
};

enum class TaskAccess : std::uint8_t {
  any_admin,     // Must not sign, grant access, reveal a secret or run uploaded code.
  organisation,  // Requires [console] organisation.
};

enum class TaskRisk : std::uint8_t {
  routine,
  dangerous,  // Requires confirmation.
};

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the order lets the table omit the rare fields.
struct Task {
  std::string_view name;
  TaskAccess access = TaskAccess::organisation;
  TaskRisk risk = TaskRisk::dangerous;
  std::string_view command;  // Patterns, separated by spaces.
  std::vector<TaskParameter> parameters = {};
  std::vector<std::string_view> results = {};  // Files to download. {} is the value of the first parameter.
  bool prints_secret = false;
  std::map<std::string, std::string> fixed_files = {};  // Written alongside the uploads.
};

std::span<const Task> all_tasks();
Result<const Task*> find_task(std::string_view name);  // Errors: not_found.

struct TaskContext {
  std::string organisation_directory;  // Empty unless the operator has opted in.
  std::string node_directory, site_directory, backup_directory;
  bool has_executors = false;
};

struct TaskRequest {
  std::map<std::string, std::vector<std::string>> values = {};
  std::map<std::string, std::string> uploads = {};  // File contents by parameter name.
  std::string password = {};
  bool is_confirmed = false;
};

struct TaskPlan {
  std::vector<std::string> arguments;        // Without the program's name. They contain no secrets.
  std::map<std::string, std::string> files;  // Contents by relative path.
  std::string input;
  std::vector<std::string> results;
};

// Returns the arguments that an operator would type, with placeholders for missing values. It also works for a task
// that is not enabled. Errors: bad_request.
Result<std::vector<std::string>> preview_task(const Task& task, const TaskRequest& request, const TaskContext& context);

// Validates a request to run a task. Errors: bad_request, refused (the task is not enabled), not_supported (the command
// would stop this process).
Result<TaskPlan> plan_task(const Task& task, const TaskRequest& request, const TaskContext& context);

}  // namespace hanse::console
