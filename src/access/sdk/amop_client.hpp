// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Messages to and from other clients by topic (AMOP), over one session with a node. For programs that wait for each
// answer; not for several threads at once.
#pragma once

#include <chrono>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "access/amop/access_list.hpp"
#include "access/amop/message.hpp"
#include "access/net/websocket/web_socket_client.hpp"
#include "access/rpc/fisco/wire_message.hpp"

namespace hanse::sdk {

struct AmopNews {
  amop::Message message;
  std::string sequence;  // of a request, for answer(); empty: a broadcast
};

class AmopClient {
 public:
  // "http://host:port", a node's native port. Errors: those of WebSocketClient::connect, bad_config.
  static Result<AmopClient> connect(const std::string& url);

  // Private topics. A key is shown once for each topic, before its first use. Errors: refused (with the node's words),
  // not_supported (a node of an earlier release).
  Result<amop::Rights> show_key(const KeyPair& key, const std::string& topic);
  Result<void> set_list(const KeyPair& owner, amop::AccessList list);

  Result<void> subscribe(const std::vector<std::string>& topics);  // all that it wants
  // To one subscriber; its answer, or a status of the node's (access/amop/message.hpp) with its text.
  Result<amop::Answer> request(const amop::Message& message);
  Result<void> broadcast(const amop::Message& message);

  Result<std::optional<AmopNews>> next(std::chrono::milliseconds within);  // none: nothing came in time
  Result<void> answer(const AmopNews& request, const amop::Answer& answer);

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
  Result<std::optional<Received>> receive(Time until);  // none: nothing came. What other clients say is also in news_
  Result<std::optional<Received>> ask(rpc::fisco::WireType type, std::string_view payload,
                                      std::chrono::milliseconds within);
  Result<std::string> ask_about_private(rpc::fisco::WireType type, std::string_view payload);
  Result<amop::Challenge> challenge();

  net::WebSocketClient socket_;
  std::uint64_t last_sequence_ = 0;
  std::deque<AmopNews> news_;  // for next()
  std::optional<amop::Challenge> challenge_;
};

}  // namespace hanse::sdk
