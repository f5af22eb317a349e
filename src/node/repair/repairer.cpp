// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/repair/repairer.hpp"

#include <algorithm>
#include <condition_variable>

#include "node/repair/patch.hpp"
#include "scheduling/ordering/sealer_set.hpp"

namespace hanse::node::repair {

bool Repairer::poll() {
  if (thread_.joinable()) return is_done_;
  const auto broken = host_.broken_store();
  if (context_.damaged || (broken && broken->code == Code::corrupt) || (may_rebuild() && is_rebuilding(context_.place)))
    thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  return false;
}

bool Repairer::may_rebuild() const {
  return !context_.is_in_pair && can_rebuild(context_.place, *host_.view(), !context_.sources.archive_folder.empty());
}

std::optional<port::Problem> Repairer::problem() const {
  const std::lock_guard lock(mutex_);
  if (status_.empty()) return std::nullopt;
  return port::Problem{port::ProblemKind::disk_failing, port::Severity::error, "repairing the database: " + status_,
                       "the node keeps trying; see docs/operate/runbooks/recovery.md#damaged-database"};
}

void Repairer::report(std::string text) {
  const std::lock_guard lock(mutex_);
  status_ = std::move(text);
}

// The pause grows with the time that an attempt took, so that waiting for a member costs little.
void Repairer::run(const std::stop_token& stop) {
  report("in progress");
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any stopped;
  while (!stop.stop_requested()) {
    const auto start = std::chrono::steady_clock::now();
    const auto repaired = repair(stop);
    is_done_ = repaired.has_value();
    if (repaired) return;
    report(repaired.error().text);
    const auto pause = std::chrono::seconds(1) + (std::chrono::steady_clock::now() - start);
    stopped.wait_for(lock, stop, std::min<std::chrono::nanoseconds>(pause, std::chrono::seconds(30)),
                     [] { return false; });
  }
}

Result<void> Repairer::repair(const std::stop_token& stop) {
  const StorePlace& place = context_.place;
  BlockFetcher fetcher(context_.sources, stop);
  const auto log_cost = [&](Result<void> done) {
    if (done) context_.log.warn("the repair needed {} blocks from members or archives; restarting", fetcher.count());
    return done;
  };
  const auto rebuild_from = [&](const auto& source, BlockFetcher* others) -> Result<void> {
    TRY(check_room(place, context_.sources.archive_folder));
    return log_cost(rebuild(place, source, others, stop));
  };
  if (const auto& damaged = context_.damaged)
    return rebuild_from([&] { return damaged->view; }, damaged->votes ? &fetcher : nullptr);

  const auto view = host_.view();
  const auto files = host_.ledger().damaged_files();
  if (can_patch(files, *view)) {
    auto patched = write_patch(place, files, *view, fetcher);
    // Execution recreates receipts, so a rebuild may succeed where no member has a block.
    const bool has_receipts_only = std::ranges::all_of(
        files, [](const kv::DamagedFile& file) { return file.first[0] == std::to_underlying(ledger::Tag::receipt); });
    const bool is_alone = view->config().sealers.size() == 1 && context_.sources.members().empty();
    if (patched || (patched.error().code != Code::corrupt && !(may_rebuild() && has_receipts_only && is_alone)))
      return log_cost(std::move(patched));
  }
  if (may_rebuild()) return rebuild_from([this] { return host_.view(); }, &fetcher);
  const auto damage = host_.broken_store();
  return damage ? give_up(*damage) : Result<void>();
}

// The node stops using this database only while the others can go on without it. Each sealer waits for a different
// time, so that two damaged nodes do not count on each other.
Result<void> Repairer::give_up(const Error& damage) {
  const group::GroupStatus core = host_.status().core;
  const ordering::SealerSet sealers(host_.view()->config());
  Weight others = 0;
  for (const PeerHead& peer : core.peers)
    if (const auto index = sealers.index_of(peer.node);
        index && peer.number + 1 >= core.decided && !std::ranges::contains(core.silent, peer.node))
      others += sealers.weight(*index);
  dispensable_count_ = others >= sealers.quorum() ? dispensable_count_ + 1 : 0;
  const std::string& folder = context_.place.folder;
  if (dispensable_count_ <= std::size_t{3} * core.self.value_or(0))
    return fail(Code::refused, "waiting until the other sealers form a quorum, before downloading the ledger again");
  if (!takes_writes(folder)) return fail(Code::io, "the disk is full or not writable");
  return (damage.cause == Cause::tikv_failure ? give_up_tikv_data : give_up_store)(folder, damage.text);
}

}  // namespace hanse::node::repair
