// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a process with a rolled-back database from leading, and keeps what a standby would lose by following.
#include "base/plant.hpp"
#include "base/text_encoding.hpp"
#include "node/failover/pair_private.hpp"
#include "storage/kv/format.hpp"

namespace hanse::failover {

Result<bool> has_replicated_rows(const kv::KvStore& store) {
  bool has_rows = false;
  TRY(store.snapshot()->scan({}, Bytes{kv::kFormatTag}, [&](BytesView, BytesView) {
    has_rows = true;
    return false;
  }));
  return has_rows;
}

std::optional<std::string> why_stale(const Lineage& own, const Testimony& testimony) {
  const auto missing = find_missing(own, testimony.report);
  if (!missing) return std::nullopt;
  return fmt::format("{:.100} has seen newer data: this process's database of {:.300} lacks writes from term {}",
                     printable(testimony.witness), printable(missing->database), missing->term);
}

// A release that keeps no histories drops them from the groups' marks, but leaves those of attached databases outdated.
Result<void> Pair::Impl::load_histories() {
  bool are_outdated = false;
  std::uint64_t generation = 0;
  for (const auto& [group, store] : stores) {
    const StoreMark& mark = candidate.stores.at(group);
    const History history = TRY(read_history(*store, mark.term));
    are_outdated = are_outdated || (mark.term > 0 && !history.is_known());
    generation = std::max(generation, mark.generation);
    if (mark.objection) objection = mark.objection;
    replicator->set_history(group, history);
    LogTail tail = TRY(load_log_tail(*store, group, history));
    TRY(replicator->restart_log(group, std::move(tail)));
  }
  replicator->set_generation(generation);
  for (const auto& [name, store] : are_outdated ? replicator->attached() : Stores()) {
    TRY(erase_mark(*store));
    replicator->set_history(name, unknown_history(kEveryTerm));
    TRY(replicator->restart_log(name, {}));
  }
  return {};
}

StoreMark Pair::Impl::mark_for(const std::string& group, const History& history, std::uint64_t generation,
                               StoreMark::State state) const {
  StoreMark mark = candidate.stores.at(group);
  mark.state = state;
  mark.term = known.row->term;
  mark.pair = known.row->pair;
  mark.generation = generation;
  mark.timelines = history.timelines;
  mark.objection.reset();
  return mark;
}

Result<void> Pair::Impl::write_group_histories(const Lineage& lineage, StoreMark::State state) {
  objection.reset();
  for (const auto& [group, store] : stores) {
    const History* found = lineage.find(group);
    const History history = found ? *found : unknown_history(known.row->term);
    StoreMark& mark = candidate.stores.at(group);
    mark = mark_for(group, history, lineage.generation, state);
    const auto paused = replicator->pause_writes(group);
    TRY(write_mark(*store, mark, history.count));
    replicator->set_history(group, history);
  }
  replicator->set_generation(lineage.generation);
  return {};
}

Result<void> Pair::Impl::write_attached_histories(const Lineage& lineage) {
  for (const auto& [name, store] : replicator->attached()) {
    const History* found = lineage.find(name);
    const History history = found ? *found : unknown_history(kEveryTerm);
    TRY(write_mark(*store, {.timelines = history.timelines}, history.count));
    replicator->set_history(name, history);
  }
  return {};
}

void Pair::Impl::handle_input(Testimony& testimony) {
  testimonies[testimony.witness] = std::move(testimony.report);
  if (role != Role::primary) return;
  if (const auto why = check_witnesses()) resign(*why);
}

std::optional<std::string> Pair::Impl::check_witnesses() {
  // The witnesses would hide these bugs from the simulator.
  if (PLANTED(in_step_too_early) || PLANTED(acknowledges_after_takeover)) return std::nullopt;
  const Lineage own = replicator->lineage();
  if (auto why = objection ? why_stale(own, *objection) : std::nullopt) return why;
  if (known.row) testimonies["etcd"] = known.row->progress;
  for (const auto& [witness, report] : testimonies) {
    const Testimony testimony{witness, report};
    auto why = why_stale(own, testimony);
    if (!why) continue;
    if (const auto kept = keep_objection(testimony); !kept) log.error("{}", kept.error().text);
    return why;
  }
  return std::nullopt;
}

// A service forgets what it has seen when it restarts. A database that was never in a pair cannot be promoted if it is
// empty, so it must not be barred permanently.
Result<void> Pair::Impl::keep_objection(const Testimony& testimony) {
  objection = testimony;
  for (const auto& [group, store] : stores) {
    StoreMark& mark = candidate.stores.at(group);
    if (mark.term == 0) continue;
    mark.objection = testimony;
    const auto paused = replicator->pause_writes(group);
    TRY(write_mark(*store, mark));
  }
  return {};
}

// The clock puts the promotion above earlier ones of which no reachable witness knows.
std::uint64_t Pair::Impl::next_generation() const {
  std::uint64_t last = replicator->lineage().generation;
  if (known.row) last = std::max(last, known.row->progress.generation);
  if (objection) last = std::max(last, objection->report.generation);
  for (const auto& [witness, report] : testimonies) last = std::max(last, report.generation);
  return std::max(last + 1, static_cast<std::uint64_t>(runtime.wall_ms()));
}

void Pair::Impl::testify() {
  ReplicationWire::notify(*dialed, Testify{{config.name, report_of(replicator->lineage())}});
}

// An interrupted copy has already set aside what was there before, and that must not be replaced.
Result<void> Pair::Impl::set_aside(const Lineage& primary, const std::vector<std::string>& attached) {
  if (!config.set_aside) return {};
  const Lineage own = replicator->lineage();
  Stores overwritten = stores;
  for (const auto& [name, store] : replicator->attached())
    if (std::ranges::count(attached, name) > 0) overwritten[name] = store;
  for (const auto& [name, store] : overwritten) {
    const Loss loss = loss_of(name, own, primary);
    if (loss == Loss::none || (loss == Loss::unconfirmed && is_half_copied())) continue;
    if (has_replicated_rows(*store).value_or(true)) TRY(config.set_aside(name, *store, loss));
  }
  return {};
}

}  // namespace hanse::failover
