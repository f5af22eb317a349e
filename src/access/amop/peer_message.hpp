// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the AMOP of one process says to that of another (docs/internals/wire/peers.md): a tars variant, so
// that the order of the alternatives is part of the format. A process is known by the SHA-256 of its certificate.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/bytes.hpp"
#include "base/result.hpp"

namespace hanse::amop {

using ProcessId = Hash;

inline constexpr std::size_t kTopicBytesMax = 1024;
inline constexpr std::size_t kTopicsOfProcessMax = 4096;
inline constexpr std::size_t kNeighboursMax = 1024;
inline constexpr std::size_t kPrivateTopicsOfProcessMax = 2048;
inline constexpr std::size_t kKeysMax = 100;  // that may publish, and as many that may subscribe
inline constexpr std::size_t kListsOfMessageMax = 32;
inline constexpr std::size_t kStandardSignatureBytes = 65, kSignatureBytesMax = 128;

// Private topics (access_list.hpp).
struct AccessList {  // what a topic's owner signs
  std::string topic;
  std::uint64_t version = 0;
  std::vector<Address> publishers, subscribers;
  static void fields(auto& self, auto&& field) {
    field(1, self.topic), field(2, self.version), field(3, self.publishers), field(4, self.subscribers);
  }
  bool operator==(const AccessList&) const = default;
};
struct SignedList {
  AccessList list;
  Bytes signature;
  static void fields(auto& self, auto&& field) { field(1, self.list), field(2, self.signature); }
  bool operator==(const SignedList&) const = default;
};

using SessionNonce = FixedBytes<16>;
struct KeyProof {  // that a client of the sender has a key: its signature over the challenge of its session
  SessionNonce nonce;
  Bytes signature;
  static void fields(auto& self, auto&& field) { field(1, self.nonce), field(2, self.signature); }
  bool operator==(const KeyProof&) const = default;
};
struct SignedTopic {  // what a client sends for it: the signature alone
  std::string topic;
  Bytes signature;
  static void fields(auto& self, auto&& field) { field(1, self.topic), field(2, self.signature); }
};
struct ProvenTopic {  // with a subscriber there
  std::string topic;
  KeyProof proof;
  static void fields(auto& self, auto&& field) { field(1, self.topic), field(2, self.proof); }
};

// How things stand with the sender. Whoever knows another state of its topics asks for all of them.
struct Standing {
  std::uint64_t instance = 0;         // drawn when the process started
  std::uint64_t sequence = 0;         // changes of its topics so far
  std::vector<ProcessId> neighbours;  // whom it is connected to, the receiver apart
  std::uint64_t lists = 0;            // stands for all access lists that it knows; 0: it has no private topics
  std::uint32_t private_topics = 0;   // with subscribers there, as far as the receiver may know them
  static void fields(auto& self, auto&& field) {
    field(1, self.instance), field(2, self.sequence), field(3, self.neighbours), field(4, self.lists),
        field(5, self.private_topics);
  }
};

// The topics that clients of the sender subscribed to: a change, or all of them.
struct Topics {
  std::uint64_t instance = 0;
  std::uint64_t sequence = 0;  // after this change
  bool whole = false;
  std::vector<std::string> added;
  std::vector<std::string> removed;
  std::vector<ProvenTopic> private_added;  // a topic that is there already has another proof
  std::vector<std::string> private_removed;
  static void fields(auto& self, auto&& field) {
    field(1, self.instance), field(2, self.sequence), field(3, self.whole), field(4, self.added),
        field(5, self.removed), field(6, self.private_added), field(7, self.private_removed);
  }
};

struct TopicsQuestion {  // all of them, please
  static void fields(auto&, auto&&) {}
};

struct Request {             // for one subscriber
  std::uint64_t number = 0;  // the sender's own; it rises
  std::string topic;
  Bytes data;
  std::optional<KeyProof> publisher;  // of a private topic
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.topic), field(3, self.data), field(4, self.publisher);
  }
};

struct Response {
  std::uint64_t number = 0;
  std::int16_t status = 0;  // as the client set it
  Bytes data;
  static void fields(auto& self, auto&& field) { field(1, self.number), field(2, self.status), field(3, self.data); }
};

struct Returned {  // no client there took the request, or the one that did is gone
  std::uint64_t number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.number); }
};

struct Broadcast {           // for all subscribers
  std::uint64_t number = 0;  // likewise
  std::string topic;
  Bytes data;
  std::optional<KeyProof> publisher;  // of a private topic
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.topic), field(3, self.data), field(4, self.publisher);
  }
};

// Between two processes that are not connected, over one that is connected to both. `message` is one of the above.
struct PassOn {
  ProcessId to;
  Bytes message;
  static void fields(auto& self, auto&& field) { field(1, self.to), field(2, self.message); }
};
struct PassedOn {
  ProcessId from;
  Bytes message;
  static void fields(auto& self, auto&& field) { field(1, self.from), field(2, self.message); }
};

struct Lists {  // some access lists that the sender knows
  std::vector<SignedList> lists;
  static void fields(auto& self, auto&& field) { field(1, self.lists); }
};
struct ListsQuestion {  // all of them, please
  static void fields(auto&, auto&&) {}
};

using PeerMessage = std::variant<Standing, Topics, TopicsQuestion, Request, Response, Returned, Broadcast, PassOn,
                                 PassedOn, Lists, ListsQuestion>;

Bytes encode(const PeerMessage& message);
// Errors: bad_encoding, too_large (a topic, a signature, or a count).
Result<PeerMessage> decode_peer_message(BytesView bytes);

// What clients send about private topics. The same errors.
Result<SignedList> decode_signed_list(BytesView bytes);
Result<SignedTopic> decode_signed_topic(BytesView bytes);

}  // namespace hanse::amop
