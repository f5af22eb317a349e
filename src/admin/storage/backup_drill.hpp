// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Restores a backup into a scratch directory and verifies everything in it. A drill needs no node, changes nothing in
// the backup, and contacts nothing but the key service of an encrypted backup. The scratch directory has no config.ini
// at its top, so no node can start from it.
#pragma once

#include <string>
#include <vector>

#include "base/progress.hpp"
#include "base/result.hpp"
#include "base/verdict.hpp"

namespace hanse::admin {

struct DrillRequest {
  std::string backup;
  std::string into = {};       // A new or empty directory, which is kept. Empty: a temporary directory.
  std::string keys_file = {};  // Takes the place of the backup's encryption.ini.
  // If it is set, the decrypted files go here instead of into `into`, which then gets only the ledgers.
  std::string files_into = {};
  std::string recovery_key_file = {};
  // The node drills its own backups, but has no recovery key. `hanse doctor` checks that they include the keys.
  bool skips_sealed_keys = false;
};

struct DrillCheck {
  std::string subject;
  bool is_good = false;
  std::string detail;       // What was found, or the cause of the failure.
  bool is_omitted = false;  // It is not good, because it could not be checked.
};

Verdict verdict_of(const std::vector<DrillCheck>& checks);

// A damaged part is a failed check, and the drill continues. It fails only if it cannot start: corrupt (a checksum),
// bad_config (`into` is not empty), io, and the errors of the key service.
Result<std::vector<DrillCheck>> drill_backup(const DrillRequest& request, const OnProgress& on_progress = {});

}  // namespace hanse::admin
