// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rebuilds a lost node on its host.
//
// Invariant: a node never starts with its old keys and without a record that it has lost its votes. prepare_rebuild()
// writes kRebuildFile before any key arrives, and an installation that finds it calls finish_rebuild() first.
// Each function can be repeated after an interruption, and none replaces an existing database.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/rebuild_messages.hpp"

namespace hanse::deploy {

Result<void> store_upload(const std::string& directory, const UploadRequest& request);

// `recipient_key` opens the request's secrets. Errors: io, corrupt, bad_key, and those of the key service.
Result<Done> prepare_rebuild(const std::string& directory, RebuildRequest request, const std::string& recipient_key);

// Creates the databases of a stopped node whose files have been installed, and returns the restore's warnings.
Result<std::string> finish_rebuild(const std::string& directory);

// Leaves the process stopped.
Result<RecoveryReply> run_recovery_step(const HostLayout& layout, const RecoverRequest& request);

}  // namespace hanse::deploy
