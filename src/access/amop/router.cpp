// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/amop/router.hpp"

#include <algorithm>

namespace hanse::amop {
namespace {

std::string_view text_of(std::int16_t status) {
  switch (status) {
    case kTimeout:
      return "the subscriber did not respond in time";
    case kNoSubscriber:
      return "this topic has no subscribers";
    case kClientGone:
      return "the subscriber is disconnected or overloaded, and no other is available";
    case kNotAllowed:
      return "this topic is private, and the client has not authenticated with a key on its access list";
    default:
      return "the message is too large, or too many messages are in flight";
  }
}
Count count_of(std::int16_t status) {
  switch (status) {
    case kTimeout:
      return Count::timeout;
    case kNoSubscriber:
      return Count::no_subscriber;
    case kClientGone:
      return Count::client_gone;
    case kNotAllowed:
      return Count::not_allowed;
    default:
      return Count::not_sent;
  }
}
Answer error(std::int16_t status) { return {status, to_bytes(text_of(status))}; }

constexpr std::size_t kQueuedMessageCost = 1024;  // beside its bytes, while it is on its way to a client

}  // namespace

Router::Router(std::uint64_t instance, RouterLimits limits, Identity self)
    : instance_(self.instance.value_or(instance)),
      limits_(limits),
      prng_(instance),
      private_(std::move(self), instance_),
      sequence_(instance_ == instance ? 0 : instance / 2),  // else the topics of two starts could pass for the same
      last_number_(instance) {
  CHECK(instance != 0);
}

void Router::subscribe(ClientId client, std::vector<std::string> topics, TimeMs now, Effects& effects) {
  tell_topics(subscriptions_.set(client, std::move(topics), now), private_.topics_of(client), effects);
}

void Router::leave(ClientId client, Effects& effects) {
  tell_topics(subscriptions_.remove(client), private_.topics_of(client), effects);
  lose(client, effects);
}

std::uint64_t Router::request(ClientId client, Message message, TimeMs now, Effects& effects) {
  count(Count::from_clients);
  const bool is_allowed = may_publish(client, message.topic);
  if (is_allowed && may_ask(client, message)) return begin({.party = client}, std::move(message), now, effects);
  const std::int16_t status = is_allowed ? kNotSent : kNotAllowed;
  count(count_of(status));
  effects.push_back(AnswerTo{++last_number_, error(status)});
  return last_number_;
}

void Router::broadcast(ClientId client, Message message, Effects& effects) {
  count(Count::from_clients);
  if (!may_publish(client, message.topic)) return count(Count::not_allowed);
  if (message.topic.size() > kTopicBytesMax || message.data.size() > limits_.data_bytes_max)
    return count(Count::not_sent);
  const bool is_public = !is_private(message.topic);
  const KeyProof* publisher = is_public ? nullptr : private_.publisher(client, message.topic);
  const auto encoded = std::make_shared<const Bytes>(encode(
      Broadcast{++last_number_, message.topic, message.data, publisher ? std::optional(*publisher) : std::nullopt}));
  for (const auto& [id, process] : processes_) {
    if (is_public ? !process.topics.may_contain(message.topic) : !has_subscriber(id, process, message.topic)) continue;
    count(Count::to_processes);
    send(id, encoded, effects);
  }
  broadcast_here(std::move(message), effects);
}

void Router::answered(ClientId client, std::uint64_t number, Answer answer, Effects& effects) {
  const auto at = deliveries_.find(number);
  if (at == deliveries_.end() || at->second.holder != Party(client)) return;
  if (answer.data.size() > limits_.data_bytes_max) answer = error(kNotSent);
  end(at, std::move(answer), effects);
}

void Router::tick(TimeMs now, Effects& effects) {
  private_.pass_to(now);
  end_round_trips(now, effects);
  for (auto at = deliveries_.begin(); at != deliveries_.end();)
    if (const auto late = at++; late->second.until <= now) end_without(late, kTimeout, effects);
  if (told_standing_ && now - *told_standing_ < limits_.standing_ms) return;
  told_standing_ = now;
  for (const auto& entry : processes_) tell_standing(entry.first, effects);
}

// Requests under way.

bool Router::may_ask(const Party& asker, const Message& message) const {
  const std::size_t bytes = message.data.size();
  const Load& load = load_of(asker);
  return message.topic.size() <= kTopicBytesMax && bytes <= limits_.data_bytes_max &&
         deliveries_.size() < limits_.under_way_max && bytes_ + bytes <= limits_.under_way_bytes_max &&
         load.asked < limits_.per_asker_max && load.asked_bytes + bytes <= limits_.per_asker_bytes_max;
}

std::uint64_t Router::begin(Asker asker, Message message, TimeMs now, Effects& effects) {
  const std::size_t bytes = message.data.size();
  bytes_ += bytes;
  Load& load = loads_[asker.party];
  ++load.asked, load.asked_bytes += bytes;
  const std::uint64_t number = ++last_number_;
  Delivery delivery{.message = std::make_shared<const Message>(std::move(message)),
                    .until = now + limits_.answer_ms_max,
                    .asker = std::move(asker)};
  hand_on(deliveries_.emplace(number, std::move(delivery)).first, effects);
  return number;
}

std::vector<ClientId> Router::clients_for(const Delivery& delivery) const {
  std::vector<ClientId> clients;
  for (const ClientId client : subscriptions_.clients_of(delivery.message->topic))
    if (!delivery.clients.contains(client) && load_of(client).held < limits_.per_receiver_max &&
        can_read(client, delivery.message->data.size()) && may_receive(client, delivery.message->topic))
      clients.push_back(client);
  return clients;
}

std::vector<ProcessId> Router::processes_for(const Delivery& delivery) {
  std::vector<ProcessId> processes;
  if (std::holds_alternative<ProcessId>(delivery.asker.party)) return processes;  // it chose this one
  for (const auto& [id, process] : processes_)
    if (!delivery.processes.contains(id) && has_subscriber(id, process, delivery.message->topic))
      processes.push_back(id);
  return processes;
}

void Router::hand_on(Deliveries::iterator at, Effects& effects) {
  auto& [number, delivery] = *at;
  const std::vector<ClientId> clients = clients_for(delivery);
  const std::vector<ProcessId> processes = processes_for(delivery);
  const std::size_t places = processes.size() + !clients.empty();
  if (places == 0) {
    const bool was_handed_on = !delivery.clients.empty() || !delivery.processes.empty();
    const std::string& topic = delivery.message->topic;
    const bool all_busy = std::ranges::any_of(subscriptions_.clients_of(topic),
                                              [&](ClientId client) { return may_receive(client, topic); });
    return end_without(at, was_handed_on ? kClientGone : all_busy ? kNotSent : kNoSubscriber, effects);
  }
  if (const std::size_t place = prng_.below(places); place < processes.size()) {
    delivery.holder = processes[place];
    delivery.processes.insert(processes[place]);
    count(Count::to_processes);
    return send(processes[place],
                Request{number, delivery.message->topic, delivery.message->data, publisher_of(delivery)}, effects);
  }
  const ClientId client = clients[prng_.below(clients.size())];
  delivery.holder = client;
  delivery.clients.insert(client);
  ++loads_[client].held;
  is_sent(client, delivery.message->data.size());
  effects.push_back(RequestTo{client, number, delivery.message});
}

void Router::take_back(Delivery& delivery) {
  if (std::holds_alternative<ClientId>(delivery.holder)) --loads_.at(delivery.holder).held;
  delivery.holder = {};
}

void Router::take_back_from(const Party& gone, Effects& effects) {
  for (auto at = deliveries_.begin(); at != deliveries_.end();) {
    const auto delivery = at++;
    if (delivery->second.holder != gone) continue;
    take_back(delivery->second);
    hand_on(delivery, effects);
  }
}

void Router::end(Deliveries::iterator at, Answer answer, Effects& effects) {
  const Asker& asker = at->second.asker;
  const auto* process = std::get_if<ProcessId>(&asker.party);
  if (!process) effects.push_back(AnswerTo{at->first, std::move(answer)});
  else if (!is_private(at->second.message->topic) || paths_.is_neighbour(*process))
    send(*process, Response{asker.number, answer.status, std::move(answer.data)}, effects);
  forget(at);
}

// The process that asked may know another subscriber, and minds the time itself.
void Router::end_without(Deliveries::iterator at, std::int16_t status, Effects& effects) {
  const Asker& asker = at->second.asker;
  if (const auto* process = std::get_if<ProcessId>(&asker.party)) {
    if (status != kTimeout) send(*process, Returned{asker.number}, effects);
  } else {
    count(count_of(status));
    effects.push_back(AnswerTo{at->first, error(status)});
  }
  forget(at);
}

void Router::forget(Deliveries::iterator at) {
  Delivery& delivery = at->second;
  take_back(delivery);
  const std::size_t bytes = delivery.message->data.size();
  bytes_ -= bytes;
  Load& load = loads_.at(delivery.asker.party);
  --load.asked, load.asked_bytes -= bytes;
  deliveries_.erase(at);
}

// What it asked has nobody to go to any more, and what it was asked goes to somebody else.
void Router::lose(const Party& party, Effects& effects) {
  for (auto at = deliveries_.begin(); at != deliveries_.end();) {
    const auto one = at++;
    if (one->second.asker.party != party) continue;
    if (std::holds_alternative<ClientId>(party)) effects.push_back(AnswerTo{one->first, error(kClientGone)});
    forget(one);
  }
  take_back_from(party, effects);
  unread_bytes_ -= load_of(party).unread_bytes;
  loads_.erase(party);
  if (const auto* client = std::get_if<ClientId>(&party)) private_.forget(*client);
}

// Clients.

void Router::broadcast_here(Message message, Effects& effects) {
  const auto shared = std::make_shared<const Message>(std::move(message));
  for (const ClientId client : subscriptions_.clients_of(shared->topic)) {
    if (!may_receive(client, shared->topic)) continue;
    if (!can_read(client, shared->data.size())) {
      count(Count::not_read);
      continue;
    }
    is_sent(client, shared->data.size());
    effects.push_back(BroadcastTo{client, shared});
  }
}

const Router::Load& Router::load_of(const Party& party) const {
  static const Load kNone;
  const auto at = loads_.find(party);
  return at == loads_.end() ? kNone : at->second;
}

// Where all together have too much to read, only those who have more than their share of it are sent nothing.
bool Router::can_read(ClientId client, std::size_t data_bytes) const {
  const std::size_t added = data_bytes + kQueuedMessageCost, bytes = load_of(client).unread_bytes + added;
  if (bytes > limits_.unread_bytes_max) return false;
  if (unread_bytes_ + added <= limits_.unread_bytes_all_max) return true;
  const auto others = std::ranges::count_if(
      loads_, [&](const auto& entry) { return entry.second.unread_bytes > 0 && entry.first != Party(client); });
  return bytes <= limits_.unread_bytes_all_max / (1 + static_cast<std::size_t>(others));
}

void Router::is_sent(ClientId client, std::size_t data_bytes) {
  count(Count::to_clients);
  loads_[client].unread_bytes += data_bytes + kQueuedMessageCost;
  unread_bytes_ += data_bytes + kQueuedMessageCost;
}

void Router::has_read(ClientId client, std::size_t data_bytes) {
  const auto at = loads_.find(client);
  if (at == loads_.end()) return;  // it has left
  at->second.unread_bytes -= data_bytes + kQueuedMessageCost;
  unread_bytes_ -= data_bytes + kQueuedMessageCost;
}

}  // namespace hanse::amop
