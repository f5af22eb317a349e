// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <string>

#include "crypto/suite.hpp"

namespace hanse {

// Returns the address as "0x…" with the mixed-case checksum of EIP-55, computed with the suite's hash.
std::string checksum_address(Suite suite, const Address& address);

// Returns an error message if `text` is a mixed-case address whose checksum is wrong in both suites, else nothing.
std::string wrong_checksum(std::string_view text);

}  // namespace hanse
