// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The host of a channel's ConflictQueue. It resumes the calls that wait, and counts the conflicts of each key. Use it
// only on the loop.
#pragma once
#include "fabric/peer/peer_context.hpp"
#include "fabric/planner/conflict_queue.hpp"

namespace hanse::fabric {

struct ContendedKey {
  std::string description;
  std::uint64_t wait_count = 0;     // Proposals that this peer has held back.
  std::uint64_t invalid_count = 0;  // Transactions with a read conflict, from any gateway.
};

// Returns the contender for a proposal. Clients are told apart by their certificates.
Contender contender_of(const OpenedProposal& proposal, std::uint64_t ticket, std::string gateway = "");

class Contention {
 public:
  // An outdated proposal is admitted, but a block has changed what it has read, so it should be simulated again.
  enum class Verdict : std::uint8_t { admitted, outdated, blocked };

  // Both references must outlive this object. The caller keeps `state` up to date.
  Contention(const PeerContext& context, const ChannelState& state) : context_(context), state_(state) {}

  // `results` is the encoded read-write set of a simulation at `height` or later.
  Verdict admit(const Contender& contender, std::string_view results, std::uint64_t height);
  bool confirm(const std::string& tx_id);  // Returns false if the proposal is blocked again.
  // Calls `then` later, when a blocked proposal has its turn, is cancelled, or has waited until `until_ms`.
  void wait(const std::string& tx_id, TimeMs until_ms, std::move_only_function<void()> then);
  void cancel(const std::string& tx_id);
  void on_submitted(const std::string& tx_id);
  void on_finished(const std::string& tx_id);
  void on_committed(const TxOutcome& tx);
  void tick();  // Must be called four times per second.

  // Returns up to ten keys, those with the most conflicts first. All counts halve every minute.
  std::vector<ContendedKey> top_keys() const;

 private:
  struct Waiter {
    TimeMs until_ms = 0;
    std::move_only_function<void()> then;
  };

  void deliver_turns();
  void poll_while_waiting();
  void count_wait(const std::string& row);
  ContendedKey& counts_of(const std::string& description);
  void halve_counts();
  void publish_metrics();
  TimeMs now_ms() const { return context_.runtime.steady_ms(); }

  const PeerContext& context_;
  const ChannelState& state_;
  ConflictQueue queue_;
  std::unordered_multimap<std::string, Waiter> waiters_;  // By transaction ID.
  std::map<std::string, ContendedKey> keys_;
  std::vector<ContendedKey> published_;
  std::size_t tick_count_ = 0;
  bool is_polling_ = false;
};

}  // namespace hanse::fabric
