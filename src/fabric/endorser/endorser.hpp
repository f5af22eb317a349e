// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The endorser checks a proposal, simulates it on the latest state and signs the result. Use it only on the loop.
//
// A peer that is not current still endorses writes, because validation rejects them if their reads are outdated.
// Nothing checks the result of a query or a chaincode's error, so the peer returns not_current instead of those.
#pragma once
#include "base/requester.hpp"
#include "fabric/peer/peer.hpp"

namespace hanse::fabric {

inline constexpr const char* kEndorseAtHeight = "/hanse.Peer/Endorse";

// A gateway's request to another peer. That peer waits briefly until it reaches `height`, so that both peers simulate
// on the same state. If `gateway` is set, the peer answers ABORTED while the proposal conflicts with another there.
struct ProposalAtHeight {
  SignedProposal proposal;
  std::uint64_t height = 0;
  bool only_evaluates = false;
  std::string gateway;
  std::uint64_t ticket = 0;  // See Contender.
  static void fields(auto& self, auto&& field) {
    field(1, self.proposal), field(2, self.height);
    field(3, self.only_evaluates);
    field(4, self.gateway);
    field(5, self.ticket);
  }
};

using ProposalPtr = std::shared_ptr<const OpenedProposal>;  // The gateway and each invocation share ownership.

class Endorser {
 public:
  // Receives an error if the proposal is rejected before simulation, or if the peer is not current or cannot sign. Any
  // other failure is a response with status 500.
  using Endorsed = std::move_only_function<void(Result<ProposalResponse>)>;

  explicit Endorser(Peer& peer);

  net::GrpcMethods methods();
  std::size_t running_count() const { return running_count_; }
  // Waits briefly for `height`, then simulates and signs. May call `then` before it returns. The error is in_use if the
  // gate has discarded the simulation.
  void process(const ProposalPtr& proposal, std::uint64_t height, bool only_evaluates, Endorsed then,
               RequesterPtr requester = nullptr, EndorsementGate gate = {});
  // Runs a call from one chaincode to `target`, which is "name" or "name/channel".
  void invoke_for(const Invocation& caller, const std::string& target, ChaincodeInput input, Completed completed);

 private:
  void serve(const GrpcStreamPtr& stream, ProposalAtHeight request);
  Endorsed with_metrics(Endorsed then);
  void simulate(PeerChannel& channel, Invocation invocation, bool only_evaluates, Endorsed then);
  void run(Invocation invocation, Endorsed then);
  void invoke(Invocation invocation, Completed completed);
  void endorse(const Invocation& invocation, Completion completion, Endorsed then);
  void sign(ProposalResponse response, Endorsed then);

  Peer& peer_;
  Counter& received_;
  Counter& failures_;
  Histogram& duration_;
  std::size_t running_count_ = 0;
};

// Returns the bytes that an endorsement signs.
SignatureQueue::Message endorsed_message(std::string_view payload, std::string_view endorser);

}  // namespace hanse::fabric
