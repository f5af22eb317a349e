// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The part of the router core that authorises private topics (access_list.hpp). It tracks the owners' lists and the
// keys of local clients, and verifies key proofs from other processes. All state is bounded. Each signature is verified
// once, under a rate limit per party.
#pragma once

#include <deque>
#include <map>

#include "access/amop/access_list.hpp"
#include "access/amop/message.hpp"
#include "access/amop/subscriptions.hpp"
#include "net/rate_limit.hpp"

namespace hanse::amop {

struct PrivateLimits {
  std::size_t lists_max = 4'096;
  std::size_t lists_of_process_max = 1'024;  // Per source process. All local clients count as one source.
  std::size_t keys_max = 16'384;             // one for each topic of each client
  std::size_t keys_of_client_max = 256;
  std::size_t signatures_per_second = 2'000;
  std::size_t signatures_per_second_of_party = 200;
};

class PrivateTopics {
 public:
  PrivateTopics(Identity self, std::uint64_t instance, PrivateLimits limits = {});
  void pass_to(TimeMs now) { now_ = std::max(now_, now); }

  // Stores a list and returns true if it is new. Fails as check_list does, with refused for an older version, or with
  // rate_limited if a limit is reached.
  Result<bool> take(const Party& from, SignedList list);
  bool restore(SignedList list);  // Loads a persisted list. Returns false if it is invalid, outdated or one too many.
  std::uint64_t digest() const { return digest_ | 1; }  // equal where processes know the same lists; not 0
  std::vector<SignedList> lists() const;

  // Registers a local client's key. Fails with bad_request, bad_signature or rate_limited.
  Result<Rights> prove(ClientId client, const std::string& topic, KeyProof proof);
  const KeyProof* publisher(ClientId client, const std::string& topic) const;  // null: it may not publish
  const KeyProof* subscriber(ClientId client, const std::string& topic) const;
  std::vector<std::string> topics_of(ClientId client) const;  // that it proved a key for

  // These check a client of another process, which runs as `instance`.
  bool is_publisher(const ProcessId& process, std::uint64_t instance, const std::string& topic, const KeyProof& proof);
  bool is_subscriber(const ProcessId& process, std::uint64_t instance, const std::string& topic, const KeyProof& proof);

  void forget(const Party& party);  // Drops a departed party's state, but keeps its lists.

 private:
  struct KnownList {
    CheckedList list;
    Party source;  // the process that brought it; none: a client here
  };
  struct Key {
    Address address;
    KeyProof proof;
  };
  const CheckedList* list_of(const std::string& topic) const;
  const Key* key_of(ClientId client, const std::string& topic) const;
  void put(const Party& source, CheckedList list);
  bool may_check(const Party& party);
  std::optional<Address> signer(const ProcessId& process, std::uint64_t instance, const std::string& topic,
                                const KeyProof& proof);

  const Identity self_;
  const std::uint64_t instance_;
  const PrivateLimits limits_;
  TimeMs now_ = 0;
  std::map<std::string, KnownList> lists_;  // by topic
  std::map<Party, std::size_t> brought_;    // how many of them, by whom
  std::uint64_t digest_ = 0;
  std::map<ClientId, std::map<std::string, Key>> keys_;  // by topic
  std::size_t key_count_ = 0;
  net::TokenBucket checks_;
  std::map<Party, net::TokenBucket> checks_of_;
  std::map<Hash, std::optional<Address>>
      signers_;  // Caches the signers of recent remote proofs. An unset address marks an invalid signature.
  std::deque<Hash> signers_in_order_;
};

}  // namespace hanse::amop
