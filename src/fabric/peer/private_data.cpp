// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/private_data.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/gossip/gossip.hpp"
#include "fabric/peer/private_sets.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kDigestsPerRequest = 50;  // Fabric does not limit a response, and cannot send one over 100 MiB.
constexpr std::size_t kRefsPerBatch = 1000, kAnswerBytesMax = 64u << 20;

// Calls `done` once: with the first failure, or when all parts have succeeded.
struct Joined {
  void end_one(const Result<void>& result) {
    if (done && (!result || --left == 0)) std::exchange(done, {})(result);
  }
  PrivateData::Done done;
  std::size_t left = 1;
};

// Picks one peer from every organisation before a second from any.
std::vector<RemotePeer> receivers(std::vector<RemotePeer> all, const Collection& collection, std::size_t turn) {
  std::erase_if(all, [&](const RemotePeer& one) { return !collection.admits(one.identity); });
  if (!all.empty()) std::ranges::rotate(all, all.begin() + static_cast<std::ptrdiff_t>(turn % all.size()));
  std::set<std::string> seen;
  std::vector<RemotePeer> first, later;
  for (RemotePeer& one : all) (seen.insert(one.identity->msp_id).second ? first : later).push_back(std::move(one));
  std::ranges::move(later, std::back_inserter(first));
  first.resize(std::min<std::size_t>(first.size(), std::max(collection.config.maximum_peer_count, 0)));
  return first;
}

// Overwritten and deleted values are still fetched, but no chaincode can read them.
bool is_needed(const PrivateRef& ref, RowReader& reader) {
  const auto hashed = reader.state({ref.scope, ref.key_hash});
  return hashed && hashed->private_key.empty() && hashed->value == ref.value_hash;
}

}  // namespace

struct PrivateData::Search {
  std::multimap<std::string, PrivateRef> open;  // by the key of their transient rows
  Committer::Reconciled found;
  std::function<void(Committer::Reconciled)> then;
  std::size_t unanswered = 1;

  // A value counts only if its hashes are among the open ones.
  void add(const PrivateValue& value) {
    while (auto wanted = open.extract(row_key(RowTag::transient, ref_of(value))))
      found.writes.emplace_back(std::move(wanted.mapped()), KeyWrite{value.write.key, value.write.is_delete,
                                                                     value.write.is_delete ? "" : value.write.value});
  }

  void end_one() {
    if (then && (--unanswered == 0 || open.empty())) std::exchange(then, {})(std::move(found));
  }
};

void PrivateData::store(std::vector<PrivateValue> values, Done done) {
  auto on_stored = [this, &loop = context_.service.loop, done = std::move(done)](const Result<void>& stored) mutable {
    loop.post([this, stored, done = std::move(done)]() mutable {
      context_.service.databases.when_replicated(std::bind_front(std::move(done), stored));
    });
  };
  committer_.push(Committer::Transient{std::move(values), std::move(on_stored)});
}

// The receiver decides by the collection's configuration which peers may fetch the set from it.
void PrivateData::push_to_fabric(const RemotePeer& peer, const PrivateValues& part, const Collection& collection,
                                 std::function<void(const net::GrpcAnswer&)> then) {
  const PrivateValue& first = part.values.front();
  PrivatePayload payload{first.scope.collection, first.scope.chaincode, first.tx_id, encode_private_set(part.values),
                         state_.view->head.height};
  payload.collection_configs.configs.push_back({collection.config});
  context_.gossip->request(
      peer.gossip_id,
      {.channel = state_.config->id, .tag = kGossipTagChannel, .private_data = PrivateDataMessage{std::move(payload)}},
      context_.private_push_timeout, [then = std::move(then)](const Result<GossipMessage>& response) {
        const std::string error = !response       ? response.error().text
                                  : response->ack ? printable(response->ack->error)
                                                  : "unexpected response";
        then(error.empty() ? net::GrpcAnswer() : grpc_failure(GrpcCode::unavailable, error));
      });
}

