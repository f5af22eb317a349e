// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The admission strand of a group: turns encoded transactions into checked bodies. It takes what waits as one batch,
// decodes it on the arena, in pieces whose signers are recovered together, puts the bodies into the store and tells the
// core their summaries. Blocks from other nodes pass here too, so that their bodies are in the store before the core
// sees them.
#pragma once

#include <atomic>
#include <deque>
#include <functional>
#include <optional>
#include <variant>

#include "base/log.hpp"
#include "node/group/admission/hint_bans.hpp"
#include "node/group/admission/likely_sender.hpp"
#include "node/group/admission/recent_hints.hpp"
#include "node/group/admission/saturation.hpp"
#include "node/group/body_store.hpp"
#include "node/group/health/group_metrics.hpp"
#include "node/runtime/strand_queue.hpp"
#include "scheduling/group/events.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

class Executors;

struct AdmitFromClient {
  EncodedTransaction transaction;
  TimeMs until_ms = 0;                       // by the steady clock: waits so long for room in the pool, then node_is_busy()
  std::move_only_function<void(Result<Body>)> decoded;   // before the core is told; an error ends it
};
struct AdmitFromPeer {
  NodeId from;
  group::Bodies bodies;
  std::vector<TransactionHint> hints = {};  // Each index is that of a transaction in `bodies`.
};
struct AdmitBlocks {
  NodeId from;
  group::BlockReply reply;
  std::vector<TransactionHint> hints = {};  // Each index is that of a transaction among those of all blocks.
};
struct AfterAdmission {                      // called when all that peers brought before is admitted
  std::move_only_function<void()> then;
};
using AdmissionJob = std::variant<AdmitFromClient, AdmitFromPeer, AdmitBlocks, AfterAdmission>;

// How long a client waits for room in a full pool, and is told to wait before the next try: a block or a few.
inline constexpr TimeMs kRoomPatienceMs = 500;
Error node_is_busy();                        // pool_full

struct AdmissionRoutes {                                   // on the admission strand
  std::function<bool()> core_is_behind;                    // nothing is taken meanwhile
  std::function<bool()> pool_is_full;                      // nothing of clients is even looked at meanwhile
  std::function<void(group::Event)> to_core;               // in the order of arrival
  // Can reject a valid transaction from a client, but never one from a peer (change_risks.hpp).
  std::function<Result<void>(const Transaction&)> check_risks = {};
};

class Admission {
 public:
  Admission(Suite suite, const ledger::Ledger& ledger, BodyStore& bodies, RecentHints& hints, Runtime& runtime,
            GroupMetrics& metrics, AdmissionRoutes routes, Log log, Executors* executors = nullptr);
  ~Admission();

  void stop();                             // what waits and has room is still admitted; nothing more is taken
  // Takes it, unless too many jobs or bytes wait already.
  [[nodiscard]] bool push(AdmissionJob&& job);

 private:
  struct Item {
    EncodedTransaction* encoded = nullptr;   // its bytes are taken when it decodes
    bool in_block = false;               // of a certified block: the checks of admission were others' business
    Result<Body> body;
    TxSummary summary;
    std::optional<Address> signer;  // as executors found it
    HintSlot hint;
    Hash listed_identity;  // with in_block: the entry at its position in the block's proposal
    bool from_client = false;
  };
  std::chrono::milliseconds turn();
  void refuse_clients(TimeMs now_ms, const Error& error);   // who wait for room no longer than until then
  void take(std::vector<AdmissionJob>& jobs);
  void offer_hints(const NodeId& peer, std::span<const TransactionHint> hints, std::span<Item> items,
                   TimeMs now_ms) const;
  void record_hint_outcomes(const NodeId& peer, std::span<const Item> items);
  static std::size_t count_hinted_prefix(std::span<const Item> items);
  void admit(std::span<Item> items, const ledger::LedgerView& view) const;
  void admit_with_executors(std::span<Item> items, const ledger::LedgerView& view) const;
  void decode(std::span<Item> items, const GroupConfig& config) const;
  void check(std::span<Item> items, const ledger::LedgerView& view) const;
  void let_go_of_stored(const ledger::LedgerView& before);
  void finish(AdmitFromClient& job, std::span<Item> items);
  void finish(AdmitFromPeer& job, std::span<Item> items);
  void finish(AdmitBlocks& job, std::span<Item> items);
  static void finish(AfterAdmission& job, std::span<Item>) { job.then(); }

  const Suite suite_;
  const ledger::Ledger& ledger_;
  BodyStore& bodies_;
  RecentHints& hints_;
  Runtime& runtime_;
  GroupMetrics& metrics_;
  AdmissionRoutes routes_;
  Log log_;
  Executors* const executors_;  // outlive this; null: the process has none
  LikelySender likely_sender_;
  HintBans hint_bans_;
  Saturation saturation_;
  std::vector<TxSummary> from_clients_;  // of the batch, not yet told to the core
  std::deque<AdmissionJob> from_clients_waiting_, from_peers_waiting_;
  std::atomic<std::size_t> client_jobs_{0}, peer_jobs_{0}, bytes_{0};    // that wait
  StrandQueue<AdmissionJob> jobs_;
};

}  // namespace hanse::node
