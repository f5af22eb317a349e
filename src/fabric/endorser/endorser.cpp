// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/endorser/endorser.hpp"

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "fabric/endorser/system_chaincodes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kRunningMax = 10'000, kAddressBytesMax = 300;

ProposalResponse failure(std::string message) { return {.response = {kFailed, std::move(message)}}; }

Result<std::string> chaincode_of(const OpenedProposal& proposal) {
  const auto extension = TRY(unmarshal<HeaderExtension>(proposal.channel.extension, "ChaincodeHeaderExtension"));
  if (!extension.chaincode) return fail(Code::bad_request, "ChaincodeHeaderExtension.ChaincodeId is nil");
  if (extension.chaincode->name.empty())
    return fail(Code::bad_request, "ChaincodeHeaderExtension.ChaincodeId.Name is empty");
  if (!proposal.spec) return fail(Code::bad_request, "chaincode invocation spec did not contain chaincode spec");
  if (!proposal.spec->input) return fail(Code::bad_request, "chaincode input did not contain any input");
  return extension.chaincode->name;
}

Result<void> check_header(const OpenedProposal& proposal) {
  const ChannelHeader& header = proposal.channel;
  if (header.type != HeaderType::endorser_transaction && header.type != HeaderType::config)
    return fail(Code::bad_request, "invalid header type {}", name_of(header.type));
  if (header.epoch != 0) return fail(Code::bad_request, "epoch is non-zero");
  if (proposal.signer.nonce.empty()) return fail(Code::bad_request, "nonce is empty");
  if (proposal.signer.creator.empty()) return fail(Code::bad_request, "creator is empty");
  if (const std::string id = tx_id_of(proposal.signer); id != header.tx_id)
    return fail(Code::bad_request, "incorrectly computed txid '{:.200}' -- expected '{}'", printable(header.tx_id), id);
  if (proposal.signed_proposal.signature.empty()) return fail(Code::bad_request, "empty signature bytes");
  return {};
}

// The client gets only Fabric's generic error. The reason goes to the log.
Result<void> check_creator(const OpenedProposal& proposal, const MspSet& msps, const IdentityPtr& signer,
                           const ServiceContext& service) {
  if (signer && signer->is_valid()) return {};
  const auto named = msps.identify(proposal.signer.creator);
  std::string reason = signer ? signer->problem : "invalid signature";
  if (named && service.signatures.revoked().contains(**named)) reason = "the certificate has been revoked";
  service.log.info("rejected a proposal: {}",
                   named ? fmt::format("{} of {}: {}", (*named)->name, (*named)->msp_id, reason) : named.error().text);
  return fail(Code::refused, "error validating proposal: access denied: channel [{}] creator org {}",
              proposal.channel.channel_id, named ? "[" + (*named)->msp_id + "]" : "unknown, creator is malformed");
}

Result<void> check_in_channel(const Invocation& invocation) {
  if (RowReader(*invocation.channel.view).find_tx(invocation.tx_id()))
    return fail(Code::already_in_chain, "duplicate transaction found [{}]. Creator [{}]", invocation.tx_id(),
                to_hex(as_bytes(invocation.proposal->signer.creator)));
  return is_system_chaincode(invocation.chaincode)
             ? Result<void>()
             : invocation.channel.config->check_access("peer/Propose", kWriters, invocation.creator);
}

// The transaction reads the definition's sequence, so that a later definition makes it invalid.
Result<std::string> package_for(const Invocation& invocation, const Chaincodes& chaincodes) {
  const std::string& name = invocation.chaincode;
  if (!invocation.simulation) return fail(Code::not_found, "could not get channel config for channel ''");
  const StateKey sequence = sequence_key(name);
  const auto& known = invocation.channel.definitions->sequences;
  if (const auto found = known.find(sequence); found != known.end())
    invocation.simulation->record_read(sequence, found->second);
  else std::ignore = invocation.simulation->value(sequence);
  const Definition* definition = invocation.channel.definitions->find(name);
  if (!definition) std::ignore = invocation.simulation->value(legacy_key(name));
  if (!definition) return fail(Code::not_found, "chaincode {:.200} not found", printable(name));
  if (!definition->package_id)
    return fail(Code::not_found,
                "chaincode definition for '{}' at sequence {} on channel '{}' has not yet been approved by this org",
                name, definition->committed.sequence, invocation.channel.config->id);
  if (!chaincodes.can_run(*definition->package_id))
    return fail(Code::not_found, "chaincode definition for '{}' exists, but chaincode is not installed", name);
  return *definition->package_id;
}

