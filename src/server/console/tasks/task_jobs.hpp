// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs tasks as child processes, each watched by its own thread, and keeps the recent jobs for polling. See run_hanse()
// in node_methods.cpp for why these commands cannot run inside the node.
//
// A job's input and output stay in memory, because they can contain a password or an API key. Its temporary directory
// is deleted when it ends. Thread-safe. The destructor kills the running jobs, but not the nodes that they started.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::console {

struct TaskPlan;

struct JobStatus {
  std::int64_t id = 0;  // Derived from the start time, so that a restart does not reuse an ID from the audit log.
  std::string task, user;
  std::vector<std::string> arguments;
  std::int64_t started_ms = 0;
  bool is_running = true;
  std::optional<Error> error;  // Never quotes the output.
  bool is_incomplete = false;  // `error` is only that the command could not check everything.
};

struct JobReport {
  JobStatus status;
  std::string output;                        // The last MiB of stdout and stderr.
  std::map<std::string, std::string> files;  // The result files of a successful job, by name.
};

struct JobOptions {
  std::string task, user;
  std::string executable;
  std::string directory;  // Holds the temporary directories of all jobs, and nothing else.
  std::int64_t now_ms = 0;
  std::function<void(const JobStatus&)> on_finish;  // Called on the job's thread, before pollers see the outcome.
};

class TaskJobs {
 public:
  TaskJobs();
  ~TaskJobs();

  // Starts a job and returns its ID. Jobs are not queued. Errors: in_use (the same task or too many jobs are running),
  // io.
  Result<std::int64_t> start(TaskPlan plan, JobOptions options);
  std::vector<JobStatus> list() const;              // Newest first.
  Result<JobReport> report(std::int64_t id) const;  // Errors: not_found.
  bool claim_output(std::int64_t id);               // Returns true only the first time for each job.
  Result<void> cancel(std::int64_t id);  // Kills the job if it is running, without waiting. Errors: not_found.

 private:
  struct Job;

  Result<void> make_room(const JobOptions& options);

  mutable std::mutex mutex_;
  std::list<Job> jobs_;  // Newest first.
};

}  // namespace hanse::console
