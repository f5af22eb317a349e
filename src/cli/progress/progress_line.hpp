// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renders a progress bar as one line of text. It has no clock and does no I/O.
#pragma once

#include <chrono>

#include "base/progress.hpp"

namespace hanse::cli {

// Returns a line of at most `width` bytes, such as
//   group0: copying [====            ] 25%, 1.0/4.0 GiB, 0:30 left
// `elapsed` is the time since the stage started. The estimate assumes that the stage keeps its average speed. A stage
// without a total shows the elapsed time instead. A narrow line drops the amounts first, and then the bar.
std::string render_progress(const Progress& progress, std::chrono::milliseconds elapsed, std::size_t width);

}  // namespace hanse::cli
