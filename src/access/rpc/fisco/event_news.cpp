// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/event_news.hpp"

#include <algorithm>

#include "access/rpc/confined/visible_logs.hpp"
#include "access/rpc/fisco/wire_message.hpp"

namespace hanse::rpc::fisco {
namespace {

constexpr std::size_t kSubscriptionsBytesMax = 256u << 10;  // of one client: about a thousand
constexpr BlockNumber kBlocksAtOnce = 20'000;               // searched for one who is behind: some milliseconds
constexpr std::uint32_t kLogsAtOnce = 1'000;

std::size_t bytes_of(const port::GetLogs& logs) {
  std::size_t bytes = 256 + logs.addresses.size() * sizeof(Address);
  for (const auto& any_of : logs.topics) bytes += sizeof(any_of) + any_of.size() * sizeof(Hash);
  return bytes;
}

bool is_same(const EventNews::Client& one, const EventNews::Client& other) {
  return !one.owner_before(other) && !other.owner_before(one);
}

std::string news_message(const std::string& payload) {
  return encode({.type = WireType::event_news, .payload = payload});
}

// The SDKs throw away events that they see before the answer to their subscription or after its end.
const auto& apart(const Listener& client) { return client.tell_apart ? client.tell_apart : client.tell; }

port::GetLogs all_logs_of(BlockNumber number) { return {.first = number, .last = number}; }

}  // namespace

std::string EventNews::Subscription::events_in(const BlockLogs& block) const {
  const std::vector<std::size_t> matches = matching_logs(block, wanted, confinement.get());
  return matches.empty() ? "" : format.events(id, block, matches);
}

EventNews::EventNews(port::Caller<port::NodePort> node, port::Caller<port::NodePort> feed,
                     std::shared_ptr<ClientTraffic> traffic)
    : node_(std::move(node)),
      feed_(std::move(feed)),
      traffic_(std::move(traffic)),
      blocks_({.ask = ask_for_blocks(feed_),
               .tell = [this](const Hash&, FeedDone done) { tell_of_next(std::move(done)); },
               .goes_on = [this] { return has_subscriptions(); },
               .give_up = [this] { give_up(); }}) {}

void EventNews::subscribe(Client client, EventRequest request, Answer answer) {
  const auto one = std::make_shared<Subscription>();
  one->client = std::move(client), one->id = std::move(request.id), one->wanted = std::move(request.logs);
  one->blocks_at_once = kBlocksAtOnce;
  one->format = request.format;
  one->confinement = std::move(request.confinement);
  node_->send(port::GetHead{}, [self = shared_from_this(), one, answer = std::move(answer)](const auto& head) mutable {
    if (!head) return answer(EventStatus::timeout);
    self->begin(one, head->number, std::move(answer));
  });
}

void EventNews::begin(const SubscriptionPtr& one, BlockNumber head, Answer answer) {
  if (one->wanted.first == kLatest) one->wanted.first = head;
  bool begins;
  {
    const std::lock_guard lock(mutex_);
    if (is_stopped_) return answer(EventStatus::group_not_exist);
    forget_ended();
    const auto before = find(one->client, one->id);
    std::size_t bytes = bytes_of(one->wanted);
    for (const auto& other : subscriptions_)
      if (other != before && is_same(other->client, one->client)) bytes += bytes_of(other->wanted);
    if (bytes > kSubscriptionsBytesMax) return answer(EventStatus::not_permitted);
    if (before) before->ended = true;
    answer(EventStatus::ok);  // here, so that no news overtakes it
    subscriptions_.push_back(one);
    behind_.push_back(one);
    begins = !std::exchange(followed_, true);
    if (begins) told_ = head;
  }
  if (begins) blocks_.begin(weak_from_this(), static_cast<std::uint64_t>(head));
  lead_on();
}

EventStatus EventNews::unsubscribe(const Client& client, std::string_view id) {
  const std::lock_guard lock(mutex_);
  const auto one = find(client, id);
  return one && !one->ended.exchange(true) ? EventStatus::ok : EventStatus::not_subscribed;
}

void EventNews::stop() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = true;
  for (const SubscriptionPtr& one : std::exchange(subscriptions_, {})) end(one, EventStatus::group_not_exist);
}

EventNews::SubscriptionPtr EventNews::find(const Client& client, std::string_view id) const {
  const auto found = std::ranges::find_if(subscriptions_, [&](const SubscriptionPtr& one) {
    return !one->ended && one->id == id && is_same(one->client, client);
  });
  return found == subscriptions_.end() ? nullptr : *found;
}

void EventNews::forget_ended() {
  std::erase_if(subscriptions_, [](const SubscriptionPtr& one) { return one->ended || one->client.expired(); });
}

bool EventNews::has_subscriptions() {
  const std::lock_guard lock(mutex_);
  forget_ended();
  return followed_ = !subscriptions_.empty();
}

// Better no session than one that lacks something: a client that connects again goes on where it was.
void EventNews::give_up() {
  std::vector<SubscriptionPtr> given_up;
  {
    const std::lock_guard lock(mutex_);
    given_up.swap(subscriptions_);
    followed_ = false;
  }
  for (const SubscriptionPtr& one : given_up) {
    one->ended = true;
    if (const auto client = one->client.lock()) client->close();
  }
}

