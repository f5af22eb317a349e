// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/tasks/task_jobs.hpp"

#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <thread>

#include "base/incomplete_status.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "os/memory_file.hpp"
#include "os/process.hpp"
#include "server/console/job_directory.hpp"
#include "server/console/tasks/task.hpp"

namespace hanse::console {
namespace {

namespace fs = std::filesystem;
using Files = std::map<std::string, std::string>;

constexpr std::size_t kRunningJobsMax = 4, kKeptJobsMax = 20;
constexpr std::size_t kOutputBytesMax = 1 << 20;
constexpr Code kIncompleteJob = Code::not_current;  // No other step of a job fails with this code.
constexpr std::chrono::hours kTaskTimeout{24};      // Backing up or syncing a large ledger takes hours.

std::string tail_of(const MemoryFile& output) {
  const std::size_t size = output.size();
  if (size <= kOutputBytesMax) return output.text(kOutputBytesMax);
  return "[earlier output was dropped]\n" + output.text(kOutputBytesMax, size - kOutputBytesMax);
}

// A profile would add options to the command, and a node that the command starts must not notify systemd.
std::vector<std::string> task_environment() {
  std::vector<std::string> environment{fmt::format("{}=1", kIncompleteStatusVariable)};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view variable = *entry;
    if (!variable.starts_with("HANSE_PROFILE=") && !variable.starts_with("NOTIFY_SOCKET="))
      environment.emplace_back(variable);
  }
  return environment;
}

Result<void> wait_for_command(pid_t child, const std::stop_token& stop) {
  const auto status = wait_for_exit(child, kTaskTimeout, stop);
  if (!status) {
    ::kill(-child, SIGKILL);  // Nodes that the command started have their own process groups.
    if (kill_and_reap(child) == 0) return {};
    return fail(Code::timeout, "the command {}, so its changes may be only partly applied",
                stop.stop_requested() ? "was interrupted" : "timed out");
  }
  if (status == 0) return {};
  if (WIFSIGNALED(*status)) return fail(Code::io, "the command was terminated by signal {}", WTERMSIG(*status));
  if (WEXITSTATUS(*status) == kIncompleteStatus) return fail(kIncompleteJob, "the command could not check everything");
  return fail(Code::io, "the command exited with status {}", WEXITSTATUS(*status));
}

Result<Files> run_command(const TaskPlan& plan, const std::string& executable, const fs::path& directory,
                          const MemoryFile& output, const std::stop_token& stop) {
  const MemoryFile input;
  if (input.descriptor() < 0 || output.descriptor() < 0) return fail(Code::io, "out of memory or file descriptors");
  TRY(write_and_sync(input.descriptor(), plan.input, "the command's input"));
  ::lseek(input.descriptor(), 0, SEEK_SET);
  TRY(make_directories(directory));
  for (const auto& [name, content] : plan.files) {
    TRY(make_directories((directory / name).parent_path()));
    TRY(write_small_file(directory / name, content, kSecretMode, false));
  }
  SpawnOptions options{
      .argv = {"hanse"},
      .executable = executable,
      .environment = task_environment(),
      .directory = directory,
      .files = {{.descriptor = input.descriptor()}, {.descriptor = output.descriptor()}, {.descriptor = STDOUT_FILENO}},
      .signals = ChildSignals::unblock,
      .has_own_process_group = true};
  options.argv.insert(options.argv.end(), plan.arguments.begin(), plan.arguments.end());
  const auto child = spawn_process(std::move(options));
  if (!child) return fail(Code::io, "cannot start hanse: {}", child.error().text);
  TRY(wait_for_command(*child, stop));
  Files results;
  for (const std::string& name : plan.results) {
    const fs::path path = directory / name;
    if (std::error_code ignored; !fs::exists(path, ignored)) continue;  // Some results depend on an option.
    std::string content = TRY(read_small_file(path));
    results.emplace(path.filename(), std::move(content));
  }
  return results;
}

// A task without files runs in the permanent parent directory, because a node that it starts inherits that directory.
Result<Files> run_job(const TaskPlan& plan, const JobOptions& options, std::int64_t id, const MemoryFile& output,
                      const std::stop_token& stop) {
  if (plan.files.empty() && plan.results.empty())
    return run_command(plan, options.executable, options.directory, output, stop);
  const fs::path directory = fs::path(options.directory) / fmt::format(".job-{}", id);
  TRY(create_job_directory(directory));
  auto results = run_command(plan, options.executable, directory, output, stop);
  remove_job_directory(directory);
  return results;
}

// A crash may have left temporary directories behind.
void remove_stale_directories(const std::string& directory) {
  std::error_code error;
  for (fs::directory_iterator entry(directory, error), end; entry != end; entry.increment(error))
    remove_job_directory(entry->path());
}

}  // namespace

