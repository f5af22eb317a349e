// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Endorse and Evaluate. One peer runs the proposal first, this one if it can; what the transaction touches there
// decides who else is asked. A peer that fails gives way to any that can stand in for it.
#include <fmt/ranges.h>

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/endorser/system_chaincodes.hpp"
#include "fabric/gateway/error_status.hpp"
#include "fabric/gateway/gateway.hpp"
#include "fabric/gateway/plan.hpp"

namespace hanse::fabric {
namespace {

// Another peer gets a little longer than this peer's chaincode timeout, or than the default if that is longer.
std::chrono::milliseconds endorsement_timeout(const Chaincodes& chaincodes) {
  return std::chrono::milliseconds(std::max<TimeMs>(chaincodes.timeout_ms(), 30'000) + 5'000);
}

struct Candidate {
  enum class State : std::uint8_t { endorsed, asked, unasked, failed };  // the earlier, the more preferred
  Neighbour peer;                                                        // this one has no client
  State state = State::unasked;
  Endorsement endorsement;

  const std::string& msp_id() const { return peer.identity->msp_id; }
  bool runs(const std::string& chaincode) const {
    return is_system_chaincode(chaincode) || std::ranges::count(peer.standing.chaincodes, chaincode) > 0;
  }
};

struct Refusal {
  GrpcCode code;
  std::string message;
  bool is_final;  // another peer would say the same
};

using Answer = std::expected<ProposalResponse, Refusal>;

Answer judged(ProposalResponse response) {
  const auto& [status, message, payload] = response.response;
  if (status >= kOk && status < kRefused) return response;
  if (status == kFailed && response.payload.empty()) return std::unexpected(Refusal{GrpcCode::aborted, message, false});
  return std::unexpected(Refusal{GrpcCode::unknown, fmt::format("chaincode response {}, {}", status, message), true});
}

Result<void> check_names(const OpenedProposal& proposal) {
  const std::string channel = printable(proposal.channel.channel_id.substr(0, 300));
  if (channel.empty()) return fail(Code::bad_request, "no channel id provided");
  if (!proposal.spec) return fail(Code::bad_request, "no chaincode spec is provided, channel id [{}]", channel);
  if (!proposal.spec->id) return fail(Code::bad_request, "no chaincode id is provided, channel id [{}]", channel);
  if (proposal.spec->id->name.empty())
    return fail(Code::bad_request, "no chaincode name is provided, channel id [{}]", channel);
  return {};
}

// One call. Those whom it waits for share it.
class Endorsing : public std::enable_shared_from_this<Endorsing> {
 public:
  Endorsing(const PeerParts& parts, Endorser& endorser, PeerChannel& channel, GrpcStreamPtr stream,
            ProposalPtr proposal, std::vector<std::string> organisations, std::size_t turn)
      : parts_(parts),
        endorser_(endorser),
        channel_(channel),
        stream_(std::move(stream)),
        proposal_(std::move(proposal)),
        chaincode_(proposal_->spec.value_or(ChaincodeSpec()).id.value_or(ChaincodeId()).name),
        organisations_(std::move(organisations)),
        turn_(turn) {
    look_around();
  }

  void evaluate() {
    const bool is_protected = proposal_->has_transient && organisations_.empty();
    if (Candidate* next = first_unasked(is_protected ? std::vector{parts_.msp_id()} : organisations_))
      return ask(*next, [this](const Answer& answer) { on_evaluated(answer); });
    if (!details_.empty())
      return fail_with(last_code_, "failed to evaluate transaction, see attached details for more info");
    if (looks_again(&Endorsing::evaluate)) return;
    const std::string nobody =
        fmt::format("no peers available to evaluate chaincode {} in channel {}", chaincode_, channel_.config()->id);
    fail_with(GrpcCode::failed_precondition, is_protected
                                                 ? "no endorsers found in the gateway's organization; retry specifying "
                                                   "target organization(s) to protect transient data: " +
                                                       nobody
                                                 : nobody);
  }

  void endorse() {
    if (!organisations_.empty()) return endorse_by_named();
    Candidate* first = first_unasked({parts_.msp_id()});
    if (!first && details_.empty() && !proposal_->has_transient) first = first_unasked({});
    if (first) return ask(*first, [this, first](Answer answer) { on_first(*first, std::move(answer)); });
    if (!details_.empty())
      return fail_with(GrpcCode::aborted, "failed to endorse transaction, see attached details for more info");
    if (looks_again(&Endorsing::endorse)) return;
    if (proposal_->has_transient)
      return fail_with(GrpcCode::failed_precondition,
                       "no endorsers found in the gateway's organization; retry specifying endorsing organization(s) "
                       "to protect transient data");
    fail_with(GrpcCode::failed_precondition, why_no_plan(requirement_of({{{chaincode_}}}, *definitions_, false)));
  }

 private:
  using State = Candidate::State;

  // Adds the peers that are there, and takes what is new of those that it knows.
  void look_around() {
    const ChannelState& state = channel_.state();
    definitions_ = state.definitions;
    std::vector<Neighbour> all = channel_.neighbours().alive();
    if (!all.empty()) std::ranges::rotate(all, all.begin() + static_cast<std::ptrdiff_t>(turn_ % all.size()));
    std::ranges::stable_partition(
        all, [&](const Neighbour& one) { return one.standing.height >= channel_.earlier_height(); });
    if (const auto own = state.config->msps->identify(parts_.signer.identity().serialized))
      all.insert(all.begin(), {*own, channel_.standing()});
    for (Neighbour& one : all) {
      const auto known = std::ranges::find_if(
          candidates_, [&](const Candidate& other) { return other.peer.standing.address == one.standing.address; });
      if (known == candidates_.end()) candidates_.push_back({std::move(one)});
      else known->peer = std::move(one);
    }
  }

  // What is known of other peers may be a second old: before a call fails for lack of them, they are asked once.
  bool looks_again(void (Endorsing::*then)()) {
    if (std::exchange(has_looked_again_, true)) return false;
    channel_.neighbours().meet_all([self = shared_from_this(), then] { self->look_around(), ((*self).*then)(); });
    return true;
  }

  Candidate* first_unasked(const std::vector<std::string>& of) {
    const auto fits = [&](const Candidate& one) {
      return one.state == State::unasked && one.runs(chaincode_) &&
             (of.empty() || std::ranges::count(of, one.msp_id()) > 0);
    };
    auto found = std::ranges::find_if(
        candidates_, [&](const Candidate& one) { return fits(one) && one.msp_id() == parts_.msp_id(); });
    if (found == candidates_.end()) found = std::ranges::find_if(candidates_, fits);
    return found == candidates_.end() ? nullptr : &*found;
  }

  void ask(Candidate& candidate, std::function<void(Answer)> then) {
    candidate.state = State::asked;
    const auto end = [self = shared_from_this(), &candidate, then = std::move(then)](Answer answer) {
      if (!answer) self->note_failure(candidate, answer.error());
      if (self->stream_->is_open()) then(std::move(answer));
    };
    if (!candidate.peer.client)
      return endorser_.process(proposal_, 0, [end](Result<ProposalResponse> response) {
        if (response) return end(judged(std::move(*response)));
        const Code code = response.error().code;
        const bool may_be_own_fault = code == Code::timeout || code == Code::rate_limited;
        end(std::unexpected(Refusal{may_be_own_fault ? GrpcCode::unavailable : GrpcCode::failed_precondition,
                                    response.error().text, !may_be_own_fault}));
      });
    candidate.peer.client->call(
        kEndorseAtHeight, encode(ProposalAtHeight{proposal_->signed_proposal, channel_.height()}),
        endorsement_timeout(parts_.chaincodes), [end](const net::GrpcAnswer& answer) {
          auto response =
              answer ? decode<ProposalResponse>(*answer)
                     : fail(Code::unreachable, "{}{}",
                            answer.error().code == GrpcCode::unknown ? "rpc error: code = Unknown desc = " : "",
                            answer.error().message);
          end(response ? judged(std::move(*response))
                       : std::unexpected(Refusal{GrpcCode::unavailable, response.error().text, false}));
        });
  }

  void note_failure(Candidate& candidate, const Refusal& refusal) {
    candidate.state = State::failed, last_code_ = refusal.code;
    details_.push_back({candidate.peer.standing.address, candidate.msp_id(), refusal.message});
  }

  void fail_with(GrpcCode code, const std::string& message) {
    stream_->finish(error_status(code, message, details_, stream_->status_bytes_max()));
  }

  void on_evaluated(const Answer& answer) {
    if (answer) net::answer(*stream_, encode(EvaluateResponse{answer->response}));
    else if (answer.error().is_final)
      fail_with(answer.error().code, "evaluate call to endorser returned error: " + answer.error().message);
    else evaluate();
  }

  void endorse_by_named() {
    std::vector<std::string> missing;
    for (const std::string& name : organisations_)
      if (!first_unasked({name})) missing.push_back(name);
    if (!missing.empty() && looks_again(&Endorsing::endorse_by_named)) return;
    if (!missing.empty())
      return fail_with(GrpcCode::unavailable,
                       fmt::format("failed to find any endorsing peers for org(s): {}", fmt::join(missing, ", ")));
    needs_.chaincodes = {chaincode_};
    for (const std::string& name : organisations_)
      needs_.policies.push_back(
          std::make_shared<const Policy>(*Policy::from(n_out_of(1, {principal_of(name, Role::member)}))));
    collect();
  }

  void on_first(Candidate& first, Answer answer) {
    if (!answer) return endorse();
    interest_ = answer->interest.value_or(ChaincodeInterest());
    if (interest_.calls.empty()) interest_.calls.push_back({chaincode_});
    take(first, std::move(*answer), &Endorsing::plan);
  }

  void plan() {
    if (payload_.empty()) return endorse();
    definitions_ = channel_.state().definitions;
    const auto needs = requirement_of(interest_, *definitions_, proposal_->has_transient);
    if (needs && choose(*needs)) return needs_ = *needs, collect();
    if (looks_again(&Endorsing::plan)) return;
    std::vector<std::string> collections;
    for (const ChaincodeCall& call : interest_.calls)
      if (call.no_private_reads)
        collections.insert(collections.end(), call.collections.begin(), call.collections.end());
    if (const auto unprotected = requirement_of(interest_, *definitions_, false); unprotected && choose(*unprotected))
      return fail_with(
          GrpcCode::failed_precondition,
          fmt::format(
              "requires endorsement from organisation(s) that are not in the distribution policy of the private data "
              "collection(s): [{}]; retry specifying trusted endorsing organizations to protect transient data",
              fmt::join(collections, " ")));
    fail_with(GrpcCode::failed_precondition, why_no_plan(needs));
  }

  std::string why_no_plan(const Result<Requirement>& needs) const {
    const std::string begin = "no combination of peers can be derived which satisfy the endorsement policy: ";
    if (!needs) return fmt::format("{}{} in channel {}", begin, needs.error().text, channel_.config()->id);
    std::set<std::string> policies, able;
    for (const PolicyPtr& policy : needs->policies)
      policies.insert(policy ? policy->text() : "a policy that cannot be read");
    for (const Candidate& one : candidates_)
      if (is_able(one, *needs)) able.insert(one.msp_id());
    return fmt::format("{}it needs {}, and the organisations with a connected peer that runs the chaincode{} are [{}]",
                       begin, fmt::join(policies, " and "),
                       needs->collections.empty() ? "" : " and holds the collections", fmt::join(able, ", "));
  }

  static bool is_able(const Candidate& one, const Requirement& needs) {
    return one.state != State::failed &&
           std::ranges::all_of(needs.chaincodes, [&](const std::string& name) { return one.runs(name); }) &&
           std::ranges::all_of(needs.collections,
                               [&](const Collection* collection) { return collection->admits(one.peer.identity); });
  }

  std::optional<std::vector<Candidate*>> choose(const Requirement& needs) {
    std::vector<Candidate*> able, chosen;
    for (Candidate& one : candidates_)
      if (is_able(one, needs)) able.push_back(&one);
    std::ranges::stable_sort(able, {}, &Candidate::state);
    std::vector<IdentityPtr> identities;
    identities.reserve(able.size());
    for (const Candidate* one : able) identities.push_back(one->peer.identity);
    const auto places = choose_endorsers(identities, needs.policies);
    if (!places) return std::nullopt;
    for (const std::size_t place : *places) chosen.push_back(able[place]);
    return chosen;
  }

  void collect() {
    const auto chosen = choose(needs_);
    if (!chosen) {
      if (std::ranges::count(candidates_, State::asked, &Candidate::state) > 0) return;
      return fail_with(GrpcCode::aborted,
                       "failed to collect enough transaction endorsements, see attached details for more info");
    }
    if (std::ranges::all_of(*chosen, [](const Candidate* one) { return one->state == State::endorsed; })) {
      EndorsedAction action{std::move(payload_)};
      for (Candidate* one : *chosen) action.endorsements.push_back(std::move(one->endorsement));
      return net::answer(*stream_, encode(EndorseResponse{{transaction_payload(*proposal_, std::move(action))}}));
    }
    for (Candidate* one : *chosen)
      if (one->state == State::unasked)
        ask(*one,
            [this, one](Answer answer) { answer ? take(*one, std::move(*answer), &Endorsing::collect) : collect(); });
  }

  // The signature is checked here, which validation at this peer then need not do again.
  void take(Candidate& candidate, ProposalResponse response, void (Endorsing::*then)()) {
    candidate.endorsement = response.endorsement.value_or(Endorsement());
    const auto& [endorser, signature] = candidate.endorsement;
    const auto payload = std::make_shared<std::string>(std::move(response.payload));
    parts_.around.signatures.check(
        *channel_.config()->msps, endorser, {*payload, endorser}, signature,
        [self = shared_from_this(), &candidate, payload, then](const IdentityPtr& signer) {
          if (!self->stream_->is_open()) return;
          if (!signer || signer->fingerprint != candidate.peer.identity->fingerprint)
            self->note_failure(candidate, {GrpcCode::aborted, "its endorsement is not signed by it", false});
          else if (!self->payload_.empty() && self->payload_ != *payload)
            self->note_failure(candidate, {GrpcCode::aborted, "ProposalResponsePayloads do not match", false});
          else self->payload_ = std::move(*payload), candidate.state = State::endorsed;
          ((*self).*then)();
        });
  }

  const PeerParts& parts_;
  Endorser& endorser_;
  PeerChannel& channel_;
  const GrpcStreamPtr stream_;
  const ProposalPtr proposal_;
  const std::string chaincode_;
  const std::vector<std::string> organisations_;
  const std::size_t turn_;
  std::shared_ptr<const Definitions> definitions_;
  std::deque<Candidate> candidates_;
  ChaincodeInterest interest_;
  Requirement needs_;
  std::string payload_;  // that all must endorse
  std::vector<ErrorDetail> details_;
  GrpcCode last_code_ = GrpcCode::unknown;
  bool has_looked_again_ = false;
};

}  // namespace

void Gateway::endorse(const GrpcStreamPtr& stream, ProposalRequest request, bool only_evaluates) {
  auto opened = request.proposal.proposal.empty()
                    ? fail(Code::bad_request, "{}",
                           only_evaluates ? "a signed proposal is required"
                                          : "the proposed transaction must contain a signed proposal")
                    : open_proposal(std::move(request.proposal));
  if (const auto named = opened && only_evaluates ? check_names(*opened) : Result<void>(); !named) opened = pass(named);
  if (!opened)
    return stream->finish({GrpcCode::invalid_argument,
                           (only_evaluates ? "failed to unpack transaction proposal: " : "") + opened.error().text});
  if (request.organisations.size() > kSignersMax)
    return stream->finish({GrpcCode::invalid_argument, "too many organisations are named"});
  PeerChannel* channel = peer_.find(opened->channel.channel_id);
  if (!channel)
    return stream->finish(
        {only_evaluates || !request.organisations.empty() ? GrpcCode::unavailable : GrpcCode::failed_precondition,
         fmt::format("failed to get config for channel [{:.300}]: this peer has not joined it",
                     printable(opened->channel.channel_id))});
  const auto call = std::make_shared<Endorsing>(peer_.parts(), endorser_, *channel, stream,
                                                std::make_shared<const OpenedProposal>(std::move(*opened)),
                                                std::move(request.organisations), turn_++);
  if (only_evaluates) call->evaluate();
  else call->endorse();
}

}  // namespace hanse::fabric
