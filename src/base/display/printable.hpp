// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <string>
#include <string_view>

namespace hanse {

// Makes text safe for terminals and logs. Line breaks, control characters other than tab, bidirectional controls and
// invalid UTF-8 are escaped as \xNN.
std::string printable(std::string_view text);

}  // namespace hanse