Result<void> check_init(const Invocation& invocation) {
  const DefinitionArgs& definition = invocation.channel.definitions->find(invocation.chaincode)->committed;
  const bool is_init = invocation.input.is_init;
  if (!definition.init_required)
    return is_init ? fail(Code::bad_request, "chaincode '{}' does not require initialization but called as init",
                          definition.name)
                   : Result<void>();
  const StateKey key{{definition.name}, std::string(1, '\0') + "\U0010FFFFinitialized"};
  const bool is_initialised = invocation.simulation->value(key) == definition.version;
  if (is_init && is_initialised)
    return fail(Code::bad_request, "chaincode '{}' is already initialized but called as init", definition.name);
  if (!is_init && !is_initialised)
    return fail(Code::bad_request, "chaincode '{}' has not been initialized for this version, must call as init first",
                definition.name);
  return is_init ? invocation.simulation->put(key, definition.version) : Result<void>();
}

// The other system chaincodes serve blocks and the configuration, and check their own negative answers.
bool reads_latest_state(const Invocation& invocation) {
  if (invocation.chaincode != kLifecycle) return !is_system_chaincode(invocation.chaincode);
  return !invocation.input.args.empty() && !invocation.input.args.front().contains("Install");
}

bool is_endorsed_write(const Result<ProposalResponse>& response) {
  if (!response || !response->endorsement || response->response.status >= kErrorThreshold) return false;
  const auto action = decode_committed<ChaincodeAction>(decode_committed<ResponsePayload>(response->payload).action);
  const auto has_writes = [](const auto& set) { return !set.writes.empty() || !set.metadata_writes.empty(); };
  for (const NamespaceSet& one : decode_committed<ReadWriteSet>(action.results).namespaces) {
    if (has_writes(decode_committed<KeySet>(one.set))) return true;
    for (const CollectionSet& collection : one.collections)
      if (has_writes(decode_committed<HashedSet>(collection.set))) return true;
  }
  return false;
}

GrpcCode grpc_code_of(Code code) {
  if (code == Code::not_current) return GrpcCode::unavailable;
  if (code == Code::in_use) return GrpcCode::aborted;
  return code == Code::rate_limited ? GrpcCode::resource_exhausted : GrpcCode::unknown;
}

}  // namespace

Endorser::Endorser(Peer& peer)
    : peer_(peer),
      received_(peer.context().service.metrics.counter("endorser_proposals_received",
                                                       "Proposals received by this Fabric peer.")),
      failures_(peer.context().service.metrics.counter(
          "endorser_endorsement_failures",
          "Proposals that this Fabric peer or their chaincode has failed or rejected.")),
      duration_(peer.context().service.metrics.histogram(
          "endorser_proposal_duration", "Seconds from the receipt of a proposal to this Fabric peer's response.",
          kSecondsBounds)) {}

net::GrpcMethods Endorser::methods() {
  return {{kProcessProposal, with_decoded<SignedProposal>([this](const GrpcStreamPtr& stream, SignedProposal proposal) {
             serve(stream, {std::move(proposal)});
           })},
          {kEndorseAtHeight, net::with_request([this](const GrpcStreamPtr& stream, const std::string& request) {
             serve(stream, decode<ProposalAtHeight>(request).value_or(ProposalAtHeight()));
           })}};
}

