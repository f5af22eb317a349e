// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/amop_tester.hpp"

#include <future>

#include "server/console/node_context.hpp"

namespace hanse::console {
namespace {

constexpr std::chrono::seconds kListensFor{10};
constexpr std::size_t kTestedTopicsMax = 16, kListenersMax = 64, kMessagesKept = 50, kMessageShownMax = 4'096;

std::string_view shown_part(BytesView data) { return as_text(data).substr(0, kMessageShownMax); }

}  // namespace

std::shared_ptr<amop::Broker::Client> AmopTester::Inbox::add(const amop::Message& message) {
  const std::lock_guard lock(mutex);
  const auto topic = topics.find(message.topic);
  if (topic == topics.end()) return nullptr;
  std::deque<Json>& messages = topic->second.messages;
  messages.push_front({{"at_ms", wall_ms()}, {"text", shown_part(message.data)}, {"size", message.data.size()}});
  messages.resize(std::min(messages.size(), kMessagesKept));
  return topic->second.client.lock();
}

std::shared_ptr<amop::Broker::Client> AmopTester::join() {
  const auto answer = [inbox = inbox_, &broker = broker_](std::uint64_t number, const amop::Message& message,
                                                          amop::Read read) {
    const auto client = inbox->add(message);
    read();
    if (client) broker.answer(*client, number, {.data = to_bytes("received by the console")});
  };
  return broker_.join({answer, [inbox = inbox_](const amop::Message& message, amop::Read read) {
                         inbox->add(message);
                         read();
                       }});
}

Result<Json> AmopTester::listen(const std::string& topic, std::int64_t listener) {
  const std::lock_guard changing(mutex_);
  std::unique_lock lock(inbox_->mutex);
  const bool is_new = !inbox_->topics.contains(topic);
  if (is_new && inbox_->topics.size() == kTestedTopicsMax)
    return fail(Code::rate_limited, "the console can subscribe to at most {} topics", kTestedTopicsMax);
  Topic& listened = inbox_->topics[topic];
  if (listened.listeners.size() == kListenersMax && !listened.listeners.contains(listener))
    return fail(Code::rate_limited, "a topic can have at most {} listeners in the console", kListenersMax);
  listened.listeners[listener] = std::chrono::steady_clock::now();
  Json messages = listened.messages;
  lock.unlock();
  if (!is_new) return messages;
  const auto client = join();
  lock.lock();
  listened.client = client;
  lock.unlock();
  if (broker_.subscribe(*client, {topic})) {
    clients_[topic] = client;
    return messages;
  }
  lock.lock();
  inbox_->topics.erase(topic);
  lock.unlock();
  return fail(Code::rate_limited, "the node's message queue is full; try again");
}

Json AmopTester::stop(const std::string& topic, std::int64_t listener) {
  const std::lock_guard changing(mutex_);
  std::unique_lock lock(inbox_->mutex);
  const auto found = inbox_->topics.find(topic);
  if (found == inbox_->topics.end()) return Json::array();
  Json messages = found->second.messages;
  found->second.listeners.erase(listener);
  lock.unlock();
  drop_unused_topics();
  return messages;
}

void AmopTester::forget_old_topics() {
  const std::lock_guard changing(mutex_);
  drop_unused_topics();
}

// Requires mutex_.
void AmopTester::drop_unused_topics() {
  std::unique_lock lock(inbox_->mutex);
  const auto too_old = std::chrono::steady_clock::now() - kListensFor;
  for (auto& [name, topic] : inbox_->topics)
    std::erase_if(topic.listeners, [&](const auto& one) { return one.second < too_old; });
  std::erase_if(inbox_->topics, [](const auto& one) { return one.second.listeners.empty(); });
  lock.unlock();
  // Only a holder of mutex_ changes the set of topics.
  std::erase_if(clients_, [&](const auto& one) { return !inbox_->topics.contains(one.first); });
}

Result<Json> AmopTester::publish(amop::Message message, bool to_all) {
  const auto client = broker_.join({[](std::uint64_t, const amop::Message&, amop::Read read) { read(); },
                                    [](const amop::Message&, amop::Read read) { read(); }});
  if (to_all) {
    broker_.broadcast(*client, std::move(message));
    return Json::object();
  }
  // Second owner: the callback. Dropping the callback therefore cannot cause a broken_promise exception.
  const auto promise = std::make_shared<std::promise<amop::Answer>>();
  auto future = promise->get_future();
  broker_.request(*client, std::move(message),
                  [promise](amop::Answer answer) { promise->set_value(std::move(answer)); });
  if (future.wait_for(kListensFor) != std::future_status::ready)
    return fail(Code::timeout, "no reply within {} s", kListensFor.count());
  const amop::Answer answer = future.get();
  if (answer.status != 0) return fail(Code::unreachable, "{} (status {})", shown_part(answer.data), answer.status);
  return Json{{"answer", shown_part(answer.data)}};
}

}  // namespace hanse::console
