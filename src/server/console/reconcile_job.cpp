// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/reconcile_job.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <filesystem>

#include "base/text_encoding.hpp"
#include "os/files.hpp"
#include "os/own_program.hpp"
#include "os/process.hpp"
#include "server/console/job_directory.hpp"

namespace hanse::console {
namespace {

constexpr std::chrono::seconds kJobTimeout{60};
constexpr rlim_t kJobFileBytesMax = 256u << 20;
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr rlim_t kJobMemoryBytesMax = RLIM_INFINITY;  // Sanitizers map terabytes of shadow memory.
#else
constexpr rlim_t kJobMemoryBytesMax = 2ull << 30;
#endif
constexpr std::string_view kJobAdvice = "choose a shorter period or a smaller file, or run `hanse reconcile`";

// The node's other variables may hold secrets.
std::vector<std::string> job_environment() {
  std::vector<std::string> environment{"TMPDIR=."};
  for (const char* name : {"LD_LIBRARY_PATH", "TZDIR"})
    if (const char* value = std::getenv(name)) environment.push_back(fmt::format("{}={}", name, value));
  return environment;
}

Result<void> wait_for_job(pid_t child, const std::stop_token& stop) {
  const auto status = wait_for_exit(child, kJobTimeout, stop);
  if (!status) {
    kill_and_reap(child);
    return fail(Code::timeout, "the reconciliation did not finish within {} s; {}", kJobTimeout.count(), kJobAdvice);
  }
  if (!WIFSIGNALED(*status)) return {};
  return fail(Code::too_large,
              "the reconciliation was terminated by signal {}, probably because it hit a resource limit; {}",
              WTERMSIG(*status), kJobAdvice);
}

}  // namespace

Result<ReconcileJob> ReconcileJob::start(std::mutex& mutex, std::string directory) {
  std::unique_lock lock(mutex, std::try_to_lock);
  if (!lock) return fail(Code::rate_limited, "another reconciliation is running; try again in a minute");
  TRY(create_job_directory(directory));
  return ReconcileJob(std::move(lock), std::move(directory));
}

ReconcileJob::~ReconcileJob() {
  if (lock_) remove_job_directory(directory_);
}

std::string ReconcileJob::path(std::string_view name) const { return fmt::format("{}/{}", directory_, name); }

Result<void> ReconcileJob::write(std::string_view name, std::string_view content) const {
  std::error_code ignored;  // The write reports a failure.
  std::filesystem::create_directory(std::filesystem::path(path(name)).parent_path(), ignored);
  return write_small_file(path(name), content, kSecretMode, false);
}

Result<Json> ReconcileJob::run(const std::vector<std::string>& arguments, const std::stop_token& stop) const {
  SpawnOptions options{.argv = {"hanse", "reconcile", "-o", "json"},
                       .executable = own_executable(),
                       .environment = job_environment(),
                       .directory = directory_,
                       .files = {{.path = "/dev/null", .flags = O_RDONLY}}};
  options.argv.insert(options.argv.end(), arguments.begin(), arguments.end());
  for (const char* name : {"stdout", "stderr"})
    options.files.push_back({.path = path(name), .flags = O_WRONLY | O_CREAT | O_TRUNC, .mode = kSecretMode});
  const auto child = spawn_process(std::move(options));
  if (!child) return fail(Code::io, "cannot start hanse reconcile: {}", child.error().text);
  if (!limit_resources(*child, {kJobMemoryBytesMax, kJobFileBytesMax, 2 * kJobTimeout})) {
    kill_and_reap(*child);
    return fail(Code::not_supported, "cannot limit the resources of hanse reconcile: prlimit failed");
  }
  TRY(wait_for_job(*child, stop));
  auto output = parse_json(TRY(read_small_file(path("stdout"))));
  if (!output) return fail(Code::bad_request, "{}", trimmed(read_small_file(path("stderr")).value_or("")));
  if (output->contains("error")) return fail(Code::bad_request, "{}", output->at("error").value("text", ""));
  return output;
}

}  // namespace hanse::console
