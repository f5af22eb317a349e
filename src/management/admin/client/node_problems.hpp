// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a running process itself finds wrong, asked at its metrics port (access/rpc/monitoring.hpp).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "codec/json_writer.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::admin {

struct NodeProblem {
  std::string group, name;  // "no_quorum"
  std::string severity;     // "warning", "error", "not_ready", "stopped"
  std::string text, fix;
  bool operator==(const NodeProblem&) const = default;
};

bool has_console(const rpc::RpcConfig& config);
// Errors: not_supported (it serves no such port), unreachable, timeout.
Result<std::vector<NodeProblem>> ask_problems(const rpc::RpcConfig& config);
// Of the page's text. One of another version may have more or less in it.
std::vector<NodeProblem> parse_problems(const std::string& page);

Result<std::string> ask_metrics(const rpc::RpcConfig& config);  // the page; errors as for ask_problems
// The whole numbers that a metric has on that page, by the value of its first label.
std::map<std::string, std::int64_t> samples_in(std::string_view page, std::string_view metric);

void write_problems(JsonWriter& json, const std::vector<NodeProblem>& problems);  // the member "problems"

// What several processes say in the same words stands once, after their names.
class ProblemSummary {
 public:
  void add(const std::string& who, const std::vector<NodeProblem>& problems);
  std::string text() const;

 private:
  using Entry = std::pair<NodeProblem, std::vector<std::string>>;
  std::vector<Entry> entries_;
};

}  // namespace hanse::admin