struct TaskJobs::Job {
  bool is_output_claimed = false;
  JobStatus status;
  Files files;
  MemoryFile output;
  std::jthread thread;  // Last, so that it is joined before the other members are destroyed.
};

TaskJobs::TaskJobs() = default;
TaskJobs::~TaskJobs() = default;

Result<void> TaskJobs::make_room(const JobOptions& options) {
  std::size_t running_count = 0;
  for (const Job& job : jobs_) {
    if (!job.status.is_running) continue;
    ++running_count;
    if (job.status.task == options.task || running_count == kRunningJobsMax)
      return fail(Code::in_use, "{} is still running; wait for it or cancel it", job.status.task);
  }
  if (jobs_.size() < kKeptJobsMax) return {};
  // The thread of a finished job no longer needs the mutex, so it can be joined here.
  auto oldest = std::prev(jobs_.end());
  while (oldest->status.is_running) --oldest;
  jobs_.erase(oldest);
  return {};
}

Result<std::int64_t> TaskJobs::start(TaskPlan plan, JobOptions options) {
  const std::lock_guard lock(mutex_);
  TRY(make_room(options));
  if (jobs_.empty()) remove_stale_directories(options.directory);
  const std::int64_t id = jobs_.empty() ? options.now_ms : std::max(options.now_ms, jobs_.front().status.id + 1);
  Job& job = jobs_.emplace_front();
  job.status = {
      .id = id, .task = options.task, .user = options.user, .arguments = plan.arguments, .started_ms = options.now_ms};
  auto work = [this, &job, plan = std::move(plan), options = std::move(options)](const std::stop_token& stop) {
    JobStatus status = job.status;
    auto results = run_job(plan, options, status.id, job.output, stop);
    status.is_running = false;
    if (!results) status.error = results.error();
    status.is_incomplete = !results && results.error().code == kIncompleteJob;
    options.on_finish(status);
    const std::lock_guard finishing(mutex_);
    job.status = std::move(status);
    if (results) job.files = std::move(*results);
  };
  try {
    job.thread = std::jthread(std::move(work));
  } catch (const std::system_error& error) {
    jobs_.pop_front();
    return fail(Code::io, "cannot start a thread: {}", error.what());
  }
  return id;
}

std::vector<JobStatus> TaskJobs::list() const {
  const std::lock_guard lock(mutex_);
  std::vector<JobStatus> all;
  all.reserve(jobs_.size());
  for (const Job& job : jobs_) all.push_back(job.status);
  return all;
}

Result<JobReport> TaskJobs::report(std::int64_t id) const {
  const std::lock_guard lock(mutex_);
  for (const Job& job : jobs_)
    if (job.status.id == id) return JobReport{job.status, tail_of(job.output), job.files};
  return fail(Code::not_found,
              "job {} not found; the node keeps the last {} jobs until it restarts, so check the audit log", id,
              kKeptJobsMax);
}

bool TaskJobs::claim_output(std::int64_t id) {
  const std::lock_guard lock(mutex_);
  for (Job& job : jobs_)
    if (job.status.id == id) return !std::exchange(job.is_output_claimed, true);
  return false;
}

Result<void> TaskJobs::cancel(std::int64_t id) {
  const std::lock_guard lock(mutex_);
  for (Job& job : jobs_) {
    if (job.status.id != id) continue;
    job.thread.request_stop();
    return {};
  }
  return fail(Code::not_found, "job {} not found", id);
}

}  // namespace hanse::console
