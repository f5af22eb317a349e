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

// The PIN is the file's first line that is not empty, without blanks around it. `device` tells one device from another.
// `log_in` answers `refused` for a wrong PIN. Errors: those of `log_in`, io, bad_encoding, bad_config (an empty file).
Result<void> present_pin(const std::string& device, const std::string& pin_file,
                         const std::function<Result<void>(std::string_view pin)>& log_in);

// Names a directory for the record of rejected PINs, for when the PIN file's own is read-only. $HOME always is one.
void add_pin_record_directory(const std::string& directory);
// Does so for the directory of the node that `file` belongs to, if there is such a node.
void add_pin_record_directory_of(const std::string& file);

// Whether this process's latest attempt with some device ended with a rejected PIN.
bool has_rejected_pin();

}  // namespace hanse
