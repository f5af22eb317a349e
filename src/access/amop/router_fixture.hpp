// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Routers of several processes in one thread, joined by wires that a test may cut, and that lose and repeat messages
// with a chance. What must hold in every run is checked here: one answer for each request, by somebody who had it, and
// no client has a message twice.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>

#include "access/amop/router.hpp"

namespace hanse::amop {

struct Held {  // a request that a client has
  ClientId client = 0;
  std::uint64_t number = 0;
  std::string text;
};

struct Process {
  ProcessId id;
  std::uint64_t instance = 0;
  std::vector<SignedList> kept;
  std::unique_ptr<Router> router;
  std::map<ClientId, std::set<std::string>> clients;
  std::vector<Held> held;
  std::map<std::uint64_t, std::string> asked;  // by the router's number; without those that were answered
  std::map<std::uint64_t, std::string> awaited;  // The same for await_peers().
};

class World {
 public:
  static constexpr ClientId kAsker = 1;  // of every process; it stays
  static constexpr const char* kChain = "chain0";

  World(std::size_t count, std::uint64_t seed) : prng(seed), processes(count) {
    for (std::size_t i = 0; i < count; ++i) {
      processes[i].id.bytes[0] = static_cast<std::uint8_t>(i);
      start(i);
    }
  }

  void start(std::size_t at) {
    Process& process = processes[at];
    process.instance = prng.next() | 1;
    process.router = std::make_unique<Router>(process.instance, RouterLimits(), Identity{kChain, process.id});
    for (const SignedList& list : process.kept) process.router->restore(list);
  }
  void restart(std::size_t at) {
    const auto links = linked;
    for (const auto& [a, b] : links)
      if (a == at || b == at) cut(a, b);
    processes[at] = {.id = processes[at].id, .kept = processes[at].kept};
    start(at);
    for (const auto& [a, b] : links)
      if (a == at || b == at) link(a, b);
  }
  void link(std::size_t a, std::size_t b) {
    if (linked.emplace(std::min(a, b), std::max(a, b)).second) tell_link(a, b, true);
  }
  void cut(std::size_t a, std::size_t b) {
    if (!linked.erase({std::min(a, b), std::max(a, b)})) return;
    wires.erase({a, b}), wires.erase({b, a});
    tell_link(a, b, false);
  }
  void link_all() {
    for (std::size_t a = 0; a < processes.size(); ++a)
      for (std::size_t b = 0; b < a; ++b) link(a, b);
  }
  bool reach(std::size_t a, std::size_t b) const {  // each other, directly or over one between
    const auto is_linked = [&](std::size_t x, std::size_t y) {
      return linked.contains({std::min(x, y), std::max(x, y)});
    };
    if (a == b || is_linked(a, b)) return true;
    for (std::size_t c = 0; c < processes.size(); ++c)
      if (is_linked(a, c) && is_linked(c, b)) return true;
    return false;
  }

  ClientId join(std::size_t at, std::vector<std::string> topics) {
    processes[at].clients[++last_client].insert(topics.begin(), topics.end());
    step(at, [&](Router& router, Effects& effects) { router.subscribe(last_client, std::move(topics), now, effects); });
    return last_client;
  }
  void leave(std::size_t at, ClientId client) {
    processes[at].clients.erase(client);
    std::erase_if(processes[at].held, [&](const Held& held) { return held.client == client; });
    step(at, [&](Router& router, Effects& effects) { router.leave(client, effects); });
  }
  std::string request(std::size_t at, const std::string& topic) {
    const std::string text = "request " + std::to_string(++last_text);
    step(at, [&](Router& router, Effects& effects) {
      processes[at].asked.emplace(router.request(kAsker, {topic, to_bytes(text)}, now, effects), text);
    });
    return text;
  }
  std::string broadcast(std::size_t at, const std::string& topic) {
    const std::string text = "broadcast " + std::to_string(++last_text);
    step(at, [&](Router& router, Effects& effects) { router.broadcast(kAsker, {topic, to_bytes(text)}, effects); });
    return text;
  }
  Result<Rights> show_key(std::size_t at, ClientId client, const KeyPair& key, const std::string& topic) {
    SessionNonce nonce;
    nonce.bytes[0] = static_cast<std::uint8_t>(client);
    const Hash challenge = challenge_of({processes[at].id, processes[at].instance, nonce});
    Result<Rights> rights;
    step(at, [&](Router& router, Effects& effects) {
      rights = router.prove(client, topic, {nonce, sign_challenge(key, kChain, topic, challenge)}, now, effects);
    });
    return rights;
  }
  Result<void> set_list(std::size_t at, const KeyPair& owner, AccessList list) {
    Result<void> taken;
    step(at, [&](Router& router, Effects& effects) {
      taken = router.set_list(kAsker, sign_list(owner, kChain, std::move(list)), now, effects);
    });
    return taken;
  }
  std::string await_peers(std::size_t at) {
    const std::string text = "round trip " + std::to_string(++last_text);
    step(at, [&](Router& router, Effects& effects) { processes[at].awaited[router.await_peers(now, effects)] = text; });
    return text;
  }
  void answer(std::size_t at, std::size_t index) {
    const Held held = processes[at].held[index];
    processes[at].held.erase(processes[at].held.begin() + static_cast<std::ptrdiff_t>(index));
    answered_texts.insert(held.text);
    step(at, [&](Router& router, Effects& effects) {
      router.answered(held.client, held.number, {0, to_bytes("to " + held.text)}, effects);
    });
  }
  void answer_all() {
    for (std::size_t at = 0; at < processes.size(); ++at)
      while (!processes[at].held.empty()) answer(at, 0);
  }

