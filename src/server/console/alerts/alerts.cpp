// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/alerts/alerts.hpp"

#include <ranges>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::console {
namespace {

constexpr TimeMs kSettlesWithinMs = 3'000;  // a node that starts has no peers for a moment

bool has_labels(std::string_view series, std::string_view selector) {
  const std::size_t brace = selector.find('{');
  if (brace == std::string_view::npos) return true;
  selector.remove_prefix(brace + 1);
  for (const auto part : std::views::split(selector.substr(0, selector.rfind('}')), ',')) {
    const std::string label(trimmed({part.begin(), part.end()}));
    if (!label.empty() && !series.contains('{' + label) && !series.contains(',' + label)) return false;
  }
  return true;
}

void find_in_member(const GroupFacts& facts, const NodeId& node, std::vector<Finding>& found) {
  const std::string& group = facts.config.group_id;
  const std::string name = member_name(facts.names, node);
  const auto peer = std::ranges::find(facts.peers, node, &PeerHead::node);
  const auto add = [&](const char* kind, std::string text, const char* fix, port::ProblemKind cause) {
    found.push_back({fmt::format("{}/{}/{}", group, kind, to_hex(node)), kind, false, group, std::move(text), fix,
                     kSettlesWithinMs, runbook_for(port::name_of(cause), port::Severity::warning, true)});
  };
  if (peer == facts.peers.end())
    add("member_away", name + " is not connected: it is stopped or unreachable",
        "ask its operator to run `hanse doctor` on its machine", port::ProblemKind::no_peers);
  else if (peer->number < facts.earlier_number)
    add("member_behind",
        fmt::format("{} is at block {}, but this node reached block {} at least {} s ago", name, peer->number,
                    facts.earlier_number, kBehindAfterMs / 1000),
        "if it does not catch up, ask its operator to check its disk and log", port::ProblemKind::behind);
}

}  // namespace

Series selected(const Series& all, std::string_view selector) {
  const std::string_view metric = metric_of(selector);
  Series found;
  for (auto one = all.lower_bound(metric); one != all.end() && one->first.starts_with(metric); ++one)
    if (metric_of(one->first) == metric && has_labels(one->first, selector)) found.insert(*one);
  return found;
}

std::optional<double> sum_of(const Series& all, std::string_view selector) {
  std::optional<double> sum;
  for (const auto& [series, value] : selected(all, selector)) sum = sum.value_or(0) + value;
  return sum;
}

Series with_rates(const Series& now, const Series& before, double seconds) {
  Series all;
  for (const auto& [series, value] : now) {
    const std::string_view metric = metric_of(series);
    if (!metric.ends_with("_total") && !metric.ends_with("_sum") && !metric.ends_with("_count"))
      all.emplace_hint(all.end(), series, value);
    else if (const auto earlier = before.find(series); earlier != before.end() && seconds > 0)
      all.emplace_hint(all.end(), series, std::max(0.0, value - earlier->second) / seconds);
  }
  return all;
}

std::vector<NodeId> members_of(const GroupConfig& config) {
  std::vector<NodeId> members;
  for (const Sealer& sealer : sealers_and_candidates(config)) members.push_back(sealer.node);
  members.insert(members.end(), config.observers.begin(), config.observers.end());
  return members;
}

std::string member_name(const std::map<NodeId, std::string>& names, const NodeId& node) {
  const auto known = names.find(node);
  return known == names.end() ? to_hex(node).substr(0, 16) : known->second;
}

void find_in_problems(const std::string& group, const std::vector<port::Problem>& problems,
                      std::vector<Finding>& found) {
  std::map<port::ProblemKind, int> counts;
  for (const port::Problem& problem : problems) {
    const std::string kind(port::name_of(problem.kind));
    found.push_back({fmt::format("{}/{}/{}", group, kind, counts[problem.kind]++), kind,
                     problem.severity >= port::Severity::error, group, problem.text, problem.fix, kSettlesWithinMs,
                     runbook_for(kind, problem.severity, !group.empty())});
  }
}

void find_in_group(const GroupFacts& facts, std::vector<Finding>& found) {
  find_in_problems(facts.config.group_id, facts.problems, found);
  if (!is_member(facts.config, facts.self)) return;
  for (const NodeId& node : members_of(facts.config))
    if (node != facts.self) find_in_member(facts, node, found);
}

void find_by_rule(const Rule& rule, const Series& series, std::vector<Finding>& found) {
  for (const auto& [name, value] : selected(series, rule.metric))
    if (rule.is_upper_bound ? value > rule.threshold : value < rule.threshold)
      found.push_back({.key = fmt::format("rule/{}/{}", rule.name, name),
                       .kind = "rule",
                       .text = fmt::format("{}: {} is {:.6g}, {} {}", rule.name, name, value,
                                           rule.is_upper_bound ? "above" : "below", rule.threshold),
                       .lasts_ms_min = rule.lasts_ms_min,
                       .runbook = "docs/operate/troubleshooting.md"});
}

std::vector<Alert> Alerts::update(const std::vector<Finding>& found, TimeMs now_ms) {
  std::vector<Alert> changes;
  std::map<std::string, Alert> next;
  for (const Finding& finding : found) {
    const auto known = by_key_.extract(finding.key);
    Alert alert = known ? known.mapped() : Alert{.since_ms = now_ms};
    const bool got_worse = finding.is_error && !alert.finding.is_error;
    alert.finding = finding;
    if (alert.is_raised ? got_worse : now_ms - alert.since_ms >= finding.lasts_ms_min) {
      alert.is_raised = true;
      changes.push_back(alert);
    }
    next.emplace(finding.key, std::move(alert));
  }
  for (auto& [key, gone] : by_key_)
    if (std::exchange(gone.is_raised, false)) changes.push_back(gone);
  by_key_ = std::move(next);
  return changes;
}

std::vector<Alert> Alerts::raised() const {
  std::vector<Alert> all;
  for (const bool errors : {true, false})
    for (const auto& [key, alert] : by_key_)
      if (alert.is_raised && alert.finding.is_error == errors) all.push_back(alert);
  return all;
}

}  // namespace hanse::console
