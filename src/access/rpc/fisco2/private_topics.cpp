// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/private_topics.hpp"

#include <simdjson.h>

#include <algorithm>

#include "base/hex.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"
#include "crypto/suite.hpp"

namespace hanse::rpc::fisco2 {
namespace {

// The plain topic follows each prefix. A topic for challenges ends with an underscore and an ID: the SDK's own, or in
// the broker that of a key. In the broker, so does a topic for messages.
constexpr std::string_view kMessages = "#!$TopicNeedVerify_";
constexpr std::string_view kChallenges = "#!$VerifyChannel_#!$TopicNeedVerify_";
constexpr std::string_view kPublishers = "#!$PushChannel_#!$TopicNeedVerify_";

constexpr std::size_t kSubscribersMax = 256;
constexpr std::uint64_t kSilentTicksMax = 10;
// A node's own challenges are longer, so that no client can have another one sign them.
constexpr std::size_t kClientChallengeSizeMax = 32;

std::string with_id(std::string_view prefix, std::string_view name, std::string_view id) {
  return fmt::format("{}{}_{}", prefix, name, id);
}

std::string_view without_id(std::string_view text) {
  return text.substr(0, text.size() - std::min(text.size(), kIdSize + 1));
}

// Returns the ID of the key that signed, or an empty string. The SDKs use secp256k1 here even on SM chains.
std::string signer_of(BytesView challenge, BytesView signature) {
  const auto key = recover(Suite::standard, hash_of(Suite::standard, challenge), signature, false);
  return key ? to_hex(hash_of(Suite::standard, *key)).substr(0, kIdSize) : "";
}

std::string test_request(std::string_view name, std::string_view key) {
  JsonWriter json;
  json.begin_object().key("topic").text(fmt::format("{}{}", kMessages, name)).key("nodeId").text(key);
  json.key("topicForCert").text(with_id(kChallenges, name, key));
  return encode(Frame{FrameType::verify_subscriber, key, 0, json.end_object().take()});
}

}  // namespace

std::string_view plain_topic(std::string_view topic) {
  if (topic.starts_with(kChallenges)) return without_id(topic.substr(kChallenges.size()));
  for (const std::string_view prefix : {kMessages, kPublishers})
    if (topic.starts_with(prefix)) return topic.substr(prefix.size());
  return topic;
}

bool is_challenge(std::string_view topic) { return topic.starts_with(kChallenges); }

bool is_own_signature(const amop::Message& challenge, BytesView response) {
  const std::string signer = signer_of(challenge.data, response);
  return !signer.empty() && challenge.topic.ends_with(signer);
}

// An SDK also sends its list after changing the keys that may subscribe, so all subscribers are tested again. It
// sends no verdict if a subscriber ignores the test, so an earlier one must not count.
void PrivateTopics::subscribe(const std::vector<std::string>& topics, const std::string& nonce) {
  auto subscriptions = std::exchange(subscriptions_, {});
  auto publications = std::exchange(publications_, {});
  for (const std::string& topic : topics) {
    const std::string name(plain_topic(topic));
    if (kChallenges.size() + name.size() + 1 + kIdSize > kTopicBytesMax) continue;
    if (topic.starts_with(kPublishers)) {
      publications_.insert(publications.extract(name));
      for (auto& [key, subscriber] : publications_[name]) subscriber = {subscriber.announced_at};
    } else if (topic.starts_with(kChallenges)) {
      if (auto kept = subscriptions.extract(name); kept && kept.mapped().topic == topic)
        subscriptions_.insert(std::move(kept));
      subscriptions_.try_emplace(name, topic, to_hex(hash_of(Suite::standard, as_bytes(nonce + topic))));
    }
  }
}

std::vector<std::string> PrivateTopics::broker_topics() const {
  std::vector<std::string> topics;
  topics.reserve(publications_.size());
  for (const auto& [name, subscribers] : publications_) topics.push_back(fmt::format("{}{}", kPublishers, name));
  for (const auto& [name, subscription] : subscriptions_)
    for (const std::string_view prefix : {kMessages, kChallenges})
      if (!subscription.key.empty()) topics.push_back(with_id(prefix, name, subscription.key));
  return topics;
}

PrivateTopics::Output PrivateTopics::tick() {
  ++ticks_;
  Output output;
  for (const auto& [name, one] : subscriptions_) {
    if (one.key.empty())
      output.frames.push_back(encode(Frame{FrameType::amop_request, std::string_view(one.challenge).substr(0, kIdSize),
                                           0, encode(TopicBody{one.topic, one.challenge})}));
    else output.broadcasts.push_back({fmt::format("{}{}", kPublishers, name), to_bytes(one.key)});
  }
  for (auto& [name, subscribers] : publications_) {
    std::erase_if(subscribers, [&](const auto& one) { return ticks_ - one.second.announced_at > kSilentTicksMax; });
    for (const auto& [key, subscriber] : subscribers)
      if (subscriber.needs_test) output.frames.push_back(test_request(name, key));
  }
  return output;
}

bool PrivateTopics::on_response(std::string_view id, BytesView signature) {
  for (auto& [name, subscription] : subscriptions_) {
    if (!subscription.key.empty() || !subscription.challenge.starts_with(id)) continue;
    subscription.key = signer_of(as_bytes(subscription.challenge), signature);
    return !subscription.key.empty();
  }
  return false;
}

void PrivateTopics::on_verdict(std::string_view json) {
  simdjson::dom::parser parser;
  auto verdict = parse_document(parser, json);
  std::string_view topic;
  std::string_view key;
  std::int64_t result = 0;
  if (verdict["topic"].get(topic) != simdjson::SUCCESS || verdict["nodeId"].get(key) != simdjson::SUCCESS ||
      verdict["checkResult"].get(result) != simdjson::SUCCESS)
    return;
  const auto publication = publications_.find(plain_topic(topic));
  if (publication == publications_.end()) return;
  const auto subscriber = publication->second.find(key);
  if (subscriber == publication->second.end()) return;
  subscriber->second.is_accepted = result == 0;
  subscriber->second.needs_test = false;
}

std::optional<std::string> PrivateTopics::on_message(const amop::Message& message) {
  const std::string_view topic = message.topic;
  if (topic.starts_with(kMessages)) return std::string(without_id(topic));
  if (topic.starts_with(kChallenges)) {
    const auto subscription = subscriptions_.find(plain_topic(topic));
    if (subscription == subscriptions_.end() || message.data.size() > kClientChallengeSizeMax) return std::nullopt;
    return subscription->second.topic;
  }
  if (!topic.starts_with(kPublishers)) return message.topic;
  const auto publication = publications_.find(plain_topic(topic));
  const std::string key(as_text(message.data).substr(0, kIdSize));
  const bool is_key = key.size() == kIdSize && key.find_first_not_of("0123456789abcdef") == std::string::npos;
  if (publication == publications_.end() || !is_key) return std::nullopt;
  Subscribers& subscribers = publication->second;
  if (subscribers.size() == kSubscribersMax && !subscribers.contains(key)) {
    const auto unproven = std::ranges::find_if(subscribers, [](const auto& one) { return !one.second.is_accepted; });
    if (unproven == subscribers.end()) return std::nullopt;
    subscribers.erase(unproven);
  }
  subscribers[key].announced_at = ticks_;
  return std::nullopt;
}

std::vector<std::string> PrivateTopics::routes_of(std::string_view topic) const {
  if (plain_topic(topic) == topic) return {std::string(topic)};
  const auto publication = publications_.find(plain_topic(topic));
  if (publication == publications_.end() || topic.starts_with(kPublishers)) return {};  // Only nodes announce keys.
  if (is_challenge(topic)) return {std::string(topic)};
  std::multimap<std::uint64_t, std::string_view, std::greater<>> keys;
  for (const auto& [key, subscriber] : publication->second)
    if (subscriber.is_accepted) keys.emplace(subscriber.announced_at, key);
  std::vector<std::string> routes;
  routes.reserve(keys.size());
  for (const auto& [announced_at, key] : keys) routes.push_back(with_id(kMessages, publication->first, key));
  return routes;
}

}  // namespace hanse::rpc::fisco2