  bool deliver_one() {  // of some wire, in its order
    if (wires.empty()) return false;
    const auto wire = std::next(wires.begin(), static_cast<std::ptrdiff_t>(prng.below(wires.size())));
    const std::size_t from = wire->first.first, to = wire->first.second;
    const Bytes message = wire->second.front();
    if (!prng.chance(repeats, 100)) wire->second.pop_front();
    if (wire->second.empty()) wires.erase(wire);
    step(to, [&](Router& router, Effects& effects) { router.on_message(processes[from].id, message, now, effects); });
    return true;
  }
  void settle() {
    while (deliver_one()) {
    }
  }
  void pass(TimeMs ms) {
    now += ms;
    for (std::size_t at = 0; at < processes.size(); ++at)
      step(at, [&](Router& router, Effects& effects) { router.tick(now, effects); });
  }

  std::size_t times_heard(const std::string& text) const {  // by all clients together
    const auto is_it = [&](const auto& one) { return one.second == text; };
    return static_cast<std::size_t>(std::ranges::count_if(heard, is_it));
  }

  Prng prng;
  std::uint64_t losses = 0, repeats = 0;  // of a hundred messages
  TimeMs now = 0;
  std::vector<Process> processes;
  std::set<std::pair<std::size_t, std::size_t>> linked;  // the smaller one first
  std::map<std::pair<std::size_t, std::size_t>, std::deque<Bytes>> wires;  // none is empty
  std::set<std::pair<ClientId, std::string>> heard;
  std::set<std::string> answered_texts;   // by a client
  std::map<std::string, Answer> answers;  // by what was asked

 private:
  void tell_link(std::size_t a, std::size_t b, bool up) {
    step(a, [&](Router& router, Effects& effects) { router.on_peer(processes[b].id, up, effects); });
    step(b, [&](Router& router, Effects& effects) { router.on_peer(processes[a].id, up, effects); });
  }
  void step(std::size_t at, auto&& event) {
    Effects effects;
    event(*processes[at].router, effects);
    for (Effect& effect : effects) std::visit([&](auto& one) { carry_out(at, one); }, effect);
  }
  void carry_out(std::size_t at, const ToProcess& effect) {
    const std::size_t to = effect.to.bytes[0];
    EXPECT_TRUE(linked.contains({std::min(at, to), std::max(at, to)}));
    if (!prng.chance(losses, 100)) wires[{at, to}].push_back(*effect.message);
  }
  void carry_out(std::size_t at, const KeepList& effect) { processes[at].kept.push_back(effect.list); }
  void carry_out(std::size_t at, const RequestTo& effect) {
    hear(at, effect.to, *effect.message);
    processes[at].held.push_back({effect.to, effect.number, std::string(as_text(effect.message->data))});
  }
  void carry_out(std::size_t at, const BroadcastTo& effect) { hear(at, effect.to, *effect.message); }
  void carry_out(std::size_t at, const AnswerTo& effect) {
    if (const auto awaited = processes[at].awaited.extract(effect.number)) {
      answers[awaited.mapped()] = effect.answer;
      return;
    }
    const auto asked = processes[at].asked.extract(effect.number);
    ASSERT_FALSE(asked.empty()) << "answered twice, or never asked";
    if (effect.answer.status == 0) {
      EXPECT_EQ(as_text(effect.answer.data), "to " + asked.mapped());
      EXPECT_TRUE(answered_texts.contains(asked.mapped()));
    }
    answers[asked.mapped()] = effect.answer;
  }
  void hear(std::size_t at, ClientId client, const Message& message) {
    EXPECT_TRUE(processes[at].clients[client].contains(message.topic));
    EXPECT_TRUE(heard.emplace(client, as_text(message.data)).second)
        << client << " had it before: " << as_text(message.data);
    processes[at].router->has_read(client, message.data.size());
  }

  ClientId last_client = kAsker;
  std::uint64_t last_text = 0;
};

}  // namespace hanse::amop
