// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A consenter that misbehaves: a real one whose messages pass through here on their way out. It has the traits of
// sim/plan.hpp, but signs with P-256 and seals its Commits. It has its own key and nobody else's.
#pragma once

#include "sim/channel/organisations.hpp"
#include "sim/plan.hpp"
#include "sim/probes.hpp"

namespace hanse::channel {

class Byzantine {
 public:
  using Transmit = std::function<void(NodeNumber to, const Bytes& bytes)>;
  // The plan, the name and the probes outlive it.
  Byzantine(const sim::Plan& plan, NodeNumber node, const ordering::GroupName& name, sim::Probes& probes,
            std::uint64_t seed, Transmit transmit)
      : plan_(plan), node_(node), name_(name), probes_(probes), prng_(seed), transmit_(std::move(transmit)) {}

  void send(NodeNumber to, fabric::ConsenterMessage message);
  void on_receive(NodeNumber from, BytesView bytes);
  void on_tick(const group::GroupStatus& status);
  void holds(BytesView envelope);

 private:
  bool has(sim::Trait trait) const { return plan_.nodes[node_].has(trait); }
  void send_vote(NodeNumber to, fabric::SignedVote vote);
  void send_peer(NodeNumber to, group::PeerMessage message);
  void equivocate(NodeNumber to, ordering::Message& message);
  const Proposal& alternative(const Proposal& proposal);
  void forge(pbft::NewView& new_view);
  void spoil(CertifiedBlock& block);
  void note_seal(const fabric::SignedVote& vote);
  void note_mutation(const std::string& path, bool is_signed_again);
  Bytes sign(const ordering::Message& message) const;
  void say_to_all(const ordering::Message& message);
  Hash hash_of(const Proposal& proposal) const;

  const sim::Plan& plan_;
  const NodeNumber node_;
  const ordering::GroupName& name_;
  sim::Probes& probes_;
  Prng prng_;
  const Transmit transmit_;
  std::vector<Hash> envelopes_;              // that it has seen, in order
  std::map<Hash, Proposal> alternatives_;    // of the proposal with this hash
  std::map<Hash, fabric::BlockSeal> seals_;  // by their hash
  std::set<Hash> echoed_;
};

}  // namespace hanse::channel
