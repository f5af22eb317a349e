// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives findings from the node's health, its view of the other members, and the operator's metric rules. A finding
// that persists becomes an alert, which ends when the finding disappears.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/metric_series.hpp"
#include "protocol/ports/health_port.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::console {

// Returns the series that match a PromQL-style selector: a metric name, with any required labels in braces.
Series selected(const Series& all, std::string_view selector);
std::optional<double> sum_of(const Series& all, std::string_view selector);  // none: there is no such series

// Returns `now` with each counter replaced by its rate per second. Counters missing from `before` are omitted.
Series with_rates(const Series& now, const Series& before, double seconds);

struct Finding {
  std::string key;   // Stable for as long as the problem lasts.
  std::string kind;  // a problem of the health port, or member_away, member_behind, rule, console
  bool is_error = false;
  std::string group, text, fix;
  TimeMs lasts_ms_min = 0;
  std::string_view runbook;  // A string literal: the manual page that says what to do.

  std::string_view level() const { return is_error ? "error" : "warning"; }
};

// Returns the runbook for the subject of a `hanse doctor` finding, or the index of runbooks if the subject is unknown.
std::string_view runbook_for(std::string_view subject);
// Returns the runbook for a health problem. Problems of Fabric channels belong to no group.
std::string_view runbook_for(std::string_view kind, port::Severity severity, bool has_group);
inline constexpr std::string_view kConsoleRunbook = "docs/develop/console.md";

inline constexpr TimeMs kBehindAfterMs = 10'000;

struct GroupFacts {
  GroupConfig config;
  NodeId self;
  std::vector<PeerHead> peers;
  std::map<NodeId, std::string> names;
  std::vector<port::Problem> problems;
  BlockNumber earlier_number = 0;  // This node's block number kBehindAfterMs ago.
};

struct Rule {
  std::string name, metric;
  bool is_upper_bound = true;
  double threshold = 0;
  TimeMs lasts_ms_min = 0;
};

std::vector<NodeId> members_of(const GroupConfig& config);  // sealers, candidates, observers
// Returns the node's name, or the first digits of its ID.
std::string member_name(const std::map<NodeId, std::string>& names, const NodeId& node);

// These functions append to `found`. `group` is empty for problems that belong to no group.
void find_in_problems(const std::string& group, const std::vector<port::Problem>& problems,
                      std::vector<Finding>& found);
void find_in_group(const GroupFacts& facts, std::vector<Finding>& found);
void find_by_rule(const Rule& rule, const Series& series, std::vector<Finding>& found);

struct Alert {
  Finding finding;
  TimeMs since_ms = 0;
  bool is_raised = false;
};

class Alerts {
 public:
  // Returns the alerts that start (is_raised) or end. A warning that becomes an error starts again.
  std::vector<Alert> update(const std::vector<Finding>& found, TimeMs now_ms);
  std::vector<Alert> raised() const;  // errors first

 private:
  std::map<std::string, Alert> by_key_;
};

}  // namespace hanse::console
