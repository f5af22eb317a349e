// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse-sim --channel: one seed of a Fabric channel that four consenters order.
#pragma once

#include "base/plant.hpp"
#include "sim/plan.hpp"
#include "sim/probes.hpp"
#include "sim/run_result.hpp"

namespace hanse::channel {

std::vector<plant::Plant> plants();  // those in code that a channel runs
sim::RunResult run_seed(std::uint64_t seed, const sim::Setup& setup, const sim::TraceSink& sink, sim::Probes* probes);

}  // namespace hanse::channel
