// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/admission.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <numeric>
#include <span>

#include "base/hex.hpp"
#include "computing/executor/begin_block.hpp"
#include "node/executors/remote_signers.hpp"
#include "node/group/admission/summarize.hpp"
#include "protocol/ports/accepted_risks.hpp"
#include "protocol/transactions/identity.hpp"
#include "protocol/transactions/replay_protection.hpp"
#include "storage/commitment/nodes_on_ways.hpp"
#include "storage/state/payment_records.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kPeerJobsMax = 20'000;
constexpr std::size_t kClientJobsMax = 4'000;     // beyond, a client waits longer than it would for another try
constexpr std::size_t kBytesMax = 128u << 20;     // of what waits
// Transactions that are taken together for each thread, if that many wait: the first must not wait long for the last.
// Those of peers mostly have hints, and cost less in larger batches. Clients always get their share, because they would
// otherwise wait half a minute under overload.
constexpr std::size_t kFromPeersPerThread = 384, kFromClientsPerThread = 128;
constexpr std::size_t kLanes = 8, kTogetherMax = 64;  // signers that are checked at once share their inversions
// Hinted signatures cost less in larger batches, so they are spread over threads only in pieces of these sizes.
constexpr std::size_t kHintedPieceMin = 96, kHintedPieceMax = 512;
constexpr auto kTryAgain = std::chrono::milliseconds(1);
constexpr auto kLookForRoom = std::chrono::milliseconds(10);

// Each list of transactions that a job brings.
template <class Visit>
void for_each_list(auto& job, Visit visit) {
  if (auto* client = std::get_if<AdmitFromClient>(&job)) visit(std::span(&client->transaction, 1));
  else if (auto* peer = std::get_if<AdmitFromPeer>(&job)) visit(std::span(peer->bodies.transactions));
  else if (auto* blocks = std::get_if<AdmitBlocks>(&job))
    for (auto& block : blocks->reply.blocks) visit(std::span(block.transactions));
}
std::size_t count_in(const AdmissionJob& job) {
  std::size_t count = 0;
  for_each_list(job, [&](auto list) { count += list.size(); });
  return count;
}

std::size_t bytes_in(std::span<const EncodedTransaction> transactions) {
  std::size_t bytes = 0;
  for (const EncodedTransaction& tx : transactions) bytes += sizeof(tx) + tx.bytes.size();
  return bytes;
}
std::size_t bytes_in(const AdmissionJob& job) {
  std::size_t bytes = 0;
  for_each_list(job, [&](auto list) { bytes += bytes_in(list); });
  if (const auto* peer = std::get_if<AdmitFromPeer>(&job)) {
    bytes += peer->hints.size() * sizeof(TransactionHint);
    for (const TxHistory& history : peer->bodies.histories)
      bytes += sizeof(history) + history.replaced.size() * Hash::kSize;
  }
  if (const auto* blocks = std::get_if<AdmitBlocks>(&job)) {
    bytes += blocks->hints.size() * sizeof(TransactionHint);
    for (const CertifiedBlock& block : blocks->reply.blocks) bytes += block.proposal.payload.size();
  }
  return bytes;
}

bool has_several_members(const GroupConfig& config) {
  return config.sealers.size() + config.candidates.size() + config.observers.size() > 1;
}

// Returns zero if the payload is too short.
Hash identity_at(const Proposal& proposal, std::size_t index) {
  const BytesView payload = proposal.payload;
  return index < payload.size() / Hash::kSize ? Hash::of(payload.subspan(index * Hash::kSize)) : Hash();
}

