// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/considering.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>

#include "base/plant.hpp"
#include "base/probe.hpp"
#include "scheduling/group/payload.hpp"
#include "scheduling/txpool/nonce_keys.hpp"

namespace hanse::group {
namespace {

constexpr TimeMs kAskFirstMs = 20;
constexpr TimeMs kAskAgainMs = 150, kAskAgainMsMax = 2'000;   // doubled each time: on a slow line answers queue up

bool has_key_in(const boost::unordered_flat_set<Hash, std::hash<Hash>>& used, const TxSummary& tx) {
  return std::ranges::any_of(txpool::nonce_keys_of(tx), [&](const Hash& key) { return used.contains(key); });
}

}  // namespace

void Considering::add(const ordering::Replica& replica, txpool::TxPool& pool, const Proposal& proposal, TimeMs now) {
  const auto& config = replica.config();
  const Hash hash = proposal_hash(config.suite, config.chain_id, config.group_id, proposal.head);
  if (waiting_.contains(hash) || !is_well_formed(proposal.payload, config)) return;
  auto& waiting = waiting_[hash];
  waiting = {proposal.head, hashes_of(proposal.payload), 0, now, std::nullopt, kAskFirstMs};
  pool.proposed(hash, waiting.hashes);
}

// The proposer first, who held every body; then the others in turn. Gossip usually brings a body a moment after the
// proposal that lists it, so the first question waits a little.
void Considering::on_tick(const ordering::Replica& replica, const txpool::TxPool& pool, TimeMs now, Effects& effects) {
  const auto& sealers = replica.config().sealers;
  for (auto& [hash, waiting] : waiting_) {
    if (now - waiting.asked_at < waiting.pause) continue;
    const auto missing = pool.missing(waiting.hashes);
    if (missing.empty()) continue;
    const std::uint64_t next = waiting.asked ? *waiting.asked + 1ull : waiting.head.proposer;
    waiting.asked_at = now;
    waiting.pause = waiting.asked ? std::min(2 * waiting.pause, kAskAgainMsMax) : kAskAgainMs;
    waiting.asked = static_cast<NodeIndex>(next % sealers.size());
    if (waiting.asked == replica.self()) continue;
    for (auto first = missing.begin(); first != missing.end();) {
      const auto last = first + std::min<std::ptrdiff_t>(kBodiesAskedMax, missing.end() - first);
      effects.push_back(SendPeer{sealers[*waiting.asked].node, BodyRequest{{first, last}}});
      first = last;
    }
  }
}

std::vector<Hash> Considering::passed(const ordering::Replica& replica, const txpool::TxPool& pool,
                                      const EmptyBlocks& empty_blocks) {
  std::vector<Hash> out;
  for (auto it = waiting_.begin(); it != waiting_.end();) {
    if (!passes(replica, pool, empty_blocks, it->second)) {
      ++it;
      continue;
    }
    out.push_back(it->first);
    it = waiting_.erase(it);
  }
  return out;
}

// Asked at every step, and there are many while bodies arrive: so only the first missing one is looked for again.
bool Considering::holds_all(const txpool::TxPool& pool, Waiting& waiting) {
  while (waiting.held < waiting.hashes.size() && pool.holds(waiting.hashes[waiting.held])) ++waiting.held;
  if (waiting.held < waiting.hashes.size()) return false;
  if (pool.missing(waiting.hashes).empty()) return true;
  waiting.held = 0;                       // a block that was decided has taken some along
  return false;
}

bool Considering::passes(const ordering::Replica& replica, const txpool::TxPool& pool, const EmptyBlocks& empty_blocks,
                         Waiting& waiting) {
  if (waiting.head.number <= replica.decided().number) return false;
  const auto ancestors = replica.undecided_ancestors(waiting.head.parent);
  if (std::ssize(ancestors) < waiting.head.number - replica.decided().number - 1)
    return false;  // one is not known here yet
  const auto is_held = [&](const Hash& ancestor) {
    const auto at = waiting_.find(ancestor);
    return at == waiting_.end() || replica.executed(ancestor) || holds_all(pool, at->second);
  };
  if (!std::ranges::all_of(ancestors, is_held) || !holds_all(pool, waiting)) return false;
  if (waiting.hashes.empty()) return empty_blocks.allows(replica, waiting.head);
  if (PLANTED(run_twice)) return true;
  if (!pool.may_run(waiting.head.number, waiting.hashes)) return false;
  std::size_t bytes = 0;
  for (const Hash& hash : waiting.hashes) {
    const TxSummary& tx = *pool.find(hash);
    bytes += tx.size + txpool::kBesideBytes;
    if (tx.gas_limit > replica.config().block_gas_limit || bytes > txpool::kAcceptedBytesMax) return false;
  }
  return std::ranges::all_of(ancestors,
                             [&](const Hash& one) { return clear_of_ancestor(replica, pool, waiting, one); });
}

// Nothing of `waiting`, by hash or native nonce, ran in `ancestor`. Once the ancestor is executed that is known exactly.
// Before, what it lists counts as run, and wait if a body of it is not held: its nonce is unknown.
bool Considering::clear_of_ancestor(const ordering::Replica& replica, const txpool::TxPool& pool,
                                    const Waiting& waiting, const Hash& ancestor) {
  boost::unordered_flat_set<Hash, std::hash<Hash>> used, not_run;
  used.reserve(replica.find(ancestor)->payload.size() / Hash::kSize);
  const auto* summary = replica.executed(ancestor);
  if (summary) {
    used.insert(summary->nonce_keys.begin(), summary->nonce_keys.end());
    not_run.insert(summary->not_run.begin(), summary->not_run.end());
  }
  for (const auto& hash : hashes_of(replica.find(ancestor)->payload)) {
    if (not_run.contains(hash)) continue;
    used.insert(hash);
    if (summary) continue;
    const auto* tx = pool.find(hash);
    if (!tx) {
      PROBE(ancestor_not_known);
      return false;
    }
    for (const Hash& key : txpool::nonce_keys_of(*tx)) used.insert(key);
  }
  return std::ranges::none_of(
      waiting.hashes, [&](const Hash& hash) { return used.contains(hash) || has_key_in(used, *pool.find(hash)); });
}

void drop_nonces_of_unheld_ancestors(const ordering::Replica& replica, const txpool::TxPool& pool,
                                     std::span<const Hash> ancestors, std::vector<Hash>& sealed) {
  const auto is_native = [&pool](const Hash& hash) { return pool.find(hash)->kind == TransactionKind::native; };
  if (ancestors.empty() || std::ranges::none_of(sealed, is_native)) return;
  for (const Hash& ancestor : ancestors) {
    if (pool.missing(hashes_of(replica.find(ancestor)->payload)).empty()) continue;
    const auto* summary = replica.executed(ancestor);
    boost::unordered_flat_set<Hash, std::hash<Hash>> used;
    if (summary) used.insert(summary->nonce_keys.begin(), summary->nonce_keys.end());
    std::erase_if(
        sealed, [&](const Hash& hash) { return is_native(hash) && (!summary || has_key_in(used, *pool.find(hash))); });
  }
}

}  // namespace hanse::group
