// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/topics.hpp"

#include "access/rpc/checked_call.hpp"
#include "access/rpc/fisco/mailbox.hpp"
#include "base/parse_int.hpp"

namespace hanse::rpc::fisco2 {
namespace {

// The SDKs respond to broadcasts too. This ID is too large to be the number of a request.
constexpr std::string_view kBroadcastId = "ffffffffffffffffffffffffffffffff";
constexpr std::int32_t kNoNodeHasTopic = 100, kNoClientHasTopic = 101, kTimedOut = 102, kNotSent = 104;

std::int32_t result_of(std::int16_t status) {
  switch (status) {
    case amop::kNoSubscriber:
      return kNoNodeHasTopic;
    case amop::kClientGone:
      return kNoClientHasTopic;
    case amop::kTimeout:
      return kTimedOut;
    case amop::kNotSent:
    case amop::kNotAllowed:
      return kNotSent;
    default:
      return status;
  }
}

void deliver(const std::weak_ptr<const Listener>& owner, FrameType type, std::string_view id,
             const amop::Message& message, amop::Read read) {
  const std::string body = encode(TopicBody{message.topic, as_text(message.data)});
  if (const auto listener = owner.lock()) listener->tell(encode(Frame{type, id, 0, body}), std::move(read));
}

amop::Listener listener_of(const std::weak_ptr<const Listener>& owner) {
  return {[owner](std::uint64_t number, const amop::Message& message, amop::Read read) {
            deliver(owner, FrameType::amop_request, fmt::format("{:032x}", number), message, std::move(read));
          },
          [owner](const amop::Message& message, amop::Read read) {
            deliver(owner, FrameType::amop_broadcast, kBroadcastId, message, std::move(read));
          },
          [owner] {
            if (const auto listener = owner.lock()) listener->close();
          }};
}

}  // namespace

Result<void> check_public_topic(std::string_view topic) {
  if (!topic.starts_with("#!$")) return {};
  return fail(Code::not_supported,
              "Hanse does not serve the private topics of FISCO BCOS 2.x; use those of `hanse amop`");
}

Topics::Topics(amop::Broker& broker, const std::weak_ptr<const Listener>& owner, auth::ClientPtr caller)
    : caller_(std::move(caller)), broker_(broker), client_(broker.join(listener_of(owner))) {}

Result<void> Topics::subscribe(std::vector<std::string> topics) {
  std::erase_if(topics,
                [](const std::string& topic) { return topic.size() > kTopicBytesMax || !check_public_topic(topic); });
  return fisco::subscribe_to_allowed(broker_, *client_, caller_, std::move(topics));
}

Result<void> Topics::publish(const Frame& frame, fisco::MessageReply reply) {
  const TopicBody body = TRY(decode_topic_body(frame.body));
  auto respond = [id = std::string(frame.id), topic = std::string(body.topic),
                  reply = std::move(reply)](const amop::Answer& answer) mutable {
    const std::string response = encode(TopicBody{topic, as_text(answer.data)});
    reply(encode(Frame{FrameType::amop_response, id, result_of(answer.status), response}));
  };
  const auth::Action action{
      .method = fisco::kAmopPublish.name, .access = fisco::kAmopPublish.access, .topic = body.topic};
  Result<void> allowed = check_public_topic(body.topic);
  if (allowed) allowed = check_message(caller_, action, body.data.size());
  amop::Message message{std::string(body.topic), to_bytes(body.data)};
  if (!allowed) {
    respond({amop::kNotSent, to_bytes(allowed.error().text)});
  } else if (frame.type == FrameType::amop_request) {
    broker_.request(*client_, std::move(message), std::move(respond));
  } else {
    broker_.broadcast(*client_, std::move(message));
    respond({});
  }
  return {};
}

void Topics::respond(const Frame& frame) {
  const auto number = parse_int<std::uint64_t>(frame.id, 16);
  if (!number) return;
  const auto body = decode_topic_body(frame.body);
  const bool is_valid = body && std::in_range<std::int16_t>(frame.result);
  broker_.answer(*client_, *number,
                 is_valid ? amop::Answer{static_cast<std::int16_t>(frame.result), to_bytes(body->data)}
                          : amop::Answer{amop::kNotSent, to_bytes("the subscriber sent an invalid response")});
}

}  // namespace hanse::rpc::fisco2
