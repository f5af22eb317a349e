// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs `hanse reconcile` in a child process with time, memory and file size limits, so that an uploaded file cannot
// harm the node. A job lasts for one request, and its private directory is deleted with it.
#pragma once

#include <mutex>
#include <stop_token>

#include "server/console/json.hpp"

namespace hanse::console {

class ReconcileJob {
 public:
  // The job holds `mutex`, which guards `directory`. Errors: rate_limited (another job is running), io.
  static Result<ReconcileJob> start(std::mutex& mutex, std::string directory);
  ReconcileJob(ReconcileJob&&) = default;
  ~ReconcileJob();

  std::string path(std::string_view name) const;
  // `name` may start with one directory, which is created.
  Result<void> write(std::string_view name, std::string_view content) const;
  // Runs the command in the directory and returns its JSON output. Errors: bad_request, too_large, timeout, io.
  Result<Json> run(const std::vector<std::string>& arguments, const std::stop_token& stop) const;

 private:
  ReconcileJob(std::unique_lock<std::mutex> lock, std::string directory)
      : lock_(std::move(lock)), directory_(std::move(directory)) {}

  std::unique_lock<std::mutex> lock_;
  std::string directory_;
};

}  // namespace hanse::console
