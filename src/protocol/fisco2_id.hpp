// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// FISCO BCOS 2.x identifies chains and groups by numbers. Here they are the decimal texts of those numbers.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/parse_int.hpp"

namespace hanse {

// Returns nothing unless the ID is a number from 1 to 2^31 - 1 without leading zeros.
inline std::optional<std::int32_t> fisco2_number_of(std::string_view id) {
  if (id.empty() || id.front() < '1' || id.front() > '9') return std::nullopt;
  return parse_int<std::int32_t>(id);
}

}  // namespace hanse
