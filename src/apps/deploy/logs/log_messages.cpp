// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#define DEPLOY_JSON_CODEC
#include "apps/deploy/agent/json_codec.hpp"
#include "apps/deploy/logs/host_logs.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "os/log_files.hpp"

namespace hanse::deploy {
namespace {

// journalctl prints a field as an array of bytes if it has control characters or is not UTF-8.
std::string journal_field(const nlohmann::json& entry, const char* name) {
  const auto field = entry.find(name);
  if (field == entry.end()) return "";
  if (field->is_string()) return field->get<std::string>();
  std::string bytes;
  if (field->is_array())
    for (const nlohmann::json& byte : *field)
      if (byte.is_number_unsigned()) bytes += static_cast<char>(byte.get<std::uint64_t>());
  return bytes;
}

// Everything that a process prints has the priority "info", so its text decides.
LogLevel journal_level(std::string_view message, int priority) {
  if (priority <= 3 || message.starts_with("error: ")) return LogLevel::error;
  if (priority == 4 || message.starts_with("warning: ")) return LogLevel::warn;
  return priority == 7 ? LogLevel::debug : LogLevel::info;
}

}  // namespace

DEPLOY_FIELDS(LogEntry, time_ms, process, level, is_from_journal, text)
DEPLOY_MESSAGE(HostLogs, entries, is_cut, problems)
DEPLOY_MESSAGE(LogRequest, processes, level, since_ms, until_ms, text, count)

std::optional<LogEntry> parse_journal_line(std::string_view line) {
  const auto json = nlohmann::json::parse(line, nullptr, false);
  const auto time_us = parse_int<std::int64_t>(journal_field(json, "__REALTIME_TIMESTAMP"));
  const std::string message = journal_field(json, "MESSAGE").substr(0, kLogLineBytesMax);
  if (!time_us || *time_us < 0 || *time_us / 1000 > kLogTimeMsMax || message.empty()) return std::nullopt;
  const int priority = parse_int<int>(journal_field(json, "PRIORITY")).value_or(6);
  LogEntry entry =
      parse_log_line(message).value_or(LogEntry{.level = journal_level(message, priority), .text = printable(message)});
  entry.time_ms = *time_us / 1000;
  entry.is_from_journal = true;
  return entry;
}

}  // namespace hanse::deploy
