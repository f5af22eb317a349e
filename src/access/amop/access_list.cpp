// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/amop/access_list.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "protocol/bound_hash.hpp"

namespace hanse::amop {
namespace {

constexpr std::string_view kPrefix = "private/0x";
constexpr std::size_t kOwnerDigits = 2 * Address::kSize, kNameAt = kPrefix.size() + kOwnerDigits + 1;
constexpr std::string_view kListTag = "hanse.amop-list.v1", kChallengeTag = "hanse.amop-challenge.v1";

struct SignedChallenge {
  std::string_view topic;
  Hash challenge;
  static void fields(auto& self, auto&& field) { field(1, self.topic), field(2, self.challenge); }
};

Result<Suite> suite_of(BytesView signature) {
  if (signature.size() == kStandardSignatureBytes) return Suite::standard;
  if (signature.size() == kSignatureBytesMax) return Suite::sm;
  return fail(Code::bad_signature, "invalid signature length: {} bytes", signature.size());
}

// Messages between clients belong to the chain, not to one of its groups.
Hash digest_of(Suite suite, std::string_view tag, std::string_view chain_id, const auto& value) {
  return bound_hash_of(suite, tag, chain_id, "", value);
}

Result<Address> recover_address(Suite suite, const Hash& digest, BytesView signature) {
  const auto key = recover(suite, digest, signature);
  return key ? Result<Address>(address_of(suite, *key)) : fail(Code::bad_signature, "{}", key.error().text);
}

bool contains_key(const std::vector<Address>& keys, const Address& key) {
  return std::ranges::find(keys, key) != keys.end();
}

}  // namespace

std::string private_topic(const Address& owner, std::string_view name) {
  return fmt::format("{}{}/{}", kPrefix, to_hex(owner), name);
}

bool is_private(std::string_view topic) { return topic.starts_with(kPrefix); }

std::optional<Address> owner_of(std::string_view topic) {
  if (!is_private(topic) || topic.size() <= kNameAt || topic[kNameAt - 1] != '/') return std::nullopt;
  const std::string_view digits = topic.substr(kPrefix.size(), kOwnerDigits);
  const auto owner = fixed_from_hex<Address::kSize>(digits);
  return owner && to_hex(*owner) == digits ? std::optional(*owner) : std::nullopt;
}

bool CheckedList::replaces(const CheckedList& other) const {
  return std::pair(list.list.version, digest) > std::pair(other.list.list.version, other.digest);
}
bool CheckedList::may_publish(const Address& key) const {
  return contains_key(list.list.publishers, key) || owner_of(list.list.topic) == key;
}
bool CheckedList::may_subscribe(const Address& key) const {
  return contains_key(list.list.subscribers, key) || owner_of(list.list.topic) == key;
}

SignedList sign_list(const KeyPair& owner, std::string_view chain_id, AccessList list) {
  const Hash digest = digest_of(owner.suite, kListTag, chain_id, list);
  return {std::move(list), sign(owner, digest)};
}

Result<CheckedList> check_list(std::string_view chain_id, SignedList list) {
  const auto owner = owner_of(list.list.topic);
  if (!owner) return fail(Code::bad_request, "\"{}\" is not a private topic", list.list.topic);
  if (list.list.version == 0) return fail(Code::bad_request, "the access list has no version");
  const auto suite = TRY(suite_of(list.signature));
  const Hash digest = digest_of(suite, kListTag, chain_id, list.list);
  const auto signer = TRY(recover_address(suite, digest, list.signature));
  if (signer != *owner)
    return fail(Code::bad_signature,
                "the access list for {} was not signed by the topic's owner, or was signed for another chain",
                list.list.topic);
  return CheckedList{std::move(list), digest};
}

Hash challenge_of(const Speaker& speaker) {
  Bytes bytes = to_bytes(speaker.process);
  append_be(bytes, speaker.instance);
  append(bytes, speaker.nonce);
  return sha256(bytes);
}

Bytes sign_challenge(const KeyPair& key, std::string_view chain_id, std::string_view topic, const Hash& challenge) {
  return sign(key, digest_of(key.suite, kChallengeTag, chain_id, SignedChallenge{topic, challenge}));
}

Result<Address> signer_of(std::string_view chain_id, std::string_view topic, const Hash& challenge,
                          BytesView signature) {
  const auto suite = TRY(suite_of(signature));
  return recover_address(suite, digest_of(suite, kChallengeTag, chain_id, SignedChallenge{topic, challenge}),
                         signature);
}

}  // namespace hanse::amop
