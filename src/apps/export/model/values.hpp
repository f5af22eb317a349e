// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Conversions between values from a ledger and the forms that ColumnType requires.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hanse::exporter {

constexpr std::int64_t kTimestampMsMax = 253'402'300'799'999;  // the end of the year 9999

// Appends a time between 0 and kTimestampMsMax in the form 2026-01-31T23:59:59.999Z.
void append_timestamp(std::string& out, std::int64_t time_ms);
// Reverses append_timestamp().
std::optional<std::int64_t> parse_timestamp(std::string_view text);

}  // namespace hanse::exporter
