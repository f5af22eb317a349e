// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/planner/planner.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>

#include "fabric/wire/validation_rules.hpp"

namespace hanse::fabric {
namespace {

bool is_running(const std::string& chaincode, std::span<const std::string> running) {
  return is_system_chaincode(chaincode) || std::ranges::count(running, chaincode) > 0;
}

// Maps each key or range that an endorser has read to the versions that it has found there.
std::map<std::vector<std::string>, std::string> observations_in(const std::string& payload) {
  std::map<std::vector<std::string>, std::string> seen;
  const auto action = decode_committed<ChaincodeAction>(decode_committed<ResponsePayload>(payload).action);
  for (const NamespaceSet& one : decode_committed<ReadWriteSet>(action.results).namespaces) {
    const auto set = decode_committed<KeySet>(one.set);
    for (const KeyRead& read : set.reads) seen[{one.name, "", read.key}] = encode(read);
    for (const RangeQuery& range : set.ranges) {
      seen[{one.name, "", range.start_key, range.end_key}] = encode(range);
      for (const KeyRead& read : range.reads.value_or(RangeReads()).reads)
        seen[{one.name, "", read.key}] = encode(read);
    }
    for (const CollectionSet& collection : one.collections)
      for (const KeyRead& read : decode_committed<HashedSet>(collection.set).reads)
        seen[{one.name, collection.collection, read.key}] = encode(read);
  }
  return seen;
}

// Tells endorsers at different heights from non-deterministic chaincode. This also works for Fabric's peers, which do
// not report their height.
bool have_read_two_states(const std::string& payload, const std::string& other_payload) {
  const auto others = observations_in(other_payload);
  return std::ranges::any_of(observations_in(payload), [&](const auto& one) {
    const auto other = others.find(one.first);
    return other != others.end() && other->second != one.second;
  });
}

}  // namespace

std::optional<std::vector<std::size_t>> choose_endorsers(std::span<const IdentityPtr> candidates,
                                                         std::span<const PolicyPtr> policies) {
  std::vector<std::size_t> chosen(candidates.size());
  std::iota(chosen.begin(), chosen.end(), 0);
  const auto suffices_without = [&](std::size_t left_out) {
    Signers signers;
    for (const std::size_t one : chosen)
      if (one != left_out) signers.add(candidates[one]);
    return !signers.all().empty() && std::ranges::all_of(policies, [&](const PolicyPtr& policy) {
      return policy && policy->is_satisfied_by(signers);
    });
  };
  if (!suffices_without(candidates.size())) return std::nullopt;
  for (std::size_t one = candidates.size(); one-- > 0;)
    if (suffices_without(one)) std::erase(chosen, one);
  return chosen;
}

using net::GrpcCode;

bool Requirement::admits(const IdentityPtr& peer, std::span<const std::string> running) const {
  const auto is_member = [&](const PolicyPtr& members) { return members && members->is_satisfied_by(Signers(peer)); };
  return std::ranges::all_of(chaincodes, [&](const std::string& name) { return is_running(name, running); }) &&
         std::ranges::all_of(memberships, is_member) && std::ranges::all_of(blind_write_memberships, is_member);
}

bool Planner::Candidate::runs(const std::string& chaincode) const { return is_running(chaincode, peer.chaincodes); }

bool Planner::Candidate::is_eligible(const Requirement& requirement) const {
  return state != State::failed && requirement.admits(peer.identity, peer.chaincodes);
}

std::optional<Planner::Effect> Planner::step(Event event) {
  return std::visit([this](auto& one) { return handle(one); }, event);
}

std::optional<Planner::Effect> Planner::handle(PeersFound& event) {
  for (PeerInfo& peer : event.peers) {
    const auto known =
        std::ranges::find_if(candidates_, [&](const Candidate& one) { return one.peer.address == peer.address; });
    if (known == candidates_.end()) candidates_.push_back({std::move(peer)});
    else known->peer = std::move(peer);
  }
  return advance();
}

std::optional<Planner::Effect> Planner::handle(ProposalSent&) { return send_next(); }

std::optional<Planner::Effect> Planner::handle(Responded& event) {
  if (!event.response) return handle_error(event.peer, event.response.error());
  ProposalResponse& response = *event.response;
  const auto& [status, message, result] = response.response;
  if (status == kFailed && response.payload.empty()) return handle_error(event.peer, {GrpcCode::aborted, message});
  if (status < kOk || status >= kErrorThreshold)
    return handle_error(event.peer,
                        {GrpcCode::unknown, fmt::format("chaincode response {}, {}", status, message), true});
  if (request_.only_evaluates) return EvaluateResponse{std::move(response.response)};
  if (phase_ == Phase::starting) {
    interest_ = std::move(response.interest).value_or(ChaincodeInterest());
    if (interest_.calls.empty()) interest_.calls.push_back({request_.chaincode});
  }
  Candidate& candidate = candidates_[event.peer];
  candidate.payload = std::move(response.payload);
  candidate.endorsement = std::move(response.endorsement).value_or(Endorsement());
  return Verify{event.peer, candidate.payload, candidate.endorsement};
}

std::optional<Planner::Effect> Planner::handle(Verified& event) {
  Candidate& candidate = candidates_[event.peer];
  std::string payload = std::move(candidate.payload);
  if (!event.signer || event.signer->fingerprint != candidate.peer.identity->fingerprint)
    return handle_error(event.peer, {GrpcCode::aborted, "invalid endorsement signature"});
  if (!payload_.empty() && payload_ != payload) {
    has_seen_two_states_ |= have_read_two_states(payload_, payload);
    return handle_error(event.peer, {GrpcCode::aborted, "ProposalResponsePayloads do not match"});
  }
  payload_ = std::move(payload);
  candidate.state = State::endorsed;
  if (phase_ == Phase::starting && !payload_.empty()) phase_ = Phase::planning;
  return advance();
}

std::optional<Planner::Effect> Planner::handle(PoliciesFound& event) {
  Result<Requirement>& requirement = event.requirement;
  if (phase_ == Phase::reporting_no_peer) return no_plan_failure(requirement);
  if (requirement && !request_.has_transient) requirement->blind_write_memberships.clear();
  if (requirement && choose(*requirement)) {
    requirement_ = std::move(*requirement);
    return collect();
  }
  if (!has_refreshed_) return refresh_peers();
  if (!requirement || !choose({requirement->policies, requirement->chaincodes, requirement->memberships}))
    return no_plan_failure(requirement);
  std::vector<std::string> collections;
  for (const ChaincodeCall& call : interest_.calls)
    if (call.no_private_reads) collections.insert(collections.end(), call.collections.begin(), call.collections.end());
  return failure(
      GrpcCode::failed_precondition,
      fmt::format(
          "requires endorsement from organisation(s) that are not in the distribution policy of the private "
          "data collection(s): [{}]; retry specifying trusted endorsing organizations to protect transient data",
          fmt::join(collections, " ")));
}

std::optional<Planner::Effect> Planner::handle_error(std::size_t peer, const PeerError& error) {
  Candidate& candidate = candidates_[peer];
  candidate.state = State::failed;
  last_code_ = error.code;
  details_.push_back({candidate.peer.address, candidate.peer.identity->msp_id, error.message});
  if (request_.only_evaluates && error.is_final)
    return failure(error.code, "evaluate call to endorser returned error: " + error.message);
  return advance();
}

std::optional<Planner::Effect> Planner::advance() {
  if (request_.only_evaluates) return evaluate();
  if (phase_ == Phase::collecting) return collect();
  if (phase_ == Phase::planning) return FindPolicies{interest_};
  if (!request_.organisations.empty()) return endorse_by_organisations();
  return endorse_first();
}

Planner::Effect Planner::evaluate() {
  const bool is_protected = request_.has_transient && request_.organisations.empty();
  if (const auto next = find_unused(is_protected ? std::vector{request_.own_msp_id} : request_.organisations))
    return send_to(*next);
  if (!details_.empty())
    return failure(last_code_, "failed to evaluate transaction, see attached details for more info");
  if (!has_refreshed_) return refresh_peers();
  const char* advice =
      "no endorsers found in the gateway's organization; retry specifying target organization(s) to protect "
      "transient data: ";
  return failure(GrpcCode::failed_precondition,
                 fmt::format("{}no peers available to evaluate chaincode {} in channel {}", is_protected ? advice : "",
                             request_.chaincode, request_.channel_id));
}

Planner::Effect Planner::endorse_first() {
  auto first = find_unused({request_.own_msp_id});
  if (!first && details_.empty() && !request_.has_transient) first = find_unused({});
  if (first) return send_to(*first);
  if (!details_.empty())
    return failure(GrpcCode::aborted, "failed to endorse transaction, see attached details for more info");
  if (!has_refreshed_) return refresh_peers();
  if (request_.has_transient)
    return failure(GrpcCode::failed_precondition,
                   "no endorsers found in the gateway's organization; retry specifying endorsing organization(s) "
                   "to protect transient data");
  phase_ = Phase::reporting_no_peer;
  return FindPolicies{{{ChaincodeCall{request_.chaincode}}}};
}

std::optional<Planner::Effect> Planner::endorse_by_organisations() {
  std::vector<std::string> missing;
  for (const std::string& name : request_.organisations)
    if (!find_unused({name})) missing.push_back(name);
  if (!missing.empty() && !has_refreshed_) return refresh_peers();
  if (!missing.empty())
    return failure(GrpcCode::unavailable,
                   fmt::format("failed to find any endorsing peers for org(s): {}", fmt::join(missing, ", ")));
  requirement_.chaincodes = {request_.chaincode};
  for (const std::string& name : request_.organisations)
    requirement_.policies.push_back(
        std::make_shared<const Policy>(*Policy::from(n_out_of(1, {principal_of(name, Role::member)}))));
  return collect();
}

std::optional<Planner::Effect> Planner::collect() {
  phase_ = Phase::collecting;
  chosen_ = choose(requirement_).value_or(std::vector<std::size_t>());
  if (chosen_.empty()) {
    if (std::ranges::count(candidates_, State::pending, &Candidate::state) > 0) return std::nullopt;
    return failure(GrpcCode::aborted,
                   "failed to collect enough transaction endorsements, see attached details for more info");
  }
  if (std::ranges::any_of(chosen_, [&](std::size_t peer) { return candidates_[peer].state != State::endorsed; }))
    return send_next();
  EndorsedAction action{std::move(payload_)};
  for (const std::size_t peer : chosen_) action.endorsements.push_back(std::move(candidates_[peer].endorsement));
  return action;
}

// Sends one proposal per step, so that an immediate rejection by the local peer changes the plan before the next.
std::optional<Planner::Effect> Planner::send_next() {
  for (const std::size_t peer : chosen_)
    if (candidates_[peer].state == State::unused) return send_to(peer);
  return std::nullopt;
}

Planner::Effect Planner::send_to(std::size_t peer) {
  candidates_[peer].state = State::pending;
  return SendProposal{peer, candidates_[peer].peer.address};
}

// The peer list may be a second old, so it is refreshed once before a call fails for lack of peers.
Planner::Effect Planner::refresh_peers() {
  has_refreshed_ = true;
  return RefreshPeers{};
}

// An empty list allows any organisation. The gateway's own is preferred.
std::optional<std::size_t> Planner::find_unused(const std::vector<std::string>& organisations) const {
  std::optional<std::size_t> found;
  for (std::size_t i = 0; i < candidates_.size(); ++i) {
    const std::string& msp_id = candidates_[i].peer.identity->msp_id;
    if (candidates_[i].state != State::unused || !candidates_[i].runs(request_.chaincode)) continue;
    if (!organisations.empty() && std::ranges::count(organisations, msp_id) == 0) continue;
    if (msp_id == request_.own_msp_id) return i;
    if (!found) found = i;
  }
  return found;
}

std::optional<std::vector<std::size_t>> Planner::choose(const Requirement& requirement) const {
  std::vector<std::size_t> eligible;
  for (std::size_t i = 0; i < candidates_.size(); ++i)
    if (candidates_[i].is_eligible(requirement)) eligible.push_back(i);
  std::ranges::stable_sort(eligible, {}, [&](std::size_t peer) { return candidates_[peer].state; });
  std::vector<IdentityPtr> identities;
  identities.reserve(eligible.size());
  for (const std::size_t peer : eligible) identities.push_back(candidates_[peer].peer.identity);
  auto chosen = choose_endorsers(identities, requirement.policies);
  if (chosen)
    for (std::size_t& index : *chosen) index = eligible[index];
  return chosen;
}

Planner::Failure Planner::no_plan_failure(const Result<Requirement>& requirement) const {
  const char* prefix = "no combination of peers can be derived which satisfy the endorsement policy: ";
  if (!requirement)
    return failure(GrpcCode::failed_precondition,
                   fmt::format("{}{} in channel {}", prefix, requirement.error().text, request_.channel_id));
  std::set<std::string> policies, eligible;
  for (const PolicyPtr& policy : requirement->policies) policies.insert(policy ? policy->text() : "a malformed policy");
  for (const Candidate& one : candidates_)
    if (one.is_eligible(*requirement)) eligible.insert(one.peer.identity->msp_id);
  const bool is_public = requirement->memberships.empty() && requirement->blind_write_memberships.empty();
  return failure(GrpcCode::failed_precondition,
                 fmt::format("{}requires {}; organisations with a connected peer that runs the chaincode{}: [{}]",
                             prefix, fmt::join(policies, " and "), is_public ? "" : " and belongs to the collections",
                             fmt::join(eligible, ", ")));
}

}  // namespace hanse::fabric
