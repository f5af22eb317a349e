// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks this machine's clock before a CA dates a certificate. A certificate from a clock that is ahead is rejected
// until that date comes, and one from a clock that is behind expires early.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.hpp"

namespace hanse::admin {

// Certificates are backdated by an hour, which leaves room for the clocks of those who verify them.
constexpr std::int64_t kIssuingClockToleranceMs = std::int64_t{10} * 60'000;

// Returns a text such as "3 days ahead of" or "20 minutes behind".
std::string describe_clock_offset(std::int64_t ahead_ms);

// Compares `now_ms` with the clock of the file system that holds `folder`, and with the peers of the nodes that run in
// it. `folder` is that of a chain, an organisation, a node or a CA. Errors: refused.
Result<void> check_issuing_clock(const std::string& folder, std::int64_t now_ms);

// Does the same, and also checks that the CA's certificate (PEM) is already valid.
Result<void> check_may_issue(const std::string& folder, const std::string& authority, std::int64_t now_ms);

}  // namespace hanse::admin
