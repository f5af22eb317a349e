// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/progress/progress_line.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "base/text_encoding.hpp"

namespace hanse::cli {
namespace {

constexpr std::size_t kProgressBarWidth = 16;
constexpr std::chrono::seconds kEstimateAfter{1};  // An earlier estimate would mostly measure the start-up.
constexpr double kEstimateSecondsMax = 1000.0 * 3600;

std::string format_clock_time(std::int64_t seconds) {
  if (seconds < 3600) return fmt::format("{}:{:02}", seconds / 60, seconds % 60);
  return fmt::format("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

std::string format_byte_amounts(double done, double total) {
  constexpr std::array kByteUnits{"KiB", "MiB", "GiB", "TiB"};
  std::size_t unit = 0;
  double scale = 1024;
  for (; unit + 1 < kByteUnits.size() && std::max(done, total) >= scale * 1024; ++unit) scale *= 1024;
  if (total == 0) return fmt::format("{:.1f} {}", done / scale, kByteUnits[unit]);
  return fmt::format("{:.1f}/{:.1f} {}", done / scale, total / scale, kByteUnits[unit]);
}

std::string format_amounts(ProgressUnit unit, std::uint64_t done, std::uint64_t total) {
  std::string counts = total == 0 ? std::to_string(done) : fmt::format("{}/{}", done, total);
  switch (unit) {
    case ProgressUnit::bytes:
      return format_byte_amounts(static_cast<double>(done), static_cast<double>(total));
    case ProgressUnit::blocks:
      return counts + " blocks";
    case ProgressUnit::files:
      return counts + " files";
    case ProgressUnit::transactions:
      return counts + " tx";
    case ProgressUnit::items:
      break;
  }
  return counts;
}

// Returns "" if there is no basis for an estimate.
std::string format_estimate(std::uint64_t done, std::uint64_t total, std::chrono::duration<double> elapsed) {
  if (done == 0 || done == total || elapsed < kEstimateAfter) return "";
  const double seconds = std::ceil(elapsed.count() * static_cast<double>(total - done) / static_cast<double>(done));
  if (seconds > kEstimateSecondsMax) return "";
  return fmt::format(", {} left", format_clock_time(static_cast<std::int64_t>(seconds)));
}

// Shortens the stage's name rather than the figures, and never splits a character.
std::string fit_to_width(std::string stage, const std::string& figures, std::size_t width) {
  while (!stage.empty() && (stage.size() + figures.size() > width || !is_utf8(stage))) stage.pop_back();
  return (stage + figures).substr(0, width);
}

}  // namespace

std::string render_progress(const Progress& progress, std::chrono::milliseconds elapsed, std::size_t width) {
  const std::string stage = printable(progress.stage);
  const std::uint64_t total = progress.total;
  if (total == 0) {
    const std::string amount = progress.done == 0 ? "" : ", " + format_amounts(progress.unit, progress.done, 0);
    return fit_to_width(stage, fmt::format("{}, {} elapsed", amount, format_clock_time(elapsed.count() / 1000)), width);
  }
  const std::uint64_t done = std::min(progress.done, total);
  const auto percent = static_cast<std::size_t>(100 * static_cast<double>(done) / static_cast<double>(total));
  const std::string bar =
      fmt::format("[{:<{}}]", std::string(percent * kProgressBarWidth / 100, '='), kProgressBarWidth);
  const std::string estimate = format_estimate(done, total, elapsed);
  for (const std::string& amounts : {", " + format_amounts(progress.unit, done, total), std::string()}) {
    std::string line = fmt::format("{} {} {}%{}{}", stage, bar, percent, amounts, estimate);
    if (line.size() <= width) return line;
  }
  return fit_to_width(stage, fmt::format(" {}%{}", percent, estimate), width);
}

}  // namespace hanse::cli
