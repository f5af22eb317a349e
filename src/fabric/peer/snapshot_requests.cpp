// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/snapshot_requests.hpp"

#include <filesystem>

#include "base/config_file.hpp"
#include "fabric/snapshot/export.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

// These subdirectories of the snapshot directory each hold CHANNEL/NUMBER.
constexpr std::string_view kRequested = "requests", kUnfinished = "temp", kCompleted = "completed";
constexpr std::size_t kPendingMax = 1000;

Result<std::string> write_snapshot(const LedgerView& view, const fs::path& unfinished, const fs::path& completed,
                                   const std::stop_token& stop) {
  TRY(make_directories(unfinished));
  TRY(make_directories(completed.parent_path()));
  auto hash = TRY(export_snapshot(view, unfinished, stop));
  TRY(publish_path(unfinished, completed));
  return hash;
}

}  // namespace

SnapshotRequests::SnapshotRequests(PeerContext& context, const ChannelState& state, Committer& committer, Log log)
    : context_(context),
      state_(state),
      committer_(committer),
      log_(std::move(log)),
      jobs_(context.runtime.client_jobs()) {
  std::error_code absent;
  fs::remove_all(fs::path(path_of(kUnfinished, 0)).parent_path(), absent);
  for (fs::directory_iterator at(fs::path(path_of(kRequested, 0)).parent_path(), absent), end; at != end;
       at.increment(absent))
    if (const auto number = number_in(at->path().filename().string(), 0, ~0ULL)) pending_.insert(*number);
  for (const std::uint64_t number : std::set(pending_)) {
    committer_.push(Committer::PublishAfter{number});
    if (fs::exists(path_of(kCompleted, number), absent)) std::ignore = cancel(number);
  }
  on_published();
}

std::string SnapshotRequests::path_of(std::string_view kind, std::uint64_t number) const {
  return fmt::format("{}/{}/{}/{}", context_.snapshot_folder, kind, state_.config->id, number);
}

Result<void> SnapshotRequests::add(std::uint64_t number, std::uint64_t newest) {
  if (number == 0) number = newest;
  if (number < newest)
    return fail(Code::bad_request,
                "requested snapshot for block number {} cannot be less than the last committed block number {}", number,
                newest);
  if (pending_.contains(number)) return fail(Code::in_use, "duplicate snapshot request for block number {}", number);
  if (std::error_code absent; fs::exists(path_of(kCompleted, number), absent))
    return fail(Code::in_use, "snapshot already generated for block number {}", number);
  if (pending_.size() >= kPendingMax)
    return fail(Code::bad_request, "the channel already has {} pending snapshot requests", kPendingMax);
  const fs::path file = path_of(kRequested, number);
  TRY(make_directories(file.parent_path()));
  TRY(write_small_file(file, "", kPublicMode));
  pending_.insert(number);
  committer_.push(Committer::PublishAfter{number});
  on_published();
  return {};
}

Result<void> SnapshotRequests::cancel(std::uint64_t number) {
  if (writing_.contains(number))
    return fail(Code::in_use, "cannot cancel the snapshot request because it is under processing");
  if (pending_.erase(number) == 0)
    return fail(Code::not_found, "no snapshot request exists for block number {}", number);
  const fs::path file = path_of(kRequested, number);
  std::error_code error;
  fs::remove(file, error);
  if (error) return fail(Code::io, "cannot remove {}: {}", file.string(), error.message());
  return sync_path(file.parent_path());
}

void SnapshotRequests::on_published() {
  const std::uint64_t newest = state_.view->head.height - 1;
  for (const std::uint64_t number : std::vector(pending_.begin(), pending_.upper_bound(newest))) {
    if (writing_.contains(number)) continue;
    if (number == newest) start_writing(number);
    else finish(number, fail(Code::not_found, "the ledger passed that block during a restart or failover"));
  }
}

void SnapshotRequests::start_writing(std::uint64_t number) {
  log_.info("writing the snapshot of block {}", number);
  writing_.insert(number);
  jobs_->post([this, number, view = state_.view, unfinished = path_of(kUnfinished, number),
               completed = path_of(kCompleted, number), stop = stop_.get_token()] {
    auto hash = write_snapshot(*view, unfinished, completed, stop);
    std::error_code ignored;
    fs::remove_all(unfinished, ignored);
    if (stop.stop_requested()) return;
    context_.service.loop.post([this, number, hash = std::move(hash)] { finish(number, hash); });
  });
}

void SnapshotRequests::finish(std::uint64_t number, const Result<std::string>& hash) {
  writing_.erase(number);
  if (const auto removed = cancel(number); !removed) log_.warn("{}", removed.error().text);
  failure_ = hash ? "" : fmt::format("cannot write the snapshot of block {}: {}", number, hash.error().text);
  if (hash) log_.info("wrote the snapshot {} with hash {}", path_of(kCompleted, number), *hash);
  else log_.error("{}", failure_);
}

}  // namespace hanse::fabric
