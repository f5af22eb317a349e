// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renders the health of a process for `site status`, `site upgrade` and `chain status`.
#pragma once

#include "admin/process/site_health.hpp"
#include "cli/command.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {

// Writes the member "pid", which is null if the process is not running or runs in another container.
void write_pid(JsonWriter& json, pid_t pid);
void write_health(JsonWriter& json, const ProcessHealth& health);
std::string health_line(const ProcessHealth& health);

void write_problems(JsonWriter& json, const std::vector<NodeProblem>& problems);  // the member "problems"

// Merges identical problems of several processes into one entry that follows their names.
class ProblemSummary {
 public:
  void add(const std::string& who, const std::vector<NodeProblem>& problems);
  std::string text() const;

 private:
  using Entry = std::pair<NodeProblem, std::vector<std::string>>;
  std::vector<Entry> entries_;
};

}  // namespace hanse::cli