void Endorser::serve(const GrpcStreamPtr& stream, ProposalAtHeight request) {
  auto opened = open_proposal(std::move(request.proposal));
  if (!opened) return stream->finish({GrpcCode::unknown, opened.error().text});
  EndorsementGate gate;
  if (PeerChannel* channel = peer_.find(opened->channel.channel_id); channel != nullptr && !request.gateway.empty())
    gate = [channel, contender = contender_of(*opened, request.ticket, request.gateway.substr(0, kAddressBytesMax))](
               std::string_view results, std::uint64_t) {
      return channel->contention().admit(contender, results, channel->height()) != Contention::Verdict::blocked;
    };
  process(
      std::make_shared<const OpenedProposal>(std::move(*opened)), request.height, request.only_evaluates,
      [stream](const Result<ProposalResponse>& response) {
        if (response) net::answer(*stream, encode(*response));
        else stream->finish({grpc_code_of(response.error().code), response.error().text});
      },
      stream->requester(), std::move(gate));
}

Endorser::Endorsed Endorser::with_metrics(Endorsed then) {
  received_.add();
  return [this, began = std::chrono::steady_clock::now(),
          then = std::move(then)](Result<ProposalResponse> response) mutable {
    duration_.observe(std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count());
    if (response ? response->response.status >= kErrorThreshold : response.error().code != Code::in_use)
      failures_.add();
    then(std::move(response));
  };
}

void Endorser::process(const ProposalPtr& proposal, std::uint64_t height, bool only_evaluates, Endorsed then,
                       RequesterPtr requester, EndorsementGate gate) {
  const ServiceContext& service = peer_.context().service;
  const std::string& channel_id = proposal->channel.channel_id;
  then = with_metrics(std::move(then));
  PeerChannel* const channel = peer_.find(channel_id);
  const ConfigPtr config = channel ? channel->config() : nullptr;
  const MspSet& msps = config ? *config->msps : peer_.own_msp();
  if (const auto named = msps.identify(proposal->signer.creator); named && (*named)->has_expired(wall_ms()))
    return then(fail(Code::timeout, "proposal client identity expired"));
  if (!service.is_timely(proposal->channel))
    return then(fail(
        Code::timeout,
        "request unauthorized due to incorrect timestamp {}, peer time {}, time_window_s {}: check both clocks",
        proposal->channel.timestamp.value_or(Timestamp()).seconds, wall_ms() / 1000, service.time_window_ms / 1000));
  auto name = chaincode_of(*proposal);
  if (!name) return then(pass(name));
  if (!channel && !channel_id.empty())
    return then(failure(fmt::format("channel '{:.300}' not found", printable(channel_id))));
  if (const auto good = check_header(*proposal); !good) return then(within("error validating proposal", good.error()));
  if (channel && channel->is_halted() && !is_system_chaincode(*name))
    return then(failure(fmt::format("this peer has halted channel '{}', so its state cannot be trusted", channel_id)));
  if (running_count_ >= kRunningMax)
    return then(fail(Code::rate_limited, "this peer is already running {} proposals; try again later", kRunningMax));
  ++running_count_;
  Endorsed counted = [this, then = std::move(then)](Result<ProposalResponse> response) mutable {
    --running_count_;
    then(std::move(response));
  };
  const SignedProposal& sent = proposal->signed_proposal;
  service.signatures.check(
      msps, proposal->signer.creator, {proposal, &sent.proposal}, sent.signature,
      [this, proposal, channel, config, &msps, height, only_evaluates, name = std::move(*name),
       requester = std::move(requester), gate = std::move(gate),
       then = std::move(counted)](const IdentityPtr& creator) mutable {
        if (const auto good = check_creator(*proposal, msps, creator, peer_.context().service); !good)
          return then(pass(good));
        Invocation invocation{{}, nullptr, proposal, creator, std::move(name), *proposal->spec->input};
        invocation.requester = std::move(requester);
        invocation.gate = std::move(gate);
        if (!channel) return run(std::move(invocation), std::move(then));
        channel->when_current(height, [this, channel, only_evaluates, invocation = std::move(invocation),
                                       then = std::move(then)]() mutable {
          simulate(*channel, std::move(invocation), only_evaluates, std::move(then));
        });
      });
}

