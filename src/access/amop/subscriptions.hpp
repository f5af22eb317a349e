// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who subscribed to which topic: the clients of this process, and what other processes say of theirs. Values.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "access/amop/peer_message.hpp"
#include "protocol/types.hpp"

namespace hanse::amop {

using ClientId = std::uint64_t;
using Party = std::variant<std::monostate, ClientId, ProcessId>;

// A client names all its topics each time, and its library may send two such lists in the wrong order. So a topic that
// is missing in a list is given up only when no list of the last seconds had it.
class Subscriptions {
 public:
  static constexpr std::size_t kTopicsOfClientMax = 1024;
  static constexpr TimeMs kOutOfOrderMs = 5'000;

  struct Change {                      // what other processes must hear of
    std::vector<std::string> added;    // nobody had it before
    std::vector<std::string> removed;  // nobody has it any more
    std::size_t refused = 0;           // empty, too long or too many
  };
  Change set(ClientId client, std::vector<std::string> topics, TimeMs now);
  Change remove(ClientId client);

  const std::set<ClientId>& clients_of(const std::string& topic) const;
  std::vector<std::string> topics_of(ClientId client) const;
  std::vector<std::string> topics() const;

 private:
  using LastNamed = std::map<std::string, TimeMs>;
  void add(ClientId client, LastNamed& own, std::string topic, TimeMs now, Change& change);
  void remove(ClientId client, const std::string& topic, Change& change);

  std::map<ClientId, LastNamed> by_client_;
  std::map<std::string, std::set<ClientId>> by_topic_;
};

// The topics of another process, as far as its changes have arrived.
class TopicsElsewhere {
 public:
  bool contains(const std::string& topic) const { return topics_.contains(topic); }
  bool may_contain(const std::string& topic) const { return instance_ == 0 || contains(topic); }  // 0: not told yet
  bool is_at(std::uint64_t instance, std::uint64_t sequence) const {
    return instance_ == instance && sequence_ == sequence;
  }
  bool is_of_another(std::uint64_t instance) const { return instance_ != 0 && instance_ != instance; }
  void begin_again(std::uint64_t instance) { *this = {}, instance_ = instance; }
  bool take(Topics change);  // false: something is missing in between, and nothing was taken

  std::uint64_t instance() const { return instance_; }
  const KeyProof* subscriber(const std::string& private_topic) const;  // null: there is none
  std::size_t private_count() const { return private_topics_.size(); }

 private:
  std::uint64_t instance_ = 0, sequence_ = 0;
  std::set<std::string> topics_;
  std::map<std::string, KeyProof> private_topics_;
};

}  // namespace hanse::amop
