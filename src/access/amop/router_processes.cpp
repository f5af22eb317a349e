// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The router's side towards other processes: who can be reached, what topics they have, and what they ask.
#include "access/amop/router.hpp"

namespace hanse::amop {
namespace {

constexpr std::size_t kSeenMax = 4096;
constexpr TimeMs kTopicsAgainMs = 1'000;  // all topics may be megabytes, the question for them is a few bytes

}  // namespace

void Router::on_peer(const ProcessId& peer, bool connected, Effects& effects) {
  follow(connected ? paths_.connected(peer) : paths_.disconnected(peer), effects);
  for (const ProcessId& neighbour : paths_.neighbours()) tell_standing(neighbour, effects);
}

void Router::follow(const std::vector<Paths::Change>& changes, Effects& effects) {
  for (const auto& [process, what] : changes) {
    if (what == Paths::Change::What::gone) {
      processes_.erase(process);
      lose(process, effects);
    } else {
      processes_.try_emplace(process);
      if (!paths_.is_neighbour(process)) tell_standing(process, effects);
    }
  }
}

void Router::on_message(const ProcessId& peer, BytesView message, TimeMs now, Effects& effects) {
  if (!paths_.is_neighbour(peer)) return;  // what it sent before it was gone
  auto decoded = decode_peer_message(message);
  if (!decoded) return count(Count::malformed);
  std::visit([&](auto& one) { on(peer, std::move(one), now, effects); }, *decoded);
}

void Router::on(const ProcessId& from, PassOn message, TimeMs, Effects& effects) {
  if (!paths_.is_neighbour(from) || !paths_.is_neighbour(message.to)) return;
  count(Count::passed_on);
  effects.push_back(
      ToProcess{message.to, std::make_shared<const Bytes>(encode(PassedOn{from, std::move(message.message)}))});
}

void Router::on(const ProcessId& from, PassedOn message, TimeMs now, Effects& effects) {
  if (!paths_.is_between(from, message.from) || !processes_.contains(message.from)) return;
  auto decoded = decode_peer_message(message.message);
  if (!decoded || std::holds_alternative<PassOn>(*decoded) || std::holds_alternative<PassedOn>(*decoded) ||
      is_private_matter(*decoded))
    return count(Count::malformed);
  std::visit([&](auto& one) { on(message.from, std::move(one), now, effects); }, *decoded);
}

void Router::on(const ProcessId& from, Standing message, TimeMs now, Effects& effects) {
  follow(paths_.neighbours_of(from, message.neighbours), effects);
  Process& process = processes_.at(from);
  if (process.topics.is_of_another(message.instance)) process = {}, lose(from, effects);  // it has restarted
  process.lists = message.lists;
  if (!process.topics.is_at(message.instance, message.sequence) ||
      process.topics.private_count() != message.private_topics)
    ask_for_topics(from, effects);
  if (message.lists != 0 && message.lists != private_.digest()) ask_for_lists(from, now, effects);
}

void Router::on(const ProcessId& from, Topics message, TimeMs, Effects& effects) {
  Process& process = processes_.at(from);
  if (message.whole) process.asked_for_topics = false;
  if (!process.topics.take(std::move(message)) && !process.asked_for_topics) ask_for_topics(from, effects);
}

void Router::ask_for_topics(const ProcessId& process, Effects& effects) {
  processes_.at(process).asked_for_topics = true;
  send(process, TopicsQuestion{}, effects);
}

void Router::on(const ProcessId& from, TopicsQuestion, TimeMs now, Effects& effects) {
  auto& got = processes_.at(from).got_topics;
  if (got && now - *got < kTopicsAgainMs) return;  // it asks again when it hears how things stand
  got = now;
  Topics all{.instance = instance_, .sequence = sequence_, .whole = true, .added = subscriptions_.topics()};
  std::erase_if(all.added, is_private);
  if (knows_private(from))
    for (const auto& [topic, proof] : told_private_) all.private_added.push_back({topic, proof});
  send(from, all, effects);
}

bool Router::is_new(const Asker& asker) {
  if (!seen_.insert(asker).second) return false;
  seen_in_order_.push_back(asker);
  if (seen_in_order_.size() > kSeenMax) seen_.erase(seen_in_order_.front()), seen_in_order_.pop_front();
  count(Count::from_processes);
  return true;
}

void Router::on(const ProcessId& from, Request message, TimeMs now, Effects& effects) {
  if (message.topic.empty()) {  // See await_peers().
    send(from, Returned{message.number}, effects);
    return;
  }
  if (!is_new({from, message.number})) return;
  const bool is_allowed = may_publish(from, message.topic, message.publisher);
  Message request{std::move(message.topic), std::move(message.data)};
  if (!is_allowed || !may_ask(from, request)) return send(from, Returned{message.number}, effects);
  begin({from, message.number}, std::move(request), now, effects);
}

// The first answer counts, also that of a process which the request was taken back from.
void Router::on(const ProcessId& from, Response message, TimeMs, Effects& effects) {
  const auto at = deliveries_.find(message.number);
  if (at != deliveries_.end() && at->second.processes.contains(from))
    end(at, {message.status, std::move(message.data)}, effects);
}

void Router::on(const ProcessId& from, Returned message, TimeMs now, Effects& effects) {
  if (const auto trip = round_trips_.find(message.number); trip != round_trips_.end()) {
    trip->second.pending.erase(from);
    end_round_trips(now, effects);
  }
  const auto at = deliveries_.find(message.number);
  if (at == deliveries_.end() || at->second.holder != Party(from)) return;
  take_back(at->second);
  hand_on(at, effects);
}

void Router::on(const ProcessId& from, Broadcast message, TimeMs, Effects& effects) {
  if (is_new({from, message.number}) && may_publish(from, message.topic, message.publisher))
    broadcast_here({std::move(message.topic), std::move(message.data)}, effects);
}

void Router::tell_standing(const ProcessId& process, Effects& effects) {
  std::vector<ProcessId> others = paths_.neighbours();
  std::erase(others, process);
  if (others.size() > kNeighboursMax) others.resize(kNeighboursMax);
  const std::size_t private_topics = paths_.is_neighbour(process) ? told_private_.size() : 0;
  send(process,
       Standing{instance_, sequence_, std::move(others), private_.digest(), static_cast<std::uint32_t>(private_topics)},
       effects);
}

void Router::tell_topics(Subscriptions::Change change, const std::vector<std::string>& proven, Effects& effects) {
  for (std::size_t i = 0; i < change.refused; ++i) count(Count::topic_refused);
  Topics news{.instance = instance_, .added = std::move(change.added), .removed = std::move(change.removed)};
  std::erase_if(news.added, is_private), std::erase_if(news.removed, is_private);
  for (const std::string& topic : proven) look_again(topic, news);
  const bool is_public = news.private_added.empty() && news.private_removed.empty();
  if (is_public && news.added.empty() && news.removed.empty()) return;
  news.sequence = ++sequence_;
  const auto all = std::make_shared<const Bytes>(encode(news));
  news.private_added.clear(), news.private_removed.clear();
  const auto without_private = is_public ? all : std::make_shared<const Bytes>(encode(news));
  for (const auto& entry : processes_) send(entry.first, knows_private(entry.first) ? all : without_private, effects);
}

void Router::send(const ProcessId& to, const PeerMessage& message, Effects& effects) {
  send(to, std::make_shared<const Bytes>(encode(message)), effects);
}

void Router::send(const ProcessId& to, std::shared_ptr<const Bytes> message, Effects& effects) {
  const auto next = paths_.next_to(to);
  if (!next) return;
  if (*next != to) message = std::make_shared<const Bytes>(encode(PassOn{to, *message}));
  effects.push_back(ToProcess{*next, std::move(message)});
}

}  // namespace hanse::amop
