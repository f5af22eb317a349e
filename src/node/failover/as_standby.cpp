// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The standby's role: it copies the primary's databases, stays in sync, and takes over.
#include "base/plant.hpp"
#include "node/failover/pair_private.hpp"

namespace hanse::failover {
namespace {

constexpr unsigned kRetryDoublingsMax = 9;  // From one tick to about a minute.

}  // namespace

void Pair::Impl::stand_by() {
  if (following && now_ms - following->heard_ms > peer_timeout_ms(following->is_complete || following->sequence == 0))
    lose_primary("the primary timed out", true);
  check_stores();
  if (following) {
    acknowledge();
    const bool is_named = known.row && known.row->standby == following->copy;
    if (may_query_etcd(is_named || !following->is_complete ? config.silence_ms : tick_ms())) poll_etcd();
    return;
  }
  if (is_asking || incoming || role == Role::resigned) return;
  if (std::exchange(freshness, Freshness::stale) == Freshness::fresh) {
    const auto noted = record_divergence();
    return act_on(noted ? decide(candidate, known.row) : Decision{.failure_reason = noted.error().text});
  }
  if (may_query_etcd(tick_ms())) query_etcd(std::nullopt);
}

void Pair::Impl::acknowledge() {
  if (std::exchange(following->acknowledged, following->sequence) < following->sequence)
    ReplicationWire::notify(*dialed, Stored{{following->copy}, following->sequence, is_verifying(), own_obstacle()});
}

// A term has one primary. If etcd assigns this database's term to another database, etcd was restored and the two have
// diverged. This database then leaves the pair, so that no later term overwrites it.
Result<void> Pair::Impl::record_divergence() {
  for (auto& [group, mark] : candidate.stores) {
    const auto& row = known.row;
    if (!row || mark.state != StoreMark::State::own || mark.term != row->term || mark.pair != row->pair) continue;
    if (const auto holder = row->holders.find(group); holder == row->holders.end() || holder->second == mark.id)
      continue;
    log.error("etcd was restored: {} reused term {} and lacks this process's writes from that term", row->primary,
              row->term);
    StoreMark parted = mark;
    parted.pair = candidate.life;
    const auto paused = replicator->pause_writes(group);
    TRY(write_mark(*stores.at(group), parted));
    mark = parted;
  }
  return {};
}

void Pair::Impl::wait_because(const std::string& why) {
  if (std::exchange(failure_reason, why) != why) log.warn("cannot become primary or standby: {}", why);
  Role starting = Role::starting;
  role.compare_exchange_strong(starting, Role::standby);
}

void Pair::Impl::act_on(Decision decision) {
  is_stale = false;
  switch (decision.kind) {
    case Decision::Kind::wait:
      return wait_because(decision.failure_reason);
    case Decision::Kind::follow: {
      candidate.lost_copy = 0;
      Role starting = Role::starting;
      role.compare_exchange_strong(starting, Role::standby);
      if (!dialed)
        return static_cast<void>(failure_reason = fmt::format("no link to {}, the last primary", known.row->primary));
      if (now_ms < follow_after_ms) break;
      following = {.copy = prng.next() | 1, .heard_ms = now_ms, .offered = holdings()};
      testify();
      const bool keeps_tries = !config.trie_bytes.empty();
      ReplicationWire::notify(
          *dialed, Follow{{following->copy}, known.row->life, config.identity, keeps_tries, following->offered});
      break;
    }
    case Decision::Kind::put:
      claim(std::move(decision.row));
      break;
    case Decision::Kind::lead:
      if (!may_lead()) break;
      if (const auto led = become_primary(); !led) wait_because(led.error().text);
  }
}

bool Pair::Impl::may_lead() {
  const auto why = promoted_generation ? std::nullopt : check_witnesses();
  is_stale = why.has_value();
  if (why) wait_because(*why);
  return !why;
}

void Pair::Impl::claim(PairRow row) {
  const bool is_promoted = candidate.promoted_over == (known.row ? known.row->life : 0);
  promoted_generation = is_promoted ? std::optional(next_generation()) : std::nullopt;
  if (!may_lead()) return;
  if (candidate.lost_copy != 0 && is_obstacle_certain) {
    wait_because(own_obstacle());
    return;
  }
  // A standby that takes over from its primary need not wait for witnesses.
  if (!is_promoted && candidate.lost_copy == 0 && now_ms - opened_ms < config.inquiry_ms) return;
  // A restart trusts the databases that etcd names, so acknowledged writes must reach the disk first.
  Result<void> synced;
  for (const auto& [group, store] : stores)
    if (synced && !PLANTED(takeover_before_sync)) synced = store->write({}, true);
  if (synced) synced = sync_attachments();
  if (!synced) {
    wait_because(synced.error().text);
    return;
  }
  row.progress = abridged(report_of(replicator->lineage()));
  if (promoted_generation) row.progress.generation = *promoted_generation;
  query_etcd(std::move(row));
}

Result<void> Pair::Impl::become_primary() {
  tries.finish();  // Its writes are not replicated, so they must end before a standby can follow.
  tries_copy = 0;
  if (scrubber) scrubber->stop();
  Lineage lineage = replicator->lineage();
  if (promoted_generation) lineage.generation = *promoted_generation;
  for (auto& [name, history] : lineage.databases) {
    auto restarted = TRY(begin_leading(*store_of(name), history, timeline_id += 2, known.row->term));
    if (restarted) TRY(replicator->restart_log(name, std::move(*restarted)));
  }
  TRY(write_group_histories(lineage, StoreMark::State::own));
  TRY(write_attached_histories(lineage));
  led_term = known.row->term;
  log.info("became primary in term {}", known.row->term);
  failure_reason.clear();
  if (Role before = role; before != Role::resigned) role.compare_exchange_strong(before, Role::primary);
  return {};
}

void Pair::Impl::handle_input(ReceivedRows& received) {
  if (!following || received.head.copy != following->copy) {
    if (PLANTED(acknowledges_after_takeover) && dialed)
      ReplicationWire::notify(*dialed, Stored{{received.head.copy}, received.head.sequence});
    return;
  }
  if (const auto applied = apply(received); !applied) {
    end_copy(applied.error());
    return;
  }
  following->heard_ms = now_ms;
  if (runtime.steady_ms() == now_ms) return;
  // In a long turn, the first batches must not wait for the last ones.
  acknowledge();
  renew_pulse();
}

void Pair::Impl::handle_input(TriesFailed& failed) {
  if (failed.copy != tries_copy) return;
  tries_copy = 0;
  if (failed.error.code != Code::io) damage = "the standby " + failed.error.text;
  if (following) end_copy(failed.error);
}

void Pair::Impl::end_copy(const Error& error) {
  ReplicationWire::notify(*dialed, End{{following->copy}, error.text});
  discard_incoming();
  lose_primary(error.text, false);
}

Result<void> Pair::Impl::apply(const ReceivedRows& received) {
  const Rows& head = received.head;
  if (head.sequence != following->sequence + 1)
    return fail(Code::bad_frame, "a replication message was lost or too large");
  if (head.sequence == 1) TRY(head.catches_up ? begin_catch_up(head) : begin_copy(head));
  if (head.store >= following->stores.size()) return fail(Code::bad_frame, "the primary sent an unknown database");
  if (incoming) return apply_to_incoming(received);
  const auto& [name, store] = following->stores[head.store];
  auto paused = replicator->pause_writes(name);
  TRY(apply_rows(*store, received));
  if (head.count && (following->is_complete || copy_reason.empty()))
    replicator->log_received(name, received.rows, head.count->written);
  const bool has_new_count = head.count && replicator->set_count(name, *head.count);
  if (has_new_count && (head.range || received.rows.empty())) {
    kv::WriteBatch batch;
    put_write_count(batch, *head.count);
    TRY(store->write(batch, false));
  }
  paused.unlock();
  following->sequence = head.sequence;
  return head.completes ? complete_copy(head) : Result<void>();
}

Result<void> Pair::Impl::complete_copy(const Rows& last) {
  if (copy_reason.empty()) {
    log.info("caught up");
    following->is_complete = true;
    return {};
  }
  TRY(sync_attachments());  // The marks of the groups declare these complete too.
  const Lineage own = replicator->lineage();
  for (const auto& [name, history] : own.databases) TRY(replicator->restart_log(name, {history.count.written}));
  log.info("finished copying databases");
  following->is_complete = true;
  for (auto& [group, mark] : candidate.stores) {
    mark.state = StoreMark::State::copy;
    TRY(write_mark(*stores.at(group), mark));
  }
  if (last.omits_checkpoints.value_or(false)) start_tries();
  failed_copy_count = 0;
  following->is_copying = false;
  start_scrubbing(true);
  return {};
}

// Tries that are still running from an earlier copy simply continue.
void Pair::Impl::start_tries() {
  if (tries_copy != 0) return;
  tries.discard();
  tries_copy = following ? following->copy : 1;
  tries.start(tries_copy);
}

Result<void> Pair::Impl::discard_attachments_except(const std::vector<std::string>& names) {
  for (const std::string& name : config.attachments->list()) {
    if (std::ranges::count(names, name) > 0) continue;
    replicator->detach(name);
    TRY(config.attachments->discard(name));
  }
  return {};
}

Result<void> Pair::Impl::adopt_attachments(const std::vector<std::string>& names) {
  TRY(discard_attachments_except(names));
  const std::size_t open_count = replicator->attached().size();
  for (const std::string& name : names) TRY(attach(name));
  if (names.size() > open_count) start_scrubbing(now_ms < scrub_awaited_until_ms);
  const Stores attached = replicator->attached();
  for (const std::string& name : names) following->stores.emplace_back(name, attached.at(name));
  return {};
}

Result<void> Pair::Impl::sync_attachments() {
  for (const auto& [name, store] : replicator->attached()) TRY(store->write({}, true));
  return {};
}

// Stops acknowledging this copy, so the old primary can no longer send messages that depend on a new write.
void Pair::Impl::lose_primary(const std::string& why, bool may_take_over) {
  if (std::exchange(failure_reason, why) != why || following->sequence > 0) log.warn("not replicating: {}", why);
  if (may_take_over && following->is_complete) {
    candidate.lost_copy = following->copy;
    asked_ms = now_ms - tick_ms();
  }
  if (incoming && !incoming->is_complete) discard_incoming();
  // The cause may be damage or a full disk, and each attempt reads the primary's databases again.
  if (config.staging && following->is_copying && !incoming && !may_take_over)
    follow_after_ms = now_ms + (tick_ms() << std::min(failed_copy_count++, kRetryDoublingsMax));
  following.reset();
  renew_pulse();
  freshness = Freshness::stale;
}

}  // namespace hanse::failover
