// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A blocking AMOP client, which exchanges messages by topic over one session with a node. It is not thread-safe.
#pragma once

#include <chrono>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "access/amop/access_list.hpp"
#include "access/amop/message.hpp"
#include "access/rpc/fisco/wire_message.hpp"
#include "net/websocket/web_socket_client.hpp"

namespace hanse::sdk {

struct IncomingAmopMessage {
  amop::Message message;
  std::string sequence;  // Identifies a request for answer(). Empty for a broadcast.
};

class AmopClient {
 public:
  // Connects to a node's native port. Fails as Endpoint::open() and connect_web_socket() do.
  static Result<AmopClient> connect(const net::ServerUrl& url);

  // Proves ownership of a key. Call it once per private topic, before using the topic. Fails with refused (with the
  // node's message), or with timeout.
  Result<amop::Rights> show_key(const KeyPair& key, const std::string& topic);
  Result<void> set_list(const KeyPair& owner, amop::AccessList list);

  Result<void> subscribe(const std::vector<std::string>& topics);  // Replaces all subscriptions.
  // Sends to one subscriber. Returns its response, or the node's status and text (access/amop/message.hpp).
  Result<amop::Answer> request(const amop::Message& message);
  Result<void> broadcast(const amop::Message& message);

  // Returns the next message, or nothing on a timeout.
  Result<std::optional<IncomingAmopMessage>> next(std::chrono::milliseconds within);
  Result<void> answer(const IncomingAmopMessage& request, const amop::Answer& answer);

 private:
  struct Received {
    rpc::fisco::WireType type{};
    std::int16_t status = 0;
    std::string sequence, payload;
  };
  using Time = std::chrono::steady_clock::time_point;

  explicit AmopClient(net::WebSocketClient socket) : socket_(std::move(socket)) {}
  Result<void> send(rpc::fisco::WireType type, std::string_view payload, std::string sequence = {},
                    std::int16_t status = 0);
  // Returns nothing on a timeout. Messages from other clients are also queued for next().
  Result<std::optional<Received>> receive(Time until);
  Result<std::optional<Received>> ask(rpc::fisco::WireType type, std::string_view payload,
                                      std::chrono::milliseconds within);
  Result<std::string> ask_about_private(rpc::fisco::WireType type, std::string_view payload);
  Result<amop::Challenge> challenge();

  net::WebSocketClient socket_;
  std::uint64_t last_sequence_ = 0;
  std::deque<IncomingAmopMessage> inbox_;  // for next()
  std::optional<amop::Challenge> challenge_;
};

}  // namespace hanse::sdk