void Endorser::simulate(PeerChannel& channel, Invocation invocation, bool only_evaluates, Endorsed then) {
  invocation.channel = channel.state();
  if (const auto good = check_in_channel(invocation); !good) {
    then(pass(good));
    return;
  }
  if (const auto current = channel.check_current(); !current)
    then = [this, &channel, invocation, only_evaluates, stale = current.error(), was_starting = channel.is_starting(),
            reply = std::move(then)](Result<ProposalResponse> response) mutable {
      const bool is_discarded = !response && response.error().code == Code::in_use;
      if (!is_discarded && reads_latest_state(invocation) && (only_evaluates || !is_endorsed_write(response)))
        response = std::unexpected(stale);
      if (response || response.error().code != Code::not_current || !was_starting) {
        reply(std::move(response));
        return;
      }
      channel.when_started([this, &channel, invocation, only_evaluates, reply = std::move(reply)]() mutable {
        simulate(channel, std::move(invocation), only_evaluates, std::move(reply));
      });
    };
  invocation.simulation = std::make_shared<Simulation>(invocation.channel.view, invocation.tx_id());
  run(std::move(invocation), std::move(then));
}

void Endorser::run(Invocation invocation, Endorsed then) {
  if (!is_system_chaincode(invocation.chaincode))
    if (const auto package = package_for(invocation, peer_.context().chaincodes); !package)
      return then(failure(
          fmt::format("make sure the chaincode {:.200} has been successfully defined on channel {} and try again: {}",
                      printable(invocation.chaincode), invocation.proposal->channel.channel_id, package.error().text)));
  Invocation own{invocation.channel, invocation.simulation, invocation.proposal, invocation.creator,
                 invocation.chaincode};
  own.gate = std::move(invocation.gate);
  invoke(std::move(invocation),
         [this, own = std::move(own), then = std::move(then)](Result<Completion> completion) mutable {
           if (completion) return endorse(own, std::move(*completion), std::move(then));
           const Code code = completion.error().code;
           const std::string& text = completion.error().text;
           if (code == Code::not_current) {
             then(pass(completion));
             return;
           }
           then(failure(fmt::format("error in simulation: {}: {}",
                                    code == Code::execution_failed ? "transaction returned with failure"
                                                                   : "failed to execute transaction " + own.tx_id(),
                                    text)));
         });
}

void Endorser::invoke(Invocation invocation, Completed completed) {
  if (invocation.chaincode == "cscc")  // A takeover must not undo a join that has been acknowledged.
    completed = [this, reply = std::move(completed)](Result<Completion> completion) mutable {
      peer_.context().service.databases.when_replicated(std::bind_front(std::move(reply), std::move(completion)));
    };
  if (is_system_chaincode(invocation.chaincode))
    return invoke_system_chaincode(peer_, invocation, std::move(completed));
  Chaincodes& chaincodes = peer_.context().chaincodes;
  const auto package = package_for(invocation, chaincodes);
  const auto may = package ? check_init(invocation)
                           : within(fmt::format("[channel {}] failed to get chaincode container info for {:.200}",
                                                invocation.channel.config->id, printable(invocation.chaincode)),
                                    package.error());
  if (!may) return completed(within("invalid invocation", may.error()));
  invocation.reads_as_couchdb = peer_.context().reads_as_couchdb(*invocation.channel.config);
  chaincodes.invoke(*package, std::move(invocation), std::move(completed));
}

