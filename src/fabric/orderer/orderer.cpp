// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/orderer.hpp"

#include <fmt/ranges.h>

#include "fabric/config/config_update.hpp"
#include "fabric/config/fabric_checks.hpp"
#include "fabric/config/update_admission.hpp"
#include "fabric/orderer/administrators.hpp"
#include "fabric/orderer/quorum_check.hpp"
#include "fabric/orderer/voters.hpp"
#include "fabric/transport/stores.hpp"
#include "os/directories.hpp"

namespace hanse::fabric {
namespace {

constexpr auto kTickEvery = std::chrono::milliseconds(10);
constexpr std::size_t kUnansweredMax = 10'000, kUnreadBytesMax = 1u << 20;  // per stream

BroadcastResponse response_to(const Result<void>& taken) {
  if (taken) return {Status::success};
  const Code code = taken.error().code;
  const std::string& text = taken.error().text;
  if (code == Code::pool_full || code == Code::unreachable) return {Status::service_unavailable, text};
  return {code == Code::refused ? Status::forbidden : Status::bad_request, text};
}

Result<void> check_writer(const ChannelConfig& config, const Envelope& envelope, const IdentityPtr& writer) {
  const std::size_t size = envelope.payload.size() + envelope.signature.size();
  const std::size_t size_max = std::min<std::size_t>(config.batch.absolute_max_bytes, kEnvelopeBytesMax - 16);
  if (size > size_max)
    return fail(Code::too_large, "message payload is {} bytes and exceeds maximum allowed {} bytes", size, size_max);
  if (writer && writer->has_expired(wall_ms())) return fail(Code::bad_request, "broadcast client identity expired");
  if (const auto may = config.check(writers_of(config), writer); !may)
    return fail(Code::refused, "{}: permission denied", may.error().text);
  return {};
}

struct BorrowedPayload {
  std::optional<Header> header;
  std::string_view data;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.data); }
};

// Avoids copying the data, which can be large.
bool is_canonical_payload(std::string_view bytes, const OpenedPayload& payload) {
  return bytes.starts_with(encode(BorrowedPayload{payload.header})) &&
         bytes.size() == protobuf::encoded_size(BorrowedPayload{payload.header, payload.data});
}

// An orderer that replaced one of Fabric's may have Fabric's peers, which an unprepared channel could stop.
Result<void> check_channel_after_handover(const ChannelConfig& config) {
  if (config.has_capability(kFabricRulesCapability) && config.has_capability(kFabricPeersCapability)) return {};
  return fail(Code::bad_config,
              "this orderer took over from Fabric, so a new channel needs the Application capabilities {} and {}; add "
              "them to configtx.yaml, or pass --fabric-peers to `hanse channel new`. To join an existing channel, use "
              "its latest configuration block",
              kFabricRulesCapability, kFabricPeersCapability);
}

}  // namespace

Orderer::~Orderer() {
  for (const auto& [id, channel] : channels_) channel->close();
}

void Orderer::start() {
  for (const std::string& id : channels_in(context_.folder))
    channels_[id] = std::make_shared<OrderedChannel>(context_, id);
  tick();
}

void Orderer::tick() {
  std::size_t waiting_count = 0;
  for (const auto& [id, channel] : channels_) {
    channel->tick();
    waiting_count += channel->waiting_count();
  }
  waiting_count_ = waiting_count;
  is_ticking_ = !channels_.empty();
  if (is_ticking_) context_.service.loop.after(kTickEvery, [this] { tick(); });
}

Result<void> Orderer::join(const Block& config_block) {
  const auto config = TRY(ChannelConfig::from(config_block));
  TRY(config->orderable);
  const std::string& id = config->id;
  if (channels_.contains(id)) return fail(Code::in_use, "channel already exists");
  if (config_block.metadata.slots.empty()) return fail(Code::bad_config, "invalid block: does not have metadata");
  const auto was_imported = [](const auto& one) {
    return one.second->consenter() && one.second->consenter()->blocks().base().number > 0;
  };
  if (config_block.header.number == 0 && std::ranges::any_of(channels_, was_imported))
    TRY(check_channel_after_handover(*config));
  const auto channel = std::make_shared<OrderedChannel>(context_, id);
  if (auto opened = channel->open(&config_block); !opened) {
    channel->close();
    std::ignore = context_.service.databases.remove(context_.folder, id);
    return opened;
  }
  channels_[id] = channel;
  if (!is_ticking_) tick();
  return {};
}

