// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/clock_check.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <cmath>

#include "admin/pki/certificate_files.hpp"
#include "admin/process/monitoring_client.hpp"
#include "base/metric_series.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

Result<void> check_clock_offset(std::int64_t ahead_ms, const std::string& other) {
  if (std::abs(ahead_ms) <= kIssuingClockToleranceMs) return {};
  return fail(Code::refused, "no certificate was issued, because this machine's clock is {} {}; correct the clock",
              describe_clock_offset(ahead_ms), other);
}

// A network file system dates files by its server's clock.
std::optional<std::int64_t> file_system_time_ms(const std::string& folder) {
  struct stat status{};
  if (::utimensat(AT_FDCWD, folder.c_str(), nullptr, 0) != 0 || ::stat(folder.c_str(), &status) != 0)
    return std::nullopt;
  return std::int64_t{status.st_mtim.tv_sec} * 1000;
}

Result<void> check_clock_of_peers(const node::NodeConfig& node) {
  constexpr double kOffsetSecondsMax = 1e12;
  if (!node::running_process(node.folder)) return {};
  const auto page = get_monitoring_page(node.rpc, "/metrics");
  if (!page || page->status != 200) return {};
  for (const auto& [series, seconds] : parse_series(page->body))
    if (metric_of(series) == "hanse_clock_ahead_seconds" && std::abs(seconds) < kOffsetSecondsMax)
      TRY(check_clock_offset(static_cast<std::int64_t>(seconds * 1000), "those of the peers of " + node.name));
  return {};
}

}  // namespace

std::string describe_clock_offset(std::int64_t ahead_ms) {
  const std::int64_t minutes = (std::abs(ahead_ms) + 30'000) / 60'000, hours = minutes / 60;
  const char* direction = ahead_ms > 0 ? "ahead of" : "behind";
  if (hours >= 48) return fmt::format("{} days {}", hours / 24, direction);
  return hours >= 2 ? fmt::format("{} hours {}", hours, direction) : fmt::format("{} minutes {}", minutes, direction);
}

Result<void> check_issuing_clock(const std::string& folder, std::int64_t now_ms) {
  if (const auto time_ms = file_system_time_ms(folder))
    TRY(check_clock_offset(now_ms - *time_ms, "that of the file system of " + folder));
  for (const node::NodeConfig& node : nodes_in(folder).value_or(Nodes())) TRY(check_clock_of_peers(node));
  return {};
}

Result<void> check_may_issue(const std::string& folder, const std::string& authority, std::int64_t now_ms) {
  TRY(check_issuing_clock(folder, now_ms));
  const auto certificate = TRY(x509::parse_certificate(authority));
  if (certificate.valid_from_s <= now_ms / 1000) return {};
  return fail(Code::refused,
              "CA {} is not valid before {}, and this machine's clock shows {}. Correct the clock; if it is right, the "
              "CA was created with a wrong clock and must be replaced",
              certificate.name, utc_text(certificate.valid_from_s * 1000), utc_text(now_ms));
}

}  // namespace hanse::admin
