// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Consenters exchange database ids to decide when one with a new database may vote (first_store.hpp).
#include "fabric/consenter/consenter.hpp"

namespace hanse::fabric {
namespace {

constexpr TimeMs kIntroduceAgainMs = 100;

}  // namespace

void Consenter::introduce(const NodeId& to, bool is_request) {
  send(to, encode_message(Introduction{store_id_, stores_.first_of(to), height(), is_request}));
}

void Consenter::save_stores() {
  if (const auto written = blocks_.save(stores_); !written) failure_ = written.error();
  add_write_barrier();
}

void Consenter::handle(const NodeId& from, const Introduction& introduction) {
  if (failure_ || introduction.own_store == 0) return;
  if (stores_.first_of(from) == 0) {
    stores_.first_stores.emplace_back(from, introduction.own_store);
    save_stores();
  }
  if (introduction.is_request) introduce(from, false);
  const bool is_new_objection = witnesses_ && witnesses_->record_response(from, introduction, now_ms_);
  if (is_new_objection) {
    has_objection_ = true;
    const auto sender = std::ranges::find(config_->consenters, from, &ConsenterEntry::vote_key);
    log_.warn("consenter {} reports that this orderer had an earlier database; its voting history is lost",
              sender == config_->consenters.end() ? "(removed)" : sender->address);
  }
  run();
}

// Runs before the block is written, so a restart never finds the block without the updated rank.
void Consenter::update_store_rank(const Certificate& certificate) {
  if (!witnesses_) return;
  const auto is_own = [this](const IndexedSignature& one) { return config_->consenters[one.node].vote_key == self_; };
  const bool has_signed = std::ranges::any_of(certificate.signatures, is_own);
  if (!is_dispensable(*config_, self_) || (stores_.was_dispensable && !has_signed)) return;
  stores_.was_dispensable = true;
  if (has_signed) {
    stores_.own_rank = StoreRank::later;
    witnesses_.reset();
  }
  save_stores();
}

// The non-voting core has written no records, so it is replaced by a new core with the same peers and envelopes.
void Consenter::vote_if_confirmed(const group::Tick& tick) {
  if (!witnesses_ || failure_) return;
  if (!witnesses_->may_vote(*config_, height(), stores_.was_dispensable, now_ms_)) {
    if (now_ms_ - introduced_ms_ < kIntroduceAgainMs) return;
    introduced_ms_ = now_ms_;
    for (const ConsenterEntry& one : config_->consenters)
      if (witnesses_->is_awaited(one.vote_key, height())) introduce(one.vote_key, true);
    return;
  }
  const std::vector<PeerHead> peers = core_->status().peers;
  std::vector<Submission> waiting;
  for (const Hash& hash : core_->waiting(std::nullopt).pending)
    if (const auto body = bodies_.find(hash); body != bodies_.end())
      waiting.push_back({*body->second, [](const Result<void>&) {}});
  stores_.own_rank = StoreRank::first;
  save_stores();
  if (failure_) return;
  if (const auto restored = restore(); !restored) {
    failure_ = restored.error();
    return;
  }
  log_.info("started voting at block {}", height());
  start();
  step(tick);
  for (const PeerHead& peer : peers) step(group::PeerChanged{peer.node, true});
  submit(std::move(waiting));
}

}  // namespace hanse::fabric
