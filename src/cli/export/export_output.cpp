// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/export/export_output.hpp"

#include <fmt/ranges.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "apps/export/model/values.hpp"
#include "base/text_encoding.hpp"
#include "cli/progress/progress_bar.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr std::chrono::seconds kExportLogInterval{15};
constexpr std::size_t kExportBarWidth = 16;

void write_text_array(JsonWriter& json, const std::vector<std::string>& texts) {
  json.begin_array();
  for (const std::string& text : texts) json.text(text);
  json.end_array();
}

std::string_view difference_name(exporter::DifferenceKind kind) {
  if (kind == exporter::DifferenceKind::missing) return "missing";
  return kind == exporter::DifferenceKind::extra ? "extra" : "changed";
}

std::string verify_report_json(const exporter::VerifyReport& report) {
  JsonWriter json;
  json.begin_object().key("first_block").number(report.first_block).key("last_block").number(report.last_block);
  json.key("blocks").number(report.block_count).key("rows").number(report.row_count);
  json.key("difference_count").number(report.differences.count).key("differences").begin_array();
  for (const exporter::RowDifference& row : report.differences.examples) {
    json.begin_object().key("kind").text(difference_name(row.kind)).key("table").text(row.table);
    write_text_array(json.key("key").text(row.key).key("columns"), row.columns);
    json.end_object();
  }
  json.end_array().key("unchecked_tables").begin_array();
  for (const auto& [table, reason] : report.unchecked_tables)
    json.begin_object().key("table").text(table).key("reason").text(reason).end_object();
  return json.end_array().end_object().take();
}

}  // namespace

Answer export_init_answer(const std::string& path, const exporter::InitResult& result) {
  std::string text = fmt::format("created {}\n", printable(path));
  if (!result.contracts.empty()) text += fmt::format("contracts: {}\n", fmt::join(result.contracts, ", "));
  for (const std::string& warning : result.warnings) text += fmt::format("note: {}\n", printable(warning));
  text += fmt::format("review the file, then run: hanse export run {}", printable(path));
  JsonWriter json;
  json.begin_object().key("path").text(path);
  write_text_array(json.key("contracts"), result.contracts);
  write_text_array(json.key("warnings"), result.warnings);
  return {text, json.end_object().take()};
}

Answer export_status_answer(const exporter::ExportStatus& status) {
  std::string text;
  const auto add_line = [&](std::string_view label, std::string_view value) {
    text += fmt::format("{:<10}{}\n", label, printable(value));
  };
  add_line("source", status.source);
  add_line("sink", status.sink);
  if (status.phase != exporter::Phase::unknown) add_line("exporter", exporter::to_text(status.phase));
  std::string time;
  exporter::append_timestamp(time, status.exported_time_ms.value_or(0));
  add_line("exported", status.exported_block ? fmt::format("block {} ({})", *status.exported_block, time) : "nothing");
  add_line("rows", std::to_string(status.row_count));
  const char* unit = status.lag_blocks == 1 ? "block" : "blocks";
  if (!status.lag_blocks) add_line("lag", "unknown");
  else add_line("lag", fmt::format("{} {}, {:.1f} s", *status.lag_blocks, unit, status.lag_seconds.value_or(0)));
  if (!status.error.empty()) add_line("error", status.error);
  return {.text = text, .json = exporter::to_json(status), .verdict = exporter::verdict_of(status)};
}

Answer export_verify_answer(const exporter::VerifyReport& report) {
  const exporter::Differences& differences = report.differences;
  std::string text;
  for (const exporter::RowDifference& row : differences.examples)
    text += fmt::format("{:<9}{} {}{}{}\n", difference_name(row.kind), row.table, printable(row.key),
                        row.columns.empty() ? "" : ": ", fmt::join(row.columns, ", "));
  if (differences.count > differences.examples.size())
    text += fmt::format("and {} more\n", differences.count - differences.examples.size());
  if (report.block_count > 0)
    text += fmt::format("checked {} rows in {} block(s) between blocks {} and {}: {} difference{}", report.row_count,
                        report.block_count, report.first_block, report.last_block, differences.count,
                        differences.count == 1 ? "" : "s");
  return {.text = text, .json = verify_report_json(report), .verdict = report.verdict};
}

ExportProgress::ExportProgress(Log log, BlockNumber last_block)
    : log_(std::move(log)), last_block_(last_block), is_terminal_(can_draw_progress()) {}

void ExportProgress::show(const exporter::ExportStatus& status) {
  if (status.phase == exporter::Phase::failed) return;  // The command prints the error.
  const std::string line = progress_line(status);
  if (status.source != logged_.source) {
    clear();
    log_.info("reading from {}", status.source);
    logged_.source = status.source;
  }
  const bool has_changed = status.phase != logged_.phase || status.error != logged_.error;
  const bool is_active = status.exported_block != logged_.exported_block || !status.error.empty();
  if (has_changed || (is_active && Clock::now() - logged_at_ >= kExportLogInterval)) {
    clear();
    if (!status.error.empty()) log_.warn("{}: {}", exporter::to_text(status.phase), status.error);
    else if (!is_terminal_) log_.info("{}", line);
    logged_ = status;
    logged_at_ = Clock::now();
  }
  if (is_terminal_) draw(line);
}

std::string ExportProgress::progress_line(const exporter::ExportStatus& status) {
  const std::string_view phase = exporter::to_text(status.phase);
  if (!status.head_block) return std::string(phase);
  const BlockNumber block = status.exported_block.value_or(0);
  const BlockNumber target = std::min(*status.head_block, last_block_);
  std::string position = fmt::format("block {}/{}, {} rows", block, target, status.row_count);
  if (status.phase != exporter::Phase::backfilling || block >= target) {
    start_block_.reset();
    return fmt::format("{}: {}", phase, position);
  }
  if (!start_block_ || block < *start_block_) {
    start_block_ = status.exported_block;
    started_at_ = Clock::now();
  } else if (block > *start_block_) {
    const auto per_block = std::chrono::duration<double>(Clock::now() - started_at_) / (block - *start_block_);
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(per_block * (target - block)).count();
    position += fmt::format(", {}:{:02} left", seconds / 60, seconds % 60);
  }
  const auto percent = static_cast<std::size_t>(100 * block / target);
  if (!is_terminal_) return fmt::format("{}: {}%, {}", phase, percent, position);
  const std::string bar(percent * kExportBarWidth / 100, '=');
  return fmt::format("[{:<{}}] {}%, {}", bar, kExportBarWidth, percent, position);
}

void ExportProgress::draw(std::string line) {
  winsize window{};
  if (::ioctl(STDERR_FILENO, TIOCGWINSZ, &window) == 0 && window.ws_col > 0) line = line.substr(0, window.ws_col - 1u);
  if (line == drawn_) return;
  std::fprintf(stderr, "\r%s\x1b[K", line.c_str());
  drawn_ = std::move(line);
}

void ExportProgress::clear() { draw(""); }

}  // namespace hanse::cli
