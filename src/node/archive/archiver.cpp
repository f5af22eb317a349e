// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/archiver.hpp"

#include <pthread.h>

#include <algorithm>
#include <condition_variable>
#include <filesystem>
#include <future>

#include "node/archive/directory.hpp"
#include "node/archive/exporter_holds.hpp"

namespace hanse::node::archive {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds kIdlePause{1'000}, kErrorPause{5'000}, kStopCheckInterval{50};
constexpr BlockNumber kAwaitedBlocksMax = 100'000;
constexpr char kAcceptGap[] = "accept-gap";  // The operator creates this file.

}  // namespace

bool await_callback(const std::function<void(std::function<void()>)>& start, const std::stop_token& stop) {
  const auto called = std::make_shared<std::promise<void>>();  // The callback may outlive this call.
  const std::future<void> future = called->get_future();
  start([called] { called->set_value(); });
  while (future.wait_for(kStopCheckInterval) != std::future_status::ready)
    if (stop.stop_requested()) return false;
  return true;
}

Archiver::Archiver(ArchiverContext context, std::string_view role, std::string id, RunningLedger& ledger)
    : context_(std::move(context)),
      role_(role),
      id_(std::move(id)),
      folder_(context_.config.directory.empty() ? "" : (fs::path(context_.config.directory) / role_ / id_).string()),
      ledger_(ledger),
      failing_(context_.metrics.gauge("hanse_archive_failing",
                                      "1 while archiving or backfilling fails (docs/operate/retention.md#problems).",
                                      {{"ledger", id_}, {"role", role_}})) {}

// These series are absent until the ledger has been inspected.
void Archiver::report_progress(BlockNumber first, BlockNumber pending_count) const {
  const Labels labels{{"ledger", id_}, {"role", role_}};
  context_.metrics.gauge("hanse_archive_first_block", "Oldest complete block of a ledger under [archive].", labels)
      .set(static_cast<double>(first));
  context_.metrics.gauge("hanse_archive_pending_blocks", "Blocks that are due to be archived or backfilled.", labels)
      .set(static_cast<double>(pending_count));
}

void Archiver::start() {
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

void Archiver::run(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "hanse-archive");
  std::condition_variable_any stopped;
  while (!stop.stop_requested()) {
    const Result<bool> has_moved = step(stop);
    if (stop.stop_requested()) break;
    failing_.set(has_moved ? 0 : 1);
    std::unique_lock lock(mutex_);
    error_ = has_moved ? "" : has_moved.error().text;
    if (!has_moved || !*has_moved)
      stopped.wait_for(lock, stop, has_moved ? kIdlePause : kErrorPause, [] { return false; });
  }
  failing_.set(0);
}

std::optional<port::Problem> Archiver::problem(port::ProblemKind kind) const {
  const std::lock_guard lock(mutex_);
  if (error_.empty()) return std::nullopt;
  return port::Problem{kind, port::Severity::warning,
                       fmt::format("cannot {} old blocks: {}", context_.config.backfill ? "fetch" : "archive", error_),
                       "the node keeps trying; see docs/operate/retention.md#problems"};
}

Result<bool> Archiver::step(const std::stop_token& stop) {
  auto facts = TRY(ledger_.inspect());
  if (!facts) return false;
  if (context_.config.keep_blocks) return prune(std::move(*facts), stop);
  report_progress(facts->first, facts->can_backfill ? std::max<BlockNumber>(facts->first - 1, 1) : 0);
  if (!facts->can_backfill) return false;
  TRY(ledger_.backfill(folder_, stop));
  return true;
}

// Waits until a quarter of the retention is due, so that a slow chain does not produce a file for every block.
Result<bool> Archiver::prune(LedgerFacts facts, const std::stop_token& stop) {
  const BlockNumber kept = std::max(*context_.config.keep_blocks, facts.kept_min);
  const BlockNumber file_blocks_min = std::clamp<BlockNumber>(kept / 4, 1, kAwaitedBlocksMax);
  const BlockNumber due = std::max<BlockNumber>(facts.head + 1 - kept - facts.first, 0);
  report_progress(facts.first, due);
  if (due < file_blocks_min && is_directory_checked_) return false;

  is_directory_checked_ = false;
  if (std::error_code ignored; !fs::is_directory(context_.config.directory, ignored))
    return fail(Code::not_found, "{} is not a directory; create it, or mount its volume", context_.config.directory);
  const auto lock = TRY(lock_directory(folder_, context_.keys_file));
  TRY(check_no_gap(facts));
  is_directory_checked_ = true;
  if (due < file_blocks_min) return false;

  std::ranges::move(exporter_holds(context_.config.exporters, id_, stop), std::back_inserter(facts.holds));
  facts.holds.push_back({facts.first + due, ""});
  const Hold& oldest = *std::ranges::min_element(facts.holds, {}, &Hold::first);
  if (oldest.first < facts.first + file_blocks_min) {
    if (due <= kept) return false;
    return fail(Code::refused, "waiting for {}", oldest.reader);
  }
  TRY(ledger_.archive(folder_, oldest.first, stop));
  std::error_code ignored;
  fs::remove(fs::path(folder_) / kAcceptGap, ignored);
  context_.log.debug("archived the blocks from {} on to {}", facts.first, folder_);
  return true;
}

// A gap shows a volume that is not mounted, or a takeover by a process that does not see the other's files.
Result<void> Archiver::check_no_gap(const LedgerFacts& facts) {
  const auto last = TRY(ledger_.archived_before(folder_, facts.first));
  if (last ? *last >= facts.first - 1 : !facts.is_pruned) return {};
  if (std::error_code ignored; fs::exists(fs::path(folder_) / kAcceptGap, ignored)) return {};
  return fail(Code::refused,
              "{} has no file with block {}, which this node no longer stores; mount the archive's volume, or copy the "
              "files that the other process of the pair wrote",
              folder_, facts.first - 1);
}

}  // namespace hanse::node::archive
