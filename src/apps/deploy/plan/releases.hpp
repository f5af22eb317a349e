// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which release each process runs, and whether it may move from one release to another.
//
// A process goes back to an older release only if that release knows every feature that the groups have enabled, and
// opens every store format that the newer one may have written. A release reports these facts itself, except 0.4.0.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

std::string wanted_release(const Context& context, const Process& process);

// Returns what the host knows about a release. One that has not been uploaded is assumed to be recent.
ReleaseInfo release_on_host(const Context& context, const std::string& host, const std::string& release);

// Adds the steps that upload missing releases and agents.
void plan_uploads(const Context& context, Plan& plan);

// Returns the features that a release lacks to which a process would go back, or with which it would first start. The
// caller asks a current node about them, and sets HostObservation::enabled_features.
std::set<std::string> features_in_doubt(const Context& context);

// Describes the change of release in the step, and refuses the step if the change is unsafe.
void guard_release_change(const Context& context, const Process& process, Step& step);

// Returns why an upgrade must not go from one version to the other, or an empty string.
std::string version_obstacle(std::string_view from, std::string_view to);

}  // namespace hanse::deploy
