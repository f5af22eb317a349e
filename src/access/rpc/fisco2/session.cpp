// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/session.hpp"

#include <simdjson.h>

#include "access/rpc/checked_call.hpp"
#include "access/rpc/fisco/amop_payload.hpp"
#include "access/rpc/fisco/long_request.hpp"
#include "access/rpc/fisco2/events.hpp"
#include "access/rpc/fisco2/handlers.hpp"
#include "access/rpc/fisco2/shapes.hpp"
#include "codec/json_document.hpp"
#include "protocol/fisco2_id.hpp"

namespace hanse::rpc::fisco2 {
namespace {

constexpr std::int64_t kVersionMax = 3;
constexpr std::size_t kUsedGroupsMax = 1024;
constexpr std::string_view kBlockTopic = "_block_notify_";

// The Java SDK has two races with a fast node. It registers the callbacks of its first two requests only after sending
// them, so their responses wait. (The Python SDK, which sends no handshake, does so with every request.) And it matches
// frames by ID alone, on several threads, so it can mistake a receipt for the response that precedes it. That can
// happen only once per request, so the receipt is repeated. Other clients must not get the repeat: it blocks the Go
// SDK's reader.
constexpr std::chrono::milliseconds kJavaDelay{20};
constexpr std::size_t kRepeatedBytesMax = 8u << 20;

// Returns a listener for a feed of the 3.x API, which converts its messages to frames and drops those that have none.
std::shared_ptr<const Listener> converting(const Listener& client,
                                           const std::function<std::string(const fisco::WireMessage&)>& convert) {
  const auto through = [&](const auto& tell) {
    return [tell, convert](const std::string& bytes, std::move_only_function<void()> gone) {
      const auto message = fisco::decode_wire(bytes);
      std::string frame = message ? convert(*message) : "";
      if (!frame.empty()) tell(std::move(frame), std::move(gone));
    };
  };
  return std::make_shared<const Listener>(through(client.tell), client.close, through(client.tell_apart));
}

std::string event_frame(const fisco::WireMessage& message) {
  return encode(Frame{.type = FrameType::events, .body = message.payload});
}

std::string block_frame(const std::string& group_id, const std::shared_ptr<std::atomic<std::int64_t>>& version,
                        const fisco::WireMessage& message) {
  simdjson::dom::parser parser;
  std::int64_t number = 0;
  if (message.type != fisco::WireType::block_news ||
      parse_document(parser, message.payload)["blockNumber"].get(number) != simdjson::SUCCESS)
    return "";
  const std::string topic = fmt::format("{}{}", kBlockTopic, group_id);
  const std::string text = *version == 1 ? fmt::format("{},{}", group_id, number)
                                         : fmt::format(R"({{"groupID":{},"blockNumber":{}}})", group_id, number);
  return encode(Frame{.type = FrameType::block_number, .body = encode(TopicBody{topic, text})});
}

// Returns nothing unless the client sends a transaction to a group that it may see. The hash is zero if the
// transaction is malformed or the client may not send.
std::optional<Hash> hash_of_submission(const Groups& groups, std::string_view method, Params& params) {
  if (method != kSendMethod && method != kSendAndProveMethod) return std::nullopt;
  const Group* group = groups.find(std::to_string(params.integer(0, "group")));
  Bytes bytes = params.bytes(1, "transaction");
  if (!params.ok() || group == nullptr || (params.client() && !params.client()->sees_group(group->group_id)))
    return std::nullopt;
  const auto access = method == kSendMethod ? classes::kOwnSend : kSendAndProve;
  if (params.client() && !params.client()->allows({method, access, group->group_id})) return Hash();
  auto parsed = parse_transaction(group->suite, {TransactionKind::native, std::move(bytes)});
  if (!parsed) return Hash();
  put_hashes(group->suite, {&*parsed, 1});
  return parsed->tx.hash;
}

// Makes `last` hold its frame back until `first` has been called, on whatever threads they run.
void keep_order(MessageReply& first, MessageReply& last) {
  struct Held {
    MessageReply reply;
    std::string frame = {};
    std::atomic<int> calls = 0;
  };
  const auto held = std::make_shared<Held>(std::move(last));
  const auto count_call = [held] {
    if (++held->calls == 2) held->reply(std::move(held->frame));
  };
  first = [count_call, reply = std::move(first)](std::string frame) mutable {
    reply(std::move(frame));
    count_call();
  };
  last = [count_call, held](std::string frame) {
    held->frame = std::move(frame);
    count_call();
  };
}

}  // namespace

Session::Session(std::shared_ptr<const Service> service, Listener listener, std::string peer, auth::ClientPtr client)
    : service_(std::move(service)),
      listener_(std::make_shared<const Listener>(std::move(listener))),
      event_listener_(converting(*listener_, event_frame)),
      client_(std::move(client)),
      peer_(std::move(peer)),
      topics_(Topics::create(service_->broker, service_->timer, listener_, client_)),
      go_receipts_(service_->timer) {}

void Session::receive(std::string_view bytes, MessageReply reply) {
  if (has_failed_) return;
  const auto frame = decode_frame(bytes);
  const Result<void> handled = frame ? handle(*frame, std::move(reply)) : pass(frame);
  if (handled) return;
  has_failed_ = true;
  service_->log.warn("closed the session with {}: {}", peer_, handled.error().text);
  listener_->close();
}

Result<void> Session::handle(const Frame& frame, MessageReply reply) {
  switch (frame.type) {
    case FrameType::handshake:
      return shake_hands(frame, std::move(reply));
    case FrameType::topics:
      return set_topics(frame.body);
    case FrameType::event_subscribe:
    case FrameType::event_unsubscribe:
      return change_subscription(frame, std::move(reply));
    case FrameType::amop_request:
    case FrameType::amop_broadcast:
      return topics_->publish(frame, std::move(reply));
    case FrameType::amop_response:
      go_receipts_.acknowledge(frame.id);
      return topics_->respond(frame);
    case FrameType::subscriber_verified:
      topics_->on_verdict(frame.body);
      break;
    case FrameType::heartbeat:
      reply(encode(Frame{frame.type, frame.id, 0, frame.body == "0" ? "1" : R"({"heartBeat":1})"}));
      break;
    case FrameType::rpc:
      call(frame, has_shaken_hands_ ? std::move(reply) : delayed(std::move(reply)));
      break;
    default:
      break;
  }
  return {};
}

MessageReply Session::delayed(MessageReply reply) const {
  return [service = service_, reply = std::move(reply)](std::string frame) mutable {
    service->timer([frame = std::move(frame), reply = std::move(reply)]() mutable { reply(std::move(frame)); },
                   kJavaDelay);
  };
}

// Copies that would crowd the connection's queue are left out, because a full queue closes it.
MessageReply Session::repeated(MessageReply reply) const {
  return [service = service_, tell = listener_->tell, waiting = repeated_bytes_,
          reply = std::move(reply)](std::string frame) mutable {
    const std::size_t size = frame.size();
    if (waiting->fetch_add(size) + size > kRepeatedBytesMax) *waiting -= size;
    else service->timer([=] { tell(frame, [waiting, size] { *waiting -= size; }); }, kJavaDelay);
    reply(std::move(frame));
  };
}

Result<void> Session::shake_hands(const Frame& frame, MessageReply reply) {
  simdjson::dom::parser parser;
  auto request = parse_document(parser, frame.body);
  std::int64_t lowest = 0;
  std::int64_t highest = 0;
  if (request["minimumSupport"].get(lowest) != simdjson::SUCCESS || lowest > kVersionMax ||
      request["maximumSupport"].get(highest) != simdjson::SUCCESS || highest < 1)
    return fail(Code::not_supported, "the client supports none of the versions 1 to 3 of the Channel protocol");
  TRY(check_message(client_, {fisco::kHandshake.name, fisco::kHandshake.access}));
  std::string_view client_type;
  const bool has_type = request["clientType"].get(client_type) == simdjson::SUCCESS;
  is_java_ = has_type && client_type == "java-sdk";
  is_go_ = has_type && client_type == "Go-SDK";
  has_shaken_hands_ = true;
  const std::int64_t agreed = std::min(highest, kVersionMax);
  const std::string response = fmt::format(R"({{"protocol":{},"nodeVersion":"{}"}})", agreed, kReportedVersion);
  delayed([agreed, version = version_, reply = std::move(reply)](std::string bytes) mutable {
    *version = agreed;
    reply(std::move(bytes));
  })(encode(Frame{frame.type, frame.id, 0, response}));
  return {};
}

// A transaction gets two frames: its hash at once, and then its receipt. The last frame goes through `reply`, so that
// the request counts against the connection's limits until then.
void Session::call(const Frame& frame, MessageReply reply) {
  const std::string id(frame.id);
  if (frame.body.size() > service_->request_bytes_max) {
    if (client_) client_->charge_rejected(frame.body.size());
    reply(encode(
        Frame{FrameType::rpc, id, 0, fisco::long_request_error(frame.body.size(), service_->request_bytes_max)}));
    return;
  }
  const auto last_frame = std::make_shared<MessageReply>(std::move(reply));  // One of the two callbacks uses it.
  const auto first_frame = std::make_shared<MessageReply>();                 // Set only for a transaction.
  const auto dispatch = [&](std::string_view method, Params& params, Reply respond) {
    const auto groups = service_->groups->snapshot();
    if (const auto hash = hash_of_submission(*groups, method, params)) {
      *first_frame = [tell = listener_->tell](std::string bytes) { tell(std::move(bytes), {}); };
      if (!has_shaken_hands_) {
        keep_order(*first_frame, *last_frame);
        *first_frame = delayed(std::move(*first_frame));
      }
      respond(JsonWriter().hex(*hash).take());
      if (is_go_) *last_frame = go_receipts_.hold(std::move(*last_frame), *listener_);
      if (is_java_) *last_frame = repeated(std::move(*last_frame));
      respond = [id, hash = *hash, last_frame](const Outcome& outcome) {
        (*last_frame)(
            encode(Frame{FrameType::receipt, id, 0, outcome ? *outcome : failure_receipt(hash, outcome.error())}));
      };
    }
    service_->dispatch(*groups, method, params, std::move(respond));
  };
  auto send = [id, first_frame, last_frame](const std::string& body) {
    (*first_frame ? *first_frame : *last_frame)(encode(Frame{FrameType::rpc, id, 0, body}));
  };
  JsonRpc({.notifications = false}, dispatch).handle(frame.body, std::move(send), client_);
}

// The list replaces the client's earlier one. Block numbers are requested as topics too. Each list is answered with the
// current numbers, because a client that is still in its handshake drops them.
Result<void> Session::set_topics(std::string_view json) {
  std::vector<std::string> topics = TRY(fisco::parse_topics(fmt::format(R"({{"topics":{}}})", json)));
  block_listeners_.clear();
  for (const std::string& topic : topics) {
    const std::string id = topic.starts_with(kBlockTopic) ? topic.substr(kBlockTopic.size()) : "";
    if (!fisco2_number_of(id) || block_listeners_.contains(id)) continue;
    if (client_ && !client_->allows({fisco::kHandshake.name, fisco::kHandshake.access, id})) continue;
    depend_on(id);
    const auto groups = service_->groups->snapshot();
    if (const Group* group = groups->find(id))
      group->news->join_later(block_listeners_[id] =
                                  converting(*listener_, std::bind_front(block_frame, id, version_)));
  }
  std::erase_if(topics, [](const std::string& topic) { return topic.starts_with(kBlockTopic); });
  return topics_->subscribe(topics);
}

// SDKs compute block limits from the pushed numbers, and do not notice when a feed ends. They do reconnect.
void Session::depend_on(const std::string& group_id) {
  if (used_groups_.size() < kUsedGroupsMax && used_groups_.insert(group_id).second)
    service_->groups->close_on_change(group_id, listener_);
}

Result<void> Session::change_subscription(const Frame& frame, MessageReply reply) {
  const std::string_view json = TRY(decode_topic_body(frame.body)).data;
  fisco::EventRequest request = parse_event_request(json);
  auto respond = [type = frame.type, id = std::string(frame.id), filter = request.id,
                  reply = std::move(reply)](fisco::EventStatus status) mutable {
    reply(encode(Frame{type, id, 0, encode(TopicBody{"", event_response(filter, status)})}));
  };
  if (fisco2_number_of(request.group_id) && (!client_ || client_->sees_group(request.group_id)))
    depend_on(request.group_id);
  const auto groups = service_->groups->snapshot();
  if (frame.type == FrameType::event_subscribe)
    fisco::subscribe_to_events(*groups, client_, event_listener_, std::move(request), json, std::move(respond));
  else if (const Group* group = groups->find(request.group_id))
    respond(group->events->unsubscribe(event_listener_, request.id));
  else respond(fisco::EventStatus::not_subscribed);
  return {};
}

}  // namespace hanse::rpc::fisco2
