// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON form of results, shared by `-o json` and the deployment page.
#pragma once

#include "apps/deploy/run/apply.hpp"
#include "apps/deploy/run/status.hpp"

namespace hanse::deploy {

std::string json_of(const Plan& plan);
std::string json_of(const Progress& progress);
std::string json_of(const ApplyResult& result);
std::string json_of(const Status& status);

}  // namespace hanse::deploy
