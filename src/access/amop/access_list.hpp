// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signs and verifies the access lists of private topics (docs/internals/wire/peers.md §7). The owner lists the keys
// that may publish and subscribe. Its address is part of the topic name, so every node knows whose signature to require
// and a topic cannot be hijacked. A signature's length identifies its suite.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "access/amop/peer_message.hpp"
#include "crypto/suite.hpp"

namespace hanse::amop {

// Returns "private/0x<owner, 40 lower-case digits>/<name>". A malformed name with this prefix has no owner.
std::string private_topic(const Address& owner, std::string_view name);
bool is_private(std::string_view topic);
std::optional<Address> owner_of(std::string_view topic);

// A list with a verified signature. The higher version wins, then the higher digest, so all nodes converge. The owner
// may publish and subscribe without being listed.
struct CheckedList {
  SignedList list;
  Hash digest;  // what was signed

  bool replaces(const CheckedList& other) const;
  bool may_publish(const Address& key) const;
  bool may_subscribe(const Address& key) const;
};
SignedList sign_list(const KeyPair& owner, std::string_view chain_id, AccessList list);
// Fails with bad_request (not a private topic, or over a limit) or bad_signature (wrong signer or chain).
Result<CheckedList> check_list(std::string_view chain_id, SignedList list);

// Identifies the session that a key proof is bound to, so that no other session or process can replay the proof.
struct Speaker {
  Hash process;                // whose client it is
  std::uint64_t instance = 0;  // of that process
  SessionNonce nonce;          // drawn for the session
};
Hash challenge_of(const Speaker& speaker);
Bytes sign_challenge(const KeyPair& key, std::string_view chain_id, std::string_view topic, const Hash& challenge);
// Recovers the signer's address, or fails with bad_signature.
Result<Address> signer_of(std::string_view chain_id, std::string_view topic, const Hash& challenge,
                          BytesView signature);

}  // namespace hanse::amop