// Prefetches the keys that fetched blocks are likely to read into the store's cache. With a remote store, each small
// block would otherwise need several round trips, and a node that is behind would hardly catch up. No result depends on
// the prefetch, and a read error shows when the blocks are executed.
void read_ahead(std::span<const CertifiedBlock> blocks, std::span<const Body> bodies, const ledger::Ledger& ledger) {
  constexpr std::size_t kRowsMax = 4'096;  // larger blocks batch enough reads by themselves
  if (blocks.size() + 2 * bodies.size() > kRowsMax) return;
  std::vector<Bytes> rows;
  rows.reserve(blocks.size() + 2 * bodies.size());
  for (const CertifiedBlock& block : blocks)
    rows.push_back(executor::row_read_at_beginning(block.proposal.head.number));
  for (const Body& tx : bodies) {
    rows.push_back(to_bytes(state::account_key(tx->sender)));
    if (const std::optional<Address>& to = tx->to) rows.push_back(to_bytes(state::account_key(*to)));
  }
  std::ranges::sort(rows, {}, as_text);
  rows.erase(std::ranges::unique(rows).begin(), rows.end());
  const auto view = ledger.view();
  std::ignore = view->get_all(rows);
  if (const auto tries = view->tries())
    commitment::nodes_on_ways(*tries, std::vector<BytesView>(rows.begin(), rows.end()),
                              std::bind_front(&kv::Snapshot::get_all, &view->snapshot()));
}

}  // namespace

Error node_is_busy() {
  return {Code::pool_full, fmt::format("this node is busy: try again in {} ms", kRoomPatienceMs)};
}

Admission::Admission(Suite suite, const ledger::Ledger& ledger, BodyStore& bodies, RecentHints& hints, Runtime& runtime,
                     GroupMetrics& metrics, AdmissionRoutes routes, Log log, Executors* executors)
    : suite_(suite),
      ledger_(ledger),
      bodies_(bodies),
      hints_(hints),
      runtime_(runtime),
      metrics_(metrics),
      routes_(std::move(routes)),
      log_(std::move(log)),
      executors_(executors),
      jobs_(kPeerJobsMax + kClientJobsMax) {
  jobs_.start(runtime, StrandKind::admission, [this] { return turn(); });
}

Admission::~Admission() {
  stop();
  refuse_clients(std::numeric_limits<TimeMs>::max(), {Code::unreachable, "the node is stopping"});
}
void Admission::stop() { jobs_.stop(); }

bool Admission::push(AdmissionJob&& job) {
  const bool from_client = std::holds_alternative<AdmitFromClient>(job);
  std::atomic<std::size_t>& count = from_client ? client_jobs_ : peer_jobs_;
  const std::size_t bytes = bytes_in(job);
  if (count >= (from_client ? kClientJobsMax : kPeerJobsMax) || bytes_ + bytes > kBytesMax) return false;
  ++count, bytes_ += bytes;                         // before the consumer can take it away again
  if (jobs_.push(std::move(job))) return true;
  --count, bytes_ -= bytes;
  return false;
}

std::chrono::milliseconds Admission::turn() {
  std::vector<AdmissionJob> jobs;
  jobs_.take_all(jobs);
  for (AdmissionJob& job : jobs)
    (std::holds_alternative<AdmitFromClient>(job) ? from_clients_waiting_ : from_peers_waiting_).push_back(std::move(job));
  metrics_.admission_size.set(static_cast<double>(from_clients_waiting_.size() + from_peers_waiting_.size()));
  if (routes_.core_is_behind()) return kTryAgain;
  const bool has_room = !routes_.pool_is_full();
  if (!has_room) refuse_clients(runtime_.steady_ms(), node_is_busy());
  if (from_clients_waiting_.empty() && from_peers_waiting_.empty()) return kUntilWoken;
  jobs.clear();
  std::size_t count = 0;
  const auto take_from = [&](std::deque<AdmissionJob>& waiting, std::size_t count_max) {
    for (; !waiting.empty() && count < count_max; waiting.pop_front()) {
      count += count_in(waiting.front());
      bytes_ -= bytes_in(waiting.front());
      jobs.push_back(std::move(waiting.front()));
    }
  };
  const std::size_t threads = runtime_.worker_limits().threads + executors::RemoteSigners::threads(executors_);
  const std::size_t shares = std::clamp<std::size_t>(threads, 2, 16);
  take_from(from_peers_waiting_, shares * kFromPeersPerThread);
  peer_jobs_ -= jobs.size();
  const std::size_t peer_count = jobs.size();
  if (has_room) take_from(from_clients_waiting_, count + shares * kFromClientsPerThread);
  client_jobs_ -= jobs.size() - peer_count;
  if (jobs.empty()) return kLookForRoom;
  take(jobs);
  return kAtOnce;
}

