// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes the sealed keys and the backups in the organisation's directory (plan/steps/backup_steps.hpp).
#pragma once

#include "apps/deploy/run/fleet.hpp"

namespace hanse::deploy {

// Fills in the recovery certificate, the sealed keys and the backups. A key counts only if the recovery key opens it.
// Errors: io, bad_key (the recovery key is damaged).
Result<void> load_saved_backups(const Deployment& deployment, LocalState& local);

// Returns the PEM of a node's consensus key. Errors: io, bad_key.
Result<std::string> open_sealed_key(const Deployment& deployment, const std::string& node, const std::string& group);

// These run steps, and return their remarks. A new backup displaces an old one only once it has been verified.
Result<std::string> save_recovery_key(const Deployment& deployment);
Result<std::string> save_backup(const Deployment& deployment, const Fleet& fleet, const Step& step,
                                const LocalState& local);

}  // namespace hanse::deploy
