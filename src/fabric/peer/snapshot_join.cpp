// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/snapshot_join.hpp"

#include <algorithm>
#include <filesystem>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "fabric/snapshot/import.hpp"
#include "fabric/snapshot/join_progress.hpp"
#include "fabric/transport/stores.hpp"

namespace hanse::fabric {
namespace {

constexpr const char* kUnfinishedStore = "_joining";  // No channel can have this name.

}  // namespace

SnapshotJoin::SnapshotJoin(PeerContext& context, OpenChannel open)
    : context_(context), open_(std::move(open)), jobs_(context.runtime.client_jobs()) {
  remove_join_progress(context_.snapshot_folder);
  discard_store();
}

Result<void> SnapshotJoin::start(const std::string& directory, const std::optional<Hashes>& expected) {
  if (!directory_.empty())
    return fail(Code::in_use, "a ledger is being created from a snapshot at {}; try again when it is done", directory_);
  auto metadata = TRY(read_snapshot_metadata(directory));
  if (expected && (in_lower_case(expected->snapshot) != snapshot_hash(metadata) ||
                   in_lower_case(expected->commit) != to_hex(as_bytes(metadata.commit_hash))))
    return fail(Code::refused, "the snapshot in {} does not have the expected snapshot hash and commit hash",
                printable(directory));
  if (std::ranges::count(channels_in(context_.folder), metadata.channel_id) > 0)
    return fail(Code::in_use, "ledger [{}] already exists with state [ACTIVE]", metadata.channel_id);
  directory_ = directory;
  channel_id_ = metadata.channel_id;
  failure_.clear();
  context_.service.log.with("peer", channel_id_)
      .info("joining with the snapshot of block {} in {}", metadata.last_block, printable(directory));
  jobs_->post([this, directory, metadata = std::move(metadata)] {
    auto built = build_store(directory, metadata);
    if (!built) discard_store();
    remove_join_progress(context_.snapshot_folder);
    context_.service.loop.post([this, built = std::move(built)] { finish(built); });
  });
  return {};
}

Result<void> SnapshotJoin::build_store(const std::string& directory, const SnapshotMetadata& metadata) const {
  discard_store();
  const auto store =
      TRY(open_channel_store(context_.folder + "/" + kUnfinishedStore, context_.service.databases.memory().database));
  TRY(import_snapshot(directory, metadata, store, stop_.get_token(),
                      make_join_progress_writer(context_.snapshot_folder)));
  store->settle();
  return {};
}

void SnapshotJoin::discard_store() const {
  std::error_code ignored;
  std::filesystem::remove_all(context_.folder + "/" + kUnfinishedStore, ignored);
}

void SnapshotJoin::finish(Result<void> built) {
  if (built) built = rename_channel_store(context_.folder, kUnfinishedStore, channel_id_);
  if (built) built = open_(channel_id_);
  if (!built) {
    failure_ = printable(
        fmt::format("cannot join {} with the snapshot in {}: {}", channel_id_, directory_, built.error().text));
    context_.service.log.with("peer", channel_id_).error("{}", failure_);
  }
  directory_.clear();
}

}  // namespace hanse::fabric
