// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists the contracts whose ABI is stored on the chain: native deployments, BFS links and Liquid contracts.
#pragma once

#include "apps/export/group/group_source.hpp"

namespace hanse::exporter {

class ExportClient;

// Deployments share an entry if they have the same ABI and no different paths.
struct KnownContract {
  std::string name;  // Unique. It consists of a-z, 0-9 and _, and starts with a letter.
  std::string abi;   // As its sender wrote it, so it may be invalid.
  std::vector<Address> addresses;
  std::optional<BlockNumber> from_block;  // Unknown if a deployment is older than the node's state history.
};

// Errors: those of a Source, not_supported for an archive, and too_large beyond 64 MiB of different ABIs.
Result<std::vector<KnownContract>> known_contracts(const GroupSourceOptions& options);
Result<std::vector<KnownContract>> known_contracts(ExportClient& client);

}  // namespace hanse::exporter
