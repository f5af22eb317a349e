// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/planner/planner.hpp"

#include <gtest/gtest.h>

#include <deque>

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// A peer is a letter: 'A' and 'a' belong to the organisation A, which runs the gateway.
struct PlannerCase {
  std::string trace;  // The peers that receive the proposal, '?' for a refresh, and the endorsers or the gRPC code.
  std::string peers = "AaBbC", late_peers;
  std::size_t needed = 2;  // The policy requires this many of A, B and C.
  std::string unreachable, rejecting, diverging, forging, not_installed;
  std::string read_members, write_members;  // The members of a collection that is read, or only written.
  std::vector<std::string> organisations;
  bool has_transient = false, only_evaluates = false;
};

IdentityPtr peer_identity(char name) {
  return std::make_shared<const Identity>(Identity{.msp_id = std::string(1, static_cast<char>(std::toupper(name))),
                                                   .fingerprint = sha256_of({std::string(1, name)}),
                                                   .roles = 1});
}

PolicyPtr threshold_policy(std::size_t needed, std::string_view organisations) {
  std::vector<MspPrincipal> principals;
  for (const char name : organisations) principals.push_back(principal_of({name}, Role::member));
  return std::make_shared<const Policy>(Policy::from(n_out_of(needed, principals)).value());
}

Planner::PeersFound peers_found(const PlannerCase& test, const std::string& names) {
  Planner::PeersFound found;
  for (const char name : names)
    found.peers.push_back({{name}, peer_identity(name), {test.not_installed.contains(name) ? "other" : "basic"}});
  return found;
}

Planner::PoliciesFound policies_found(const PlannerCase& test) {
  Requirement needs{{threshold_policy(test.needed, "ABC")}, {"basic"}};
  if (!test.read_members.empty()) needs.memberships = {threshold_policy(1, test.read_members)};
  if (!test.write_members.empty()) needs.blind_write_memberships = {threshold_policy(1, test.write_members)};
  return {needs};
}

Planner::Responded response_to(const PlannerCase& test, const Planner::SendProposal& send) {
  const std::string& name = send.address;
  if (test.unreachable.contains(name))
    return {send.peer, std::unexpected(Planner::PeerError{net::GrpcCode::unavailable})};
  return {send.peer, ProposalResponse{.response = {test.rejecting.contains(name) ? kFailed : kOk, "", name},
                                      .payload = test.diverging.contains(name) ? "other" : "result",
                                      .endorsement = Endorsement{test.forging.contains(name) ? "X" : name}}};
}

std::string trace_of(const PlannerCase& test) {
  Planner planner({"channel", "basic", "A", test.organisations, test.has_transient, test.only_evaluates});
  std::string trace;
  for (std::deque<Planner::Event> events{peers_found(test, test.peers)}; !events.empty();) {
    const auto effect = planner.step(events.front());
    events.pop_front();
    if (!effect) continue;
    if (const auto* send = std::get_if<Planner::SendProposal>(&*effect)) {
      trace += send->address;
      events.emplace_front(Planner::ProposalSent{});
      events.emplace_back(response_to(test, *send));
    } else if (const auto* verify = std::get_if<Planner::Verify>(&*effect)) {
      events.emplace_back(Planner::Verified{verify->peer, peer_identity(verify->endorsement.endorser[0])});
    } else if (std::holds_alternative<Planner::RefreshPeers>(*effect)) {
      trace += "?";
      events.emplace_back(peers_found(test, test.peers + test.late_peers));
    } else if (std::holds_alternative<Planner::FindPolicies>(*effect)) {
      events.emplace_back(policies_found(test));
    } else if (const auto* failure = std::get_if<Planner::Failure>(&*effect)) {
      return fmt::format("{} fails {}", trace, static_cast<int>(failure->code));
    } else if (const auto* evaluated = std::get_if<EvaluateResponse>(&*effect)) {
      return trace + " -> " + evaluated->result.payload;
    } else {
      trace += " -> ";
      for (const Endorsement& one : std::get<EndorsedAction>(*effect).endorsements) trace += one.endorser;
      return trace;
    }
  }
  return trace + " hangs";
}

