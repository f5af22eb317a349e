// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/amop/private_topics.hpp"

namespace hanse::amop {
namespace {

constexpr std::size_t kSignersMax = 8'192;

net::TokenBucket::Time time_of(TimeMs ms) { return net::TokenBucket::Time(std::chrono::milliseconds(ms)); }

std::uint64_t part_of_digest(const CheckedList& list) { return read_be<std::uint64_t>(list.digest.bytes.data()); }

}  // namespace

PrivateTopics::PrivateTopics(Identity self, std::uint64_t instance, PrivateLimits limits)
    : self_(std::move(self)), instance_(instance), limits_(limits), checks_(limits.signatures_per_second, time_of(0)) {}

// Each party has its own rate limit, so that no single party exhausts the shared one.
bool PrivateTopics::may_check(const Party& party) {
  auto at = checks_of_.find(party);
  if (at == checks_of_.end())
    at = checks_of_.emplace(party, net::TokenBucket(limits_.signatures_per_second_of_party, time_of(now_))).first;
  for (net::TokenBucket* bucket : {&at->second, &checks_})
    if (bucket->take(0, time_of(now_)).count() > 0) return false;
  at->second.take(1, time_of(now_));
  checks_.take(1, time_of(now_));
  return true;
}

Result<bool> PrivateTopics::take(const Party& from, SignedList list) {
  const Party source = std::holds_alternative<ClientId>(from) ? Party() : from;
  const auto known = lists_.find(list.list.topic);
  if (known != lists_.end()) {
    const SignedList& present = known->second.list.list;
    if (present == list) return false;
    if (list.list.version < present.list.version)
      return fail(Code::refused, "this node already has version {} of the access list for {}; version {} is outdated",
                  present.list.version, list.list.topic, list.list.version);
  } else if (lists_.size() >= limits_.lists_max || brought_[source] >= limits_.lists_of_process_max) {
    return fail(Code::rate_limited, "too many private topics on this node");
  }
  if (!may_check(from)) return fail(Code::rate_limited, "too many signatures to verify; retry in a second");
  auto checked = TRY(check_list(self_.chain_id, std::move(list)));
  if (known != lists_.end() && !checked.replaces(known->second.list))
    return fail(Code::refused, "another access list already has version {}; use a higher version",
                checked.list.list.version);
  put(source, std::move(checked));
  return true;
}

void PrivateTopics::put(const Party& source, CheckedList list) {
  const std::string topic = list.list.list.topic;
  if (const auto known = lists_.find(topic); known != lists_.end()) {
    digest_ -= part_of_digest(known->second.list);
    --brought_[known->second.source];
  }
  digest_ += part_of_digest(list);
  ++brought_[source];
  lists_.insert_or_assign(topic, KnownList{std::move(list), source});
}

bool PrivateTopics::restore(SignedList list) {
  auto checked = check_list(self_.chain_id, std::move(list));
  if (!checked) return false;
  const CheckedList* const known = list_of(checked->list.list.topic);
  if (known ? !checked->replaces(*known) : lists_.size() >= limits_.lists_max) return false;
  put(ProcessId{}, std::move(*checked));
  return true;
}

std::vector<SignedList> PrivateTopics::lists() const {
  std::vector<SignedList> lists;
  lists.reserve(lists_.size());
  for (const auto& entry : lists_) lists.push_back(entry.second.list.list);
  return lists;
}

const CheckedList* PrivateTopics::list_of(const std::string& topic) const {
  const auto at = lists_.find(topic);
  return at == lists_.end() ? nullptr : &at->second.list;
}

Result<Rights> PrivateTopics::prove(ClientId client, const std::string& topic, KeyProof proof) {
  if (!owner_of(topic)) return fail(Code::bad_request, "\"{}\" is not a private topic", topic);
  const Key* present = key_of(client, topic);
  const auto own = keys_.find(client);
  if (!present &&
      (key_count_ >= limits_.keys_max || (own != keys_.end() && own->second.size() >= limits_.keys_of_client_max)))
    return fail(Code::rate_limited, "too many keys registered for private topics on this node");
  if (!may_check(client)) return fail(Code::rate_limited, "too many signatures to verify; retry in a second");
  const Speaker speaker{self_.process, instance_, proof.nonce};
  const auto address = TRY(signer_of(self_.chain_id, topic, challenge_of(speaker), proof.signature));
  key_count_ += present == nullptr;
  keys_[client].insert_or_assign(topic, Key{address, std::move(proof)});
  const CheckedList* list = list_of(topic);
  if (!list) return Rights{.key = address};
  return Rights{address, list->list.list.version, list->may_publish(address), list->may_subscribe(address)};
}

const PrivateTopics::Key* PrivateTopics::key_of(ClientId client, const std::string& topic) const {
  const auto own = keys_.find(client);
  if (own == keys_.end()) return nullptr;
  const auto at = own->second.find(topic);
  return at == own->second.end() ? nullptr : &at->second;
}

const KeyProof* PrivateTopics::publisher(ClientId client, const std::string& topic) const {
  const Key* key = key_of(client, topic);
  const CheckedList* list = list_of(topic);
  return key && list && list->may_publish(key->address) ? &key->proof : nullptr;
}

const KeyProof* PrivateTopics::subscriber(ClientId client, const std::string& topic) const {
  const Key* key = key_of(client, topic);
  const CheckedList* list = list_of(topic);
  return key && list && list->may_subscribe(key->address) ? &key->proof : nullptr;
}

std::vector<std::string> PrivateTopics::topics_of(ClientId client) const {
  std::vector<std::string> topics;
  if (const auto own = keys_.find(client); own != keys_.end())
    for (const auto& entry : own->second) topics.push_back(entry.first);
  return topics;
}

std::optional<Address> PrivateTopics::signer(const ProcessId& process, std::uint64_t instance, const std::string& topic,
                                             const KeyProof& proof) {
  const Hash challenge = challenge_of({process, instance, proof.nonce});
  Bytes said = to_bytes(challenge);
  append(said, proof.signature);
  append(said, as_bytes(topic));
  const Hash name = sha256(said);
  if (const auto at = signers_.find(name); at != signers_.end()) return at->second;
  if (!may_check(process)) return std::nullopt;
  const auto found = signer_of(self_.chain_id, topic, challenge, proof.signature);
  signers_in_order_.push_back(name);
  if (signers_in_order_.size() > kSignersMax) {
    signers_.erase(signers_in_order_.front());
    signers_in_order_.pop_front();
  }
  return signers_[name] = found ? std::optional(*found) : std::nullopt;
}

bool PrivateTopics::is_publisher(const ProcessId& process, std::uint64_t instance, const std::string& topic,
                                 const KeyProof& proof) {
  const CheckedList* list = list_of(topic);
  const auto key = list ? signer(process, instance, topic, proof) : std::nullopt;
  return key && list->may_publish(*key);
}

bool PrivateTopics::is_subscriber(const ProcessId& process, std::uint64_t instance, const std::string& topic,
                                  const KeyProof& proof) {
  const CheckedList* list = list_of(topic);
  const auto key = list ? signer(process, instance, topic, proof) : std::nullopt;
  return key && list->may_subscribe(*key);
}

void PrivateTopics::forget(const Party& party) {
  checks_of_.erase(party);
  const auto* client = std::get_if<ClientId>(&party);
  const auto own = client ? keys_.find(*client) : keys_.end();
  if (own == keys_.end()) return;
  key_count_ -= own->second.size();
  keys_.erase(own);
}

}  // namespace hanse::amop
