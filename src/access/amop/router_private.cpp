// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The router's handling of private topics: access checks, and the exchange of lists and proofs between processes.
#include <algorithm>
#include <functional>

#include "access/amop/router.hpp"

namespace hanse::amop {
namespace {

constexpr TimeMs kListsAgainMs = 1'000;       // The full set may be megabytes.
constexpr TimeMs kSameListsAgainMs = 30'000;  // Processes with different limits never converge.

}  // namespace

void Router::restore(SignedList list) { private_.restore(std::move(list)); }

bool Router::may_publish(ClientId client, const std::string& topic) const {
  return !is_private(topic) || private_.publisher(client, topic) != nullptr;
}

bool Router::may_receive(ClientId client, const std::string& topic) const {
  return !is_private(topic) || private_.subscriber(client, topic) != nullptr;
}

bool Router::may_publish(const ProcessId& from, const std::string& topic, const std::optional<KeyProof>& publisher) {
  const bool is_allowed =
      !is_private(topic) || (publisher && paths_.is_neighbour(from) &&
                             private_.is_publisher(from, processes_.at(from).topics.instance(), topic, *publisher));
  if (!is_allowed) count(Count::not_allowed);
  return is_allowed;
}

std::optional<KeyProof> Router::publisher_of(const Delivery& delivery) const {
  const auto* client = std::get_if<ClientId>(&delivery.asker.party);
  const KeyProof* proof = client ? private_.publisher(*client, delivery.message->topic) : nullptr;
  return proof ? std::optional(*proof) : std::nullopt;
}

bool Router::has_subscriber(const ProcessId& id, const Process& process, const std::string& topic) {
  if (!is_private(topic)) return process.topics.contains(topic);
  const KeyProof* proof = process.topics.subscriber(topic);
  return proof && knows_private(id) && private_.is_subscriber(id, process.topics.instance(), topic, *proof);
}

bool Router::knows_private(const ProcessId& id) const {
  const auto at = processes_.find(id);
  return at != processes_.end() && at->second.lists != 0 && paths_.is_neighbour(id);
}

// Messages about private topics must come directly from their sender, never through a relay.
bool Router::is_private_matter(const PeerMessage& message) const {
  if (const auto* request = std::get_if<Request>(&message)) return is_private(request->topic);
  if (const auto* broadcast = std::get_if<Broadcast>(&message)) return is_private(broadcast->topic);
  if (const auto* topics = std::get_if<Topics>(&message))
    return !topics->private_added.empty() || !topics->private_removed.empty();
  const auto* response = std::get_if<Response>(&message);
  const auto at = response ? deliveries_.find(response->number) : deliveries_.end();
  return at != deliveries_.end() && is_private(at->second.message->topic);
}

Result<Rights> Router::prove(ClientId client, const std::string& topic, KeyProof proof, TimeMs now, Effects& effects) {
  private_.pass_to(now);
  auto rights = private_.prove(client, topic, std::move(proof));
  if (rights) tell_topics({}, {topic}, effects);
  return rights;
}

Result<void> Router::set_list(ClientId client, SignedList list, TimeMs now, Effects& effects) {
  private_.pass_to(now);
  const auto is_new = TRY(private_.take(client, list));
  if (!is_new) return {};
  announce_list(list, effects);
  effects.push_back(KeepList{std::move(list)});
  return {};
}

void Router::adopt_list(const SignedList& list, Effects& effects) {
  if (private_.restore(list)) announce_list(list, effects);
}

void Router::announce_list(const SignedList& list, Effects& effects) {
  const auto message = std::make_shared<const Bytes>(encode(Lists{.lists = {list}}));
  for (const auto& [id, process] : processes_)
    if (process.lists != 0) send(id, message, effects);
  tell_topics({}, {list.list.topic}, effects);
}

// Nobody can subscribe to the empty topic, so every release returns a request for it, after its earlier messages.
std::uint64_t Router::await_peers(TimeMs now, Effects& effects) {
  const std::uint64_t number = ++last_number_;
  RoundTrip& trip = round_trips_[number];
  trip.until = now + limits_.peers_awaited_ms_max;
  for (const auto& entry : processes_) {
    if (!knows_private(entry.first)) continue;
    trip.pending.insert(entry.first);
    send(entry.first, Request{.number = number}, effects);
  }
  end_round_trips(now, effects);
  return number;
}

void Router::end_round_trips(TimeMs now, Effects& effects) {
  std::erase_if(round_trips_, [&](const auto& entry) {
    const auto& [number, trip] = entry;
    if (now < trip.until && std::ranges::any_of(trip.pending, std::bind_front(&Router::knows_private, this)))
      return false;
    effects.push_back(AnswerTo{number, {}});
    return true;
  });
}

// Peers need the proof of only one local subscriber. It is announced again only when it changes.
void Router::look_again(const std::string& topic, Topics& news) {
  const KeyProof* proof = nullptr;
  for (const ClientId client : subscriptions_.clients_of(topic)) {
    proof = private_.subscriber(client, topic);
    if (proof != nullptr) break;
  }
  const auto told = told_private_.find(topic);
  if (proof == nullptr) {
    if (told == told_private_.end()) return;
    told_private_.erase(told);
    news.private_removed.push_back(topic);
  } else if (told == told_private_.end() ? told_private_.size() < kPrivateTopicsOfProcessMax : told->second != *proof) {
    told_private_.insert_or_assign(topic, *proof);
    news.private_added.push_back({topic, *proof});
  }
}

void Router::ask_for_lists(const ProcessId& id, TimeMs now, Effects& effects) {
  Process& process = processes_.at(id);
  const TimeMs pause = process.lists_asked_for == process.lists ? kSameListsAgainMs : kListsAgainMs;
  if (process.asked_for_lists && now - *process.asked_for_lists < pause) return;
  process.asked_for_lists = now;
  process.lists_asked_for = process.lists;
  send(id, ListsQuestion{}, effects);
}

void Router::on(const ProcessId& from, ListsQuestion, TimeMs now, Effects& effects) {
  auto& got = processes_.at(from).got_lists;
  if (got && now - *got < kListsAgainMs) return;
  got = now;
  Lists some;
  for (SignedList& list : private_.lists()) {
    some.lists.push_back(std::move(list));
    if (some.lists.size() == kListsOfMessageMax) send(from, std::exchange(some, {}), effects);
  }
  if (!some.lists.empty()) send(from, some, effects);
}

void Router::on(const ProcessId& from, Lists message, TimeMs now, Effects& effects) {
  private_.pass_to(now);
  std::vector<std::string> changed;
  for (SignedList& list : message.lists) {
    const auto is_new = private_.take(from, list);
    if (!is_new || !*is_new) continue;
    changed.push_back(list.list.topic);
    effects.push_back(KeepList{std::move(list)});
  }
  tell_topics({}, changed, effects);
}

}  // namespace hanse::amop
