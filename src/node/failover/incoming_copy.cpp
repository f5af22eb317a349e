// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A standby's full copy. It goes into new databases beside the old ones, which are neither written nor given up until
// the new ones are complete and have been read back. Only a standby with nothing to lose is filled in place.
//
// A complete copy counts while it is being verified, because the primary's writes would otherwise have to wait. If the
// primary is lost meanwhile, the standby finishes the verification and installs the copy before it takes over.
#include <algorithm>

#include "base/text_encoding.hpp"
#include "node/failover/pair_private.hpp"

namespace hanse::failover {
namespace {

constexpr TimeMs kFirstScrubAwaitedMs = 5'000;  // A large database would hold up a restart for too long.

std::unexpected<Error> lacks_room(const std::string& name, const kv::DiskRoom& room) {
  return fail(Code::io,
              "the standby has no room for a new copy of {} beside the old one ({} MiB are free), so it keeps the old "
              "one; see {}",
              name, room.free_bytes >> 20, kFailedCopyRunbook);
}

}  // namespace

Stores Pair::Impl::all_stores() const {
  Stores all = replicator->attached();
  all.insert(stores.begin(), stores.end());
  return all;
}

bool Pair::Impl::is_half_copied() const {
  return std::ranges::any_of(candidate.stores,
                             [](const auto& one) { return one.second.state == StoreMark::State::incomplete; });
}

Result<void> Pair::Impl::begin_copy(const Rows& first) {
  tries.discard();
  tries_copy = 0;
  following->is_copying = true;
  const Lineage primary = first.lineage.value_or(Lineage());
  const auto attached = first.attached.value_or(std::vector<std::string>());
  copy_reason = printable(first.copy_reason.substr(0, 500));
  log.info("copying all databases from {}, because {}", known.row->primary, copy_reason);
  const auto has_rows = [](const auto& one) { return has_replicated_rows(*one.second).value_or(true); };
  if (config.staging && (!damage.empty() || (!is_half_copied() && std::ranges::any_of(all_stores(), has_rows))))
    return begin_incoming(primary, attached);

  // The groups' marks are written first, because they also say that the attached databases are incomplete.
  TRY(set_aside(primary, attached));
  testimonies.clear();
  TRY(write_group_histories(primary, StoreMark::State::incomplete));
  damage.clear();
  following->stores.assign(stores.begin(), stores.end());
  if (config.attachments) TRY(adopt_attachments(attached));
  return write_attached_histories(primary);
}

Result<void> Pair::Impl::begin_incoming(const Lineage& primary, const std::vector<std::string>& attached) {
  for (const auto& [name, store] : all_stores())
    if (const auto room = store->disk_room(); room && room->free_bytes < room->used_bytes + room->needed_bytes)
      return lacks_room(name, *room);
  incoming = {.lineage = {primary.generation}, .attached = attached};
  const auto add = [&](const std::string& name, std::uint64_t term) -> Result<void> {
    if (incoming->stores.contains(name)) return fail(Code::bad_frame, "the primary named a database twice");
    const SharedStore store = TRY(config.staging->create(name));
    incoming->stores[name] = store;
    following->stores.emplace_back(name, store);
    const History* const found = primary.find(name);
    const History& history =
        incoming->lineage.databases.emplace_back(name, found ? *found : unknown_history(term)).second;
    incoming->marks[name] = stores.contains(name) ? mark_for(name, history, primary.generation, StoreMark::State::copy)
                                                  : StoreMark{.timelines = history.timelines};
    return {};
  };
  for (const auto& [group, store] : stores) TRY(add(group, known.row->term));
  for (const std::string& name : attached) TRY(add(name, kEveryTerm));
  return {};
}

Result<void> Pair::Impl::apply_to_incoming(const ReceivedRows& received) {
  const Rows& head = received.head;
  const auto& [name, store] = following->stores[head.store];
  if (const auto room = head.range ? store->disk_room() : std::nullopt; room && room->lacks(false))
    return lacks_room(name, *room);
  TRY(apply_rows(*store, received));
  if (head.count) incoming->lineage.databases[head.store].second.count = *head.count;
  following->sequence = head.sequence;
  if (!head.completes) return {};
  log.info("verifying the new copy");
  for (const auto& one : incoming->stores) one.second->settle();
  following->is_complete = true;
  incoming->is_complete = true;
  incoming->omits_checkpoints = head.omits_checkpoints.value_or(false);
  scrubber->start(incoming->stores);
  return {};
}

void Pair::Impl::discard_incoming() {
  if (!incoming) return;
  if (following) following->stores.clear();
  if (incoming->is_complete) scrubber->start(all_stores());
  if (const auto deleted = config.staging->discard(std::move(incoming->stores)); !deleted)
    log.error("cannot delete the unfinished copy: {}", deleted.error().text);
  incoming.reset();
  candidate.lost_copy = 0;
}

Result<void> Pair::Impl::write_incoming_marks(const Stores& copies) const {
  for (const auto& [name, history] : incoming->lineage.databases)
    TRY(write_mark(*copies.at(name), incoming->marks.at(name), history.count));
  return {};
}

// The marks are written again after the databases are reopened, because that renews the claim (mark.hpp).
Result<void> Pair::Impl::install_incoming() {
  scrubber->stop();
  if (following) following->stores.clear();
  Stores old = all_stores();
  for (const auto& [name, store] : replicator->attached()) replicator->detach(name);
  for (auto& [group, store] : stores) {
    store = kv::open_memory();  // For other threads, until the new database is open.
    replicator->set_store(group, store);
  }
  const Stores installed = TRY(config.staging->install(std::move(old), std::move(incoming->stores)));
  TRY(write_incoming_marks(installed));
  for (const auto& [name, history] : incoming->lineage.databases) {
    const SharedStore& store = installed.at(name);
    if (stores.contains(name)) {
      stores[name] = store;
      candidate.stores[name] = incoming->marks.at(name);
      replicator->set_store(name, store);
      replicator->set_history(name, history);
    } else {
      replicator->attach(name, store, history);
    }
    TRY(replicator->restart_log(name, {history.count.written}));
    if (following) following->stores.emplace_back(name, store);
  }
  replicator->set_generation(incoming->lineage.generation);
  objection.reset();
  testimonies.clear();
  damage.clear();
  failed_copy_count = 0;
  if (following) following->is_copying = false;
  log.info("finished copying databases");
  if (incoming->omits_checkpoints) start_tries();
  incoming.reset();
  start_scrubbing(false);
  return {};
}

// After an error in install_incoming(), the databases are closed. The next start completes or abandons the copy.
void Pair::Impl::finish_incoming(Result<void> verified) {
  if (verified) verified = write_incoming_marks(incoming->stores);
  if (verified) verified = set_aside(incoming->lineage, incoming->attached);
  if (verified && config.attachments) verified = discard_attachments_except(incoming->attached);
  if (!verified) {
    const Error error = verified.error().with_text(
        fmt::format("the standby cannot use its new copy, so it keeps the old one: {}; see {}", verified.error().text,
                    kFailedCopyRunbook));
    if (following) end_copy(error);
    else log.error("{}", error.text);
    discard_incoming();
  } else if (const auto installed = install_incoming(); !installed) {
    log.error("restarting, because the new copy cannot be installed: {}", installed.error().text);
    incoming.reset();
    following.reset();
    role = Role::resigned;
  }
}

void Pair::Impl::start_scrubbing(bool is_awaited) {
  if (!scrubber) return;
  scrubber->start(all_stores());
  scrub_awaited_until_ms = is_awaited ? runtime.steady_ms() + kFirstScrubAwaitedMs : 0;
}

void Pair::Impl::check_stores() {
  const auto outcome = scrubber ? scrubber->outcome() : std::nullopt;
  if (outcome) scrub_awaited_until_ms = 0;
  if (incoming) {
    if (incoming->is_complete && outcome) finish_incoming(*outcome);
    return;
  }
  std::optional<Error> error;
  if (outcome && !*outcome) error = outcome->error();
  for (const auto& [name, store] : following ? Stores() : all_stores())
    if (auto broken = store->broken(); broken && broken->code == Code::corrupt) error = std::move(broken);
  scrub_error = error && error->code != Code::corrupt ? "it cannot read its database of " + error->text : "";
  if (!error || error->code != Code::corrupt || !damage.empty()) return;
  damage = "the standby's database is damaged: " + error->text;
  log.error("this process's database is damaged: {}", error->text);
  if (following) end_copy(error->with_text(damage));
}

}  // namespace hanse::failover
