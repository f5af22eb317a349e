// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/clock_check.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/timex.h>

#include <cmath>
#include <filesystem>

#include "access/rpc/version.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/pki/certificate_files.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/process/monitoring_client.hpp"
#include "base/metric_series.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509.hpp"
#include "node/config/paths.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

constexpr std::int64_t kClockDayMs = 86'400'000;

std::optional<std::string> describe_excess(std::int64_t ahead_ms, const std::string& other) {
  if (std::abs(ahead_ms) <= kIssuingClockToleranceMs) return std::nullopt;
  return fmt::format("this machine's clock is {} {}", describe_clock_offset(ahead_ms), other);
}

// It leaves `is_synchronised` unset, because a sandbox may forbid that system call.
LocalClock read_local_clock(std::int64_t now_ms) {
  return {.now_ms = now_ms, .built_ms = build_time_ms(kVersion), .is_faked = std::getenv("FAKETIME") != nullptr};
}

// A network file system dates files by its server's clock.
std::optional<std::string> compare_with_file_system(const std::string& folder, std::int64_t now_ms) {
  std::error_code ignored;
  std::filesystem::path path = std::filesystem::absolute(folder, ignored);
  while (path.has_relative_path() && !node::path_exists(path)) path = path.parent_path();
  struct stat status{};
  if (::utimensat(AT_FDCWD, path.c_str(), nullptr, 0) != 0 || ::stat(path.c_str(), &status) != 0) return std::nullopt;
  return describe_excess(now_ms - std::int64_t{status.st_mtim.tv_sec} * 1000, "that of the file system of " + folder);
}

std::optional<std::string> compare_with_peers(const node::NodeConfig& node) {
  constexpr double kOffsetSecondsMax = 1e12;
  if (!node::running_process(node.folder)) return std::nullopt;
  const auto page = get_monitoring_page(node.rpc, "/metrics");
  if (!page || page->status != 200) return std::nullopt;
  for (const auto& [series, seconds] : parse_series(page->body))
    if (metric_of(series) == "hanse_clock_ahead_seconds" && std::abs(seconds) < kOffsetSecondsMax)
      if (auto error = describe_excess(static_cast<std::int64_t>(seconds * 1000), "those of the peers of " + node.name))
        return error;
  return std::nullopt;
}

const char* how_to_replace(AuthorityKind kind) {
  switch (kind) {
    case AuthorityKind::organisation:
      return "replace it with `hanse certificate new-authority DIR`";
    case AuthorityKind::deployment:
      return "start again with `hanse deploy init` in a new directory";
    case AuthorityKind::site:
      return "replace it with `hanse site merge` and `hanse site split`";
    case AuthorityKind::fabric:
      return "create another with `hanse ca new`";
  }
  std::unreachable();
}

}  // namespace

std::string describe_clock_offset(std::int64_t ahead_ms) {
  const std::int64_t minutes = (std::abs(ahead_ms) + 30'000) / 60'000, hours = minutes / 60;
  const char* direction = ahead_ms > 0 ? "ahead of" : "behind";
  if (hours >= 48) return fmt::format("{} days {}", hours / 24, direction);
  return hours >= 2 ? fmt::format("{} hours {}", hours, direction) : fmt::format("{} minutes {}", minutes, direction);
}

std::optional<std::int64_t> build_time_ms(std::string_view version) {
  constexpr std::size_t kDigitCount = 14;
  const std::size_t plus = version.find('+');
  if (plus == version.npos || version.size() <= plus + kDigitCount) return std::nullopt;
  const auto digits = [&](std::size_t at, std::size_t count) { return version.substr(plus + 1 + at, count); };
  return parse_rfc3339(fmt::format("{}-{}-{}T{}:{}:{}Z", digits(0, 4), digits(4, 2), digits(6, 2), digits(8, 2),
                                   digits(10, 2), digits(12, 2)));
}

bool was_never_set(const LocalClock& clock) {
  return clock.built_ms && !clock.is_faked && *clock.built_ms - clock.now_ms > kCertificateDays / 2 * kClockDayMs;
}

// Containers and virtual machines often have the right time without a time service, so that alone is no sign.
std::optional<std::string> describe_clock_doubt(const LocalClock& clock) {
  if (!clock.built_ms) return std::nullopt;
  const std::int64_t age_ms = clock.now_ms - *clock.built_ms;
  const bool is_adrift = !clock.is_synchronised && age_ms > 365 * kClockDayMs;
  if (age_ms >= -kClockDayMs && !is_adrift) return std::nullopt;
  return fmt::format("this machine's clock {}shows {}, which is {} the date of this version of hanse",
                     is_adrift ? "is not synchronised and " : "", utc_text(clock.now_ms),
                     describe_clock_offset(age_ms));
}

void warn_of_doubtful_clock(const Notify& notify) {
  LocalClock clock = read_local_clock(wall_clock_ms());
  if (was_never_set(clock) || !describe_clock_doubt(clock)) return;
  timex state{};
  clock.is_synchronised = ::adjtimex(&state) >= 0 && (state.status & STA_UNSYNC) == 0;
  if (const auto doubt = describe_clock_doubt(clock))
    notify(fmt::format(
        "warning: {}. New certificates are dated by this clock; if it is wrong, correct it and start again", *doubt));
}

std::optional<std::string> find_clock_error(const std::string& folder, std::int64_t now_ms) {
  const LocalClock clock = read_local_clock(now_ms);
  if (was_never_set(clock)) return describe_clock_doubt(clock);
  if (auto error = clock.is_faked ? std::nullopt : compare_with_file_system(folder, now_ms)) return error;
  for (const node::NodeConfig& node : nodes_in(folder).value_or(Nodes()))
    if (auto error = compare_with_peers(node)) return error;
  return std::nullopt;
}

Result<void> check_issuing_clock(const std::string& folder, std::int64_t now_ms) {
  const auto error = find_clock_error(folder, now_ms);
  if (!error) return {};
  return fail(Code::refused, "no certificate was issued, because {}; correct whichever clock is wrong", *error);
}

Result<void> check_authority_has_started(const std::string& authority, AuthorityKind kind, std::int64_t now_ms) {
  const auto certificate = TRY(x509::parse_certificate(authority));
  if (certificate.valid_from_s <= now_ms / 1000) return {};
  return fail(Code::refused,
              "CA {} is not valid before {}, and this machine's clock shows {}. Correct the clock. If it is right, the "
              "CA was created with a wrong clock, so {}; see docs/operate/certificates.md#wrong-clocks",
              certificate.name, utc_text(certificate.valid_from_s * 1000), utc_text(now_ms), how_to_replace(kind));
}

Result<void> check_may_issue(const std::string& folder, const std::string& authority, std::int64_t now_ms,
                             AuthorityKind kind) {
  TRY(check_issuing_clock(folder, now_ms));
  return check_authority_has_started(authority, is_deployment_directory(folder) ? AuthorityKind::deployment : kind,
                                     now_ms);
}

}  // namespace hanse::admin
