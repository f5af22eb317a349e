// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Block sync, a core: learns from statuses who has more, fetches certified blocks in bounded ranges from several peers,
// hands them on in order. It believes nothing: whoever receives a block checks its certificate, and a peer whose block
// failed, whose claimed number was not delivered, or who went down again, is left out for a growing while; a block of
// its that was decided clears it. Ranges shrink for a peer that is late and grow back, and what comes late is taken all
// the same and makes the next requests more patient, so that a slow link gets through. A sealer that is only a little
// behind waits for votes first. An observer asks its nearest source (sources.hpp), and the others for what that one has
// not brought in time. Peers are members of the group, so their number is bounded.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "protocol/block.hpp"
#include "protocol/scheduling.hpp"
#include "scheduling/sync/sources.hpp"

namespace hanse::sync {

struct SyncLimits {
  std::uint32_t blocks_per_request_max = 16;
  std::uint32_t requests_in_flight_max = 4;     // one a peer
  std::uint32_t blocks_waiting_max = 128;       // how far above the last decided one blocks are fetched
  std::size_t bytes_waiting_max = 24u << 20;    // beyond, only the next block in order is fetched
  TimeMs patience_ms = 200;                     // a small gap without progress that votes had time to close
  TimeMs request_timeout_ms = 2'000, request_timeout_ms_max = 16'000;   // as answers take long
  TimeMs penalty_ms_min = 1'000, penalty_ms_max = 60'000;
  TimeMs overdue_ms = 1'000;  // known for that long, a block is asked for from anybody
};

struct FetchBlocks {                            // what the core asks its owner to send
  NodeId to;
  BlockNumber first = 0;
  std::uint32_t count = 0;
  bool operator==(const FetchBlocks&) const = default;
};

class Sync {
 public:
  Sync(SyncLimits limits, BlockNumber appended, Sources sources = {});

  void set_sources(Sources sources) { sources_ = std::move(sources); }
  void hurry(BlockNumber number) {
    overdue_ = std::max(overdue_, number);
  }  // up to this one: the nearest source may be late
  void on_status(const PeerHead& head, TimeMs now);
  void on_peer(const NodeId& peer, bool connected);
  // `bytes_kept`: what their transactions take of memory elsewhere.
  void on_blocks(const NodeId& peer, std::vector<CertifiedBlock> blocks, TimeMs now, std::size_t bytes_kept = 0);
  void on_decided(BlockNumber number);          // by votes or by a handed-on block: nothing at or below is needed
  void on_refused(BlockNumber number, TimeMs now);   // the handed-on block was wrong: its sender is penalised, and
                                                     // `number` and what followed it are handed on again
  // Requests to send now. `votes_come`: they may close a small gap, which waits for them.
  std::vector<FetchBlocks> fetch(TimeMs now, bool votes_come = true);
  // The next block in order (number = last decided or handed on + 1), once.
  std::optional<CertifiedBlock> take_next();
  bool has_blocks_waiting() const { return !waiting_.empty(); }
  void for_each_waiting(const auto& see) const { for (const auto& [number, one] : waiting_) see(one.block); }

  BlockNumber highest_known() const;            // the highest number that a peer in good standing claims
  bool behind() const;                          // by more than a request's worth
  bool catching_up() const { return catching_up_; }
  std::vector<PeerHead> peers() const;          // connected ones, as each said last

 private:
  struct Flight { NodeId peer; BlockNumber first = 0; std::uint32_t count = 0; TimeMs since = 0, deadline = 0; };
  struct PeerState {
    BlockNumber claimed = 0;                    // what it is asked for; 0 after it was wrong
    BlockNumber number = 0;                     // and what it said last
    Hash header;
    BlockNumber first_whole = 0;
    std::uint64_t supported_features = 0;
    bool connected = false;
    TimeMs excluded_until = 0;
    TimeMs penalty = 0;                         // the last one; the next is twice as long
    std::uint32_t range = 0;                    // blocks to ask for at once; 0: not asked yet
    std::uint64_t asked_count = 0;              // spreads requests over peers
    std::optional<Flight> late;                 // the last request that it did not answer in time
  };
  struct Waiting { CertifiedBlock block; NodeId from; std::size_t bytes = 0; };
  struct Gap { BlockNumber first = 0; std::uint32_t count = 0; };

  bool in_good_standing(const PeerState& peer) const { return peer.connected && peer.excluded_until <= now_; }
  static bool answers(const std::vector<CertifiedBlock>& blocks, const Flight& asked);
  void note_answer(const Flight& asked);
  bool keep(const NodeId& peer, std::vector<CertifiedBlock> blocks, std::size_t bytes_kept, std::size_t bytes_waiting_max);
  void take_late(const NodeId& peer, std::vector<CertifiedBlock> blocks, std::size_t bytes_kept);
  bool is_in_flight(BlockNumber number) const;
  bool patience_is_over(TimeMs now, bool votes_come);
  Gap next_gap(BlockNumber from) const;         // numbers that neither wait nor are in flight; count 0: none
  void note_overdue(TimeMs now);
  std::uint32_t rank_of(const NodeId& peer) const;
  std::uint32_t nearest_rank() const;
  std::map<NodeId, PeerState>::iterator peer_for(BlockNumber number);
  void penalise(const NodeId& peer, TimeMs now);
  void drop_waiting_of(const NodeId& peer);
  std::map<BlockNumber, Waiting>::iterator drop_waiting(std::map<BlockNumber, Waiting>::iterator block);

  SyncLimits limits_;
  BlockNumber decided_;
  BlockNumber handed_on_;
  TimeMs now_ = 0;
  TimeMs timeout_;                              // of the next request
  bool catching_up_ = false;                    // until votes decide a block here
  BlockNumber decided_seen_ = -1;               // by the last fetch, to tell progress
  TimeMs stuck_since_ = 0;
  std::size_t bytes_waiting_ = 0;
  Sources sources_;
  BlockNumber overdue_ = 0;  // blocks up to this one are
  BlockNumber known_ = 0;    // the highest known at
  TimeMs known_at_ = 0;
  std::map<NodeId, PeerState> peers_;
  std::vector<Flight> flights_;
  std::map<BlockNumber, Waiting> waiting_;
  std::map<BlockNumber, NodeId> handed_from_;   // of blocks handed on and not yet decided
};

}  // namespace hanse::sync
