// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures the critical path of work that uses parallel loops: the CPU time that no number of cores would remove.
// Each thread has its own clock, which stops during such a loop.
#pragma once

#include <chrono>
#include <functional>

namespace hanse::node {

// Returns the calling thread's clock. Only differences are meaningful.
std::chrono::nanoseconds serial_time();

// Calls `loop`, whose work more threads would share further. The clock does not advance.
void run_divisible(const std::function<void()>& loop);

// Calls `loop`, which runs a fixed set of jobs by calling the function that it is given for each. The clock advances by
// the serial time of the longest job.
using Job = std::function<void(std::size_t)>;
void run_fixed_jobs(const Job& job, const std::function<void(const Job&)>& loop);

}  // namespace hanse::node
