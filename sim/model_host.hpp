// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The simulated host of one GroupCore: does in virtual time what node/group_host does for real. It carries effects out
// in their order, holds sends back until the Persists ahead of them are durable, keeps bodies and overlays, executes,
// verifies, reads the ledger for peers and clients, and builds `Restored` from its disk after a crash. It decides
// nothing; what the core asks for against its contract is reported as a violation.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <variant>
#include <vector>

#include "node/runtime/node_clock.hpp"
#include "sim/host.hpp"

namespace hanse::sim {

class ModelHost final : public Host {
 public:
  ModelHost(World& world, NodeNumber node, std::size_t instance) : Host(world, node, instance) {}

  void boot() override;
  void crash() override;
  void begin_handover() override { step(group::BeginHandover{}); }
  void lose_disk(bool comes_back) override;
  Disk& stopped_disk();  // for people: of a node that does not run
  group::Restored restored() const;
  void happen(const Happening& what) override;
  void peer_changed(NodeNumber peer, bool connected) override;

  bool up() const override { return core_ != nullptr; }
  bool is_level(BlockNumber head) const override;
  group::GroupStatus status() const override { return core_->status(); }
  bool holds_commit() const;  // a Commit waits for its Persist

  std::shared_ptr<const Outcome> executed(const Hash& proposal) const override;  // overlay or ledger
  std::vector<Hash> held_bodies() const override;
  std::optional<Hash> header_of(const CertifiedBlock& block) const override;
  std::shared_ptr<const Outcome> read_state() const;  // what a client that reads now is answered from
  std::vector<CertifiedBlock> blocks(BlockNumber first, std::uint32_t count) const;
  std::optional<std::vector<ModelTransaction>> bodies_of(const Proposal& proposal) const;

 private:
  struct Held {
    std::uint64_t after;
    group::Effect effect;
  };

  void step(const group::Event& event);
  void carry_out(group::Effects effects);
  const ModelTransaction* body(const Hash& hash) const;
  TxSummary summary(const ModelTransaction& tx) const;

  void on(const TickDue&);
  void on(const SyncDone&);
  void on(const Arrived& arrived);
  void on(const OwnVote& own) { step(std::get<SignedVote>(own.wire->content).event); }
  void on(const Checked& checked) { step(group::Verified{checked.token, checked.good}); }
  void on(const ExecutionDone& done);
  void on(const Submitted& submitted);
  void on(const EnvelopeSubmitted&) { CHECK(false); }

  void receive(const SignedVote& vote);
  void receive(NodeNumber from, const PeerWire& wire);
  void receive_bodies(NodeNumber from, const PeerWire& wire, const group::Bodies& bodies);
  void receive_blocks(NodeNumber from, group::BlockReply reply);

  void effect(group::SendVote& effect);
  void effect(group::SendPeer& effect);
  void effect(group::Gossip& effect);
  void effect(group::ServeBlocks& effect);
  void effect(group::Persist& effect);
  void effect(group::Verify& effect);
  void effect(group::Execute& effect);
  void effect(group::Discard& effect);
  void effect(group::Append& effect);
  void effect(group::DropBodies& effect);
  void effect(group::Verdict& effect);
  void effect(group::Accepted& effect);
  void effect(group::Decided& effect);
  void effect(group::Halt& effect);
  void effect(group::Note& effect);

  void hold(group::Effect effect, std::uint64_t after);
  void release();
  void leave(const group::SendVote& send);
  void leave(const group::SendPeer& send);
  void start_sync();
  void on_durable(const std::vector<Disk::Write>& written);
  bool sync_fails();

  std::uint64_t syncs_ = 0;  // begun, in all lives
  TimeUs full_until_ = 0;

  // Lost by a crash:
  std::unique_ptr<group::GroupCore> core_;
  std::optional<node::NodeClock> clock_;
  Epoch epoch_ = 0;                                    // of the sealers that votes are sent to
  std::unordered_map<Hash, ModelTransaction> bodies_;  // looked up, or walked in the order of the hashes
  std::unordered_set<Hash> requested_;                 // bodies asked of others
  std::unordered_map<Hash, std::shared_ptr<const Outcome>> overlays_;
  struct Execution {
    std::uint64_t ticket;
    Proposal proposal;
    std::shared_ptr<const Outcome> parent;
    std::vector<ModelTransaction> bodies;
  };
  std::map<Hash, Execution> executing_;
  std::shared_ptr<const Outcome> executed_last_;
  std::uint64_t tickets_ = 0;
  std::deque<Held> held_;
  std::uint64_t gates_opened_ = 0;  // Persists and barriers
  std::uint64_t gates_closed_ = 0;  // durable ones
  std::uint64_t promise_gate_ = 0;  // the last promise's
  std::set<BlockNumber> barriers_;
};

// For what lives only in a group's world.
inline ModelHost& model_host(Host& host) { return dynamic_cast<ModelHost&>(host); }
inline const ModelHost& model_host(const Host& host) { return dynamic_cast<const ModelHost&>(host); }

}  // namespace hanse::sim
