// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a deployment from undoing a revocation. Revocation lists are signed, so those of all hosts are merged. Anything
// else is in the process's record (node/revocation/revocations.hpp), to which a step adds what it withdraws. The
// operator must lift an entry by its name; the name `policy` stands for the access policy as a whole.
#pragma once

#include "access/auth/policy/policy.hpp"
#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Returns the access policy that these files of a process configure, unless it is missing or invalid.
std::optional<auth::Policy> policy_among(const Files& files);

// Returns the lists that the organisation's processes have in this file and that one of `authorities` signed.
std::string installed_revocation_lists(const Context& context, const std::string& path, const std::string& authorities);

// Blocks the process if the step would undo a revocation that was not lifted, and sets the step's additions to the
// record.
void guard_revocations(const Context& context, const Process& process, Step& step, Plan& plan);

// Returns a reload that takes only the access policy, the revocation lists and p2p.deny from `whole`, and leaves the
// other files as they are. Returns nothing if that changes no file, or is all that `whole` does.
std::optional<Step> plan_revocations_alone(const Context& context, const Process& process, const Step& whole);

}  // namespace hanse::deploy
