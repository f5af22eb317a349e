// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <cstdint>

namespace hanse::net {

// Which clients may connect without TLS.
enum class Plain : std::uint8_t { all, loopback, none };

}  // namespace hanse::net
