// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The `gateway.Gateway` service, which Fabric's SDKs call. It collects endorsements, submits transactions to an
// orderer, and reports commits and chaincode events. Use it only on the loop.
#pragma once
#include "fabric/endorser/endorser.hpp"

namespace hanse::fabric {

class Gateway {
 public:
  using Broadcast = std::function<void(Envelope, std::move_only_function<void(BroadcastResponse)>)>;

  // `to_own_orderer` is used for channels that the orderer of this node orders.
  Gateway(Peer& peer, Endorser& endorser, Broadcast to_own_orderer)
      : peer_(peer), endorser_(endorser), to_own_orderer_(std::move(to_own_orderer)) {}

  net::GrpcMethods methods();

 private:
  struct Submission;

  // Defined in endorsing.cpp.
  void endorse(const GrpcStreamPtr& stream, ProposalRequest request, bool only_evaluates);

  // Defined in gateway.cpp.
  void submit(const GrpcStreamPtr& stream, SubmitRequest request);
  void submit_to_next(const std::shared_ptr<Submission>& submission);
  void fail_submission(const Submission& submission, GrpcStatus status);
  void commit_status(const GrpcStreamPtr& stream, const SignedRequest& request);
  void chaincode_events(const GrpcStreamPtr& stream, const SignedRequest& request);
  void authorise(const GrpcStreamPtr& stream, const SignedRequest& request, const std::string& channel_id,
                 const std::string& identity, const char* resource, std::move_only_function<void(PeerChannel&)> then);

  Peer& peer_;
  Endorser& endorser_;
  const Broadcast to_own_orderer_;
  std::size_t rotation_ = 0;  // Spreads requests over peers and orderers.
  std::uint64_t last_ticket_ = 0;
};

}  // namespace hanse::fabric
