// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The primary's role: it replicates to the standby and records in etcd whether the standby is in sync.
#include "base/plant.hpp"
#include "node/failover/pair_private.hpp"

namespace hanse::failover {
namespace {

constexpr TimeMs kSilencesUntilResigning = 3;
// etcd keeps every revision unless its operator compacts them.
constexpr TimeMs kRecordProgressEveryMs = TimeMs{10} * 60 * 1000;

}  // namespace

bool Pair::Impl::lead() {
  if (!known.row || known.row->life != candidate.life) {
    resign(known.row ? known.row->primary + " has taken over" : "the key in etcd is missing");
    return false;
  }
  if (standby && replicator->status().is_outdated) lose_standby("a channel was joined or removed");
  bool has_more = false;
  if (standby && !standby->is_lost) {
    const auto sent = replicator->send_range();
    if (!sent) lose_standby(sent.error().text);
    has_more = sent.value_or(false);
  }
  if (standby && !standby->is_lost) watch_standby();
  update_etcd_row();
  return has_more;
}

// A standby may be any distance behind, because writes wait for it. Only silence ends its copy.
void Pair::Impl::watch_standby() {
  const Replicator::Status status = replicator->status();
  if (status.acknowledged > standby->acknowledged || status.acknowledged == status.sent) standby->heard_ms = now_ms;
  standby->acknowledged = status.acknowledged;
  if (now_ms - standby->heard_ms > peer_timeout_ms(status.counts || status.is_window_full)) {
    lose_standby("the standby timed out");
    return;
  }
  if (now_ms - standby->since_ms < tick_ms()) return;
  replicator->send_heartbeat();
  standby->since_ms = now_ms;
}

void Pair::Impl::update_etcd_row() {
  const Replicator::Status status = replicator->status();
  const std::uint64_t synced_copy = status.is_in_sync ? status.copy : 0;
  const bool is_true = known.row->standby == synced_copy && (!doubtful || PLANTED(doubtful_put_forgotten));
  if (standby && standby->is_lost) {
    if (is_true || PLANTED(dropped_without_etcd)) {
      replicator->release();
      ReplicationWire::notify(*standby->channel, End{{standby->copy}, failure_reason});
      standby.reset();
    } else if (now_ms - standby->since_ms > kSilencesUntilResigning * config.silence_ms) {
      // The standby may lead by now, and needs the services that are linked here.
      return resign("both the standby and etcd are unreachable");
    }
  }
  const bool is_requested = must_record;
  if (is_true && !is_progress_due(is_requested && !status.is_in_sync)) {
    if (is_requested) must_record = false;
    if (may_query_etcd(config.silence_ms)) poll_etcd();
    return;
  }
  if (!may_query_etcd(etcd_error || !write_error.empty() ? tick_ms() : 0)) return;
  PairRow next = *known.row;
  next.standby = synced_copy;
  next.progress = abridged(report_of(replicator->lineage()));
  recorded_ms = now_ms;
  query_etcd(std::move(next));
}

bool Pair::Impl::is_progress_due(bool is_requested) const {
  const bool is_time = is_requested || now_ms - recorded_ms >= kRecordProgressEveryMs;
  if (!is_time || etcd_error || !write_error.empty()) return false;
  return known.row->progress != abridged(report_of(replicator->lineage()));
}

// Replication starts only if etcd names no standby and no write is in flight, so the requester cannot be taking over.
void Pair::Impl::handle_input(Asked& asked) {
  const Follow& follow = asked.follow;
  const auto refuse = [&](std::string why) {
    ReplicationWire::notify(*asked.channel, End{{follow.copy}, std::move(why)});
  };
  if (is_stale) return refuse("not the primary: its data is stale; see docs/operate/runbooks/sites.md#stale-process");
  if (role != Role::primary || follow.primary != candidate.life) return refuse("not the primary");
  if (follow.identity != config.identity) {
    failure_reason = "the two processes differ in groups, Fabric roles, node keys, storage engine or database format";
    return refuse(failure_reason);
  }
  if (standby) lose_standby("the standby restarted replication");
  if (standby || follow.copy == 0) return refuse("still removing the previous standby from etcd");
  replicator->begin(asked.channel, follow.copy, follow.keeps_tries, follow.holdings);
  copy_reason = replicator->copy_reason();
  if (copy_reason.empty()) {
    log.info("sending the standby the writes that it has missed");
  } else {
    log.info("copying all databases to the standby, because {}", copy_reason);
    full_copy_metric.add();
  }
  standby = {.channel = std::move(asked.channel), .copy = follow.copy, .heard_ms = now_ms, .since_ms = now_ms};
}

void Pair::Impl::lose_standby(const std::string& why) {
  if (standby->is_lost) return;
  log.warn("lost the standby; will continue without it once etcd is updated: {}", why);
  replicator->end();
  failure_reason = why;
  standby->is_lost = true;
  standby->since_ms = now_ms;
}

// Messages that wait for the standby's acknowledgement are never released.
void Pair::Impl::resign(const std::string& why) {
  log.warn("stepping down as primary: {}", why);
  replicator->end();
  role = Role::resigned;
}

}  // namespace hanse::failover
