// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Endorse and Evaluate: the host that carries out the effects of a Planner.
#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/gateway/error_status.hpp"
#include "fabric/gateway/gateway.hpp"
#include "fabric/lifecycle/requirement.hpp"

namespace hanse::fabric {
namespace {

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
              ProposalPtr proposal, Planner::Request request, std::size_t rotation)
      : context_(context),
        endorser_(endorser),
        channel_(channel),
        stream_(std::move(stream)),
        proposal_(std::move(proposal)),
        rotation_(rotation),
        only_evaluates_(request.only_evaluates),
        planner_(std::move(request)) {}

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

 private:
  struct Client {
    ClientPtr client;  // Null for the local peer.
    bool runs_fabric = false;
  };

  void step(Planner::Event event) {
    if (!stream_->is_open()) return;
    if (auto effect = planner_.step(std::move(event))) std::visit([this](auto& one) { perform(one); }, *effect);
  }

  void perform(const Planner::RefreshPeers&) {
    channel_.discovery().probe_all([self = shared_from_this()] { self->report_peers(); });
  }

  void perform(const Planner::SendProposal& send) {
    if (const auto [client, runs_fabric] = clients_.at(send.address); client) {
      const SignedProposal& proposal = proposal_->signed_proposal;
      client->call(
          runs_fabric ? kProcessProposal : kEndorseAtHeight,
          runs_fabric ? encode(proposal) : encode(ProposalAtHeight{proposal, channel_.height(), only_evaluates_}),
          endorsement_timeout(context_.chaincodes),
          [self = shared_from_this(), peer = send.peer](const net::GrpcAnswer& answer) {
            self->step(Planner::Responded{peer, from_remote_peer(answer)});
          });
    } else {
      endorser_.process(
          proposal_, 0, only_evaluates_,
          [self = shared_from_this(), peer = send.peer](Result<ProposalResponse> response) {
            self->step(Planner::Responded{peer, from_local_peer(std::move(response))});
          },
          stream_->requester());
    }
    step(Planner::ProposalSent{});
  }

  // This also caches the signature, so validation at this peer need not verify it again.
  void perform(const Planner::Verify& verify) {
    const auto& [endorser, signature] = verify.endorsement;
    context_.service.signatures.check(*channel_.config()->msps, endorser, {verify.payload, endorser}, signature,
                                      [self = shared_from_this(), peer = verify.peer](IdentityPtr signer) {
                                        self->step(Planner::Verified{peer, std::move(signer)});
                                      });
  }

  void perform(const Planner::FindPolicies& find) {
    step(Planner::PoliciesFound{requirement_of(find.interest, *channel_.state().definitions)});
  }

  void perform(const EvaluateResponse& response) { net::answer(*stream_, encode(response)); }

  void perform(EndorsedAction& action) {
    net::answer(*stream_, encode(EndorseResponse{{transaction_payload(*proposal_, std::move(action))}}));
  }

  void perform(const Planner::Failure& failure) {
    stream_->finish(error_status(failure.code, failure.message, failure.details, stream_->status_bytes_max()));
  }

  const PeerContext& context_;
  Endorser& endorser_;
  PeerChannel& channel_;
  const GrpcStreamPtr stream_;
  const ProposalPtr proposal_;
  const std::size_t rotation_;
  const bool only_evaluates_;
  Planner planner_;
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
  std::make_shared<PlannerHost>(peer_.context(), endorser_, *channel, stream,
                                std::make_shared<const OpenedProposal>(std::move(*opened)), std::move(call),
                                rotation_++)
      ->report_peers();
}

}  // namespace hanse::fabric
