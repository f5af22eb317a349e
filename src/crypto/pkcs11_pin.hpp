// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The PIN of a device, from its file. Devices lock after a few wrong ones, and a node tries again every second, so a
// process presents PINs one at a time, and one that was refused never again until its file has been saved anew.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

// The PIN is the file's first line that is not empty, without blanks around it. `device` tells one device from another.
// `log_in` answers `refused` for a wrong PIN. Errors: those of `log_in`, io, bad_encoding, bad_config (an empty file).
Result<void> present_pin(const std::string& device, const std::string& pin_file,
                         const std::function<Result<void>(std::string_view pin)>& log_in);

}  // namespace hanse
