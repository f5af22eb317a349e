// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Endorse and Evaluate: the host that carries out the effects of a Planner. Endorse makes a new attempt, with a new
// planner, when the proposal has waited for a conflicting one or its endorsers have read different states.
#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/gateway/error_status.hpp"
#include "fabric/gateway/gateway.hpp"
#include "fabric/lifecycle/requirement.hpp"

namespace hanse::fabric {
namespace {

constexpr TimeMs kWaitMsMax = 10'000;
constexpr TimeMs kRetryMsMax = 3'000;  // For outdated or mismatched results, in each turn.

// After this time, a proposal is endorsed despite conflicts, as on Fabric. The client then gets a result that it can
// handle, instead of a timeout.
TimeMs wait_limit_ms(const net::GrpcStream& stream) {
  const auto timeout = stream.client_timeout();
  return std::min(timeout ? timeout->count() * 3 / 4 : kWaitMsMax, 2 * kWaitMsMax);
}

// Another peer gets a little longer than this peer's chaincode timeout, or than the default if that is longer.
std::chrono::milliseconds endorsement_timeout(const Chaincodes& chaincodes) {
  return std::chrono::milliseconds(std::max<TimeMs>(chaincodes.timeout_ms(), 30'000) + 5'000);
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

using PeerResponse = std::expected<ProposalResponse, Planner::PeerError>;

PeerResponse from_local_peer(Result<ProposalResponse> response) {
  if (response) return std::move(*response);
  const Error& error = response.error();
  const bool may_be_own_fault =
      error.code == Code::timeout || error.code == Code::rate_limited || error.code == Code::not_current;
  return std::unexpected(Planner::PeerError{may_be_own_fault ? GrpcCode::unavailable : GrpcCode::failed_precondition,
                                            error.text, !may_be_own_fault});
}

PeerResponse from_remote_peer(const net::GrpcAnswer& answer) {
  if (!answer) {
    const char* prefix = answer.error().code == GrpcCode::unknown ? "rpc error: code = Unknown desc = " : "";
    return std::unexpected(Planner::PeerError{GrpcCode::unavailable, prefix + answer.error().message});
  }
  auto response = decode<ProposalResponse>(*answer);
  if (!response) return std::unexpected(Planner::PeerError{GrpcCode::unavailable, response.error().text});
  return std::move(*response);
}

// One call. The callbacks of its pending requests share ownership of it.
class PlannerHost : public std::enable_shared_from_this<PlannerHost> {
 public:
  PlannerHost(const PeerContext& context, Endorser& endorser, PeerChannel& channel, GrpcStreamPtr stream,
              ProposalPtr proposal, Planner::Request request, std::size_t rotation, std::uint64_t ticket)
      : context_(context),
        endorser_(endorser),
        channel_(channel),
        stream_(std::move(stream)),
        proposal_(std::move(proposal)),
        rotation_(rotation),
        request_(std::move(request)),
        contender_(contender_of(*proposal_, ticket)),
        wait_until_ms_(context.runtime.steady_ms() + wait_limit_ms(*stream_)) {}

  void start_attempt() {
    if (!stream_->is_open()) return;
    const bool takes_turns = !request_.only_evaluates && context_.runtime.steady_ms() < wait_until_ms_;
    if (!takes_turns && stream_->on_end) channel_.contention().cancel(contender_.tx_id);
    attempt_.emplace(Attempt{Planner(request_), channel_.height(), takes_turns});
    report_peers();
  }

 private:
  struct Client {
    ClientPtr client;  // Null for the local peer.
    bool runs_fabric = false;
  };
  struct Attempt {
    Planner planner;
    std::uint64_t height = 0;
    bool takes_turns = false;
    bool is_admitted = !takes_turns;
    bool is_abandoned = false;
    // Set while the first endorser simulates. The others get the proposal once it is known not to conflict.
    std::optional<std::vector<Planner::SendProposal>> deferred;
  };

  // Gives the planner the local peer, then the peers that are in sync, then the others.
  void report_peers() {
    std::vector<RemotePeer> all = channel_.discovery().alive();
    if (!all.empty()) std::ranges::rotate(all, all.begin() + static_cast<std::ptrdiff_t>(rotation_ % all.size()));
    std::ranges::stable_partition(
        all, [&](const RemotePeer& one) { return one.status.height >= channel_.earlier_height(); });
    if (const auto own = channel_.config()->msps->identify(context_.signer.identity().serialized))
      all.insert(all.begin(), {*own, channel_.status()});
    Planner::PeersFound found;
    for (RemotePeer& one : all) {
      clients_[one.status.address] = {std::move(one.client), one.runs_fabric()};
      found.peers.push_back({std::move(one.status.address), std::move(one.identity), std::move(one.status.chaincodes)});
    }
    step(std::move(found));
  }

  // Wraps a callback of the current attempt. The next attempt starts when all have been called, because a peer rejects
  // a proposal that it is still running.
  auto tracked(auto callback) {
    ++pending_count_;
    return [self = shared_from_this(), callback](auto&&... arguments) {
      if (!self->attempt_->is_abandoned) callback(std::forward<decltype(arguments)>(arguments)...);
      if (--self->pending_count_ == 0 && self->attempt_->is_abandoned) self->start_attempt();
    };
  }

  void wait_for_turn() {
    attempt_->is_abandoned = true;
    retry_until_ms_.reset();
    retry_count_ = 0;
    channel_.contention().wait(contender_.tx_id, wait_until_ms_, tracked([] {}));
  }

  // Retries an attempt whose result may differ next time, unless that has gone on for too long. Returns true if it
  // does.
  bool retry_transient() {
    constexpr TimeMs kGraceMs = 1'000;
    const TimeMs now_ms = context_.runtime.steady_ms();
    if (!retry_until_ms_) retry_until_ms_ = std::min(now_ms + kRetryMsMax, wait_until_ms_ + kGraceMs);
    if (now_ms < *retry_until_ms_) retry_after_backoff();
    return attempt_->is_abandoned;
  }

  void retry_after_backoff() {
    constexpr unsigned kDoublingsMax = 6;
    attempt_->is_abandoned = true;
    context_.service.loop.after(std::chrono::milliseconds((1 << std::min(retry_count_++, kDoublingsMax)) - 1),
                                tracked([] {}));
  }

  // Decides on an attempt's first successful simulation. Returns false if the attempt is abandoned.
  bool admit(std::string_view results, std::uint64_t height) {
    if (attempt_->is_admitted) return !attempt_->is_abandoned;
    if (!stream_->is_open()) return false;
    Contention& contention = channel_.contention();
    stream_->on_end = [&contention, tx_id = contender_.tx_id](const GrpcStatus&) { contention.cancel(tx_id); };
    const auto verdict = contention.admit(contender_, results, height);
    if (verdict == Contention::Verdict::blocked) wait_for_turn();
    else if (verdict == Contention::Verdict::outdated) retry_transient();
    attempt_->is_admitted = true;
    return !attempt_->is_abandoned;
  }

  void step(Planner::Event event) {
    if (!stream_->is_open() || attempt_->is_abandoned) return;
    if (auto effect = attempt_->planner.step(std::move(event)))
      std::visit([this](auto& one) { perform(one); }, *effect);
  }

  void perform(const Planner::RefreshPeers&) {
    channel_.discovery().probe_all(tracked([this] { report_peers(); }));
  }

  void perform(const Planner::SendProposal& send) {
    if (attempt_->deferred) {
      attempt_->deferred->push_back(send);
    } else {
      if (!attempt_->is_admitted) attempt_->deferred.emplace();
      send_proposal(send);
    }
    step(Planner::ProposalSent{});
  }

  void send_proposal(const Planner::SendProposal& send) {
    const auto [client, runs_fabric] = clients_.at(send.address);
    if (!client) {
      endorser_.process(proposal_, 0, request_.only_evaluates,
                        tracked([this, peer = send.peer](Result<ProposalResponse> response) {
                          on_response(peer, from_local_peer(std::move(response)));
                        }),
                        stream_->requester(), std::bind_front(&PlannerHost::admit, shared_from_this()));
      return;
    }
    const SignedProposal& proposal = proposal_->signed_proposal;
    client->call(
        runs_fabric ? kProcessProposal : kEndorseAtHeight,
        runs_fabric ? encode(proposal)
                    : encode(ProposalAtHeight{proposal, channel_.height(), request_.only_evaluates,
                                              attempt_->takes_turns ? context_.address : "", contender_.ticket}),
        endorsement_timeout(context_.chaincodes), tracked([this, peer = send.peer](const net::GrpcAnswer& answer) {
          const bool is_refused = !answer && answer.error().code == GrpcCode::aborted && attempt_->takes_turns;
          if (is_refused) retry_after_backoff();
          else on_response(peer, from_remote_peer(answer));
        }));
  }

  void on_response(std::size_t peer, PeerResponse response) {
    if (!attempt_->is_admitted && response && response->endorsement) {  // The first endorser is another peer.
      const auto action =
          decode_committed<ChaincodeAction>(decode_committed<ResponsePayload>(response->payload).action);
      if (!admit(action.results, attempt_->height)) return;
    }
    if (const auto deferred = std::exchange(attempt_->deferred, std::nullopt); deferred && stream_->is_open())
      for (const Planner::SendProposal& send : *deferred) send_proposal(send);
    step(Planner::Responded{peer, std::move(response)});
  }

  // This also caches the signature, so validation at this peer need not verify it again.
  void perform(const Planner::Verify& verify) {
    const auto& [endorser, signature] = verify.endorsement;
    context_.service.signatures.check(
        *channel_.config()->msps, endorser, endorsed_message(verify.payload, endorser), signature,
        tracked([this, peer = verify.peer](IdentityPtr signer) { step(Planner::Verified{peer, std::move(signer)}); }));
  }

  void perform(const Planner::FindPolicies& find) {
    step(Planner::PoliciesFound{requirement_of(find.interest, *channel_.state().definitions)});
  }

  void perform(const EvaluateResponse& response) { net::answer(*stream_, encode(response)); }

  void perform(EndorsedAction& action) {
    if (!channel_.contention().confirm(contender_.tx_id)) wait_for_turn();
    else net::answer(*stream_, encode(EndorseResponse{{transaction_payload(*proposal_, std::move(action))}}));
  }

  void perform(const Planner::Failure& failure) {
    if (failure.may_be_transient && retry_transient()) return;
    stream_->finish(error_status(failure.code, failure.message, failure.details, stream_->status_bytes_max()));
  }

  const PeerContext& context_;
  Endorser& endorser_;
  PeerChannel& channel_;
  const GrpcStreamPtr stream_;
  const ProposalPtr proposal_;
  const std::size_t rotation_;
  const Planner::Request request_;
  const Contender contender_;
  const TimeMs wait_until_ms_;
  std::optional<Attempt> attempt_;
  std::size_t pending_count_ = 0;
  unsigned retry_count_ = 0;
  std::optional<TimeMs> retry_until_ms_;
  std::map<std::string, Client> clients_;  // By address.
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
    return stream->finish({GrpcCode::invalid_argument, "too many organisations in the request"});
  PeerChannel* channel = peer_.find(opened->channel.channel_id);
  if (!channel)
    return stream->finish(
        {only_evaluates || !request.organisations.empty() ? GrpcCode::unavailable : GrpcCode::failed_precondition,
         fmt::format("failed to get config for channel [{:.300}]: this peer has not joined it",
                     printable(opened->channel.channel_id))});
  Planner::Request call{.channel_id = channel->config()->id,
                        .chaincode = opened->spec && opened->spec->id ? opened->spec->id->name : "",
                        .own_msp_id = peer_.context().msp_id(),
                        .organisations = std::move(request.organisations),
                        .has_transient = opened->has_transient,
                        .only_evaluates = only_evaluates};
  last_ticket_ = std::max(last_ticket_ + 1, static_cast<std::uint64_t>(wall_ms()) * 1000);
  std::make_shared<PlannerHost>(peer_.context(), endorser_, *channel, stream,
                                std::make_shared<const OpenedProposal>(std::move(*opened)), std::move(call),
                                rotation_++, last_ticket_)
      ->start_attempt();
}

}  // namespace hanse::fabric