TEST(GatewayPlanner, CollectsAMinimalSetAndReplacesFailedPeers) {
  const PlannerCase cases[] = {
      {.trace = "A -> A", .needed = 1},
      {.trace = "AB -> AB"},
      {.trace = "AaB -> aB", .unreachable = "A"},
      {.trace = "ABbC -> AC", .unreachable = "Bb"},
      {.trace = "ABCb -> AbC", .needed = 3, .unreachable = "B"},
      {.trace = "ABb -> Ab", .diverging = "B"},
      {.trace = "AaBb -> ab", .forging = "AB"},
      {.trace = "BC -> BC", .not_installed = "Aa"},
      {.trace = "Aa fails 10", .rejecting = "Aa"},
      {.trace = "ABbC fails 10", .unreachable = "BbC"},
      {.trace = "A?C -> AC", .peers = "A", .late_peers = "C"},
      {.trace = "A? fails 9", .peers = "Aa"},
      {.trace = "? fails 9", .peers = ""},
      {.trace = "BC -> BC", .organisations = {"C", "B"}},
      {.trace = "? fails 14", .organisations = {"A", "D"}},
  };
  for (const PlannerCase& test : cases) EXPECT_EQ(trace_of(test), test.trace);
}

std::string payload_of(const KeySet& set) {
  return encode(ResponsePayload{"", encode(ChaincodeAction{encode(ReadWriteSet{{{"basic", encode(set)}}})})});
}

TEST(GatewayPlanner, TellsDifferentHeightsFromNonDeterministicChaincode) {
  const KeySet first{.reads = {{"a", Version{1, 0}}}, .ranges = {{"b", "c", true}}};
  const std::pair<KeySet, bool> cases[] = {
      {{.reads = {{"a", Version{2, 0}}}}, true},
      {{.reads = {{"a"}}}, true},
      {{.ranges = {{"b", "c", true, RangeReads{{{"b1", Version{2, 0}}}}}}}, true},
      {{.reads = {{"random"}}}, false},
      {{.reads = first.reads, .ranges = first.ranges, .writes = {{"a", false, "random"}}}, false}};
  for (const auto& [second, is_transient] : cases) {
    Planner planner({"channel", "basic", "A", {"A", "B"}});
    planner.step(peers_found({}, "AB"));
    std::optional<Planner::Effect> effect;
    for (const std::size_t peer : {0, 1}) {
      planner.step(Planner::Responded{
          peer, ProposalResponse{.response = {kOk}, .payload = payload_of(peer == 0 ? first : second)}});
      effect = planner.step(Planner::Verified{peer, peer_identity("AB"[peer])});
    }
    EXPECT_EQ(std::get<Planner::Failure>(effect.value()).may_be_transient, is_transient);
  }
}

TEST(GatewayPlanner, SendsTransientDataOnlyToMembersOrNamedOrganisations) {
  const PlannerCase cases[] = {
      {.trace = "AC -> AC", .read_members = "AC"},
      {.trace = "AB -> AB", .write_members = "AC"},
      {.trace = "AC -> AC", .write_members = "AC", .has_transient = true},
      {.trace = "A? fails 9", .write_members = "A", .has_transient = true},
      {.trace = "? fails 9", .not_installed = "Aa", .has_transient = true},
      {.trace = "B -> B", .write_members = "A", .organisations = {"B"}, .has_transient = true},
      {.trace = "Aa fails 14", .unreachable = "Aa", .has_transient = true, .only_evaluates = true},
  };
  for (const PlannerCase& test : cases) EXPECT_EQ(trace_of(test), test.trace);
}

TEST(GatewayPlanner, RetriesAnEvaluationUnlessTheChaincodeRejectsIt) {
  const PlannerCase cases[] = {
      {.trace = "a -> a", .peers = "Ba", .only_evaluates = true},
      {.trace = "AaB -> B", .unreachable = "Aa", .only_evaluates = true},
      {.trace = "A fails 2", .rejecting = "A", .only_evaluates = true},
      {.trace = "C -> C", .organisations = {"C"}, .only_evaluates = true},
      {.trace = "? fails 9", .organisations = {"D"}, .only_evaluates = true},
  };
  for (const PlannerCase& test : cases) EXPECT_EQ(trace_of(test), test.trace);
}

}  // namespace
}  // namespace hanse::fabric
