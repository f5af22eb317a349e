// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/gateway/gateway.hpp"

#include "base/text_encoding.hpp"
#include "fabric/gateway/error_status.hpp"

namespace hanse::fabric {
namespace {

// A payload without its data, which can be large.
struct PayloadHeader {
  Header header;
  static void fields(auto& self, auto&& field) { field(1, self.header); }
};

// Returns the ID under which the envelope will appear in a block. The request's own ID need not be that one.
std::string claimed_tx_id(const Envelope& envelope) {
  const Header header = decode<PayloadHeader>(envelope.payload).value_or(PayloadHeader()).header;
  return decode<ChannelHeader>(header.channel_header).value_or(ChannelHeader()).tx_id;
}

// Streams the events of valid transactions, starting after the client's checkpoint.
struct EventFeed {
  bool send_next() {
    if (next >= channel.height()) return false;
    const auto outcome = channel.outcome(next++);
    const auto may = authorise_again();
    if (!outcome || !may) {
      stream.finish(
          {may ? GrpcCode::aborted : GrpcCode::permission_denied, may ? outcome.error().text : may.error().text});
      return false;
    }
    EventsResponse response{.block_number = (*outcome)->number};
    for (const TxOutcome& tx : (*outcome)->transactions) {
      if (!request.after_tx_id.empty()) {
        if (tx.tx_id == request.after_tx_id) request.after_tx_id.clear();
      } else if (tx.code == ValidationCode::valid && tx.event && tx.chaincode == request.chaincode &&
                 !tx.event->name.empty()) {
        response.events.push_back(*tx.event);
      }
    }
    if (!response.events.empty()) stream.send(encode(response));
    return true;
  }

  // Fabric does not check expiry here, so its users keep access with expired certificates, which CRLs often omit.
  Result<void> authorise_again() {
    const IdentityPtr signer = channel.config()->msps->identify(request.identity).value_or(nullptr);
    if (signer && signer->has_expired(wall_ms())) return fail(Code::refused, "client identity expired");
    if (signer && revoked.contains(*signer)) return fail(Code::refused, "client identity revoked");
    if (channel.config() == config) return {};
    config = channel.config();
    return config->check_access("gateway/ChaincodeEvents", kReaders, signer);
  }

