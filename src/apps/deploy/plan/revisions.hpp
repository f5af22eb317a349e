// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps an old copy of the organisation's directory from replacing what a newer copy has applied.
//
// A revision is the line `revision ID TIME by AUTHOR`, whose ID is a digest of the directory's contents. Before a run
// changes a process, it adds the revision to the directory's history and then stores it on every host that it can
// reach. A host with a revision that the history lacks was therefore changed from another copy. A host with an earlier
// revision of the history has only missed a run, or was rolled back.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Returns a short digest of `lines`, deploy.ini and its files, the revocation lists, the requests and the invitation.
std::string digest_with_inputs(const Context& context, std::set<std::string> lines);

// Sets Plan::revision, and adds an error for each unknown revision that differs from the directory's contents.
void check_revisions(const Context& context, Plan& plan);

}  // namespace hanse::deploy
