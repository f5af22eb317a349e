// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/amop_client.hpp"

#include "access/rpc/fisco/amop_payload.hpp"
#include "access/sdk/transport.hpp"
#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "keys/device/device_key.hpp"

namespace hanse::sdk {
namespace {

using rpc::fisco::WireType;
using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kConnectedWithin{10}, kSentWithin{30};
constexpr std::chrono::seconds kNodeAnswersWithin{10};
constexpr std::chrono::seconds kClientAnswersWithin{40};  // the node gives up after 30
constexpr std::size_t kInboxMax = 10'000;

}  // namespace

Result<AmopClient> AmopClient::connect(const net::ServerUrl& url) {
  const auto endpoint = TRY(net::Endpoint::open(url));
  auto socket = TRY(connect_web_socket(*endpoint, kConnectedWithin));
  return AmopClient(std::move(socket));
}

Result<void> AmopClient::send(WireType type, std::string_view payload, std::string sequence, std::int16_t status) {
  return socket_.send(
      rpc::fisco::encode({.type = type, .status = status, .sequence = std::move(sequence), .payload = payload}),
      kSentWithin);
}

Result<std::optional<AmopClient::Received>> AmopClient::receive(Time until) {
  const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(until - Clock::now());
  const auto bytes = TRY(socket_.receive(std::max(left, std::chrono::milliseconds(0))));
  if (!bytes) return std::nullopt;
  const auto message = TRY(rpc::fisco::decode_wire(*bytes));
  if (message.type == WireType::amop_request || message.type == WireType::amop_broadcast) {
    auto content = TRY(rpc::fisco::decode_amop(message.payload));
    if (inbox_.size() == kInboxMax) return fail(Code::too_large, "more than {} unread messages", kInboxMax);
    inbox_.push_back({std::move(content), message.type == WireType::amop_request ? message.sequence : ""});
  }
  return Received{message.type, message.status, message.sequence, std::string(message.payload)};
}

Result<std::optional<AmopClient::Received>> AmopClient::ask(WireType type, std::string_view payload,
                                                            std::chrono::milliseconds within) {
  const std::string sequence = fmt::format("{:032x}", ++last_sequence_);
  TRY(send(type, payload, sequence));
  for (const Time until = Clock::now() + within;;) {
    auto received = receive(until);
    if (!received || !*received) return received;
    if ((*received)->sequence == sequence && (*received)->type != WireType::amop_request) return received;
  }
}

Result<std::string> AmopClient::ask_about_private(WireType type, std::string_view payload) {
  auto answer = TRY(ask(type, payload, kNodeAnswersWithin));
  if (!answer) return fail(Code::timeout, "the node did not respond");
  if (answer->status != 0) return fail(Code::refused, "{}", answer->payload);
  return std::move(answer->payload);
}

Result<amop::Challenge> AmopClient::challenge() {
  if (challenge_) return *challenge_;
  const auto answer = TRY(ask_about_private(WireType::amop_challenge, ""));
  challenge_ = TRY(tars::decode<amop::Challenge>(as_bytes(answer)));
  return *challenge_;
}

Result<amop::Rights> AmopClient::show_key(const KeyPair& key, const std::string& topic) {
  const auto given = TRY(challenge());
  const auto proof =
      TRY(signed_with(key, [&] { return amop::sign_challenge(key, given.chain_id, topic, given.challenge); }));
  const amop::SignedTopic shown{topic, proof};
  const auto answer = TRY(ask_about_private(WireType::amop_key, as_text(tars::encode(shown))));
  return tars::decode<amop::Rights>(as_bytes(answer));
}

Result<void> AmopClient::set_list(const KeyPair& owner, amop::AccessList list) {
  const auto given = TRY(challenge());
  const auto signed_list =
      TRY(signed_with(owner, [&] { return amop::sign_list(owner, given.chain_id, std::move(list)); }));
  TRY(ask_about_private(WireType::amop_list, as_text(tars::encode(signed_list))));
  return {};
}

Result<void> AmopClient::subscribe(const std::vector<std::string>& topics) {
  JsonWriter json;
  json.begin_object().key("topics").begin_array();
  for (const std::string& topic : topics) json.text(topic);
  return send(WireType::amop_subscribe, json.end_array().end_object().take());
}

Result<amop::Answer> AmopClient::request(const amop::Message& message) {
  auto answer = TRY(ask(WireType::amop_request, rpc::fisco::encode_amop(message), kClientAnswersWithin));
  if (!answer) return fail(Code::timeout, "the node did not respond");
  return amop::Answer{answer->status, to_bytes(answer->payload)};
}

Result<void> AmopClient::broadcast(const amop::Message& message) {
  return send(WireType::amop_broadcast, rpc::fisco::encode_amop(message));
}

Result<std::optional<IncomingAmopMessage>> AmopClient::next(std::chrono::milliseconds within) {
  for (const Time until = Clock::now() + within; inbox_.empty();) {
    const auto received = TRY(receive(until));
    if (!received) return std::nullopt;
  }
  IncomingAmopMessage first = std::move(inbox_.front());
  inbox_.pop_front();
  return first;
}

Result<void> AmopClient::answer(const IncomingAmopMessage& request, const amop::Answer& answer) {
  return send(WireType::amop_answer, as_text(answer.data), request.sequence, answer.status);
}

}  // namespace hanse::sdk
