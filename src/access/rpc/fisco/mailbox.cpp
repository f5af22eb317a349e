// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/mailbox.hpp"

#include <optional>

#include "access/rpc/checked_call.hpp"
#include "access/rpc/fisco/amop_payload.hpp"
#include "base/parse_int.hpp"
#include "codec/tars.hpp"

namespace hanse::rpc::fisco {
namespace {

// The SDKs give a sequence as many digits.
std::string sequence_of(std::uint64_t number) { return fmt::format("{:032x}", number); }

std::optional<std::uint64_t> sequence_number(std::string_view sequence) {
  return parse_int<std::uint64_t>(sequence, 16);
}

void tell_owner(const std::weak_ptr<const Listener>& owner, WireType type, std::string sequence,
                const amop::Message& message, amop::Read read) {
  const auto listener = owner.lock();
  if (!listener) return;
  const std::string payload = encode_amop(message);
  listener->tell(encode({.type = type, .sequence = std::move(sequence), .payload = payload}), std::move(read));
}

amop::Listener listener_of(const std::weak_ptr<const Listener>& owner) {
  return {[owner](std::uint64_t number, const amop::Message& message, amop::Read read) {
            tell_owner(owner, WireType::amop_request, sequence_of(number), message, std::move(read));
          },
          [owner](const amop::Message& message, amop::Read read) {
            tell_owner(owner, WireType::amop_broadcast, {}, message, std::move(read));
          },
          [owner] {
            if (const auto listener = owner.lock()) listener->close();
          }};
}

// Answers with the tars form of a value, or with a status and why not.
class Answerer {
 public:
  Answerer(const WireMessage& request, MessageReply reply)
      : head_{.type = request.type, .sequence = request.sequence, .extension = request.extension},
        reply_(std::move(reply)) {}
  void operator()(const auto& value) { reply_(encode_answer(head_, head_.type, as_text(tars::encode(value)))); }
  void refuse(const Error& why) { reply_(encode_answer(head_, head_.type, why.text, amop::kNotAllowed)); }

 private:
  WireMessage head_;
  MessageReply reply_;
};

}  // namespace

// A subscription has no response, so it is not subject to rate limits: the client would never learn that it failed.
bool admit_subscription(const auth::ClientPtr& caller, std::string_view topic) {
  if (topic.starts_with(kReservedTopicPrefix)) return false;
  if (!caller) return true;
  const auth::Action action{.method = kAmopSubscribe.name, .access = kAmopSubscribe.access, .topic = topic};
  if (!caller->authorise(action)) return false;
  caller->record_read(action, true);
  return true;
}

Result<void> subscribe(amop::Broker& amop, amop::Broker::Client& client, std::vector<std::string> topics) {
  if (!amop.subscribe(client, std::move(topics))) return fail(Code::rate_limited, "this node's message queue is full");
  return {};
}

Mailbox::Mailbox(amop::Broker& amop, const std::weak_ptr<const Listener>& owner, auth::ClientPtr caller)
    : caller_(std::move(caller)), amop_(amop), client_(amop.join(listener_of(owner))) {}

Result<void> Mailbox::check_publishing(const amop::Message& message) const {
  if (message.topic.starts_with("#!$")) return fail(Code::refused, "topics that start with #!$ are reserved");
  return check_message(caller_, {.method = kAmopPublish.name, .access = kAmopPublish.access, .topic = message.topic},
                       message.data.size());
}

Result<void> Mailbox::check_private(std::string_view topic) const {
  return check_message(caller_, {.method = kAmopPrivate.name, .access = kAmopPrivate.access, .topic = topic});
}

Result<void> Mailbox::subscribe(const WireMessage& message) {
  std::vector<std::string> topics = TRY(parse_topics(message.payload));
  std::erase_if(topics, [this](const std::string& topic) { return !admit_subscription(caller_, topic); });
  return fisco::subscribe(amop_, *client_, std::move(topics));
}

Result<void> Mailbox::broadcast(const WireMessage& message) {
  auto decoded = TRY(decode_amop(message.payload));
  if (check_publishing(decoded)) amop_.broadcast(*client_, std::move(decoded));
  return {};
}

void Mailbox::request(const WireMessage& message, MessageReply reply) {
  auto decoded = decode_amop(message.payload);
  auto answered = [head = WireMessage{.sequence = message.sequence, .extension = message.extension},
                   reply = std::move(reply)](const amop::Answer& answer) mutable {
    reply(encode_answer(head, WireType::amop_answer, as_text(answer.data), answer.status));
  };
  if (!decoded) return answered({amop::kNotSent, to_bytes(decoded.error().text)});
  if (const auto allowed = check_publishing(*decoded); !allowed) {
    answered(
        {allowed.error().code == Code::refused ? amop::kNotAllowed : amop::kNotSent, to_bytes(allowed.error().text)});
    return;
  }
  amop_.request(*client_, std::move(*decoded), std::move(answered));
}

// SDKs answer broadcasts too, which have no sequence.
void Mailbox::answer(const WireMessage& message) {
  if (const auto number = sequence_number(message.sequence))
    amop_.answer(*client_, *number, {message.status, to_bytes(message.payload)});
}

void Mailbox::challenge(const WireMessage& message, MessageReply reply) {
  Answerer(message, std::move(reply))(amop_.challenge(*client_));
}

void Mailbox::show_key(const WireMessage& message, MessageReply reply) {
  Answerer answer(message, std::move(reply));
  auto topic = amop::decode_signed_topic(as_bytes(message.payload));
  if (!topic) return answer.refuse(topic.error());
  if (const auto allowed = check_private(topic->topic); !allowed) {
    answer.refuse(allowed.error());
    return;
  }
  amop_.prove(*client_, std::move(*topic), [answer = std::move(answer)](const Result<amop::Rights>& rights) mutable {
    rights ? answer(*rights) : answer.refuse(rights.error());
  });
}

void Mailbox::set_list(const WireMessage& message, MessageReply reply) {
  Answerer answer(message, std::move(reply));
  auto list = amop::decode_signed_list(as_bytes(message.payload));
  if (!list) return answer.refuse(list.error());
  if (const auto allowed = check_private(list->list.topic); !allowed) {
    answer.refuse(allowed.error());
    return;
  }
  amop_.set_list(*client_, std::move(*list), [answer = std::move(answer)](const Result<void>& taken) mutable {
    taken ? answer(std::monostate()) : answer.refuse(taken.error());
  });
}

}  // namespace hanse::rpc::fisco