void EventNews::end(const SubscriptionPtr& one, EventStatus status) {
  if (one->ended.exchange(true)) return;
  if (const auto client = one->client.lock()) apart (*client)(news_message(one->format.end(one->id, status)), {});
}

void EventNews::tell(const Listener& client, Subscription& one, const std::string& news,
                     std::move_only_function<void()> gone) {
  traffic_->bytes_out.add(news.size());
  (one.told.exchange(true) ? client.tell : apart(client))(news_message(news), std::move(gone));
}

void EventNews::tell_of_next(FeedDone done) {
  const RequesterScope nobody(nullptr);  // The query serves all subscribers.
  BlockNumber number;
  bool any;
  {
    const std::lock_guard lock(mutex_);
    number = ++told_;  // who comes to this one later is behind
    any = std::ranges::any_of(subscriptions_, &Subscription::in_step);
  }
  if (!any) return done(true);
  feed_->send(all_logs_of(number), [self = shared_from_this(), number, done = std::move(done)](auto entries) mutable {
    if (entries) self->tell_all(number, BlockLogs(std::move(*entries)));
    done(entries.has_value());
  });
}

void EventNews::tell_all(BlockNumber number, const BlockLogs& block) {
  std::vector<SubscriptionPtr> in_step;
  {
    const std::lock_guard lock(mutex_);
    std::ranges::copy_if(subscriptions_, std::back_inserter(in_step), &Subscription::in_step);
  }
  for (const SubscriptionPtr& one : in_step) {
    if (one->ended || number < one->wanted.first) continue;
    const std::string news = one->events_in(block);
    const auto client = news.empty() ? nullptr : one->client.lock();
    if (client) tell(*client, *one, news);
    if (number >= one->wanted.last) end(one, EventStatus::finished);
  }
}

void EventNews::lead_on() {
  steps_.go_on([this] { take_step(); });
}

void EventNews::take_step() {
  const RequesterScope nobody(nullptr);  // One subscriber's step leads to that of the next.
  const SubscriptionPtr one = next_behind();
  if (!one) return;
  if (one->found.empty()) search(one);
  else tell_found(one);
}

// Those that have come up are in step from now on.
EventNews::SubscriptionPtr EventNews::next_behind() {
  const std::lock_guard lock(mutex_);
  while (!asks_ && !behind_.empty()) {
    const SubscriptionPtr one = std::move(behind_.front());
    behind_.pop_front();
    if (one->ended || one->client.expired()) continue;
    if (one->found.empty() && one->wanted.first > one->wanted.last) {
      end(one, EventStatus::finished);
    } else if (one->found.empty() && one->wanted.first > told_) {
      one->in_step = true;
    } else {
      asks_ = true;
      return one;
    }
  }
  return nullptr;
}

void EventNews::search(const SubscriptionPtr& one) {
  port::GetLogs range = one->wanted;
  {
    const std::lock_guard lock(mutex_);
    range.last = std::min({range.last, told_, range.first + one->blocks_at_once - 1});
  }
  range.limit = kLogsAtOnce;
  auto record = [self = shared_from_this(), one, first = range.first,
                 last = range.last](const Result<port::GetLogs::Reply>& entries) {
    if (entries) {
      for (const auto& entry : *entries)
        if (one->found.empty() || one->found.back() != entry.block_number) one->found.push_back(entry.block_number);
      one->wanted.first = last + 1, one->blocks_at_once = std::min(kBlocksAtOnce, 2 * one->blocks_at_once);
    } else if (entries.error().code == Code::too_large && first < last) {
      one->blocks_at_once = (last - first + 1) / 2;
    } else if (!one->ended.exchange(true)) {
      if (const auto client = one->client.lock()) client->close();
    }
    self->step_done(one);
  };
  if (one->confinement) confined::find_visible_logs(feed_, *one->confinement, range, std::move(record));
  else feed_->send(range, std::move(record));
}

void EventNews::tell_found(const SubscriptionPtr& one) {
  const BlockNumber number = one->found.front();
  one->found.pop_front();
  feed_->send(all_logs_of(number), [self = shared_from_this(), one](auto entries) {
    const auto client = one->client.lock();
    if (!client || one->ended) return self->step_done(one);
    if (!entries) {
      one->ended = true;
      client->close();
      return self->step_done(one);
    }
    const std::string news = one->events_in(BlockLogs(std::move(*entries)));
    if (news.empty()) return self->step_done(one);
    self->tell(*client, *one, news, [weak = self->weak_from_this(), one] {
      if (const auto self = weak.lock()) self->come_again(one);
    });
    self->step_done(nullptr);
  });
}

void EventNews::step_done(const SubscriptionPtr& one) {
  {
    const std::lock_guard lock(mutex_);
    asks_ = false;
    if (one) behind_.push_back(one);
  }
  lead_on();
}

void EventNews::come_again(const SubscriptionPtr& one) {
  {
    const std::lock_guard lock(mutex_);
    behind_.push_back(one);
  }
  lead_on();
}

}  // namespace hanse::rpc::fisco