// A call to another channel uses a separate simulation, and only its response is kept.
void Endorser::invoke_for(const Invocation& caller, const std::string& target, ChaincodeInput input,
                          Completed completed) {
  const std::size_t slash = target.find('/');
  const std::string name = target.substr(0, std::min(slash, target.find(':')));
  const std::string channel_id =
      slash == target.npos || slash + 1 == target.size() ? caller.channel.config->id : target.substr(slash + 1);
  Invocation callee{caller.channel, caller.simulation, caller.proposal, caller.creator, name, std::move(input), true};
  callee.requester = caller.requester;
  if (channel_id != caller.channel.config->id) {
    PeerChannel* const other = peer_.find(channel_id);
    if (!other)
      return completed(
          fail(Code::not_found, "Failed to get policy manager for channel [{:.300}]", printable(channel_id)));
    if (other->is_starting()) {
      other->when_started([this, caller, target, input = callee.input, completed = std::move(completed)]() mutable {
        invoke_for(caller, target, std::move(input), std::move(completed));
      });
      return;
    }
    if (const auto current = other->check_current(); !current) {  // Validation does not check these reads.
      completed(pass(current));
      return;
    }
    callee.channel = other->state();
    callee.simulation = std::make_shared<Simulation>(callee.channel.view, caller.tx_id());
    callee.creator = callee.channel.config->msps->identify(caller.creator->serialized).value_or(nullptr);
  }
  if (!is_system_chaincode(name))
    if (const auto may = callee.channel.config->check_access("peer/ChaincodeToChaincode", kWriters, callee.creator);
        !may)
      return completed(pass(may));
  invoke(std::move(callee), [completed = std::move(completed)](Result<Completion> completion) mutable {
    completed(completion || completion.error().code == Code::execution_failed
                  ? std::move(completion)
                  : within("execute failed", completion.error()));
  });
}

void Endorser::endorse(const Invocation& invocation, Completion completion, Endorsed then) {
  auto simulated = invocation.simulation ? invocation.simulation->finish() : Simulated();
  if (!simulated) return then(failure("error in simulation: " + simulated.error().text));
  const std::int32_t status = completion.response.status;
  ProposalResponse response{.response = std::move(completion.response)};
  if (status < kFailed && (status >= kErrorThreshold || !invocation.simulation)) return then(std::move(response));
  if (status < kErrorThreshold && invocation.gate &&
      !invocation.gate(simulated->results, invocation.channel.view->head.height)) {
    then(fail(Code::in_use, "the proposal conflicts with another transaction"));
    return;
  }
  const bool is_system = is_system_chaincode(invocation.chaincode);
  const ChaincodeId id{
      "", invocation.chaincode,
      is_system ? "syscc" : invocation.channel.definitions->find(invocation.chaincode)->committed.version};
  const std::string event = completion.event && status < kErrorThreshold ? encode(*completion.event) : "";
  response.payload = encode(
      ResponsePayload{proposal_hash_of(invocation.proposal->header, invocation.proposal->payload_without_transient),
                      encode(ChaincodeAction{std::move(simulated->results), event, response.response, id})});
  if (invocation.simulation && invocation.chaincode != "qscc" && invocation.chaincode != "cscc")
    response.interest = std::move(simulated->interest);
  if (status >= kFailed) return then(std::move(response));
  if (simulated->private_values.empty()) {
    sign(std::move(response), std::move(then));
    return;
  }
  peer_.find(invocation.channel.config->id)
      ->private_data()
      .distribute(simulated->private_values, *invocation.channel.definitions,
                  [this, response = std::move(response), proposal = invocation.proposal,
                   then = std::move(then)](const Result<void>& distribute) mutable {
                    if (distribute) {
                      sign(std::move(response), std::move(then));
                      return;
                    }
                    then(failure(fmt::format(
                        "error in simulation: failed to distribute private collection, txID {}, channel {}: {}",
                        proposal->channel.tx_id, proposal->channel.channel_id, distribute.error().text)));
                  });
}

void Endorser::sign(ProposalResponse response, Endorsed then) {
  const PeerContext& context = peer_.context();
  const std::string& own = context.signer.identity().serialized;
  auto message = endorsed_message(response.payload, own);
  context.service.signatures.sign(
      context.signer, std::move(message),
      [&own, response = std::move(response), then = std::move(then)](Result<std::string> signature) mutable {
        if (!signature) {  // With this code, a gateway tries another peer. The token's own error is for the operator.
          then(fail(Code::rate_limited, "the peer's PKCS#11 token is unavailable or overloaded"));
          return;
        }
        response.version = 1;
        response.endorsement = {own, std::move(*signature)};
        then(std::move(response));
      });
}

SignatureQueue::Message endorsed_message(std::string_view payload, std::string_view endorser) {
  auto message = std::make_shared<std::string>();
  message->reserve(payload.size() + endorser.size());
  message->append(payload).append(endorser);
  return message;
}

}  // namespace hanse::fabric
