// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/contention.hpp"

#include <algorithm>

#include "fabric/validator/validate_block.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kKeysMax = 1'000, kTopKeysMax = 10;
constexpr std::size_t kTicksPerPublication = 4, kTicksPerHalving = 240;
constexpr auto kPollInterval = std::chrono::milliseconds(5);

// A key's policy decides whether a write is valid, so a metadata write also counts as a read.
void add_keys(const Scope& scope, const auto& set, Footprint& footprint) {
  for (const KeyRead& read : set.reads) footprint.reads.push_back(row_key(RowTag::state, scope, read.key));
  for (const KeyWrite& write : set.writes) footprint.writes.push_back(row_key(RowTag::state, scope, write.key));
  for (const MetadataWrite& write : set.metadata_writes)
    footprint.reads.push_back(footprint.writes.emplace_back(row_key(RowTag::state, scope, write.key)));
}

Footprint footprint_of(const std::vector<DecodedNamespace>& results) {
  Footprint footprint;
  for (const auto& [name, set, collections] : results) {
    for (const auto& [collection, hashed] : collections)
      if (hashed) add_keys({name, collection}, *hashed, footprint);
    if (!set) continue;
    add_keys({name}, *set, footprint);
    const std::string prefix = row_key(RowTag::state, Scope{name});
    for (const RangeQuery& range : set->ranges) {
      const std::string end = prefix + range.end_key + std::string(range.is_exhausted ? 0 : 1, '\0');
      footprint.ranges.emplace_back(prefix + range.start_key, range.end_key.empty() ? end_of(prefix) : end);
    }
  }
  return footprint;
}

// Repeating the reads of a large transaction in one task would stall the loop.
bool is_quick_to_check(const std::vector<DecodedNamespace>& results) {
  constexpr std::size_t kReadsMax = 2'000;
  std::size_t count = 0;
  for (const auto& [name, set, collections] : results) {
    for (const auto& [collection, hashed] : collections) count += hashed ? hashed->reads.size() : 0;
    if (!set) continue;
    count += set->reads.size();
    for (const RangeQuery& range : set->ranges) {
      if (range.summary && range.summary->max_level > 1) return false;
      count += RangeDigest::kDegree * (range.summary ? range.summary->hashes.size() : 1);
    }
  }
  return count <= kReadsMax;
}

}  // namespace

Contender contender_of(const OpenedProposal& proposal, std::uint64_t ticket, std::string gateway) {
  return {proposal.channel.tx_id, std::hash<std::string>()(proposal.signer.creator + gateway), ticket,
          std::move(gateway)};
}

Contention::Verdict Contention::admit(const Contender& contender, std::string_view results, std::uint64_t height) {
  auto decoded = decode_results(results, state_.config->rules);
  if (!decoded) return Verdict::admitted;  // Validation rejects it.
  const auto key = queue_.admit(contender, footprint_of(*decoded), now_ms());
  deliver_turns();
  if (key) {
    count_wait(*key);
    return Verdict::blocked;
  }
  const bool is_outdated = height < state_.view->head.height && is_quick_to_check(*decoded) &&
                           has_read_conflict(std::move(*decoded), state_);
  return is_outdated ? Verdict::outdated : Verdict::admitted;
}

bool Contention::confirm(const std::string& tx_id) {
  const auto key = queue_.confirm(tx_id, now_ms());
  deliver_turns();
  if (key) count_wait(*key);
  return !key;
}

void Contention::wait(const std::string& tx_id, TimeMs until_ms, std::move_only_function<void()> then) {
  waiters_.emplace(tx_id, Waiter{until_ms, std::move(then)});
  poll_while_waiting();
}

void Contention::cancel(const std::string& tx_id) {
  queue_.cancel(tx_id, now_ms());
  deliver_turns();
}

void Contention::on_submitted(const std::string& tx_id) { queue_.on_submitted(tx_id, now_ms()); }

void Contention::on_finished(const std::string& tx_id) {
  queue_.on_finished(tx_id, now_ms());
  deliver_turns();
}

void Contention::on_committed(const TxOutcome& tx) {
  if (!tx.conflict.empty()) ++counts_of(tx.conflict).invalid_count;
  on_finished(tx.tx_id);
}

void Contention::deliver_turns() {
  for (const std::string& tx_id : queue_.take_turns())
    while (auto waiter = waiters_.extract(tx_id)) context_.service.loop.post(std::move(waiter.mapped().then));
}

// Leases can be much shorter than a tick.
void Contention::poll_while_waiting() {
  if (waiters_.empty() || std::exchange(is_polling_, true)) return;
  context_.service.loop.after(kPollInterval, [this] {
    is_polling_ = false;
    queue_.expire(now_ms());
    deliver_turns();
    poll_while_waiting();
  });
}

void Contention::tick() {
  const TimeMs now = now_ms();
  queue_.expire(now);
  deliver_turns();
  for (auto at = waiters_.begin(); at != waiters_.end();) {
    if (at->second.until_ms > now) ++at;
    else context_.service.loop.post(std::move(waiters_.extract(at++).mapped().then));
  }
  if (++tick_count_ % kTicksPerHalving == 0) halve_counts();
  if (tick_count_ % kTicksPerPublication == 0) publish_metrics();
}

void Contention::count_wait(const std::string& row) {
  const Scope scope = scope_in(row);
  ++counts_of(describe_key({scope, row.substr(row_key(RowTag::state, scope).size())})).wait_count;
}

ContendedKey& Contention::counts_of(const std::string& description) {
  while (keys_.size() >= kKeysMax) halve_counts();
  return keys_.try_emplace(description, description).first->second;
}

void Contention::halve_counts() {
  for (auto& [description, key] : keys_) {
    key.wait_count /= 2;
    key.invalid_count /= 2;
  }
  std::erase_if(keys_, [](const auto& one) { return one.second.wait_count + one.second.invalid_count == 0; });
}

std::vector<ContendedKey> Contention::top_keys() const {
  std::vector<ContendedKey> all;
  all.reserve(keys_.size());
  for (const auto& [description, key] : keys_) all.push_back(key);
  std::ranges::stable_sort(all, std::greater(),
                           [](const ContendedKey& key) { return key.wait_count + key.invalid_count; });
  all.resize(std::min(all.size(), kTopKeysMax));
  return all;
}

void Contention::publish_metrics() {
  Registry& metrics = context_.service.metrics;
  for (const ContendedKey& old : std::exchange(published_, top_keys()))
    if (std::ranges::count(published_, old.description, &ContendedKey::description) == 0)
      metrics.erase("contended_key", old.description);
  for (const ContendedKey& key : published_)
    for (const auto& [outcome, count] : {std::pair("waited", key.wait_count), std::pair("invalid", key.invalid_count)})
      metrics
          .gauge("hanse_channel_key_conflicts",
                 "Recent conflicts on the ten most contended keys of a Fabric channel. The counts halve every minute.",
                 {{"channel", state_.config->id}, {"contended_key", key.description}, {"outcome", outcome}})
          .set(static_cast<double>(count));
}

}  // namespace hanse::fabric
