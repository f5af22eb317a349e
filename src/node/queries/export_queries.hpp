// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves the bulk queries of `hanse export` from a ledger view. Any thread may call these functions.
#pragma once

#include <chrono>
#include <mutex>

#include "node/queries/state_point.hpp"
#include "protocol/ports/export_port.hpp"
#include "scheduling/group/head_check.hpp"

namespace hanse::node {

// A page ends with the block or row that reaches a limit.
struct ExportLimits {
  std::size_t page_bytes = 2U << 20;
  std::size_t scanned_keys = 10'000;
  std::chrono::milliseconds time{500};
  std::size_t chunk_bytes = 4U << 20;
};

class ExportBudget {
 public:
  explicit ExportBudget(const ExportLimits& limits) : limits_(limits) {}
  void add(std::size_t bytes) { bytes_ += bytes; }
  bool is_spent() const {
    return bytes_ >= limits_.page_bytes || std::chrono::steady_clock::now() - start_ >= limits_.time;
  }

 private:
  const ExportLimits limits_;
  const std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::size_t bytes_ = 0;
};

// Holds the two latest pages that have several chunks, so that a page is not built again for each chunk.
class ExportCache {
 public:
  using Page = std::shared_ptr<const Bytes>;  // shared with the jobs that copy a chunk

  // Removes and returns a page, or returns null.
  Page take(const Hash& digest);
  void put(const Hash& digest, Page page);
  // Drops the pages that their clients have abandoned.
  void expire();

 private:
  struct Entry {
    Hash digest;
    Page page;
    std::chrono::steady_clock::time_point deadline;
  };
  std::mutex mutex_;
  std::vector<Entry> entries_;
};

// Returns an encoded ExportChunk. Fails with timeout if the page has changed since its first chunk.
Result<Bytes> export_chunk(const ViewPtr& view, const port::ExportRequest& request, ExportCache& cache,
                           const ExportLimits& limits = {}, const group::HeadAge& age = {0, 0});

Result<port::ExportInfo::Page> export_page(const ViewPtr& view, const port::ExportInfo&, const ExportLimits&);
Result<port::ExportBlocks::Page> export_page(const ViewPtr& view, const port::ExportBlocks& query,
                                             const ExportLimits& limits);
// These are in export_state.cpp.
Result<port::ExportTableWrites::Page> export_page(const ViewPtr& view, const port::ExportTableWrites& query,
                                                  const ExportLimits& limits);
Result<port::ExportTableRows::Page> export_page(const ViewPtr& view, const port::ExportTableRows& query,
                                                const ExportLimits& limits);
Result<port::ExportContracts::Page> export_page(const ViewPtr& view, const port::ExportContracts& query,
                                                const ExportLimits& limits);

}  // namespace hanse::node