void PrivateData::distribute(const std::vector<PrivateValue>& values, const Definitions& definitions, Done done) {
  std::map<Scope, PrivateValues> by_scope;
  for (const PrivateValue& value : values) by_scope[value.scope].values.push_back(value);
  const auto all = std::make_shared<Joined>(Joined{std::move(done)});
  for (const auto& [scope, part] : by_scope) {
    const Collection* collection = definitions.find(scope);
    if (!collection) return all->end_one(fail(Code::not_found, "collection {} is not defined", scope.collection));
    const std::vector<RemotePeer> peers = receivers(discovery_.alive(), *collection, rotation_++);
    const std::int64_t required = collection->config.required_peer_count;
    if (std::ssize(peers) < required)
      return all->end_one(fail(Code::unreachable,
                               "could not build private data dissemination plan for chaincode {} and collection {}: "
                               "required to disseminate to at "
                               "least {} peers, but know of only {} eligible peers",
                               scope.chaincode, scope.collection, required, peers.size()));
    all->left += required > 0 ? 1 : 0;
    const auto counts = std::make_shared<std::pair<std::int64_t, std::int64_t>>(
        required, std::ssize(peers) - required);  // lacking, spare
    const std::string message = peers.empty() ? "" : discovery_.signed_message(encode(part));
    for (const RemotePeer& peer : peers) {
      auto on_response = [all, counts, address = peer.status.address](const net::GrpcAnswer& answer) {
        if (answer && --counts->first == 0) all->end_one({});
        if (!answer && --counts->second < 0)
          all->end_one(
              fail(Code::unreachable, "Failed disseminating private data to {}: {}", address, answer.error().message));
      };
      if (peer.runs_fabric()) push_to_fabric(peer, part, *collection, std::move(on_response));
      else peer.client->call(kPushPrivate, message, context_.private_push_timeout, std::move(on_response));
    }
  }
  store(values, [all](const Result<void>& stored) { all->end_one(stored); });
}

void PrivateData::handle_push(std::string_view values, Done done) {
  auto reported = decode<PrivateValues>(values);
  if (!reported) return done(pass(reported));
  store_pushed(std::move(reported->values), std::move(done));
}

void PrivateData::handle_push(const PrivatePayload& payload, Done done) {
  auto values = decode_private_set(payload.tx_id, {payload.chaincode, payload.collection}, payload.set);
  // Fabric does not try another receiver, so a peer that has not reached the collection's definition must accept the
  // set. If it turns out not to be a member, it erases the values at commit.
  if (!values) done(pass(values));
  else if (state_.definitions->find(Scope{payload.chaincode, payload.collection}))
    store_pushed(std::move(*values), std::move(done));
  else store(std::move(*values), std::move(done));
}

void PrivateData::store_pushed(std::vector<PrivateValue> values, Done done) {
  if (!std::ranges::all_of(values, [this](const PrivateValue& one) {
        return state_.definitions->is_member(one.scope, context_.msp_id());
      }))
    return done(fail(Code::refused, "this peer's organisation is not a member of the collection"));
  store(std::move(values), std::move(done));
}

RemotePvtDataResponse PrivateData::handle_fetch(const IdentityPtr& peer, RemotePvtDataRequest request) const {
  std::erase_if(request.digests, [&](const PvtDataDigest& digest) {
    const Collection* collection = state_.definitions->find(Scope{digest.chaincode, digest.collection});
    return !collection || !collection->admits(peer);
  });
  RowReader reader(*state_.view);
  RemotePvtDataResponse response{find_private_sets(std::move(request.digests), reader)};
  return reader.status() ? std::move(response) : RemotePvtDataResponse();
}

void PrivateData::fetch_from_fabric(const std::shared_ptr<Search>& search, const RemotePeer& remote,
                                    const PrivateRefs& asked) {
  std::set<PvtDataDigest> digests;
  for (const PrivateRef& ref : asked.refs)
    digests.insert({ref.tx_id, ref.scope.chaincode, ref.scope.collection, ref.version.block, ref.version.tx});
  const auto on_response = [search](const Result<GossipMessage>& response) {
    if (response && response->private_res)
      for (const auto& [digest, sets] : response->private_res->elements)
        for (const std::string& set : sets)
          if (const auto values = decode_private_set(digest.tx_id, {digest.chaincode, digest.collection}, set))
            for (const PrivateValue& value : *values) search->add(value);
    search->end_one();
  };
  while (!digests.empty()) {
    RemotePvtDataRequest request;
    while (!digests.empty() && request.digests.size() < kDigestsPerRequest)
      request.digests.push_back(std::move(digests.extract(digests.begin()).value()));
    ++search->unanswered;
    context_.gossip->request(
        remote.gossip_id, {.channel = state_.config->id, .tag = kGossipTagChannel, .private_req = std::move(request)},
        std::chrono::seconds(10), on_response);
  }
}

