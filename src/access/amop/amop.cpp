// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/amop/amop.hpp"

#include <atomic>
#include <chrono>
#include <mutex>
#include <random>
#include <string>
#include <vector>

#include "access/amop/list_store.hpp"
#include "access/amop/peer_message.hpp"
#include "access/amop/router.hpp"
#include "net/io.hpp"

namespace hanse::amop {
namespace {

constexpr std::chrono::milliseconds kTick{500};
constexpr std::size_t kWaitingBytesMax = 64u << 20;  // of one process or of all clients: not seen by the router
constexpr std::size_t kSubscribingBytesMax = 16u << 20;  // and of topics, without which a client hears nothing
constexpr std::size_t kMessageCost = 1024;           // beside its bytes
constexpr std::size_t kListRepliesMax = 1'000;
constexpr std::string_view kTooManyWait = "this node's message queue is full";

std::uint64_t random_instance() {
  std::random_device device;
  return (std::uint64_t{device()} << 32 | device()) | 1;
}

TimeMs now() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

std::array<Counter*, kCountCount> counters_of(Registry& registry) {
  const auto messages = [&](const char* direction) {
    return &registry.counter("hanse_amop_messages_total", "AMOP requests and broadcasts between clients.",
                             {{"direction", direction}});
  };
  const auto failures = [&](const char* reason) {
    return &registry.counter("hanse_amop_failures_total", "AMOP messages that failed or were not read, by reason.",
                             {{"reason", reason}});
  };
  return {messages("from_clients"), messages("to_clients"),   messages("from_nodes"),    messages("to_nodes"),
          messages("passed_on"),    failures("timeout"),      failures("no_subscriber"), failures("client_gone"),
          failures("not_sent"),     failures("not_read"),     failures("topic_refused"), failures("malformed"),
          failures("not_allowed"),  failures("list_not_kept")};
}

}  // namespace

SessionNonce random_nonce() {
  std::random_device device;
  SessionNonce nonce;
  for (std::uint8_t& byte : nonce.bytes) byte = static_cast<std::uint8_t>(device());
  return nonce;
}

using Origin = std::optional<ProcessId>;  // none: the clients of this process

// Everything but what stands under a mutex belongs to the loop.
struct Amop::Parts : std::enable_shared_from_this<Parts> {
  Parts(Registry& metrics, RouterLimits limits, Send to_process, Identity own, KeptLists kept)
      : send(std::move(to_process)),
        self(std::move(own)),
        lists(std::move(kept)),
        router(instance, limits, self),
        counters(counters_of(metrics)) {
    if (!lists.store) return;
    for (SignedList& list : lists.store->lists()) router.restore(std::move(list));
  }

  // Any thread. Once the Amop is gone there is no loop, and nothing is done.
  void post(net::Task task) {
    const std::lock_guard lock(loop_mutex);
    if (loop) loop->post(std::move(task));
  }
  void step(auto&& event) {
    Effects effects;
    event(effects);
    for (Effect& effect : effects) std::visit([&](auto& one) { carry_out(one); }, effect);
  }
  void carry_out(ToProcess& effect) { send(effect.to, std::move(effect.message)); }
  void carry_out(RequestTo& effect);
  void carry_out(BroadcastTo& effect);
  void carry_out(AnswerTo& effect);
  void carry_out(KeepList& effect);
  void set_list(ClientId client, SignedList list, std::move_only_function<void(Result<void>)> done, Effects& effects);
  void reply_once_replicated(std::uint64_t number);
  Read read_by(ClientId client, std::size_t data_bytes);
  bool reserve(const Origin& from, std::size_t bytes, std::size_t bytes_max = kWaitingBytesMax);
  void take_in(const Origin& from, std::size_t bytes, auto event);
  void tick();
  void count(Count what) { counters[static_cast<std::size_t>(what)]->add(); }  // any thread

  std::mutex loop_mutex;
  std::unique_ptr<net::IoLoop> loop = std::make_unique<net::IoLoop>();
  std::mutex waiting_mutex;
  std::map<Origin, std::size_t> waiting;  // cost of what each sent and the router has not seen

