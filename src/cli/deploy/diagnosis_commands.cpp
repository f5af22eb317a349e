// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/deploy/diagnosis_commands.hpp"

#include <algorithm>

#include "apps/deploy/check/check.hpp"
#include "apps/deploy/logs/logs.hpp"
#include "apps/deploy/monitoring/monitoring.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "base/text_encoding.hpp"
#include "cli/deploy/deploy_command.hpp"

namespace hanse::cli {
namespace {

void append_escaped_line(std::string& text, const std::string& line) {
  text += (text.empty() ? "" : "\n") + printable(line);
}

void append_check_findings(std::string& text, const deploy::CheckReport& report, const std::string& host) {
  for (const deploy::CheckFinding& finding : report.findings) {
    if (finding.host != host) continue;
    append_escaped_line(text, fmt::format("  {}: {}", finding.is_error ? "error" : "warning", finding.text));
    append_escaped_line(text, "    fix: " + finding.fix);
  }
}

Answer host_check_answer(const deploy::CheckReport& report) {
  std::string text;
  for (const deploy::CheckedHost& host : report.hosts) {
    append_escaped_line(text, fmt::format("{}: {}", host.name, host.is_checked ? host.summary : "not checked further"));
    append_check_findings(text, report, host.name);
  }
  if (std::ranges::count(report.findings, "", &deploy::CheckFinding::host) > 0) append_escaped_line(text, "all hosts:");
  append_check_findings(text, report, "");
  const auto errors = std::ranges::count(report.findings, true, &deploy::CheckFinding::is_error);
  const auto warnings = std::ssize(report.findings) - errors;
  append_escaped_line(text, report.findings.empty()
                                ? "no problems found"
                                : fmt::format("{} error{}, {} warning{}", errors, errors == 1 ? "" : "s", warnings,
                                              warnings == 1 ? "" : "s"));
  return {text, deploy::json_of(report), kDone, report.verdict()};
}

// The lines are printed here, so that the notices on standard error follow them on a terminal.
void print_deployment_logs(const deploy::LogLines& logs) {
  std::size_t width = 0;
  for (const deploy::LogLine& line : logs.lines) width = std::max(width, line.host.size() + 1 + line.process.size());
  std::string text;
  for (const deploy::LogLine& line : logs.lines)
    append_escaped_line(text, fmt::format("{} {:{}} {:5} {}{}", line.time, line.host + "/" + line.process, width,
                                          line.level, line.source == "journal" ? "(journal) " : "", line.text));
  if (text.empty()) print_notice("no lines match");
  else print_output(text);
  if (logs.is_cut) print_notice("earlier lines match too; see them with --lines or --until");
  for (const deploy::LogProblem& problem : logs.problems)
    print_notice(printable(fmt::format("error: {}: {}", problem.host, problem.text)));
}

Answer monitoring_answer(const deploy::MonitoringFiles& files) {
  std::string text;
  for (const std::string& path : files.written) append_escaped_line(text, "wrote " + path);
  for (const std::string& path : files.kept) append_escaped_line(text, "kept " + path);
  for (const std::string& warning : files.warnings) append_escaped_line(text, "warning: " + warning);
  append_escaped_line(text,
                      "next: run Prometheus with this prometheus.yml, and copy the contents of grafana/ to "
                      "/etc/grafana/provisioning");
  return {text, deploy::json_of(files)};
}

}  // namespace

void add_deploy_check(Commands& commands, Command& noun) {
  const auto path = std::make_shared<std::string>();
  const auto action = [path](Format) -> Result<Answer> {
    const auto deployment = TRY(deploy::load_deployment(*path));
    return render_with(host_check_answer, deploy::check_deployment(deployment));
  };
  Command& verb = commands.add(noun, "check",
                               "check the hosts' systems, clocks, ports, disks and limits; nothing is changed, except "
                               "that the release is unpacked on hosts that have no release yet",
                               "hanse deploy check bank-a", action);
  add_deployment_argument(verb, *path);
}

void add_deploy_logs(Commands& commands, Command& noun) {
  struct Options : deploy::LogQuery {
    std::string path;
  };
  const auto options = std::make_shared<Options>();
  const auto action = [options](Format format) -> Result<Answer> {
    const auto deployment = TRY(deploy::load_deployment(options->path));
    const auto logs = TRY(deploy::search_logs(deployment, *options));
    if (format == Format::text) print_deployment_logs(logs);
    return Answer{"", format == Format::json ? deploy::json_of(logs) : "", logs.problems.empty() ? kDone : kFailed};
  };
  Command& verb =
      commands.add(noun, "logs", "search the logs and journals on all hosts, and merge the results in time order",
                   "hanse deploy logs bank-a --level warn --since 2h", action);
  add_deployment_argument(verb, options->path);
  verb.add_option("--process", options->processes, "show only this process; repeatable")->allow_extra_args(false);
  verb.add_option("--level", options->level, "lowest level to show")
      ->one_of_ignoring_case({"trace", "debug", "info", "warn", "error"});
  verb.add_option("--since", options->since,
                  "earliest time to show, such as 2030-01-31T12:00:00Z, or an age such as 15m, 2h or 7d");
  verb.add_option("--until", options->until, "latest time to show, in the same formats as --since");
  verb.add_option("--text", options->text, "show only lines that contain this literal text (case-insensitive)");
  verb.add_option("--limit,--lines", options->lines, "number of recent matching lines to show")
      ->check(Range(std::uint64_t{1}, std::uint64_t{deploy::kLogLinesMax}))
      ->capture_default_str();
}

void add_deploy_monitoring(Commands& commands, Command& noun) {
  struct Options {
    std::string path, directory;
  };
  const auto options = std::make_shared<Options>();
  const auto action = [options](Format) -> Result<Answer> {
    const auto deployment = TRY(deploy::load_deployment(options->path));
    return render_with(monitoring_answer, deploy::write_monitoring_files(deployment, options->directory));
  };
  Command& verb = commands.add(noun, "monitoring", "write Prometheus targets, alert rules and a Grafana dashboard",
                               "hanse deploy monitoring bank-a --out monitoring", action);
  add_deployment_argument(verb, options->path);
  verb.add_option("--out", options->directory, "directory to write to; an existing prometheus.yml is kept")->required();
}

}  // namespace hanse::cli
