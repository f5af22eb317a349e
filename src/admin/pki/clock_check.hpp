// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks this machine's clock before a CA dates a certificate. A certificate from a clock that is ahead is rejected
// until that date comes, and one from a clock that is behind expires early.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/notify.hpp"
#include "base/result.hpp"

namespace hanse::admin {

// Certificates are backdated by an hour, which leaves room for the clocks of those who verify them.
constexpr std::int64_t kIssuingClockToleranceMs = std::int64_t{10} * 60'000;

// Returns a text such as "3 days ahead of" or "20 minutes behind".
std::string describe_clock_offset(std::int64_t ahead_ms);

// What a machine knows about its clock without asking another one.
struct LocalClock {
  std::int64_t now_ms = 0;
  std::optional<std::int64_t> built_ms = {};  // The time of this binary's commit.
  bool is_synchronised = false;               // The kernel says that a time service steers the clock.
  bool is_faked = false;                      // The command runs under faketime, so its date is deliberate.
};
std::optional<std::int64_t> build_time_ms(std::string_view version);

// Returns true if the clock is so far before the build that a new CA would have used up half of its life.
bool was_never_set(const LocalClock& clock);
// Describes a clock that may be wrong: it is before the build, or long after it and not synchronised.
std::optional<std::string> describe_clock_doubt(const LocalClock& clock);
// Passes that description to `notify`. Commands that may create a CA call it, because a CA is the hardest to replace.
void warn_of_doubtful_clock(const Notify& notify);

// Returns the evidence that `now_ms` is wrong, as in "this machine's clock is ...". It consults the build time, the
// file system that holds `folder`, and the peers of the nodes that run in it. `folder` is that of a chain, an
// organisation, a node or a CA, and need not exist yet.
std::optional<std::string> find_clock_error(const std::string& folder, std::int64_t now_ms);
// Fails with `refused` if there is such evidence. Revocations do not call it, because a wrong date must not delay them.
Result<void> check_issuing_clock(const std::string& folder, std::int64_t now_ms);

enum class AuthorityKind : std::uint8_t { organisation, deployment, site, fabric };

// Fails with `refused` if the CA's certificate (PEM) is not valid yet. The message says how to replace that kind of CA.
Result<void> check_authority_has_started(const std::string& authority, AuthorityKind kind, std::int64_t now_ms);
// Runs both checks. The CA of an organisation counts as a deployment's if `folder` is a deployment's directory.
Result<void> check_may_issue(const std::string& folder, const std::string& authority, std::int64_t now_ms,
                             AuthorityKind kind = AuthorityKind::organisation);

}  // namespace hanse::admin
