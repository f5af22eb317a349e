// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/deploy/deploy_output.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "apps/deploy/run/report_json.hpp"
#include "base/display/text_table.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"

namespace hanse::cli {
namespace {

using Lines = std::vector<std::string>;

std::string join_lines(const Lines& lines) {
  std::string text;
  for (const std::string& line : lines) text += (text.empty() ? "" : "\n") + printable(line);
  return text;
}

void add_labelled(Lines& lines, std::string_view label, const Lines& texts) {
  for (const std::string& text : texts) lines.push_back(fmt::format("{}: {}", label, text));
}

std::string location_of(const std::string& host, const std::string& process) {
  if (host.empty()) return "this machine";
  return process.empty() ? host : host + "/" + process;
}

void add_steps(Lines& lines, const std::vector<deploy::Step>& steps) {
  std::size_t number = 0;
  for (const deploy::Step& step : steps) {
    lines.push_back(fmt::format("{:3}. {}: {}", ++number, location_of(step.host, step.process), step.summary));
    for (const std::string& detail : step.details) lines.push_back("       " + detail);
    if (step.is_refused) lines.push_back("       REFUSED: " + step.obstacle);
  }
}

void add_findings(Lines& lines, const deploy::Plan& plan) {
  add_labelled(lines, "note", plan.notes);
  add_labelled(lines, "warning", plan.warnings);
  add_labelled(lines, "drift", plan.drift);
  add_labelled(lines, "waiting", plan.waiting);
  for (const Lines* problems : {&plan.mismatches, &plan.unhealthy, &plan.unknown, &plan.errors})
    add_labelled(lines, "problem", *problems);
}

std::string count_of(std::size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string blocks_of(const deploy::ProcessStatus& process) {
  Lines blocks;
  for (const auto& [id, group] : process.groups)
    if (group.error.empty()) blocks.push_back(fmt::format("{} {}", id, group.block));
  return fmt::format("{}", fmt::join(blocks, ", "));
}

// A proposal's text abbreviates node IDs.
std::string with_node_names(std::string text, const deploy::Status& status) {
  for (const auto& [id, name] : status.node_names)
    if (const std::size_t at = text.find(id.substr(0, 16) + "…"); at != text.npos) text.insert(at, name + " ");
  return text;
}

std::string advice_to_accept(Risks risks) {
  return risks == Risks() ? "" : fmt::format(", or add --accept {}", fmt::join(risks.names(), " --accept "));
}

}  // namespace

Answer plan_answer(const deploy::Plan& plan) {
  Lines lines;
  add_steps(lines, plan.steps);
  add_findings(lines, plan);
  const Verdict verdict = deploy::verdict_of(plan);
  if (!plan.steps.empty())
    lines.push_back(fmt::format("plan {}: {}", plan.digest, count_of(plan.steps.size(), "step")));
  else if (verdict.has_passed()) lines.emplace_back("nothing to do");
  return {join_lines(lines), deploy::json_of(plan), kDone, verdict};
}

Answer apply_answer(const deploy::ApplyResult& result) {
  const deploy::Plan& plan = result.remaining;
  const auto failed_count = std::ranges::count(result.steps, deploy::Progress::State::failed, &deploy::Progress::state);
  Lines lines;
  if (failed_count == 0) add_findings(lines, plan);
  const auto blocked = std::ranges::find_if(plan.steps, &deploy::Step::is_refused);
  if (failed_count == 0 && blocked != plan.steps.end())
    lines.push_back(fmt::format("refused to {} ({}): {}. Fix the cause{}", blocked->summary, blocked->process,
                                blocked->obstacle, advice_to_accept(blocked->risks)));
  else if (failed_count == 0 && result.outcome == deploy::Outcome::failed && plan.errors.empty() && !plan.steps.empty())
    lines.push_back(fmt::format("cannot {} ({}): {}", plan.steps.front().summary,
                                plan.steps.front().process.empty() ? "this machine" : plan.steps.front().process,
                                plan.steps.front().obstacle));
  const std::string done = count_of(result.steps.size() - static_cast<std::size_t>(failed_count), "step");
  ExitCode code = kDone;
  if (result.outcome == deploy::Outcome::done) {
    lines.push_back(result.steps.empty() ? "nothing to do"
                                         : fmt::format("done after {}; all processes are ready", done));
  } else if (result.outcome == deploy::Outcome::waiting) {
    lines.push_back(
        fmt::format("waiting for other organisations after {}; repeat the command once they have acted", done));
    code = kNotConverged;
  } else {
    lines.push_back(fmt::format("failed after {}; fix the cause, then repeat the command to resume", done));
    code = kFailed;
  }
  return {join_lines(lines), deploy::json_of(result), code};
}

Answer status_answer(const deploy::Status& status) {
  std::vector<TextRow> rows{{"NAME", "KIND", "HOST", "STATE", "VERSION", "BLOCK"}};
  for (const deploy::ProcessStatus& process : status.processes)
    rows.push_back({process.name, process.kind, process.host, process.state, process.version, blocks_of(process)});
  Lines lines = split(trimmed(format_table(rows)), '\n');
  for (const deploy::GroupStatus& group : status.groups) {
    lines.push_back(fmt::format("{}: {} of {} available; the quorum allows {} to be down", group.id,
                                group.available_sealers, count_of(group.sealers, "sealer"), group.may_fail));
    for (const deploy::ProposalState& proposal : group.open_proposals)
      lines.push_back(fmt::format("  open proposal {}: {} ({})", proposal.id, with_node_names(proposal.text, status),
                                  count_of(proposal.voters.size(), "vote")));
  }
  add_findings(lines, status.plan);
  if (!status.plan.steps.empty()) lines.emplace_back("`hanse deploy apply` would take these steps:");
  add_steps(lines, status.plan.steps);
  const Verdict verdict = status.verdict();
  if (verdict.has_passed()) lines.emplace_back("the hosts match the file");
  return {join_lines(lines), deploy::json_of(status), verdict.has_passed() ? kDone : kNotConverged, verdict};
}

std::string progress_line(const deploy::Progress& progress) {
  const std::string start = fmt::format("{}: {}", location_of(progress.host, progress.process), progress.summary);
  if (progress.state == deploy::Progress::State::started) return printable(start) + " ...";
  const char* outcome = progress.state == deploy::Progress::State::done ? "done" : "FAILED";
  Lines lines{fmt::format("{}: {} in {:.1f} s", start, outcome, static_cast<double>(progress.duration_ms) / 1000)};
  for (const auto line : std::views::split(progress.remark, '\n'))
    lines.push_back("  " + std::string(line.begin(), line.end()));
  return join_lines(lines);
}

}  // namespace hanse::cli
