// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Brings lost nodes back from what the organisation's directory holds (plan/steps/backup_steps.hpp). Each function can
// be repeated after an interruption. Errors: those of apply_deployment(), and those listed.
#pragma once

#include "apps/deploy/run/apply.hpp"

namespace hanse::deploy {

// Copies a new backup of every node to the organisation's directory. It changes no host and takes no lock.
Result<ApplyResult> back_up_deployment(const Deployment& deployment, const ReportProgress& report);

// Gives each node that these hosts have lost its keys and ledger, and applies the file. If a group has no quorum
// without the rebuilt sealers, it continues with recover_quorum(). Errors: not_found (a key was never saved), refused
// (the node still runs elsewhere, or blocks would be lost).
Result<ApplyResult> rebuild_hosts(const Deployment& deployment, const std::vector<std::string>& hosts, Risks accepted,
                                  const ReportProgress& report);

// Runs the organisation's part of `hanse recover` for each group that has no quorum. It writes ORGANISATION.recovery,
// and reads the other members' files. The outcome is `waiting` while they have to act.
Result<ApplyResult> recover_quorum(const Deployment& deployment, Risks accepted, const ReportProgress& report);

}  // namespace hanse::deploy
