// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// AMOP as the session of a client uses it. The router is in the same process (amop.hpp) or in the node behind an RPC
// service (site/remote_broker.hpp). Every function may be called from any thread; callbacks must not block.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "access/amop/message.hpp"
#include "access/amop/peer_message.hpp"

namespace hanse::amop {

using Answered = std::move_only_function<void(Answer)>;  // at most once, from any thread; dropped: the node ends
using Read = std::move_only_function<void()>;            // once, from any thread; dropped: the client has left

// What reaches a client. `read` is called once it has the message: what it has not read yet is bounded. May be called
// for a moment after its Client is gone.
struct Listener {
  std::function<void(std::uint64_t number, const Message&, Read read)> request;  // to answer() under that number
  std::function<void(const Message&, Read read)> broadcast;
  std::function<void()> lost = [] {};  // its topics or keys could not be kept: its session must end
};

SessionNonce random_nonce();

class Broker {
 public:
  // One session with a client. It leaves when its last owner goes, which may be after the broker.
  struct Client {
    std::uint64_t id = 0;
    SessionNonce nonce;
  };

  virtual ~Broker() = default;

  virtual std::shared_ptr<Client> join(Listener listener) = 0;
  // To all topics that it wants (subscriptions.hpp). False: too many messages wait, and nothing changes.
  [[nodiscard]] virtual bool subscribe(Client& client, std::vector<std::string> topics) = 0;
  virtual void request(Client& client, Message message, Answered answered) = 0;
  virtual void answer(Client& client, std::uint64_t number, Answer answer) = 0;
  virtual void broadcast(Client& client, Message message) = 0;

  // Private topics (access_list.hpp): what a key of this client signs, once for each topic; and an owner's list.
  virtual Challenge challenge(const Client& client) const = 0;
  virtual void prove(Client& client, SignedTopic topic, std::move_only_function<void(Result<Rights>)> done) = 0;
  virtual void set_list(Client& client, SignedList list, std::move_only_function<void(Result<void>)> done) = 0;
};

}  // namespace hanse::amop