  const PeerChannel& channel;
  net::GrpcStream& stream;
  ConfigPtr config;
  EventsRequest request;
  std::uint64_t next;
  const RevokedCertificates& revoked;
};

}  // namespace

struct Gateway::Submission {
  GrpcStreamPtr stream;
  Envelope envelope;
  ConfigPtr config;
  std::string tx_id;
  std::vector<ErrorDetail> left;  // orderers that have not been tried
  std::vector<ErrorDetail> details;
  std::size_t lacking = 1;  // The number of orderers that must still accept the envelope.
  std::size_t running = 1;  // The number of orderers that are being tried at the same time.
};

net::GrpcMethods Gateway::methods() {
  return {{kEndorse, with_decoded<ProposalRequest>(
                         [this](const auto& stream, auto request) { endorse(stream, std::move(request), false); })},
          {kEvaluate, with_decoded<ProposalRequest>(
                          [this](const auto& stream, auto request) { endorse(stream, std::move(request), true); })},
          {kSubmit, with_decoded<SubmitRequest>(std::bind_front(&Gateway::submit, this))},
          {kCommitStatus, with_decoded<SignedRequest>(std::bind_front(&Gateway::commit_status, this))},
          {"/gateway.Gateway/ChaincodeEvents",
           with_decoded<SignedRequest>(std::bind_front(&Gateway::chaincode_events, this))}};
}

// The local orderer is trusted. Otherwise, under PBFT, f + 1 orderers must accept the envelope. Fabric's
// BFT orderers forward an envelope to their leader only after a timeout, so they all get it at once.
void Gateway::submit(const GrpcStreamPtr& stream, SubmitRequest request) {
  if (!request.transaction) return stream->finish({GrpcCode::invalid_argument, "a prepared transaction is required"});
  if (request.transaction->signature.empty())
    return stream->finish({GrpcCode::invalid_argument, "prepared transaction must be signed"});
  PeerChannel* channel = peer_.find(request.channel_id);
  if (!channel)
    return stream->finish({GrpcCode::failed_precondition,
                           fmt::format("failed to get config for channel [{:.300}]: this peer has not joined it",
                                       printable(request.channel_id))});
  const auto submission =
      std::make_shared<Submission>(Submission{stream, std::move(*request.transaction), channel->config()});
  submission->tx_id = claimed_tx_id(submission->envelope);
  channel->contention().on_submitted(submission->tx_id);
  const ChannelConfig& config = *submission->config;
  auto& left = submission->left;
  for (const Organisation& one : config.orderers)
    for (const std::string& address : one.addresses) left.push_back({address, one.msp_id});
  if (!left.empty()) std::ranges::rotate(left, left.begin() + static_cast<std::ptrdiff_t>(rotation_++ % left.size()));
  if (config.consensus != ConsensusKind::raft)
    submission->lacking += faulty_weight_max(config.consensus, config.consenters.size());
  if (peer_.context().own_orderer(config.id)) left.push_back({});
  else if (config.consensus != ConsensusKind::raft && config.origin != Origin::hanse)
    submission->running = std::max<std::size_t>(left.size(), 1);
  for (std::size_t count = submission->running; count > 0; --count) submit_to_next(submission);
}

void Gateway::submit_to_next(const std::shared_ptr<Submission>& submission) {
  if (submission->left.empty() && --submission->running > 0) return;
  if (submission->left.empty())
    return fail_submission(*submission,
                           error_status(GrpcCode::unavailable, "no orderers could successfully process transaction",
                                        submission->details, submission->stream->status_bytes_max()));
  ErrorDetail orderer = std::move(submission->left.back());
  submission->left.pop_back();
  const bool is_own = orderer.address.empty();
  auto then = [this, submission, orderer, is_own](const BroadcastResponse& response) mutable {
    if (response.status == Status::success && (is_own || --submission->lacking == 0))
      return net::answer(*submission->stream, "");
    orderer.message = printable(fmt::format("received unsuccessful response from orderer: status={}, info={}",
                                            name_of(response.status), response.info));
    const bool is_rejection = response.status >= Status::bad_request && response.status < Status::internal_server_error;
    const bool is_last = submission->left.empty() && submission->running == 1;
    if (is_rejection && (is_own || submission->config->consensus == ConsensusKind::raft || is_last))
      return fail_submission(*submission, {GrpcCode::aborted, orderer.message});
    if (response.status != Status::success && !is_own) submission->details.push_back(std::move(orderer));
    submit_to_next(submission);
  };
  if (is_own) return to_own_orderer_(submission->envelope, std::move(then));
  const auto client =
      peer_.context().dialer.client(orderer.address, submission->config->tls_authorities(submission->config->orderers));
  if (client) broadcast_to(**client, submission->envelope, std::move(then));
  else then({Status::service_unavailable, client.error().text});
}

void Gateway::fail_submission(const Submission& submission, GrpcStatus status) {
  peer_.find(submission.config->id)->contention().on_finished(submission.tx_id);
  submission.stream->finish(std::move(status));
}

void Gateway::authorise(const GrpcStreamPtr& stream, const SignedRequest& request, const std::string& channel_id,
                        const std::string& identity, const char* resource,
                        std::move_only_function<void(PeerChannel&)> then) {
  PeerChannel* channel = peer_.find(channel_id);
  if (!channel)
    return stream->finish({GrpcCode::permission_denied,
                           fmt::format("Failed to get policy manager for channel [{:.300}]", printable(channel_id))});
  peer_.context().service.signatures.check(
      *channel->config()->msps, identity, std::make_shared<std::string>(request.request), request.signature,
      [stream, channel, resource, then = std::move(then)](const IdentityPtr& signer) mutable {
        const auto may = channel->config()->check_access(resource, kReaders, signer);
        if (!may) stream->finish({GrpcCode::permission_denied, may.error().text});
        else if (stream->is_open()) then(*channel);
      });
}

void Gateway::commit_status(const GrpcStreamPtr& stream, const SignedRequest& request) {
  const auto asked = decode<CommitStatusRequest>(request.request);
  const std::string problem = request.request.empty()     ? "a commit status request is required"
                              : !asked                    ? "invalid status request: " + asked.error().text
                              : asked->identity.empty()   ? "no identity provided"
                              : asked->channel_id.empty() ? "no channel ID provided"
                              : asked->tx_id.empty()      ? "transaction ID should not be empty"
                              : asked->tx_id.size() > 256 ? "transaction ID is too long"
                                                          : "";
  if (!problem.empty()) return stream->finish({GrpcCode::invalid_argument, problem});
  authorise(stream, request, asked->channel_id, asked->identity, "gateway/CommitStatus",
            [stream, id = asked->tx_id](PeerChannel& channel) { channel.watch_commit_status(id, stream); });
}

void Gateway::chaincode_events(const GrpcStreamPtr& stream, const SignedRequest& request) {
  if (request.request.empty())
    return stream->finish({GrpcCode::invalid_argument, "a chaincode events request is required"});
  const auto asked = decode<EventsRequest>(request.request);
  if (!asked)
    return stream->finish({GrpcCode::invalid_argument, "invalid chaincode events request: " + asked.error().text});
  authorise(
      stream, request, asked->channel_id, asked->identity, "gateway/ChaincodeEvents",
      [this, stream, asked = *asked](PeerChannel& channel) {
        const auto after =
            asked.after_tx_id.empty() ? std::nullopt : RowReader(*channel.state().view).find_tx(asked.after_tx_id);
        if (!after && (asked.start.newest || asked.start.oldest))
          return stream->finish(
              {GrpcCode::invalid_argument, "invalid start position type: expected a block number or next commit"});
        const std::uint64_t first = after                   ? after->version.block
                                    : asked.start.specified ? asked.start.specified->number
                                                            : channel.height();
        const ServiceContext& service = peer_.context().service;
        EventFeed events{channel, *stream, channel.config(), asked, first, service.signatures.revoked()};
        feed(service.loop, stream, channel, [events = std::move(events)]() mutable { return events.send_next(); });
      });
}

}  // namespace hanse::fabric
