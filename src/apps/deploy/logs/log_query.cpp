// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/logs/log_query.hpp"

#include <algorithm>
#include <array>
#include <ranges>

#include "base/display/name_list.hpp"
#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "os/log_files.hpp"

namespace hanse::deploy {
namespace {

Result<std::int64_t> parse_time_or_age(std::string_view text, std::int64_t now_ms) {
  constexpr std::array<std::pair<char, std::int64_t>, 4> kUnitsMs{
      {{'s', 1'000}, {'m', 60'000}, {'h', 3'600'000}, {'d', 86'400'000}}};
  for (const auto& [unit, unit_ms] : kUnitsMs)
    if (const auto count = parse_int<std::uint32_t>(text.substr(0, text.size() - 1)); count && text.ends_with(unit))
      return std::max<std::int64_t>(now_ms - *count * unit_ms, 0);
  if (const auto time_ms = parse_date_or_time(text)) return std::clamp<std::int64_t>(*time_ms, 0, kLogTimeMsMax);
  return fail(Code::bad_request,
              "invalid time \"{}\"; use 2030-01-31T12:00:00Z, 2030-01-31, or an age such as 90s, 15m, 2h or 7d",
              printable(text));
}

Result<LogRequest> parse_filters(const LogQuery& query, std::int64_t now_ms) {
  if (query.lines == 0 || query.lines > kLogLinesMax)
    return fail(Code::bad_request, "the number of lines must be from 1 to {}", kLogLinesMax);
  if (query.text.size() > kLogLineBytesMax)
    return fail(Code::bad_request, "the text to search for is longer than {} bytes", kLogLineBytesMax);
  LogRequest request{.text = printable(query.text), .count = query.lines};
  if (!query.level.empty()) {
    const auto level = parse_log_level(in_lower_case(query.level));
    if (!level) return fail(Code::bad_request, "{}", printable(level.error().text));
    request.level = *level;
  }
  if (!query.since.empty()) request.since_ms = TRY(parse_time_or_age(query.since, now_ms));
  if (!query.until.empty()) request.until_ms = TRY(parse_time_or_age(query.until, now_ms));
  if (request.since_ms > request.until_ms)
    return fail(Code::bad_request, "the search would start at {}, after its end at {}", utc_text(request.since_ms),
                utc_text(request.until_ms));
  return request;
}

}  // namespace

Result<std::map<std::string, LogRequest>> log_requests(const Deployment& deployment, const LogQuery& query,
                                                       std::int64_t now_ms) {
  const LogRequest filters = TRY(parse_filters(query, now_ms));
  std::map<std::string, LogRequest> requests;
  std::vector<std::string> names;
  for (const Process& process : deployment.processes) {
    names.push_back(process.name);
    if (query.processes.empty() || std::ranges::count(query.processes, process.name) > 0)
      requests.try_emplace(process.host, filters).first->second.processes.push_back(process.name);
  }
  for (const std::string& name : query.processes)
    if (deployment.find_process(name) == nullptr)
      return fail(Code::bad_request, "{} has no process \"{}\"; available: {}", deployment.file, printable(name),
                  some_of(names));
  return requests;
}

void merge_host_logs(LogLines& logs, const std::string& host, const HostLogs& response, std::size_t count) {
  constexpr std::array<const char*, 5> kLevelNames{"trace", "debug", "info", "warn", "error"};
  for (const LogEntry& entry : std::views::reverse(response.entries))
    logs.lines.push_back({.time = utc_text_ms(std::clamp<std::int64_t>(entry.time_ms, 0, kLogTimeMsMax)),
                          .host = host,
                          .process = printable(entry.process),
                          .level = kLevelNames.at(std::to_underlying(std::min(entry.level, LogLevel::error))),
                          .source = entry.is_from_journal ? "journal" : "file",
                          .text = printable(entry.text)});
  std::ranges::stable_sort(logs.lines, {}, [](const LogLine& line) { return std::tie(line.time, line.host); });
  logs.is_cut = logs.is_cut || response.is_cut || logs.lines.size() > count;
  if (logs.lines.size() > count)
    logs.lines.erase(logs.lines.begin(), logs.lines.end() - static_cast<std::ptrdiff_t>(count));
  for (const std::string& problem : response.problems) logs.problems.push_back({host, printable(problem)});
  std::ranges::stable_sort(logs.problems, {}, &LogProblem::host);
}

}  // namespace hanse::deploy
