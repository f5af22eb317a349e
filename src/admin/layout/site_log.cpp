// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/site_log.hpp"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <fstream>

#include "admin/layout/site_addresses.hpp"
#include "os/log_files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kTimestampBytes = std::string_view("2030-01-31T23:59:59.999Z").size();

// Newest first: node.log, node.1.log, …
std::vector<std::string> log_files_of(const LocalProcess& process) {
  const auto config = load_process_config(process);
  const std::string file = config ? config->log.file : process.folder + "/log/node.log";
  if (file.empty()) return {process.folder + "/log/node.out"};
  return rotated_log_files(file);
}

// A line without a time has that of the line before it.
std::deque<MergedLine> read_log_tail(std::istream& in, const std::string& label, const std::string& wanted,
                                     std::size_t count_max) {
  std::deque<MergedLine> lines;
  std::string time;
  for (std::string line; std::getline(in, line);) {
    const bool has_time = line.size() > kTimestampBytes && line[kTimestampBytes - 1] == 'Z' && line[4] == '-';
    if (has_time) time.assign(line, 0, kTimestampBytes);
    if (!line.contains(wanted)) continue;
    lines.push_back({time, label, line.substr(has_time ? kTimestampBytes + 1 : 0)});
    if (lines.size() > count_max) lines.pop_front();
  }
  return lines;
}

Result<std::deque<MergedLine>> log_tail_of(const LocalProcess& process, const std::string& wanted,
                                           std::size_t count_max) {
  std::deque<MergedLine> lines;
  for (const std::string& file : log_files_of(process)) {
    std::error_code failed;
    if (lines.size() == count_max || (!fs::is_regular_file(file, failed) && failed != std::errc::permission_denied))
      continue;
    std::ifstream in(file);
    if (!in) return fail(Code::io, "cannot open {}; check its owner and permissions", file);
    const auto older = read_log_tail(in, label_of(process), wanted, count_max - lines.size());
    std::copy(older.rbegin(), older.rend(), std::front_inserter(lines));
  }
  return lines;
}

}  // namespace

Result<MergedLog> site_log(const std::string& folder, const std::string& call_id, std::size_t line_count_max) {
  const auto processes = TRY(sites_in(folder));
  const std::string wanted = call_id.empty() ? "" : fmt::format(" call={} ", call_id);
  std::vector<MergedLine> lines;
  bool is_cut = false;
  for (const LocalProcess& process : processes) {
    auto tail = TRY(log_tail_of(process, wanted, line_count_max + 1));
    std::ranges::move(tail, std::back_inserter(lines));
    std::ranges::stable_sort(lines, {}, &MergedLine::time);
    if (lines.size() <= line_count_max) continue;
    lines.erase(lines.begin(), lines.end() - static_cast<std::ptrdiff_t>(line_count_max));
    is_cut = true;
  }
  return MergedLog{std::move(lines), is_cut};
}

}  // namespace hanse::admin
