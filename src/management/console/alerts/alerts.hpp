// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What is wrong. Findings follow from facts: what the node's health says, what it sees of the other members, and the
// operator's rules over metrics. One that lasts becomes an alert, which ends when it is not found any more.
#pragma once

#include "management/console/alerts/series.hpp"
#include "protocol/ports/health_port.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::console {

struct Finding {
  std::string key;   // the same for as long as the trouble lasts
  std::string kind;  // a problem of the health port, or member_away, member_behind, rule, console
  bool is_error = false;
  std::string group, text, fix;
  TimeMs lasts_ms_min = 0;

  std::string_view level() const { return is_error ? "error" : "warning"; }
};

inline constexpr TimeMs kBehindAfterMs = 10'000;

struct GroupFacts {
  GroupConfig config;
  NodeId self;
  std::vector<PeerHead> peers;
  std::map<NodeId, std::string> names;
  std::vector<port::Problem> problems;
  BlockNumber earlier_number = 0;  // this node's, kBehindAfterMs ago
};

struct Rule {
  std::string name, metric;
  bool is_upper_bound = true;
  double threshold = 0;
  TimeMs lasts_ms_min = 0;
};

std::vector<NodeId> members_of(const GroupConfig& config);  // sealers, candidates, observers
std::string member_name(const std::map<NodeId, std::string>& names, const NodeId& node);  // or its first digits

// `group` is empty for those that are no group's.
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
  // Answers those that begin (is_raised) and those that end. A warning that turns into an error begins anew.
  std::vector<Alert> update(const std::vector<Finding>& found, TimeMs now_ms);
  std::vector<Alert> raised() const;  // errors first

 private:
  std::map<std::string, Alert> by_key_;
};

}  // namespace hanse::console