// All have the same patience, so the first to come are the first to lose it.
void Admission::refuse_clients(TimeMs now_ms, const Error& error) {
  for (; !from_clients_waiting_.empty(); from_clients_waiting_.pop_front()) {
    auto& job = std::get<AdmitFromClient>(from_clients_waiting_.front());
    if (job.until_ms > now_ms) return;
    metrics_.refused_transactions.add();
    bytes_ -= bytes_in(from_clients_waiting_.front());
    --client_jobs_;
    job.decoded(std::unexpected(error));
  }
}

void Admission::take(std::vector<AdmissionJob>& jobs) {
  const TimeMs begin_ms = runtime_.steady_ms();
  std::vector<Item> items;
  items.reserve(std::transform_reduce(jobs.begin(), jobs.end(), std::size_t{0}, std::plus(), count_in));
  std::vector<std::size_t> ends;                    // of each job's items
  for (AdmissionJob& job : jobs) {
    if (auto* client = std::get_if<AdmitFromClient>(&job)) client->transaction.named_sender = likely_sender_.guess();
    if (auto* blocks = std::get_if<AdmitBlocks>(&job)) {
      for (CertifiedBlock& block : blocks->reply.blocks)
        for (std::size_t i = 0; EncodedTransaction & tx : block.transactions)
          items.push_back({.encoded = &tx, .in_block = true, .listed_identity = identity_at(block.proposal, i++)});
      offer_hints(blocks->from, blocks->hints, std::span(items).last(count_in(job)), begin_ms);
    } else {
      for_each_list(job, [&](auto list) {
        for (EncodedTransaction& tx : list)
          items.push_back({.encoded = &tx, .from_client = std::holds_alternative<AdmitFromClient>(job)});
      });
    }
    if (const auto* peer = std::get_if<AdmitFromPeer>(&job))
      offer_hints(peer->from, peer->hints, std::span(items).last(count_in(job)), begin_ms);
    ends.push_back(items.size());
  }
  const auto view = ledger_.view();
  // While this node sees only a few transactions at a time, so do its peers, and they could not use hints.
  if (items.size() >= kHintedBatchMin && has_several_members(view->config()))
    for (Item& item : items) item.hint.is_wanted = true;
  if (executors::RemoteSigners::pay_off(executors_, items.size(), saturation_.is_saturated()))
    admit_with_executors(items, *view);
  else admit(items, *view);
  saturation_.note_batch(items.size(), begin_ms, runtime_.steady_ms());
  for (const Item& item : items)
    if (item.body && item.hint.found) hints_.add((*item.body)->encoded, *item.hint.found);
  std::size_t first = 0;
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const std::span<Item> own(items.data() + first, ends[i] - first);
    std::visit([&](auto& job) { finish(job, own); }, jobs[i]);
    first = ends[i];
  }
  if (!std::ranges::all_of(items, &Item::in_block)) let_go_of_stored(*view);
  if (!from_clients_.empty())
    routes_.to_core(
        group::TransactionsAdmitted{std::exchange(from_clients_, {}), {}, false, saturation_.is_saturated()});
}

void Admission::offer_hints(const NodeId& peer, std::span<const TransactionHint> hints, std::span<Item> items,
                            TimeMs now_ms) const {
  if (hint_bans_.contains(peer, now_ms)) {
    metrics_.hints_ignored.add(hints.size());
    return;
  }
  for (const TransactionHint& one : hints) items[one.index].hint.offered = &one.hint;
}

void Admission::record_hint_outcomes(const NodeId& peer, std::span<const Item> items) {
  const auto count = [&](HintOutcome outcome) {
    return static_cast<std::uint64_t>(
        std::ranges::count(items, outcome, [](const Item& item) { return item.hint.outcome; }));
  };
  metrics_.hints_accepted.add(count(HintOutcome::accepted));
  const std::uint64_t wrong = count(HintOutcome::wrong);
  if (wrong == 0) return;
  metrics_.hints_wrong.add(wrong);
  const TimeMs now_ms = runtime_.steady_ms();
  if (hint_bans_.contains(peer, now_ms)) return;
  hint_bans_.add(peer, now_ms);
  log_.warn("peer {} sent an invalid signature hint, so it is faulty or Byzantine; ignoring its hints for {} minutes",
            to_hex(peer).substr(0, 16), HintBans::kDurationMs / 60'000);
}

// Returns the length of the longest prefix that ends with a hinted item and consists mostly of hinted items.
std::size_t Admission::count_hinted_prefix(std::span<const Item> items) {
  std::size_t length = 0;
  std::size_t hinted = 0;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (!items[i].hint.offered) continue;
    ++hinted;
    if (hinted >= kHintedBatchMin && 2 * hinted > i) length = i + 1;
  }
  return length;
}