  const Send send;
  const Identity self;
  const std::uint64_t instance = random_instance();
  const KeptLists lists;
  Router router;
  std::map<ClientId, Listener> listeners;
  std::map<std::uint64_t, Answered> askers;
  std::map<std::uint64_t, std::move_only_function<void(Result<void>)>> list_replies;
  std::atomic<ClientId> last_client = 0;
  const std::array<Counter*, kCountCount> counters;
  Counts published{};
};

Read Amop::Parts::read_by(ClientId client, std::size_t data_bytes) {
  return [weak = weak_from_this(), client, data_bytes] {
    if (const auto parts = weak.lock())
      parts->post([parts = parts.get(), client, data_bytes] { parts->router.has_read(client, data_bytes); });
  };
}

void Amop::Parts::carry_out(RequestTo& effect) {
  const Message& message = *effect.message;
  listeners.at(effect.to).request(effect.number, message, read_by(effect.to, message.data.size()));
}

void Amop::Parts::carry_out(BroadcastTo& effect) {
  const Message& message = *effect.message;
  listeners.at(effect.to).broadcast(message, read_by(effect.to, message.data.size()));
}

void Amop::Parts::carry_out(AnswerTo& effect) {
  auto asker = askers.extract(effect.number);
  asker.mapped()(std::move(effect.answer));
}

// A list that is not kept still counts until the node stops, and the others tell it again.
void Amop::Parts::carry_out(KeepList& effect) {
  if (lists.store && !lists.store->keep(effect.list)) count(Count::list_not_kept);
}

// The reply waits until the list applies at the connected nodes, and would still apply after a takeover.
void Amop::Parts::set_list(ClientId client, SignedList list, std::move_only_function<void(Result<void>)> done,
                           Effects& effects) {
  auto taken = list_replies.size() < kListRepliesMax ? router.set_list(client, std::move(list), now(), effects)
                                                     : fail(Code::rate_limited, "{}", kTooManyWait);
  if (!taken) {
    done(std::move(taken));
    return;
  }
  const std::uint64_t number = router.await_peers(now(), effects);
  list_replies.emplace(number, std::move(done));
  askers.emplace(number, [this, number](const Answer&) { reply_once_replicated(number); });
}

void Amop::Parts::reply_once_replicated(std::uint64_t number) {
  auto reply = [weak = weak_from_this(), number] {
    if (const auto parts = weak.lock())
      parts->post([parts = parts.get(), number] { parts->list_replies.extract(number).mapped()({}); });
  };
  if (lists.replicate) lists.replicate(std::move(reply));
  else reply();
}

void Amop::Parts::tick() {
  step([this](Effects& effects) { router.tick(now(), effects); });
  for (std::size_t i = 0; i < kCountCount; ++i) counters[i]->add(router.counts()[i] - published[i]);
  published = router.counts();
  loop->after(kTick, [this] { tick(); });
}

// False: too much of theirs waits. Else it is to be taken in.
bool Amop::Parts::reserve(const Origin& from, std::size_t bytes, std::size_t bytes_max) {
  const std::lock_guard lock(waiting_mutex);
  const auto at = waiting.find(from);
  const std::size_t present = at == waiting.end() ? 0 : at->second;
  if (present + bytes + kMessageCost > bytes_max) return false;
  waiting[from] += bytes + kMessageCost;
  return true;
}

void Amop::Parts::take_in(const Origin& from, std::size_t bytes, auto event) {
  post([this, from, bytes, event = std::move(event)]() mutable {
    step(event);
    const std::lock_guard lock(waiting_mutex);
    if (const auto at = waiting.find(from); (at->second -= bytes + kMessageCost) == 0) waiting.erase(at);
  });
}

Amop::Amop(Registry& metrics, std::size_t data_bytes_max, Send send, Identity self, KeptLists lists)
    : parts_(std::make_shared<Parts>(metrics, RouterLimits{.data_bytes_max = data_bytes_max}, std::move(send),
                                     std::move(self), std::move(lists))) {
  parts_->post([parts = parts_.get()] { parts->tick(); });
}

// The loop goes last and unlocked: what it never ran may own clients.
Amop::~Amop() {
  parts_->loop->stop();
  std::unique_ptr<net::IoLoop> loop;
  {
    const std::lock_guard lock(parts_->loop_mutex);
    loop = std::move(parts_->loop);
  }
  parts_->listeners.clear();
  parts_->askers.clear();
  parts_->list_replies.clear();
}

std::shared_ptr<Amop::Client> Amop::join(Listener listener) {
  const ClientId id = ++parts_->last_client;
  parts_->post([parts = parts_.get(), id, listener = std::move(listener)]() mutable {
    parts->listeners.emplace(id, std::move(listener));
  });
  const auto leave = [owner = parts_, id](const Client* client) {
    delete client;
    owner->post([parts = owner.get(), id] {
      parts->step([&](Effects& effects) { parts->router.leave(id, effects); });
      parts->listeners.erase(id);
    });
  };
  return {new Client{id, random_nonce()}, leave};
}

bool Amop::subscribe(Client& client, std::vector<std::string> topics) {
  std::size_t bytes = 0;
  for (const std::string& topic : topics) bytes += sizeof(topic) + topic.size();
  if (!parts_->reserve({}, bytes, kWaitingBytesMax + kSubscribingBytesMax)) return false;
  parts_->take_in({}, bytes,
                  [parts = parts_.get(), id = client.id, topics = std::move(topics)](Effects& effects) mutable {
                    parts->router.subscribe(id, std::move(topics), now(), effects);
                  });
  return true;
}

void Amop::request(Client& client, Message message, Answered answered) {
  const std::size_t bytes = message.data.size();
  if (!parts_->reserve({}, bytes)) {
    parts_->count(Count::not_sent);
    return answered({kNotSent, to_bytes(kTooManyWait)});
  }
  parts_->take_in({}, bytes,
                  [parts = parts_.get(), id = client.id, message = std::move(message),
                   answered = std::move(answered)](Effects& effects) mutable {
                    parts->askers.emplace(parts->router.request(id, std::move(message), now(), effects),
                                          std::move(answered));
                  });
}

void Amop::answer(Client& client, std::uint64_t number, Answer answer) {
  const std::size_t bytes = answer.data.size();
  if (!parts_->reserve({}, bytes)) return parts_->count(Count::not_sent);
  parts_->take_in({}, bytes,
                  [parts = parts_.get(), id = client.id, number, answer = std::move(answer)](Effects& effects) mutable {
                    parts->router.answered(id, number, std::move(answer), effects);
                  });
}

void Amop::broadcast(Client& client, Message message) {
  const std::size_t bytes = message.data.size();
  if (!parts_->reserve({}, bytes)) return parts_->count(Count::not_sent);
  parts_->take_in({}, bytes,
                  [parts = parts_.get(), id = client.id, message = std::move(message)](Effects& effects) mutable {
                    parts->router.broadcast(id, std::move(message), effects);
                  });
}

Challenge Amop::challenge(const Client& client) const {
  const Parts& parts = *parts_;
  return {parts.self.chain_id,
          challenge_of({parts.self.process, parts.self.instance.value_or(parts.instance), client.nonce})};
}

void Amop::prove(Client& client, SignedTopic topic, std::move_only_function<void(Result<Rights>)> done) {
  const std::size_t bytes = topic.topic.size() + topic.signature.size();
  if (!parts_->reserve({}, bytes)) return done(fail(Code::rate_limited, "{}", kTooManyWait));
  parts_->take_in({}, bytes,
                  [parts = parts_.get(), id = client.id, nonce = client.nonce, topic = std::move(topic),
                   done = std::move(done)](Effects& effects) mutable {
                    done(parts->router.prove(id, topic.topic, {nonce, std::move(topic.signature)}, now(), effects));
                  });
}

void Amop::set_list(Client& client, SignedList list, std::move_only_function<void(Result<void>)> done) {
  const std::size_t bytes = list.list.topic.size() + 2 * kKeysMax * Address::kSize;
  if (!parts_->reserve({}, bytes)) return done(fail(Code::rate_limited, "{}", kTooManyWait));
  parts_->take_in({}, bytes,
                  [parts = parts_.get(), id = client.id, list = std::move(list), done = std::move(done)](
                      Effects& effects) mutable { parts->set_list(id, std::move(list), std::move(done), effects); });
}

void Amop::adopt_list(SignedList list) {
  parts_->post([parts = parts_.get(), list = std::move(list)] {
    parts->step([&](Effects& effects) { parts->router.adopt_list(list, effects); });
  });
}

void Amop::on_peer(const Hash& process, bool connected) {
  parts_->post([parts = parts_.get(), process, connected] {
    parts->step([&](Effects& effects) { parts->router.on_peer(process, connected, effects); });
  });
}

void Amop::on_message(const Hash& from, Bytes message) {
  const std::size_t bytes = message.size();
  if (!parts_->reserve(from, bytes)) return;
  parts_->take_in(from, bytes, [parts = parts_.get(), from, message = std::move(message)](Effects& effects) {
    parts->router.on_message(from, message, now(), effects);
  });
}

}  // namespace hanse::amop
