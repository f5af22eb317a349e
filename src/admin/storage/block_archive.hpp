// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves old blocks between a stopped node and archive files.
#pragma once

#include "base/notify.hpp"
#include "base/verdict.hpp"
#include "client/requests/proof_client.hpp"
#include "node/archive/files.hpp"
#include "node/archive/stopped_node.hpp"

namespace hanse::admin {

struct ArchiveRequest {
  std::string node, archive, group, genesis_file, proof_file, transaction, receipt;
  std::optional<BlockNumber> below, keep, block;
  std::optional<std::uint32_t> event;
  std::vector<std::string> skipped = {};
};

struct CheckedArchive {
  std::string group;
  node::archive::Summary summary;
  Verdict verdict = {};
};

// Verifies a file or a directory offline. A directory must start at block 1, unless `skipped` has "history".
Result<CheckedArchive> archive_check(const ArchiveRequest& request, const OnProgress& on_progress = {});

// Archives the blocks `below` a number, or all but the last `keep`. Fails on a stale member of a pair.
Result<node::archive::Outcome> archive_make(const ArchiveRequest& request, const Notify& notify,
                                            const OnProgress& on_progress = {});
// Verifies the archive and copies its blocks back into the node.
Result<node::archive::Outcome> archive_restore(const ArchiveRequest& request, const Notify& notify,
                                               const OnProgress& on_progress = {});
// Proves a transaction or receipt from the archive alone, and writes the new file `proof_file`.
Result<client::VerifiedProof> archive_prove(const ArchiveRequest& request);

}  // namespace hanse::admin
