// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/runtime/serial_time.hpp"

#include <algorithm>
#include <ctime>
#include <mutex>

namespace hanse::node {
namespace {

using std::chrono::nanoseconds;

thread_local nanoseconds excluded{0};

void set_serial_time(nanoseconds time) { excluded += serial_time() - time; }

}  // namespace

nanoseconds serial_time() {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds(used.tv_sec) + nanoseconds(used.tv_nsec) - excluded;
}

void run_divisible(const std::function<void()>& loop) {
  const nanoseconds start = serial_time();
  loop();
  set_serial_time(start);
}

void run_fixed_jobs(const Job& job, const std::function<void(const Job&)>& loop) {
  const nanoseconds start = serial_time();
  std::mutex mutex;
  nanoseconds longest{0};
  loop([&](std::size_t i) {
    const nanoseconds job_start = serial_time();
    job(i);
    const nanoseconds used = serial_time() - job_start;
    const std::lock_guard lock(mutex);
    longest = std::max(longest, used);
  });
  set_serial_time(start + longest);
}

}  // namespace hanse::node
