// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The entry point of a tracing process.
#pragma once

#include <string_view>

#include "base/result.hpp"

namespace hanse::trace_process {

// The only argument of a tracing process. File descriptor 0 is its socket to the node.
inline constexpr std::string_view kArgument = "--trace-process";

int serve();

// Sandboxes this process permanently, in case the engine has a bug. It limits memory and CPU time, and forbids new file
// descriptors, new processes and all but about 20 system calls. Fails with not_supported if the kernel lacks support.
Result<void> confine();

}  // namespace hanse::trace_process
