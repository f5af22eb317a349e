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

// Called at most once, from any thread. It is dropped uncalled if the node stops.
using Answered = std::move_only_function<void(Answer)>;
// Called once, from any thread. It is dropped uncalled if the client has left.
using Read = std::move_only_function<void()>;

// A client's callbacks. Call `read` once the client has the message, because unread data is bounded. The callbacks may
// still be invoked briefly after the Client is destroyed.
struct Listener {
  std::function<void(std::uint64_t number, const Message&, Read read)> request;  // to answer() under that number
  std::function<void(const Message&, Read read)> broadcast;
  std::function<void()> lost = [] {};  // its topics or keys could not be kept: its session must end
};

SessionNonce random_nonce();

class Broker {
 public:
  // A client session. It ends when its last owner releases it, which may be after the broker is destroyed.
  struct Client {
    std::uint64_t id = 0;
    SessionNonce nonce;
  };

  virtual ~Broker() = default;

  virtual std::shared_ptr<Client> join(Listener listener) = 0;
  // Replaces the client's topics (subscriptions.hpp). Returns false and changes nothing if too many messages are
  // queued.
  [[nodiscard]] virtual bool subscribe(Client& client, std::vector<std::string> topics) = 0;
  virtual void request(Client& client, Message message, Answered answered) = 0;
  virtual void answer(Client& client, std::uint64_t number, Answer answer) = 0;
  virtual void broadcast(Client& client, Message message) = 0;

  // For private topics (access_list.hpp), a client signs the challenge once per topic, and an owner sets the list.
  virtual Challenge challenge(const Client& client) const = 0;
  virtual void prove(Client& client, SignedTopic topic, std::move_only_function<void(Result<Rights>)> done) = 0;
  virtual void set_list(Client& client, SignedList list, std::move_only_function<void(Result<void>)> done) = 0;
};

}  // namespace hanse::amop
