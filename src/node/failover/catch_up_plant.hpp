// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Injected bugs (see plant.hpp) in a standby's catch-up, which `hanse-sim --whole` must find. They have their own table
// so that adding one does not recompile every core.
#pragma once

#ifndef HANSE_PLANTS

#define PLANTED_IN_CATCH_UP(name) false

#else

#include <cstdint>

#include "base/plant.hpp"

#define PLANTED_IN_CATCH_UP(name) (::hanse::plant::selected_in_catch_up == ::hanse::plant::CatchUpName::name)

namespace hanse::plant {

enum class CatchUpName : std::uint8_t { none, diverged_standby_resumes, log_gap_ignored };

inline constexpr PlantOf<CatchUpName> kCatchUpPlants[] = {
    {CatchUpName::diverged_standby_resumes, "diverged_standby_resumes",
     "a standby catches up although it has batches that the primary lacks"},
    {CatchUpName::log_gap_ignored, "log_gap_ignored", "a standby catches up from a log that starts too late"}};

inline CatchUpName selected_in_catch_up = CatchUpName::none;  // Written once, before the first pair is opened.

}  // namespace hanse::plant

#endif
