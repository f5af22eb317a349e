// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The decisions of one Endorse or Evaluate call, as a deterministic state machine.
//
// One peer runs the proposal first, preferably the local one. The keys that the transaction touches there determine the
// policies, and so the other endorsers. A peer that fails is replaced by any peer that can satisfy the same policies.
// Each peer receives the proposal at most once.
#pragma once

#include <set>
#include <variant>

#include "fabric/policy/policy.hpp"
#include "fabric/wire/services.hpp"
#include "net/grpc/grpc_code.hpp"

namespace hanse::fabric {

// What a transaction requires of its endorsers. A null policy is malformed, and no peer satisfies it.
struct Requirement {
  std::vector<PolicyPtr> policies;     // The endorsers together must satisfy all of these.
  std::set<std::string> chaincodes;    // Each endorser must run all of these.
  std::vector<PolicyPtr> memberships;  // Each endorser must satisfy these member policies of collections.
  // The member policies of collections that are written but not read. They apply only to protect transient data.
  std::vector<PolicyPtr> blind_write_memberships;

  // Returns true if a peer with this identity and these chaincodes may be one of the endorsers.
  bool admits(const IdentityPtr& peer, std::span<const std::string> running) const;
};

// Chooses endorsers by evaluating the policies on the identities of the connected peers, with the code that validation
// uses. This avoids enumerating all layouts, whose number grows exponentially with the size of a policy.
// Returns the indexes of a minimal set of candidates that satisfies the policies when signing in this order. Earlier
// candidates are preferred. Returns nothing if all candidates together do not satisfy the policies.
std::optional<std::vector<std::size_t>> choose_endorsers(std::span<const IdentityPtr> candidates,
                                                         std::span<const PolicyPtr> policies);

class Planner {
 public:
  struct Request {
    std::string channel_id, chaincode, own_msp_id;
    std::vector<std::string> organisations;  // If not empty, the client's choice replaces the policies.
    bool has_transient = false;
    bool only_evaluates = false;
  };
  struct PeerInfo {
    std::string address;
    IdentityPtr identity;
    std::vector<std::string> chaincodes;  // System chaincodes are not listed, because every peer runs them.
  };
  struct PeerError {
    net::GrpcCode code = net::GrpcCode::unknown;
    std::string message;
    bool is_final = false;  // Every other peer would return the same error.
  };

  // Starts the call, and is the reply to RefreshPeers. Earlier peers are preferred.
  struct PeersFound {
    std::vector<PeerInfo> peers;
  };
  struct ProposalSent {};
  struct Responded {
    std::size_t peer = 0;
    std::expected<ProposalResponse, PeerError> response;
  };
  struct Verified {
    std::size_t peer = 0;
    IdentityPtr signer;  // Null if the signature is invalid.
  };
  struct PoliciesFound {
    Result<Requirement> requirement;
  };
  using Event = std::variant<PeersFound, ProposalSent, Responded, Verified, PoliciesFound>;

  struct RefreshPeers {};
  // The host replies with both ProposalSent and Responded, in either order.
  struct SendProposal {
    std::size_t peer = 0;
    std::string address;
  };
  // The host replies with Verified. `payload` is valid until the next step.
  struct Verify {
    std::size_t peer = 0;
    std::string_view payload;
    Endorsement endorsement;
  };
  // The host replies with PoliciesFound, using the channel's latest definitions.
  struct FindPolicies {
    ChaincodeInterest interest;
  };
  struct Failure {
    net::GrpcCode code = net::GrpcCode::unknown;
    std::string message;
    std::vector<ErrorDetail> details;
    bool may_be_transient = false;  // True if two endorsers have read different versions of the state.
  };
  // The last three effects end the call. The host must deliver no event after one of them.
  using Effect =
      std::variant<RefreshPeers, SendProposal, Verify, FindPolicies, EvaluateResponse, EndorsedAction, Failure>;

  explicit Planner(Request request) : request_(std::move(request)) {}

  // Returns the next effect, or nothing while the planner waits for another event.
  std::optional<Effect> step(Event event);

 private:
  enum class Phase : std::uint8_t { starting, planning, collecting, reporting_no_peer };
  enum class State : std::uint8_t { endorsed, pending, unused, failed };  // Earlier states are preferred.
  struct Candidate {
    PeerInfo peer;
    State state = State::unused;
    std::string payload;
    Endorsement endorsement;

    bool runs(const std::string& chaincode) const;
    bool is_eligible(const Requirement& requirement) const;
  };

  std::optional<Effect> handle(PeersFound& event);
  std::optional<Effect> handle(ProposalSent& event);
  std::optional<Effect> handle(Responded& event);
  std::optional<Effect> handle(Verified& event);
  std::optional<Effect> handle(PoliciesFound& event);

  std::optional<Effect> advance();
  Effect evaluate();
  Effect endorse_first();
  std::optional<Effect> endorse_by_organisations();
  std::optional<Effect> collect();
  std::optional<Effect> handle_error(std::size_t peer, const PeerError& error);
  std::optional<Effect> send_next();
  Effect send_to(std::size_t peer);
  Effect refresh_peers();

  std::optional<std::size_t> find_unused(const std::vector<std::string>& organisations) const;
  std::optional<std::vector<std::size_t>> choose(const Requirement& requirement) const;
  Failure failure(net::GrpcCode code, std::string message) const {
    return {code, std::move(message), details_, has_seen_two_states_};
  }
  Failure no_plan_failure(const Result<Requirement>& requirement) const;

  const Request request_;
  Phase phase_ = Phase::starting;
  std::vector<Candidate> candidates_;
  std::vector<std::size_t> chosen_;  // Indexes into candidates_.
  ChaincodeInterest interest_;
  Requirement requirement_;
  std::string payload_;  // The response payload that all endorsers must sign.
  std::vector<ErrorDetail> details_;
  net::GrpcCode last_code_ = net::GrpcCode::unknown;
  bool has_refreshed_ = false;
  bool has_seen_two_states_ = false;
};

}  // namespace hanse::fabric
