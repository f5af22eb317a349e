// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A proposal is checked, run on the channel's latest state, and its results are signed.
#pragma once
#include "fabric/peer/peer.hpp"

namespace hanse::fabric {

inline constexpr const char* kEndorseAtHeight = "/hanse.Peer/Endorse";

// What a gateway sends another peer. That one waits a moment for the blocks which the gateway's peer has, or their
// results would differ.
struct ProposalAtHeight {
  SignedProposal proposal;
  std::uint64_t height = 0;
  static void fields(auto& self, auto&& field) { field(1, self.proposal), field(2, self.height); }
};

using ProposalPtr = std::shared_ptr<const OpenedProposal>;  // shared by the gateway and each invocation

class Endorser {
 public:
  // An error: the proposal is not admitted. What fails after that is a response with the status 500.
  using Endorsed = std::move_only_function<void(Result<ProposalResponse>)>;

  explicit Endorser(Peer& peer);

  net::GrpcMethods methods();
  std::size_t running_count() const { return running_count_; }
  void process(const ProposalPtr& proposal, std::uint64_t height, Endorsed then);
  void invoke_for(const Invocation& caller, const std::string& target, ChaincodeInput input, Completed completed);

 private:
  void serve(const GrpcStreamPtr& stream, SignedProposal proposal, std::uint64_t height);
  void run(Invocation invocation, Endorsed then);
  void invoke(Invocation invocation, Completed completed);
  void endorse(const Invocation& invocation, Completion completion, Endorsed then);

  Peer& peer_;
  Counter& received_;
  std::size_t running_count_ = 0;
};

}  // namespace hanse::fabric
