// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.hpp"

namespace hanse::amop {

struct Message {
  std::string topic;
  Bytes data;
  static void fields(auto& self, auto&& field) { field(1, self.topic), field(2, self.data); }
};

// `status` is 0, or what the answering client set, or an AMOP error of FISCO BCOS; `data` is then its text.
struct Answer {
  std::int16_t status = 0;
  Bytes data;
  static void fields(auto& self, auto&& field) { field(1, self.status), field(2, self.data); }
};
inline constexpr std::int16_t kTimeout = 1000;       // the subscriber has not answered in time
inline constexpr std::int16_t kNoSubscriber = 3001;  // nobody subscribed to the topic
inline constexpr std::int16_t kClientGone = 3002;    // whoever had the message is gone, and there is nobody else
inline constexpr std::int16_t kNotSent = 3003;       // a bound is reached: too long, or too many under way
inline constexpr std::int16_t kNotAllowed = 3010;    // the topic is private, and the client has shown no key that may

// What signatures about private topics are for (access_list.hpp).
struct Identity {
  std::string chain_id;
  Hash process;  // the SHA-256 of its certificate; zero: it is alone
  // The same at each start, for a node whose clients outlive it: what their keys signed stays valid. None: drawn anew.
  std::optional<std::uint64_t> instance = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.chain_id), field(2, self.process), field(3, self.instance);
  }
};
struct Challenge {  // to the keys of one session
  std::string chain_id;
  Hash challenge;
  static void fields(auto& self, auto&& field) { field(1, self.chain_id), field(2, self.challenge); }
};
// Of a key on a private topic.
struct Rights {
  Address key;
  std::uint64_t version = 0;  // of the owner's list; 0: none is known yet
  bool publishes = false, subscribes = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.key), field(2, self.version), field(3, self.publishes), field(4, self.subscribes);
  }
};

}  // namespace hanse::amop