// Peers' transactions come first, so the hinted messages that were waiting together share batches.
void Admission::admit(std::span<Item> items, const ledger::LedgerView& view) const {
  const auto admit_in_pieces = [&](std::span<Item> part, std::size_t step, std::size_t piece_max) {
    runtime_.for_each_piece(part.size(), step, piece_max, [&](std::size_t from, std::size_t end) {
      const std::span<Item> piece = part.subspan(from, end - from);
      decode(piece, view.config());
      check(piece, view);
    });
  };
  const std::size_t hinted = count_hinted_prefix(items);
  const std::size_t threads = std::min<std::size_t>(hinted / kHintedPieceMin, runtime_.worker_limits().threads);
  const std::size_t pieces = std::max(threads, hinted / kHintedPieceMax + 1);
  const std::size_t piece_size = (hinted + pieces - 1) / pieces;
  admit_in_pieces(items.first(hinted), piece_size, piece_size);
  admit_in_pieces(items.subspan(hinted), kLanes, kTogetherMax);
}

// The node admits its own share while the executors work on theirs.
void Admission::admit_with_executors(std::span<Item> items, const ledger::LedgerView& view) const {
  std::vector<const EncodedTransaction*> encoded;
  encoded.reserve(items.size());
  for (const Item& item : items) encoded.push_back(item.encoded);
  executors::RemoteSigners remote(*executors_, suite_, encoded, runtime_.worker_limits().threads);
  admit(items.subspan(remote.count()), view);
  const auto signers = remote.wait();
  for (std::size_t i = 0; i < signers.size(); ++i) items[i].signer = signers[i];
  admit(items.first(signers.size()), view);
}

// Who stores a block lets go of its bodies, once: what came a moment later, and was not yet known to have run, would stay.
void Admission::let_go_of_stored(const ledger::LedgerView& before) {
  const auto now = ledger_.view();
  for (BlockNumber number = before.head().number + 1; number <= now->head().number; ++number)
    if (const auto ran = now->run_identities(number)) bodies_.stored(bodies_.find_all(*ran));
}

void Admission::decode(std::span<Item> items, const GroupConfig& config) const {
  // A fetched block may belong to a later epoch than `config`.
  const auto set_body = [&](Item& item, Transaction tx) {
    if (item.in_block) match_identity(suite_, tx, item.listed_identity);
    else assign_identity(config, tx);
    item.body = std::make_shared<const Transaction>(std::move(tx));
  };
  std::vector<Item*> waiting;                       // in the order of `parsed`
  std::vector<UnverifiedTransaction> parsed;
  waiting.reserve(items.size()), parsed.reserve(items.size());
  for (Item& item : items) {
    if (auto one = parse_transaction(suite_, std::move(*item.encoded))) {
      waiting.push_back(&item);
      parsed.push_back(std::move(*one));
    } else {
      item.body = pass(one);
    }
  }
  put_hashes(suite_, parsed);
  // A web3 transaction that is held already is not checked again: its bytes are its identity.
  std::vector<Hash> identities;
  identities.reserve(parsed.size());
  for (const UnverifiedTransaction& one : parsed)
    if (one.tx.kind == TransactionKind::web3) identities.push_back(one.tx.identity);
  std::vector<Body> held = bodies_.find_all(identities);
  std::size_t count = 0;
  for (std::size_t i = 0, next_held = 0; i < parsed.size(); ++i) {
    const bool is_web3 = parsed[i].tx.kind == TransactionKind::web3;
    if (is_web3 && next_held < held.size() && held[next_held]->identity == parsed[i].tx.identity) {
      waiting[i]->body = std::move(held[next_held++]);
      continue;
    }
    if (const auto& signer = waiting[i]->signer) {
      put_sender(suite_, parsed[i].tx, *signer);
      set_body(*waiting[i], std::move(parsed[i].tx));
      continue;
    }
    if (count < i) waiting[count] = waiting[i], parsed[count] = std::move(parsed[i]);
    ++count;
  }
  std::vector<HintSlot> hints(count);
  for (std::size_t i = 0; i < count; ++i) hints[i] = waiting[i]->hint;
  auto transactions = with_signers(suite_, std::span(parsed).first(count), hints);
  for (std::size_t i = 0; i < count; ++i) {
    waiting[i]->hint = hints[i];
    if (transactions[i]) set_body(*waiting[i], std::move(*transactions[i]));
    else waiting[i]->body = pass(transactions[i]);
  }
}

