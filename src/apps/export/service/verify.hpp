// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Maps blocks again and compares the rows with the sink. It only reads, so an exporter can keep running.
#pragma once

#include "apps/export/service/comparison.hpp"
#include "apps/export/service/config.hpp"

namespace hanse::exporter {

struct VerifyOptions {
  // The default range is the exported blocks that the source has.
  std::optional<BlockNumber> first_block;
  std::optional<BlockNumber> last_block;
  std::optional<std::uint32_t> sample_size;  // the range's last block and random others; by default all blocks
  std::size_t window_bytes = 64u << 20;      // Blocks are compared in windows that need about this much memory.
};

struct VerifyReport {
  BlockNumber first_block = 0;
  BlockNumber last_block = 0;
  std::uint64_t block_count = 0;
  std::uint64_t row_count = 0;  // of expected rows in the checked tables
  Differences differences;
  std::map<std::string, std::string> unchecked_tables;  // names and reasons
};

// Differences are not an error. Errors: not_found if nothing is exported, bad_request for a range outside the export,
// not_supported if no table can be checked, wrong_genesis, and those of the source and the sink.
Result<VerifyReport> verify_export(const ExportConfig& config, const VerifyOptions& options);

}  // namespace hanse::exporter
