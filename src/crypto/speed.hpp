// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What signatures and hashes cost on this CPU, by lanes and one by one.
#pragma once

#include <string_view>
#include <vector>

#include "base/progress.hpp"

namespace hanse {

struct Speed {
  std::string_view operation;
  double by_lanes_ns, one_by_one_ns;                  // CPU time of one of a batch of 64, the median of some rounds in turn
};
std::vector<Speed> measure_crypto(double seconds_each, const OnProgress& on_progress = {});

std::string_view name_of_lanes();                     // the instructions that they run on; "none" where a CPU has not got them

}  // namespace hanse
