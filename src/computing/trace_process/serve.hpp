// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The entry point of a tracing process.
#pragma once

#include <string_view>

namespace hanse::trace_process {

// The only argument of a tracing process. File descriptor 0 is its socket to the node.
inline constexpr std::string_view kArgument = "--trace-process";

int serve();

}  // namespace hanse::trace_process
