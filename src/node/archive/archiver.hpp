// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies [archive] to one running ledger: a group, or a channel at a peer or an orderer (docs/operate/retention.md).
// A thread of its own either archives the blocks that are too old, or fetches the blocks that the ledger lacks.
//
// Each step handles one file, and changes what the ledger serves only with its last write. The archiver has no state of
// its own on disk, so it can be killed at any point, and a standby can continue the work.
#pragma once

#include <functional>
#include <mutex>
#include <thread>

#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/config/archive_config.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node::archive {

// A reader that still needs the blocks from `first` on.
struct Hold {
  BlockNumber first = 0;
  std::string reader;
};

struct LedgerFacts {
  BlockNumber first = 0, head = 0;  // The oldest and the newest complete block.
  BlockNumber kept_min = 1;         // The number of recent blocks that the ledger itself needs.
  bool is_pruned = false;           // True if an archiver has removed blocks, which must then be in the archive.
  bool can_backfill = false;        // True if the block before `first` can be restored.
  std::vector<Hold> holds = {};
};

// The archiver's thread makes all calls. They may block, but must return soon after a stop request.
class RunningLedger {
 public:
  virtual ~RunningLedger() = default;
  virtual Result<std::optional<LedgerFacts>> inspect() = 0;  // Returns nothing while the ledger is closed.
  // Returns the last block of the newest file that starts before block `first`, if there is such a file.
  virtual Result<std::optional<BlockNumber>> archived_before(const std::string& folder, BlockNumber first) = 0;
  // Verifies or writes the file with the oldest complete block, and then removes its blocks below `below`.
  virtual Result<void> archive(const std::string& folder, BlockNumber below, const std::stop_token& stop) = 0;
  // Restores some of the newest missing blocks. `folder` is empty or need not exist.
  virtual Result<void> backfill(const std::string& folder, const std::stop_token& stop) = 0;
};

// Passes a callback to `start`, and waits until it is called. Returns false after a stop request.
bool await_callback(const std::function<void(std::function<void()>)>& start, const std::stop_token& stop);

struct ArchiverContext {
  ArchiveConfig config;
  std::string keys_file;  // The node's encryption.ini, or "" if the node is not encrypted.
  Registry& metrics;
  Log log;
};

class Archiver {
 public:
  // `role` is "group", "peer" or "orderer". The files are stored in ROLE/ID under the configured directory.
  Archiver(ArchiverContext context, std::string_view role, std::string id, RunningLedger& ledger);

  void start();  // Starts the thread, which calls step() until the archiver is destroyed.
  // Handles at most one file. Returns true if it moved blocks. Errors: refused (a reader has fallen far behind, or the
  // archive has a gap), not_found (the directory is missing), and those of the ledger.
  Result<bool> step(const std::stop_token& stop = {});
  std::optional<port::Problem> problem(port::ProblemKind kind) const;  // Describes the last error. Thread-safe.

 private:
  void run(const std::stop_token& stop);
  void report_progress(BlockNumber first, BlockNumber pending_count) const;
  Result<bool> prune(LedgerFacts facts, const std::stop_token& stop);
  Result<void> check_no_gap(const LedgerFacts& facts);

  const ArchiverContext context_;
  const std::string role_, id_, folder_;
  RunningLedger& ledger_;
  Gauge& failing_;
  bool is_directory_checked_ = false;

  mutable std::mutex mutex_;  // Guards `error_`.
  std::string error_;
  std::jthread thread_;
};

}  // namespace hanse::node::archive
