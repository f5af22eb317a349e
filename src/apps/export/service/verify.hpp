// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Maps blocks again and compares the rows with the sink. It only reads, so an exporter can keep running.
#pragma once

#include "apps/export/service/comparison.hpp"
#include "apps/export/service/config.hpp"
#include "base/verdict.hpp"

namespace hanse::exporter {

struct VerifyOptions {
  // By default the whole export is checked. A range selects the rows of its blocks, which leaves out the mirrors.
  std::optional<BlockNumber> first_block;
  std::optional<BlockNumber> last_block;
  std::optional<std::uint32_t> sample_size;  // the range's last block and random runs of others
  std::size_t window_bytes = 64u << 20;      // Blocks are compared in windows that need about this much memory.
};

struct VerifyReport {
  BlockNumber first_block = 0;
  BlockNumber last_block = 0;
  std::uint64_t block_count = 0;
  std::uint64_t row_count = 0;  // of expected rows in the checked tables
  Differences differences;
  std::map<std::string, std::string> unchecked_tables;  // names and reasons
  Verdict verdict;  // It lists the unchecked tables, and the blocks that were not compared.
};

// Differences, and rows that cannot be compared, are not errors. Errors: bad_request for a range outside the export,
// wrong_genesis, and those of the source and the sink.
Result<VerifyReport> verify_export(const ExportConfig& config, const VerifyOptions& options);

}  // namespace hanse::exporter
