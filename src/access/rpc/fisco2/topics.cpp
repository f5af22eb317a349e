// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/topics.hpp"

#include "access/rpc/checked_call.hpp"
#include "access/rpc/fisco/mailbox.hpp"
#include "base/parse_int.hpp"
#include "crypto/tokens.hpp"

namespace hanse::rpc::fisco2 {
namespace {

// The SDKs respond to broadcasts too. This ID is too large to be the number of a request.
constexpr std::string_view kBroadcastId = "ffffffffffffffffffffffffffffffff";
constexpr std::size_t kPrivateTopicsMax = 256;  // An SDK names two for each subscription.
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

}  // namespace

Topics::Topics(amop::Broker& broker, Timer timer, std::weak_ptr<const Listener> owner, auth::ClientPtr caller)
    : broker_(broker), timer_(std::move(timer)), owner_(std::move(owner)), caller_(std::move(caller)) {}

std::shared_ptr<Topics> Topics::create(amop::Broker& broker, Timer timer, std::weak_ptr<const Listener> owner,
                                       auth::ClientPtr caller) {
  std::shared_ptr<Topics> topics(new Topics(broker, std::move(timer), std::move(owner), std::move(caller)));
  const auto deliver = [weak = topics->weak_from_this()](std::optional<std::uint64_t> request,
                                                         const amop::Message& message, amop::Read read) {
    if (const auto self = weak.lock()) self->deliver(request, message, std::move(read));
  };
  const auto close = [session = topics->owner_] {
    if (const auto listener = session.lock()) listener->close();
  };
  topics->client_ = broker.join({deliver, std::bind_front(deliver, std::nullopt), close});
  return topics;
}

void Topics::deliver(std::optional<std::uint64_t> request, const amop::Message& message, amop::Read read) {
  std::unique_lock lock(mutex_);
  const auto topic = private_topics_.on_message(message);
  lock.unlock();
  const auto listener = owner_.lock();
  if (listener && topic) {
    const std::string id = request ? fmt::format("{:032x}", *request) : std::string(kBroadcastId);
    const FrameType type = request ? FrameType::amop_request : FrameType::amop_broadcast;
    listener->tell(encode(Frame{type, id, 0, encode(TopicBody{*topic, as_text(message.data)})}), std::move(read));
    return;
  }
  if (read) read();
  if (request) broker_.answer(*client_, *request, {amop::kNotSent, {}});
}

Result<void> Topics::subscribe(const std::vector<std::string>& topics) {
  std::vector<std::string> private_topics;
  public_topics_.clear();
  for (const std::string& topic : topics) {
    if (topic.size() > kTopicBytesMax || !fisco::admit_subscription(caller_, plain_topic(topic))) continue;
    (plain_topic(topic) == topic ? public_topics_ : private_topics).push_back(topic);
  }
  if (private_topics.size() > kPrivateTopicsMax)
    return fail(Code::too_large, "a client can name at most {} private topics", kPrivateTopicsMax);
  std::unique_lock lock(mutex_);
  private_topics_.subscribe(private_topics, random_token());
  const bool starts = !private_topics_.empty() && !std::exchange(is_ticking_, true);
  lock.unlock();
  TRY(update_broker());
  tick(starts);  // The challenges go out now, because messages are lost until they are passed.
  return {};
}

Result<void> Topics::update_broker() {
  std::unique_lock lock(mutex_);
  std::vector<std::string> topics = private_topics_.broker_topics();
  lock.unlock();
  topics.insert(topics.end(), public_topics_.begin(), public_topics_.end());
  return fisco::subscribe(broker_, *client_, std::move(topics));
}

void Topics::tick(bool repeats) {
  std::unique_lock lock(mutex_);
  if (repeats) is_ticking_ = !private_topics_.empty();
  if (private_topics_.empty()) return;
  PrivateTopics::Output output = private_topics_.tick();
  lock.unlock();
  const auto listener = owner_.lock();
  if (!listener) return;
  for (std::string& frame : output.frames) listener->tell(std::move(frame), {});
  for (amop::Message& message : output.broadcasts) broker_.broadcast(*client_, std::move(message));
  const auto next = [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->tick();
  };
  if (repeats) timer_(next, std::chrono::seconds(1));
}

Result<void> Topics::publish(const Frame& frame, fisco::MessageReply reply) {
  const TopicBody body = TRY(decode_topic_body(frame.body));
  auto respond = [id = std::string(frame.id), topic = std::string(body.topic),
                  reply = std::move(reply)](const amop::Answer& answer) mutable {
    const std::string response = encode(TopicBody{topic, as_text(answer.data)});
    reply(encode(Frame{FrameType::amop_response, id, result_of(answer.status), response}));
  };
  const auth::Action action{
      .method = fisco::kAmopPublish.name, .access = fisco::kAmopPublish.access, .topic = plain_topic(body.topic)};
  const Result<void> allowed = check_message(caller_, action, body.data.size());
  std::unique_lock lock(mutex_);
  std::vector<std::string> routes = private_topics_.routes_of(body.topic);
  lock.unlock();
  if (!allowed) {
    respond({amop::kNotSent, to_bytes(allowed.error().text)});
  } else if (frame.type == FrameType::amop_broadcast) {
    for (std::string& route : routes) broker_.broadcast(*client_, {std::move(route), to_bytes(body.data)});
    respond({});
  } else if (routes.empty()) {
    respond({amop::kNoSubscriber, to_bytes("no subscriber has proven one of the topic's keys")});
  } else {
    amop::Message request{std::move(routes.front()), to_bytes(body.data)};
    auto check = [challenge = is_challenge(request.topic) ? std::optional(request) : std::nullopt,
                  respond = std::move(respond)](amop::Answer answer) mutable {
      if (answer.status == 0 && challenge && !is_own_signature(*challenge, answer.data)) answer = {amop::kNotSent, {}};
      respond(answer);
    };
    broker_.request(*client_, std::move(request), std::move(check));
  }
  return {};
}

Result<void> Topics::respond(const Frame& frame) {
  const auto body = decode_topic_body(frame.body);
  if (const auto number = parse_int<std::uint64_t>(frame.id, 16)) {
    const bool is_valid = body && std::in_range<std::int16_t>(frame.result);
    broker_.answer(*client_, *number,
                   is_valid ? amop::Answer{static_cast<std::int16_t>(frame.result), to_bytes(body->data)}
                            : amop::Answer{amop::kNotSent, to_bytes("the subscriber sent an invalid response")});
    return {};
  }
  std::unique_lock lock(mutex_);
  const bool is_proof = body && private_topics_.on_response(frame.id, as_bytes(body->data));
  lock.unlock();
  return is_proof ? update_broker() : Result<void>();
}

void Topics::on_verdict(std::string_view json) {
  const std::lock_guard lock(mutex_);
  private_topics_.on_verdict(json);
}

}  // namespace hanse::rpc::fisco2
