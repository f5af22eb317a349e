// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps in the organisation's directory what `hanse deploy rebuild` needs:
//
//   recovery.key              Hosts get only its certificate (keys/recovery_key.hpp).
//   sealed-keys/NODE/GROUP    a consensus key, encrypted for the recovery key
//   backups/NODE/…            recent backups of a node with data that no other organisation has
//
// Invariant: a plan has no steps only if every node can be rebuilt from these files.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

constexpr const char* kSealedKeysDirectory = "sealed-keys/";
constexpr const char* kBackupsDirectory = "backups/";

// Call it last. Backups wait until no other step can run, so that they hold up no change.
void plan_backups(const Context& context, Plan& plan);

// Returns true if another organisation runs a sealer of the group, and so has its ledger.
bool is_shared_group(const Deployment& deployment, const std::string& group);
// Returns the member of the node's pair that is the primary, or else the node.
const Process& acting_process(const Context& context, const Process& node);
// Returns the step that copies a new backup of the node to the organisation's directory.
Step ledger_backup_step(const Context& context, const Process& node);

}  // namespace hanse::deploy
