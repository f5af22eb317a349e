// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which release each process runs, and whether it may move from one release to another.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

std::string wanted_release(const Context& context, const Process& process);

// Returns what the host knows about a release. One that has not been uploaded is assumed to be recent.
ReleaseInfo release_on_host(const Context& context, const std::string& host, const std::string& release);

// Adds the steps that upload missing releases and agents.
void plan_uploads(const Context& context, Plan& plan);

// Describes the change of release in the step, and refuses the step if the change is unsafe.
void guard_release_change(const Context& context, const Process& process, Step& step);

// Returns why an upgrade must not go from one version to the other, or an empty string.
std::string version_obstacle(std::string_view from, std::string_view to);

}  // namespace hanse::deploy
