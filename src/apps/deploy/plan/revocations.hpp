// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Revocations only accumulate. These rules compare the contents of files, so they also hold for a host that stores no
// revision, for a revocation that was made on the host, and for a single file that was restored from a backup.
//
// Revocation lists are signed, so those of all hosts are merged. Anything else that a process rejects has a name, and
// the operator must pass that name to lift the revocation:
//
//   client:NAME                      `revoked = yes` in the access policy
//   token:ISSUER/ID  account:0x...   an entry of `denied` in the access policy
//   node:ID                          an entry of p2p.deny
//   key:ID  certificate:ISSUER/NAME  a credential that was deleted from the access policy, or expires earlier there
//   policy                           the access policy as a whole
//
// A deleted credential leaves no trace on its host. It is told from a new one by the directory's history. If the
// history does not know the host's policy, every credential that this policy lacks counts as deleted.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Returns the lists that the organisation's processes have in this file and that one of `authorities` signed.
std::string installed_revocation_lists(const Context& context, const std::string& path, const std::string& authorities);

// Blocks the process if the step would undo a revocation that was not lifted, and sets Step::history.
void guard_revocations(const Context& context, const Process& process, Step& step, Plan& plan);

// Returns a reload that takes only the access policy, the revocation lists and p2p.deny from `whole`, and leaves the
// other files as they are. Returns nothing if that changes no file, or is all that `whole` does.
std::optional<Step> plan_revocations_alone(const Context& context, const Process& process, const Step& whole);

}  // namespace hanse::deploy
