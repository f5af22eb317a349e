// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// AMOP, the messages that FISCO BCOS clients of different organisations send each other by topic: a request reaches one
// client that subscribed to its topic, on this node or another, and the answer comes back; a broadcast reaches all of them.
// Nothing is stored: who is not there hears nothing. What is decided stands in router.hpp; this is its host, with a thread of
// its own on which all callbacks come; they must not block. Every method may be called from any thread.
#pragma once

#include "access/amop/broker.hpp"
#include "base/metrics.hpp"

namespace hanse::amop {

class ListStore;

// Where the access lists of private topics are kept, apart from the router's memory.
struct KeptLists {
  ListStore* store = nullptr;  // It must outlive the Amop.
  // Sends the store's lists to the node's standby, and calls `then` on any thread once a takeover would keep them.
  std::function<void(std::move_only_function<void()> then)> replicate = {};
};

class Amop final : public Broker {
 public:
  // To another process, known by the SHA-256 of its certificate. May drop the message, and does not block.
  using Send = std::function<void(const Hash& process, std::shared_ptr<const Bytes> message)>;

  // Without `send` the node is alone. `data_bytes_max`: of one message; other nodes must take frames of a little more.
  // `metrics` outlives it.
  explicit Amop(Registry& metrics, std::size_t data_bytes_max = 16u << 20, Send send = {}, Identity self = {},
                KeptLists lists = {});
  ~Amop() override;  // not from a callback; what is under way is dropped unanswered

  std::shared_ptr<Client> join(Listener listener) override;
  [[nodiscard]] bool subscribe(Client& client, std::vector<std::string> topics) override;
  void request(Client& client, Message message, Answered answered) override;
  void answer(Client& client, std::uint64_t number, Answer answer) override;
  void broadcast(Client& client, Message message) override;
  Challenge challenge(const Client& client) const override;
  void prove(Client& client, SignedTopic topic, std::move_only_function<void(Result<Rights>)> done) override;
  void set_list(Client& client, SignedList list, std::move_only_function<void(Result<void>)> done) override;

  void adopt_list(SignedList list);  // Applies a list that the store has from the pair's other process.

  // From the gateway, which admitted the process.
  void on_peer(const Hash& process, bool connected);
  void on_message(const Hash& from, Bytes message);

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;   // second owner: each Client
};

}  // namespace hanse::amop
