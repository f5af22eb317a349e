// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The progress of an export, as `hanse export status` prints it and as a running exporter serves it at /status.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/result.hpp"
#include "base/verdict.hpp"

namespace hanse::exporter {

enum class Phase : std::uint8_t {
  unknown,  // There is no monitoring address at which to query the exporter.
  starting,
  backfilling,
  indexing,
  following,
  waiting,   // The node is stale, or has fewer blocks than the export.
  retrying,  // The source or the sink had a temporary error.
  stopped,
  failed,
};

struct ExportStatus {
  std::string name;
  std::string source;  // Neither description contains a secret.
  std::string sink;
  std::string ledger;  // the name of the group or channel
  Phase phase = Phase::unknown;
  std::optional<std::int64_t> exported_block;  // Every table is complete up to this block.
  std::optional<std::int64_t> exported_time_ms;
  std::optional<std::int64_t> head_block;
  std::optional<std::int64_t> lag_blocks;  // 0 only if the source has just reported a head that is not stale
  std::optional<double> lag_seconds;       // the age of the oldest block that is not exported, or 0 if there is none
  std::uint64_t row_count = 0;             // committed since the export was created
  std::string error;
};

std::string_view to_text(Phase phase);
// Fails while the exporter reports a failure, and is incomplete if it is unknown whether blocks are missing.
Verdict verdict_of(const ExportStatus& status);
std::string to_json(const ExportStatus& status);
// Reverses to_json(). Errors: bad_encoding.
Result<ExportStatus> parse_status(std::string_view json);

}  // namespace hanse::exporter