Result<void> Orderer::remove(const std::string& channel_id) {
  if (!channels_.contains(channel_id)) return fail(Code::not_found, "channel does not exist");
  const std::string kept = fmt::format("{}/{:.200}.orderer-{}", context_.left_folder, channel_id, wall_ms());
  TRY(make_directories(context_.left_folder));
  const auto channel = channels_.extract(channel_id);
  channel.mapped()->close();
  TRY(context_.service.databases.set_aside(context_.folder, channel.key(), kept));
  context_.service.log.with("orderer", channel.key()).warn("removed the channel; its database is now in {}", kept);
  return {};
}

Result<void> Orderer::check_administrator(const net::TlsPeer& client) const {
  const std::string& msp_id = context_.keys.identity.identity().msp_id;
  if (context_.service.signatures.revoked().contains(msp_id, client.issuer, client.serial))
    return fail(Code::refused, "the certificate of {} has been revoked", client.subject);
  if (tls_key_of(client) == context_.keys.tls.identity().key_id || is_administrator_subject(client.subject)) return {};
  return fail(Code::refused,
              "{} is not an administrator; use a certificate with OU=admin, or this orderer's TLS certificate",
              client.subject);
}

std::shared_ptr<OrderedChannel> Orderer::find(const std::string& channel_id) const {
  const auto found = channels_.find(channel_id);
  return found == channels_.end() ? nullptr : found->second;
}

// An update is ordered as the configuration that it leads to, which this orderer signs.
Result<std::string> Orderer::admit(const OrderedChannel& channel, const ChannelConfig& config, const Envelope& envelope,
                                   const OpenedPayload& payload, const IdentityPtr& writer) {
  const HeaderType type = payload.channel.type;
  const auto may = check_writer(config, envelope, writer);
  if (type == HeaderType::config)
    return fail(Code::bad_request, "message is of type that cannot be processed directly");
  if (type == HeaderType::orderer_transaction)
    return fail(Code::bad_request, "message is of type that is no longer supported");
  const bool serves_fabric = channel.consenter() && channel.consenter()->serves_fabric(config);
  if (serves_fabric)
    if (const auto opened = open_payload(envelope.payload, ValidationRules::fabric); !opened)
      return fail(Code::bad_request, "could not determine channel ID: {}", opened.error().text);
  if (type != HeaderType::config_update) {
    if (config.is_in_maintenance) return fail(Code::unreachable, "normal transactions are rejected: maintenance mode");
    if (may && !is_canonical_payload(envelope.payload, payload))
      return fail(Code::bad_request, "the payload has fields other than header and data");
    return may ? Result<std::string>(encode(envelope)) : pass(may);
  }
  if (!may) return within("config update for existing channel did not pass initial checks", may.error());
  const auto next = apply_update(config, envelope, context_.service.signatures.cache());
  const auto admissible = next ? check_update_admission(config, **next, wall_ms()) : pass(next);
  if (!admissible)
    return fail(Code::bad_request, "error applying config update to existing channel '{}': {}", config.id,
                admissible.error().text);
  const auto keeps_quorum = check_quorum_after_update(config, **next, {channel.voters(), channel.non_voters()},
                                                      payload.channel.extension == kForcedUpdate);
  if (!keeps_quorum && !channel.is_ordering())
    return fail(Code::unreachable, "this orderer is not active on the channel");
  TRY(keeps_quorum);
  const std::string config_envelope = encode(ConfigEnvelope{(*next)->tree, envelope});
  TRY(check_update_for_fabric(config, **next, config_envelope, serves_fabric));
  const Signer& own = context_.keys.identity;
  const Envelope made = own.envelope({HeaderType::config, 0, timestamp_at(wall_ms()), config.id}, config_envelope);
  if (made.signature.empty()) return fail(Code::unreachable, "this orderer's PKCS#11 token cannot sign");
  if (const auto fits = check_writer(config, made, config.msps->identify(own.identity().serialized).value_or(nullptr));
      !fits)
    return within("config update for existing channel did not pass final checks", fits.error());
  return encode(made);
}

void Orderer::broadcast(Envelope envelope, std::move_only_function<void(BroadcastResponse)> reply) {
  auto payload = open_payload(envelope.payload);
  if (!payload) return reply({Status::bad_request, "could not determine channel ID: " + payload.error().text});
  const auto channel = find(payload->channel.channel_id);
  if (!channel) return reply({Status::bad_request, "channel does not exist"});
  const ConfigPtr config = channel->config();
  if (!config)
    return reply(
        {Status::service_unavailable, "the channel is not running on this orderer: " + channel->status().problem});
  const auto opened = std::make_shared<std::pair<Envelope, OpenedPayload>>(std::move(envelope), std::move(*payload));
  context_.service.signatures.check(
      *config->msps, opened->second.signer.creator, {opened, &opened->first.payload}, opened->first.signature,
      [this, channel, config, opened, reply = std::move(reply)](const IdentityPtr& writer) mutable {
        auto admitted = admit(*channel, *config, opened->first, opened->second, writer);
        if (!admitted) return reply(response_to(pass(admitted)));
        channel->submit({std::move(*admitted),
                         [reply = std::move(reply)](const Result<void>& taken) mutable { reply(response_to(taken)); }});
      });
}

