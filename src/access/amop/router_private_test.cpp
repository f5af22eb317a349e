// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/amop/list_store.hpp"
#include "access/amop/router_fixture.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::amop {
namespace {

Address address_of(const KeyPair& key) { return hanse::address_of(key.suite, key.public_key); }

// Three processes, of which the first has the owner as its asker.
class PrivateTopic : public testing::TestWithParam<Suite>, public World {
 protected:
  PrivateTopic() : World(3, 1) {
    link_all();
    settle();
    pass(1);
  }

  void allow(const std::vector<KeyPair>& keys, std::uint64_t version) {
    AccessList list{.topic = topic, .version = version};
    for (const KeyPair& key : keys) list.subscribers.push_back(address_of(key));
    const auto taken = set_list(0, owner, std::move(list));
    EXPECT_TRUE(taken) << taken.error().text;
    settle();
  }
  ClientId subscribe(std::size_t at, const KeyPair& key) {
    const ClientId client = join(at, {topic});
    EXPECT_EQ(show_key(at, client, key, topic)->key, address_of(key));
    settle();
    return client;
  }
  std::int16_t ask() {
    const std::string text = request(0, topic);
    settle();
    answer_all();
    settle();
    return answers.at(text).status;
  }

  const KeyPair owner = KeyPair::generate(GetParam()), member = KeyPair::generate(GetParam()),
                stranger = KeyPair::generate(GetParam());
  const std::string topic = private_topic(address_of(owner), "orders");
};

TEST_P(PrivateTopic, ReachesOnlyWhomItsOwnerNamed) {
  EXPECT_EQ(show_key(0, kAsker, owner, topic)->version, 0u);
  const ClientId named = subscribe(1, member), here = subscribe(0, member), other = subscribe(2, stranger);
  join(1, {topic});  // shows no key
  EXPECT_EQ(ask(), kNotAllowed) << "nobody may before there is a list";
  allow({member}, 1);
  const std::string all = broadcast(0, topic);
  settle();
  EXPECT_TRUE(heard.contains({named, all}) && heard.contains({here, all}));
  EXPECT_FALSE(heard.contains({other, all}));
  EXPECT_EQ(times_heard(all), 2u);
  EXPECT_EQ(ask(), 0);
}

TEST_P(PrivateTopic, TheFirstMessageAfterAListReachesSubscribersElsewhere) {
  EXPECT_TRUE(show_key(0, kAsker, owner, topic));
  subscribe(1, member);
  subscribe(2, member);
  for (std::uint64_t version = 1; version < 40; version += 2) {  // Each round delivers in another order.
    allow({}, version);
    ASSERT_TRUE(set_list(0, owner, {.topic = topic, .version = version + 1, .subscribers = {address_of(member)}}));
    for (const std::string trip = await_peers(0); !answers.contains(trip);) ASSERT_TRUE(deliver_one());
    const std::string first = broadcast(0, topic);
    settle();
    EXPECT_EQ(times_heard(first), 2u);
  }
}

TEST_P(PrivateTopic, AnUnresponsiveProcessDelaysAListOnlyBriefly) {
  losses = 100;
  const std::string trip = await_peers(0);
  pass(1'000);
  EXPECT_FALSE(answers.contains(trip));
  pass(1'000);
  EXPECT_TRUE(answers.contains(trip));
}

TEST_P(PrivateTopic, AStoreKeepsTheNewestValidListAcrossRestarts) {
  const TemporaryFolder folder("lists");
  const auto list = [&](const KeyPair& signer, std::uint64_t version) {
    return sign_list(signer, kChain, {.topic = topic, .version = version});
  };
  const SignedList newest = list(owner, 2);
  EXPECT_TRUE(ListStore(folder.path(), kChain).keep(newest).value());
  ListStore restarted(folder.path(), kChain);
  EXPECT_FALSE(restarted.keep(newest).value());
  EXPECT_FALSE(restarted.keep(list(owner, 1)).value());
  EXPECT_EQ(restarted.keep(list(stranger, 3)).error().code, Code::bad_signature);
  EXPECT_EQ(restarted.lists(), std::vector{newest});
}

TEST_P(PrivateTopic, TakesMessagesOnlyFromWhomItsOwnerNamed) {
  allow({member}, 1);
  subscribe(1, member);
  EXPECT_EQ(ask(), kNotAllowed) << "no key was shown";
  EXPECT_FALSE(show_key(0, kAsker, stranger, topic)->publishes);
  EXPECT_EQ(ask(), kNotAllowed);
  EXPECT_EQ(times_heard(broadcast(0, topic)), 0u);
  EXPECT_TRUE(show_key(0, kAsker, owner, topic)->publishes);
  EXPECT_EQ(ask(), 0);
}

TEST_P(PrivateTopic, ANewListTakesThePlaceOfTheLastAndNoOlderOneComesBack) {
  EXPECT_TRUE(show_key(0, kAsker, owner, topic));
  subscribe(1, member);
  allow({member}, 1);
  const SignedList first = processes[0].kept.back();
  EXPECT_EQ(ask(), 0);
  allow({stranger}, 2);
  EXPECT_EQ(ask(), kNoSubscriber);
  subscribe(2, stranger);
  EXPECT_EQ(ask(), 0);
  Effects effects;
  EXPECT_EQ(processes[1].router->set_list(kAsker, first, now, effects).error().code, Code::refused);
  processes[0].router->on_message(processes[1].id, encode(Lists{.lists = {first}}), now, effects);
  restart(1);
  settle();  // it has kept both
  subscribe(1, member);
  for (int i = 0; i < 10; ++i) EXPECT_EQ(ask(), 0);
  EXPECT_TRUE(processes[1].held.empty());
  EXPECT_EQ(processes[1].router->counts()[static_cast<std::size_t>(Count::to_clients)], 0u) << "all went to the third";
}

TEST_P(PrivateTopic, AProcessThatKeptNothingLearnsTheListsFromOthers) {
  EXPECT_TRUE(show_key(0, kAsker, owner, topic));
  allow({member}, 1);
  processes[1].kept.clear();
  restart(1);
  settle();
  subscribe(1, member);
  EXPECT_EQ(ask(), 0);
}

TEST_P(PrivateTopic, NobodyElseCanSignItsList) {
  AccessList list{.topic = topic, .version = 9, .publishers = {address_of(stranger)}, .subscribers = {}};
  EXPECT_EQ(set_list(0, stranger, list).error().code, Code::bad_signature);
  const SignedList of_another_chain = sign_list(owner, "chain1", list);
  Effects effects;
  EXPECT_EQ(processes[0].router->set_list(kAsker, of_another_chain, now, effects).error().code, Code::bad_signature);
  list.topic = "orders";
  EXPECT_EQ(set_list(0, owner, list).error().code, Code::bad_request);
}

// What a process heard of a key helps it nowhere: the signature names the session, its process and the topic.
TEST_P(PrivateTopic, AKeyThatWasShownElsewhereIsWorthNothing) {
  allow({member}, 1);
  SessionNonce nonce;
  const Hash challenge = challenge_of({processes[1].id, processes[1].instance, nonce});
  const KeyProof proof{nonce, sign_challenge(member, kChain, topic, challenge)};
  Effects effects;
  const auto rights = processes[2].router->prove(kAsker, topic, proof, now, effects);
  EXPECT_TRUE(!rights || rights->key != address_of(member));
  const std::string other = private_topic(address_of(owner), "other");
  const auto elsewhere = processes[1].router->prove(kAsker, other, proof, now, effects);
  EXPECT_TRUE(!elsewhere || elsewhere->key != address_of(member));
}

TEST_P(PrivateTopic, AProcessWithoutSuchAClientIsNotHeard) {
  subscribe(1, member);
  allow({member}, 1);
  const KeyProof wrong{{}, sign(stranger, Hash())};
  std::uint64_t number = 0;
  for (const std::optional<KeyProof>& publisher : {std::optional<KeyProof>(), std::optional(wrong)}) {
    Effects effects;
    processes[1].router->on_message(
        processes[2].id, encode(Broadcast{.number = ++number, .topic = topic, .publisher = publisher}), now, effects);
    EXPECT_TRUE(effects.empty());
    processes[1].router->on_message(
        processes[2].id, encode(Request{.number = ++number, .topic = topic, .publisher = publisher}), now, effects);
    ASSERT_EQ(effects.size(), 1u);
    EXPECT_TRUE(std::holds_alternative<ToProcess>(effects[0])) << "it is returned";
  }
}

TEST_P(PrivateTopic, IsNotPassedOn) {
  cut(0, 1);
  settle();  // over the third one they still meet
  EXPECT_TRUE(show_key(0, kAsker, owner, topic));
  subscribe(1, member);
  join(1, {"t"});
  allow({member}, 1);
  EXPECT_EQ(ask(), kNoSubscriber);
  const std::string open = request(0, "t");
  settle();
  answer_all();
  settle();
  EXPECT_EQ(answers.at(open).status, 0);
  link(0, 1);
  settle();
  pass(10'000);
  settle();
  EXPECT_EQ(ask(), 0);
}

INSTANTIATE_TEST_SUITE_P(Amop, PrivateTopic, testing::Values(Suite::standard, Suite::sm),
                         [](const auto& info) { return info.param == Suite::sm ? "sm" : "standard"; });

}  // namespace
}  // namespace hanse::amop
