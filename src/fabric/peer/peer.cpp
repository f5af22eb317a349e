// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/peer.hpp"

#include "fabric/lifecycle/definitions.hpp"
#include "fabric/peer/private_sets.hpp"
#include "fabric/transport/stores.hpp"

namespace hanse::fabric {
namespace {

bool may_deliver(const Scope& scope, std::uint64_t block, const ChannelState& state, const IdentityPtr& client,
                 RowReader& reader) {
  if (scope.collection.starts_with(kImplicitCollection)) {  // Fabric delivers it to any reader of the channel.
    const Collection* const implicit = state.definitions->find(scope);
    return implicit != nullptr && implicit->admits(client);
  }
  const auto collection = collection_at(scope, block, *state.config, reader);
  if (!collection) return false;
  const std::uint64_t age = state.view->head.height - 1 - block;
  if (collection->config.block_to_live != 0 && age > collection->config.block_to_live) return false;
  return !collection->config.member_only_read || collection->admits(client);
}

// Rebuilds a transaction's private write sets for DeliverWithPrivateData.
//
// Returns the collections of the transaction at `version` that `client` may read, by their definitions at that block.
// A collection is omitted if it has expired, or while this peer lacks one of its writes. Each set hashes to the
// transaction's pvt_rwset_hash, unless one of its keys has been purged or it sets the metadata of an absent key.
PrivateSet read_private_set(const ReadWriteSet& results, const Version& version, const ChannelState& state,
                            const IdentityPtr& client, RowReader& reader) {
  PrivateSet all;
  for (const NamespaceSet& one : results.namespaces) {
    PrivateNamespaceSet of_chaincode{one.name};
    for (const CollectionSet& hashes : one.collections) {
      const Scope scope{one.name, hashes.collection};
      if (!may_deliver(scope, version.block, state, client, reader)) continue;
      std::string set =
          rebuild_private_set({"", version, scope}, decode_committed<HashedSet>(hashes.set), reader).value_or("");
      if (!set.empty()) of_chaincode.collections.push_back({hashes.collection, std::move(set)});
    }
    if (!of_chaincode.collections.empty()) all.namespaces.push_back(std::move(of_chaincode));
  }
  return all;
}

std::map<std::string, Msp> alone(Msp msp) {
  std::map<std::string, Msp> all;
  const std::string id = msp.id();
  all.emplace(id, std::move(msp));
  return all;
}

Result<DeliverResponse> filtered_block(const BlockSource& source, std::uint64_t number, const IdentityPtr&) {
  const auto outcome = TRY(static_cast<const PeerChannel&>(source).outcome(number));
  FilteredBlock block{source.config()->id, number};
  for (const TxOutcome& tx : outcome->transactions) {
    FilteredTransaction& shown = block.transactions.emplace_back(FilteredTransaction{tx.tx_id, tx.type, tx.code});
    if (tx.type == HeaderType::endorser_transaction) shown.actions = FilteredActions();
    if (tx.event)
      shown.actions->actions.push_back({ChaincodeEvent{tx.event->chaincode, tx.event->tx_id, tx.event->name}});
  }
  return DeliverResponse{.filtered = std::move(block)};
}

// Several channels, and several names on one channel, may share a package.
std::set<std::string> packages_in_use(const Peer::Channels& channels) {
  std::set<std::string> used;
  for (const auto& [id, channel] : channels)
    for (const auto& [name, definition] : channel->state().definitions->chaincodes)
      if (definition.package_id) used.insert(*definition.package_id);
  return used;
}

Result<DeliverResponse> block_with_private_data(const BlockSource& source, std::uint64_t number,
                                                const IdentityPtr& client) {
  const auto& channel = static_cast<const PeerChannel&>(source);
  auto bytes = TRY(channel.block(number));
  const auto block = TRY(decode<Block>(bytes));
  const auto outcome = TRY(channel.outcome(number));
  BlockAndPrivateData all{std::move(bytes)};
  RowReader reader(*channel.state().view);
  for (std::size_t i = 0; i < outcome->transactions.size(); ++i) {
    const TxOutcome& tx = outcome->transactions[i];
    if (tx.code != ValidationCode::valid || tx.type != HeaderType::endorser_transaction) continue;
    PrivateSet set = read_private_set(decode_committed<ReadWriteSet>(action_in(block.data->envelopes[i]).results),
                                      {number, i}, channel.state(), client, reader);
    if (!set.namespaces.empty()) all.private_data[i] = std::move(set);
  }
  TRY(reader.status());
  return DeliverResponse{.with_private_data = std::move(all)};
}

}  // namespace

Peer::Peer(PeerContext context, Msp own_msp)
    : context_(std::move(context)),
      own_msp_(alone(std::move(own_msp)), true),
      gossip_(context_.service, context_.dialer, context_.signer, context_.address, context_.internal_address,
              gossip_routes()),
      snapshot_join_(context_, [this](const std::string& channel_id) { return open(channel_id, nullptr); }) {
  context_.gossip = &gossip_;
}

GossipRoutes Peer::gossip_routes() {
  const auto describe_channels = [this] {
    std::vector<GossipChannel> all;
    for (const auto& [id, channel] : channels_)
      all.push_back({channel->config(),
                     properties_of(channel->height(), channel->status().chaincodes, *channel->state().definitions)});
    return all;
  };
  const auto learn = [this](const std::string& address) {
    for (const auto& [id, channel] : channels_) channel->discovery().learn(address);
  };
  return {describe_channels, learn, std::bind_front(&Peer::handle_private_message, this)};
}

void Peer::handle_private_message(const std::string& pki_id, GossipMessage message) {
  PeerChannel* channel = find(message.channel);
  const IdentityPtr sender = channel ? gossip_.identity_in(pki_id, *channel->config()) : nullptr;
  if (!sender) return;
  if (message.private_data) {
    channel->private_data().handle_push(
        message.private_data->payload, [this, pki_id, nonce = message.nonce](const Result<void>& kept) {
          gossip_.send(pki_id, {.nonce = nonce, .ack = Acknowledgement{kept ? "" : kept.error().text}});
        });
    return;
  }
  // A set is rebuilt with the help of its block, which the other peer may have received first.
  std::uint64_t height = 0;
  for (const PvtDataDigest& digest : message.private_req->digests) height = std::max(height, digest.block + 1);
  channel->when_current(height, [this, channel, pki_id, sender, message = std::move(message)]() mutable {
    gossip_.send(pki_id,
                 {.nonce = message.nonce,
                  .channel = message.channel,
                  .tag = kGossipTagChannel,
                  .private_res = channel->private_data().handle_fetch(sender, std::move(*message.private_req))});
  });
}

Peer::~Peer() {
  for (const auto& [id, channel] : channels_) channel->stop();
}

void Peer::start() {
  for (const std::string& id : channels_in(context_.folder))
    if (const auto opened = open(id, nullptr); !opened)
      context_.service.log.with("peer", id).error("cannot open the channel: {}", unopened_[id] = opened.error().text);
  tick();
}

Result<void> Peer::open(const std::string& channel_id, const Block* genesis) {
  const auto store = TRY(context_.service.databases.open(context_.folder, channel_id));
  auto state = TRY(Committer::open(store, genesis, context_.msp_id(), context_.follows_couchdb));
  TRY(check_store_name(channel_id, state.config->id));
  channels_[channel_id] = std::make_shared<PeerChannel>(context_, std::move(state));
  unopened_.erase(channel_id);
  return {};
}

void Peer::tick() {
  context_.chaincodes.tick();
  context_.chaincodes.stop_unused(packages_in_use(channels_));
  gossip_.tick();
  for (const auto& [id, channel] : channels_) channel->tick();
  context_.service.loop.after(std::chrono::milliseconds(250), [this] { tick(); });
}

Result<void> Peer::join(const Block& genesis) {
  const auto config = TRY(ChannelConfig::from(genesis));
  const std::string& id = config->id;
  if (channels_.contains(id))
    return fail(Code::in_use, "cannot create ledger from genesis block: ledger [{}] already exists with state [ACTIVE]",
                id);
  if (snapshot_join_.is_joining(id)) return fail(Code::in_use, "the peer is already joining {} by snapshot", id);
  if (genesis.header.number != 0)
    return fail(Code::bad_config, "a peer must join with block 0, not block {}", genesis.header.number);
  return open(id, &genesis);
}

bool Peer::is_signed_by_admin(const std::string& signer, std::string_view message, std::string_view signature) const {
  const IdentityPtr identity = own_msp_.identify(signer).value_or(nullptr);
  return context_.service.is_current(identity) && identity->is_valid() && identity->has(Role::admin) &&
         context_.service.signatures.cache().verify({*identity, {message}, signature});
}

PeerChannel* Peer::find(const std::string& channel_id) const {
  const auto found = channels_.find(channel_id);
  return found == channels_.end() ? nullptr : found->second.get();
}

net::GrpcHandler Peer::for_peers(FromPeer handle) {
  return net::with_request([this, handle = std::move(handle)](const GrpcStreamPtr& stream, const std::string& request) {
    const auto envelope = decode<Envelope>(request);
    const auto payload = envelope ? open_payload(envelope->payload) : pass(envelope);
    PeerChannel* channel = payload ? find(payload->channel.channel_id) : nullptr;
    if (!channel) return stream->finish({GrpcCode::not_found, "the remote peer has not joined the channel"});
    channel->discovery().open(
        request, &stream->peer().certificate_hash,
        [&handle, channel, stream](const IdentityPtr& peer, const std::string& data) {
          if (!peer) {
            stream->finish({GrpcCode::permission_denied,
                            "the caller is not a peer of the channel, or the clocks are out of sync"});
            return;
          }
          stream->mark_as_link();
          handle(*channel, peer, data, stream);
        });
  });
}

net::GrpcMethods Peer::methods() {
  const auto deliver = [this](const std::string& resource, decltype(DeliverRules::render) render) {
    return deliver_method(
        context_.service,
        {[this](const std::string& id) { return channels_.contains(id) ? channels_.at(id) : nullptr; },
         [resource](const ChannelConfig& config, const IdentityPtr& reader) {
           return config.check_access(resource, kReaders, reader);
         },
         std::move(render), context_.requires_client_auth, resource == "event/FilteredBlock"});
  };
  net::GrpcMethods all{
      {kPeerDeliver, deliver("event/Block", nullptr)},
      {"/protos.Deliver/DeliverFiltered", deliver("event/FilteredBlock", filtered_block)},
      {kDeliverWithPrivateData, deliver("event/Block", block_with_private_data)},
      {kProbePeer, for_peers([](PeerChannel& channel, const IdentityPtr& peer, const std::string& data,
                                const GrpcStreamPtr& stream) {
         const PeerStatus reported = decode<PeerStatus>(data).value_or(PeerStatus());
         channel.when_current(reported.waits ? reported.height : 0, [&channel, peer, reported, stream] {
           net::answer(*stream, channel.discovery().answer(peer, reported));
         });
       })},
      {kFetchPrivate, for_peers([](PeerChannel& channel, const IdentityPtr& peer, const std::string& data,
                                   const GrpcStreamPtr& stream) {
         net::answer(*stream, channel.private_data().handle_fetch(peer, data));
       })},
      {kPushPrivate,
       for_peers([](PeerChannel& channel, const IdentityPtr&, const std::string& data, const GrpcStreamPtr& stream) {
         channel.private_data().handle_push(data, [stream](const Result<void>& kept) {
           net::answer(*stream,
                       kept ? net::GrpcAnswer() : grpc_failure(GrpcCode::failed_precondition, kept.error().text));
         });
       })}};
  all.merge(gossip_.methods());
  return all;
}

}  // namespace hanse::fabric