// Responses are sent in request order, and the first rejection ends the stream.
void Orderer::serve_broadcast(const GrpcStreamPtr& stream) {
  struct Answers {
    std::deque<std::optional<BroadcastResponse>> due;
    bool has_all = false;
  };
  const auto answers = std::make_shared<Answers>();
  const auto send_ready = [stream, answers] {
    for (auto& due = answers->due; !due.empty() && due.front(); due.pop_front()) {
      stream->send(encode(*due.front()));
      if (due.front()->status != Status::success) stream->finish();
    }
    if (answers->has_all && answers->due.empty()) stream->finish();
  };
  stream->on_half_close = [answers, send_ready] {
    answers->has_all = true;
    send_ready();
  };
  stream->on_message = [this, stream, answers, send_ready](const std::string& message) {
    if (answers->due.size() >= kUnansweredMax || stream->queued_bytes() > kUnreadBytesMax)
      return stream->finish({GrpcCode::resource_exhausted, "too many pending or unread responses on this stream"});
    auto envelope = decode<Envelope>(message);
    if (!envelope) return stream->finish({GrpcCode::internal, envelope.error().text});
    broadcast(std::move(*envelope), [&location = answers->due.emplace_back(), send_ready](BroadcastResponse response) {
      location = std::move(response);
      send_ready();
    });
  };
}

void Orderer::serve_voters(const GrpcStreamPtr& stream, const std::string& request) {
  const auto envelope = decode<Envelope>(request);
  const auto payload = envelope ? open_payload(envelope->payload) : pass(envelope);
  const auto channel = payload ? find(payload->channel.channel_id) : nullptr;
  const ConfigPtr config = channel ? channel->config() : nullptr;
  if (!config) {
    stream->finish({GrpcCode::not_found, "the channel is not running on this orderer"});
    return;
  }
  const IdentityPtr reader = signer_of(*config, context_.service.signatures.cache(), payload->signer.creator,
                                       {envelope->payload}, envelope->signature);
  if (!context_.service.is_current(reader) || !context_.service.is_timely(payload->channel) ||
      !config->check("/Channel/Readers", reader)) {
    stream->finish({GrpcCode::permission_denied, "the client is not a channel reader, or the clocks are out of sync"});
    return;
  }
  VotersResponse response{.identity = context_.keys.identity.identity().serialized};
  for (const NodeId& voter : channel->voters()) response.vote_keys.emplace_back(as_text(voter));
  net::answer(*stream, encode(response));
}

void Orderer::serve_history(const GrpcStreamPtr& stream, const std::string& request) {
  const auto proof = decode_history_proof(as_bytes(request));
  const auto channel = proof ? find(proof->channel_id) : nullptr;
  if (!channel) {
    stream->finish({GrpcCode::not_found, "the remote orderer has not joined the channel"});
    return;
  }
  const auto next = channel->handle_history(*proof, stream->peer());
  if (next) net::answer(*stream, std::string(as_text(encode_history(*next))));
  else stream->finish({GrpcCode::permission_denied, "the proof is not valid for this orderer's ledger"});
}

net::GrpcMethods Orderer::methods() {
  const auto serve_step = [this](const GrpcStreamPtr& stream) {
    stream->on_half_close = [stream] { stream->finish(); };
    stream->on_message = [this, stream](const std::string& channel_id) {
      if (const auto channel = find(channel_id)) channel->accept_link(stream);
      else stream->finish({GrpcCode::not_found, "the remote orderer has not joined the channel"});
    };
  };
  const auto admits = [](const ChannelConfig& config, const IdentityPtr& reader) {
    return config.check(config.is_in_maintenance ? "/Channel/Orderer/Readers" : "/Channel/Readers", reader);
  };
  return {{kBroadcast, [this](const GrpcStreamPtr& stream) { serve_broadcast(stream); }},
          {kOrdererDeliver, deliver_method(context_.service, {[this](const std::string& id) { return find(id); },
                                                              admits, nullptr, context_.requires_client_auth})},
          {kGetVoters, net::with_request(std::bind_front(&Orderer::serve_voters, this))},
          {kProveHistory, net::with_request(std::bind_front(&Orderer::serve_history, this))},
          {kStep, serve_step}};
}

}  // namespace hanse::fabric
