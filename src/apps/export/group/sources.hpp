// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two implementations behind open_group_source().
#pragma once

#include "apps/export/group/group_source.hpp"

namespace hanse::exporter {

class ExportClient;

std::unique_ptr<Source> make_node_source(std::unique_ptr<ExportClient> client);
Result<std::unique_ptr<Source>> open_archive_source(const GroupSourceOptions& options);

// Adds the hashes that the Web3 port shows.
SourceBlock make_source_block(GroupBlock block, const Hash& header_hash);

}  // namespace hanse::exporter
