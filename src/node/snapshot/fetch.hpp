// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fetches one snapshot. It asks every peer for an offer, takes the newest that the genesis proves, and then divides the
// parts of the state, the code and the last blocks among all peers. Each answer is checked alone before any of it is
// stored. A peer that lies, refuses or is silent three times is asked no more, and its questions go to the others.
//
// It has no clock or socket: time and answers come in, questions go out. One thread.
#pragma once

#include <map>
#include <set>

#include "node/snapshot/messages.hpp"
#include "storage/ledger/snapshot_writer.hpp"

namespace hanse::node::snapshot {

struct FetchRoutes {
  std::function<void(const NodeId& to, const Question& question)> ask;
  std::function<Result<std::unique_ptr<kv::KvStore>>()> new_store;  // an empty one
  std::function<void(const std::string& text)> log_message;                // the operator
};

class Fetch {
 public:
  Fetch(Genesis genesis, std::size_t trie_bytes_max, FetchRoutes routes, std::uint64_t first_id = 1)
      : genesis_(std::move(genesis)), trie_bytes_max_(trie_bytes_max), routes_(std::move(routes)), next_id_(first_id) {}

  void on_peer(const NodeId& peer, bool is_connected);
  void on_answer(const NodeId& from, const Answer& answer);
  void advance(TimeMs now_ms);  // after each of the two, and now and then

  bool is_complete() const;
  const std::optional<Error>& failure() const { return failure_; }  // no peer is left, or the disk refuses
  BlockNumber number() const { return chosen_ ? chosen_->block.header.number : 0; }
  std::uint64_t row_count() const { return row_count_; }
  Result<std::unique_ptr<kv::KvStore>> finish(TimeMs begun_ms);  // once it is complete

 private:
  struct Peer {
    bool is_connected = false, is_asked_for_offer = false, is_dropped = false;
    int silences = 0;
  };
  struct Asked {
    NodeId peer;
    TimeMs since_ms = 0;
    Question question;
    std::vector<commitment::WantedPart> parts;  // of AskParts
  };
  struct Chosen {
    Offer offer;
    std::vector<proof::ProvenHeader> ends;  // of offer.epochs
    proof::ProvenHeader block;
    GroupConfig next_config;
  };

  bool is_usable(const Peer& peer) const { return peer.is_connected && !peer.is_dropped; }
  std::vector<NodeId> usable_peers() const;
  void ask_for_offers();
  Result<void> begin();
  bool ask_next(const NodeId& peer, std::size_t share);
  void ask(const NodeId& peer, decltype(Question::what) what, std::vector<commitment::WantedPart> parts = {});
  void ask_again(Asked asked);
  void drop(const NodeId& peer, const std::string& why);

  // An error is the peer's fault; the disk's goes into failure_.
  Result<void> handle_answer(const AskOffer& question, Asked& asked, const Answer& answer);
  Result<void> handle_answer(const AskParts& question, Asked& asked, const Answer& answer);
  Result<void> handle_answer(AskCodes& question, Asked& asked, const Answer& answer);
  Result<void> handle_answer(AskBlocks& question, Asked& asked, const Answer& answer);
  Result<void> handle_answer(AskRefused& question, Asked& asked, const Answer& answer);
  void store(const state::StateDiff& rows);

  const Genesis genesis_;
  const std::size_t trie_bytes_max_;
  const FetchRoutes routes_;
  std::uint64_t next_id_;
  TimeMs now_ms_ = 0;
  std::map<NodeId, Peer> peers_;
  std::map<std::uint64_t, Asked> asked_;
  std::optional<Error> failure_;
  std::string last_refusal_;
  NodeId answered_last_;

  std::optional<Chosen> chosen_;
  TimeMs first_offer_ms_ = 0;
  std::optional<ledger::SnapshotWriter> writer_;  // from the choice on

  // What has not been asked for yet.
  std::vector<commitment::WantedPart> parts_;  // the last first, so that few wait
  std::vector<Hash> codes_;
  std::optional<AskBlocks> blocks_;
  std::optional<AskRefused> refused_;

  Hash next_block_hash_;
  std::set<Hash> known_codes_;
  std::vector<Address> marked_;
  std::uint64_t row_count_ = 0, refused_count_ = 0;
};

}  // namespace hanse::node::snapshot