std::string PrivateData::handle_fetch(const IdentityPtr& peer, std::string_view refs) const {
  PrivateValues answer;
  RowReader reader(*state_.view);
  std::size_t bytes = 0;
  for (const PrivateRef& ref : decode<PrivateRefs>(refs).value_or(PrivateRefs()).refs) {
    const Collection* collection = state_.definitions->find(ref.scope);
    if (!collection || !collection->admits(peer) || bytes >= kAnswerBytesMax) continue;
    auto write = reader.private_write(ref);
    if (write)
      bytes += answer.values.emplace_back(PrivateValue{ref.tx_id, ref.scope, std::move(*write)}).write.value.size();
  }
  return encode(answer);
}

void PrivateData::fetch_from(const std::shared_ptr<Search>& search, const RemotePeer& remote) {
  PrivateRefs asked;
  for (const auto& [key, ref] : search->open)
    if (state_.definitions->is_member(ref.scope, remote.identity->msp_id)) asked.refs.push_back(ref);
  if (asked.refs.empty()) return;
  if (remote.runs_fabric()) {
    fetch_from_fabric(search, remote, asked);
    return;
  }
  ++search->unanswered;
  remote.client->call(
      kFetchPrivate, discovery_.signed_message(encode(asked)), std::chrono::seconds(10),
      [search](const net::GrpcAnswer& answer) {
        for (const PrivateValue& value : decode<PrivateValues>(answer.value_or("")).value_or(PrivateValues()).values)
          search->add(value);
        search->end_one();
      });
}

void PrivateData::search(std::vector<PrivateRef> refs, std::function<void(Committer::Reconciled)> then) {
  const auto search = std::make_shared<Search>(Search{.then = std::move(then)});
  for (PrivateRef& ref : refs) {
    std::string key = row_key(RowTag::transient, ref);
    search->open.emplace(std::move(key), std::move(ref));
  }
  for (const RemotePeer& remote : discovery_.alive()) fetch_from(search, remote);
  search->end_one();
}

void PrivateData::fetch_for_block(std::vector<PrivateRef> refs) {
  search(std::move(refs), [this](Committer::Reconciled found) {
    Committer::Fetched fetched;
    for (auto& [ref, write] : found.writes) fetched.values.push_back({ref.tx_id, ref.scope, std::move(write)});
    committer_.push(std::move(fetched));
  });
}

// Each scan resumes where the last one ended, so unavailable values do not starve the others. The reported count
// decreases only after a full pass. The entries of one key are adjacent.
void PrivateData::scan_missing(const Scope& scope, RowReader& reader, std::vector<PrivateRef>& refs) {
  const std::string prefix = row_key(RowTag::missing, scope);
  Round& round = rounds_[scope];
  std::size_t row_count = 0;
  reader.scan(prefix + std::exchange(round.up_to, {}), end_of(prefix),
              [&](std::string_view key, std::string_view value) {
                if (row_count++ == kRefsPerBatch) {
                  round.up_to = key.substr(prefix.size());
                  return false;
                }
                const PrivateRef& ref = refs.emplace_back(reader.decoded<PrivateRef>(value));
                if (scope.chaincode != kLifecycle && ref.key_hash != round.counted_key && is_needed(ref, reader)) {
                  round.counted_key = ref.key_hash;
                  ++round.key_count;
                }
                return true;
              });
  std::size_t& reported = missing_counts_[scope];
  reported = round.up_to.empty() ? std::exchange(round, {}).key_count : std::max(reported, round.key_count);
  if (reported == 0) missing_counts_.erase(scope);
}

void PrivateData::reconcile() {
  if (is_reconciling_) return;
  const auto own = state_.config->msps->identify(context_.signer.identity().serialized);
  std::vector<Scope> scopes{implicit_scope(context_.msp_id())};
  for (const auto& [name, definition] : state_.definitions->chaincodes) {
    scopes.push_back({name, scopes.front().collection});
    for (const auto& [collection, of] : definition.collections)
      if (own && of.admits(*own)) scopes.push_back({name, collection});
  }
  const auto is_gone = [&](const auto& one) { return std::ranges::count(scopes, one.first) == 0; };
  std::erase_if(missing_counts_, is_gone);
  std::erase_if(rounds_, is_gone);
  RowReader reader(*state_.view);
  std::vector<PrivateRef> refs;
  for (const Scope& scope : scopes) scan_missing(scope, reader, refs);
  if (refs.empty()) return;
  is_reconciling_ = true;
  search(std::move(refs), [this](Committer::Reconciled found) {
    is_reconciling_ = false;
    if (found.writes.empty()) return;
    committer_.push(std::move(found));
    // A peer that has joined by snapshot lacks all values, so it continues at once while other peers supply them.
    if (std::ranges::any_of(rounds_, [](const auto& one) { return !one.second.up_to.empty(); })) reconcile();
  });
}

}  // namespace hanse::fabric