void Admission::check(std::span<Item> items, const ledger::LedgerView& view) const {
  std::vector<Item*> good;
  std::vector<const Transaction*> transactions;
  good.reserve(items.size()), transactions.reserve(items.size());
  for (Item& item : items) {
    if (!item.body || item.in_block) continue;
    const Transaction& tx = **item.body;
    auto checked = check_transaction(view.config(), tx);
    if (checked && item.from_client) checked = check_client_transaction(view.config(), tx);
    if (checked && item.from_client)
      checked = state::check_payment_tag(view, view.config().features, tx.sender, payment_tag_of(tx), tx.hash);
    if (!checked) {
      item.body = pass(checked);
      continue;
    }
    good.push_back(&item);
    transactions.push_back(item.body->get());
  }
  auto summaries = summarize(transactions, view, runtime_.wall_ms());
  for (std::size_t i = 0; i < good.size(); ++i) {
    if (summaries) good[i]->summary = std::move((*summaries)[i]);
    else good[i]->body = pass(summaries);
  }
}

void Admission::finish(AdmitFromClient& job, std::span<Item> items) {
  Item& item = items.front();
  // A transaction that this node has already may be in its pool, so its sender must not hear that it was rejected.
  if (item.body && routes_.check_risks && can_change_group(**item.body) && !bodies_.find((*item.body)->identity))
    if (const auto safe = routes_.check_risks(**item.body); !safe) item.body = pass(safe);
  if (!item.body) metrics_.refused_transactions.add();
  else bodies_.add({&*item.body, 1});
  const bool good = item.body.has_value();
  job.decoded(std::move(item.body));                // the waiter stands before the core answers
  if (!good) return;
  likely_sender_.note(item.summary.sender);
  from_clients_.push_back(std::move(item.summary));
}

void Admission::finish(AdmitFromPeer& job, std::span<Item> items) {
  record_hint_outcomes(job.from, items);
  std::vector<Body> bodies;
  std::vector<TxSummary> summaries;
  bodies.reserve(items.size()), summaries.reserve(items.size());
  for (Item& item : items) {
    if (!item.body) {
      metrics_.refused_transactions.add();
      log_.debug("rejected a transaction from a peer: {}", item.body.error().text);
      continue;
    }
    bodies.push_back(std::move(*item.body));
    summaries.push_back(std::move(item.summary));
  }
  bodies_.add(bodies);
  if (!summaries.empty())
    routes_.to_core(group::TransactionsAdmitted{std::move(summaries), job.from, job.bodies.asked,
                                                saturation_.is_saturated(), job.bodies.submitted_ms,
                                                std::move(job.bodies.histories)});
}

void Admission::finish(AdmitBlocks& job, std::span<Item> items) {
  record_hint_outcomes(job.from, items);
  std::vector<Body> bodies;
  for (Item& item : items)
    if (item.body) bodies.push_back(std::move(*item.body));
  read_ahead(job.reply.blocks, bodies, ledger_);
  job.reply.bytes_kept = bodies_.add_spare(bodies);
  for (CertifiedBlock& block : job.reply.blocks) block.transactions.clear();   // from here on they are in the store
  routes_.to_core(group::PeerReceived{job.from, std::move(job.reply)});
}

}  // namespace hanse::node
