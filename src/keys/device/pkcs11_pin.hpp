// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The PIN of a device, from its file. Devices lock after a few wrong PINs, while nodes retry and supervisors restart
// them. So the processes that share a PIN file present it one at a time, and never present a rejected PIN again until
// the file has been saved again (pin_rejections.hpp). Any thread.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

// Calls `log_in` with the first non-empty line of the file, trimmed. `device` identifies the device. `log_in` must
// return `refused` for a wrong PIN. Errors: those of `log_in`, io, bad_encoding, bad_config (an empty file).
Result<void> present_pin(const std::string& device, const std::string& pin_file,
                         const std::function<Result<void>(std::string_view pin)>& log_in);

// Names a directory for the record of rejected PINs, for when the PIN file's own is read-only. $HOME always is one.
void add_pin_record_directory(const std::string& directory);
// Adds the directory of the node that `file` belongs to, if there is one.
void add_pin_record_directory_of(const std::string& file);

// Whether this process's latest attempt with some device ended with a rejected PIN.
bool has_rejected_pin();

}  // namespace hanse
