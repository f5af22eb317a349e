// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/amop/subscriptions.hpp"

namespace hanse::amop {

Subscriptions::Change Subscriptions::set(ClientId client, std::vector<std::string> topics, TimeMs now) {
  Change change;
  LastNamed& own = by_client_[client];
  for (const std::string& topic : topics)
    if (const auto at = own.find(topic); at != own.end()) at->second = now;
  std::erase_if(own, [&](const auto& one) {
    const bool given_up = now - one.second >= kOutOfOrderMs;
    if (given_up) remove(client, one.first, change);
    return given_up;
  });
  for (std::string& topic : topics)
    if (!own.contains(topic)) add(client, own, std::move(topic), now, change);
  return change;
}

void Subscriptions::add(ClientId client, LastNamed& own, std::string topic, TimeMs now, Change& change) {
  const bool is_known = by_topic_.contains(topic);
  if (topic.empty() || topic.size() > kTopicBytesMax || own.size() >= kTopicsOfClientMax ||
      (!is_known && by_topic_.size() >= kTopicsOfProcessMax)) {
    ++change.refused;
    return;
  }
  if (!is_known) change.added.push_back(topic);
  by_topic_[topic].insert(client);
  own.emplace(std::move(topic), now);
}

void Subscriptions::remove(ClientId client, const std::string& topic, Change& change) {
  const auto at = by_topic_.find(topic);
  at->second.erase(client);
  if (!at->second.empty()) return;
  by_topic_.erase(at);
  change.removed.push_back(topic);
}

Subscriptions::Change Subscriptions::remove(ClientId client) {
  Change change;
  const auto node = by_client_.extract(client);
  if (node.empty()) return change;
  for (const auto& entry : node.mapped()) remove(client, entry.first, change);
  return change;
}

const std::set<ClientId>& Subscriptions::clients_of(const std::string& topic) const {
  static const std::set<ClientId> kNobody;
  const auto at = by_topic_.find(topic);
  return at == by_topic_.end() ? kNobody : at->second;
}

std::vector<std::string> Subscriptions::topics() const {
  std::vector<std::string> topics;
  for (const auto& entry : by_topic_) topics.push_back(entry.first);
  return topics;
}

std::vector<std::string> Subscriptions::topics_of(ClientId client) const {
  std::vector<std::string> topics;
  if (const auto own = by_client_.find(client); own != by_client_.end())
    for (const auto& entry : own->second) topics.push_back(entry.first);
  return topics;
}

bool TopicsElsewhere::take(Topics change) {
  if (change.whole) begin_again(change.instance);
  else if (!is_at(change.instance, change.sequence - 1)) return false;
  sequence_ = change.sequence;
  for (const std::string& topic : change.removed) topics_.erase(topic);
  for (std::string& topic : change.added)
    if (topics_.size() < kTopicsOfProcessMax) topics_.insert(std::move(topic));
  for (const std::string& topic : change.private_removed) private_topics_.erase(topic);
  for (ProvenTopic& one : change.private_added)
    if (private_topics_.size() < kPrivateTopicsOfProcessMax || private_topics_.contains(one.topic))
      private_topics_.insert_or_assign(std::move(one.topic), std::move(one.proof));
  return true;
}

const KeyProof* TopicsElsewhere::subscriber(const std::string& private_topic) const {
  const auto at = private_topics_.find(private_topic);
  return at == private_topics_.end() ? nullptr : &at->second;
}

}  // namespace hanse::amop
