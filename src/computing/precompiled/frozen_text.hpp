// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Text conversions whose results receipts hash. They are separate from those of `base`, which may change.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hanse::precompiled {

void append_utf8(std::string& text, std::uint32_t code_point);

// Returns a text such as 2027-01-31T12:00:00Z.
std::string format_block_time(std::int64_t time_s);
// Parses an RFC 3339 date-time into seconds since 1970. It drops a fraction of a second.
std::optional<std::int64_t> parse_block_time(std::string_view text);

}  // namespace hanse::precompiled
