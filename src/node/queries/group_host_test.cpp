// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whole groups in one process: real cores, threads and execution; messages go from host to host in memory.
// long: all tests share the Cluster fixture.
#include "node/group/group_host.hpp"

#include <gtest/gtest.h>

#include <future>
#include <shared_mutex>
#include <thread>

#include "access/port/sender_scope.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "codec/abi.hpp"
#include "node/queries/node_service.hpp"
#include "node/runtime/threads.hpp"
#include "os/poll_until.hpp"
#include "protocol/system_contracts.hpp"
#include "storage/kv/rocksdb/held_compactions.hpp"

namespace hanse::node {
namespace {

KeyPair key_of(std::uint8_t name, Suite suite = Suite::standard) {
  SecretKey secret;
  secret.bytes[31] = name;
  return *KeyPair::from_secret(suite, secret);
}

class Cluster {
 public:
  explicit Cluster(std::size_t count, Suite suite = Suite::standard) : suite_(suite), account_(key_of(200, suite)) {
    genesis_.config.suite = suite;
    genesis_.timestamp_ms = 1'700'000'000'000;
    for (std::size_t i = 0; i < count; ++i) {
      keys_.push_back(key_of(static_cast<std::uint8_t>(i + 1), suite));
      genesis_.config.sealers.push_back({keys_.back().public_key, 1});
    }
    genesis_.balances[address_of(suite, account_.public_key)] = U256(1'000'000'000);
  }
  ~Cluster() { stop(); }

  void start(bool on_disk = false) {
    for (std::size_t i = 0; i < keys_.size(); ++i) {
      auto store = on_disk ? kv::open_rocksdb((folder_.path() / std::to_string(i)).string())
                           : Result<std::unique_ptr<kv::KvStore>>(kv::open_memory());
      if (i < stores.size()) store = std::move(stores[i]);
      ASSERT_TRUE(store) << store.error().text;
      const GroupHostConfig config{.key = keys_[i], .genesis = genesis_, .limits = limits, .spare_bodies_bytes_max = spare_bodies_bytes_max};
      auto host = GroupHost::open(config, std::move(*store), threads_, registry_, Log());
      ASSERT_TRUE(host) << host.error().text;
      hosts_.push_back(std::move(*host));
      services_.push_back(std::make_unique<NodeService>(*hosts_.back(), fmt::format("node{}", i)));
    }
    for (std::size_t i = 0; i < hosts_.size(); ++i) hosts_[i]->start(network_of(i));
    join(true);
    for (std::size_t i = 0; i < hosts_.size(); ++i)
      for (std::size_t k = 0; k < hosts_.size(); ++k)
        if (i != k) hosts_[i]->on_peer(keys_[k].public_key, true);
  }
  void stop_host(std::size_t node) { hosts_[node]->stop(); }
  void stop() {
    join(false);
    for (auto& host : hosts_) host->stop();
    services_.clear();
    hosts_.clear();
  }

  EncodedTransaction transfer(std::uint64_t nonce, const Bytes& init_code = {}) const {   // with one it makes a contract
    Transaction tx;
    tx.kind = suite_ == Suite::standard ? TransactionKind::web3 : TransactionKind::native;
    tx.to = Address::of(Bytes(20, 0x77));
    tx.value = U256(5);
    tx.gas_limit = 100'000;
    if (tx.kind == TransactionKind::native) {
      tx.type = 1;
      tx.nonce_text = fmt::format("nonce {}", nonce);
      tx.block_limit = 500;
      return {tx.kind, sign_native_transaction(account_, tx, genesis_.config.chain_id, genesis_.config.group_id)};
    }
    tx.type = 2;
    tx.nonce = nonce;
    if (!init_code.empty()) tx.to.reset(), tx.value = {}, tx.input = init_code;
    tx.chain_id = genesis_.config.web3_chain_id;
    return {tx.kind, sign_web3_transaction(account_, tx)};
  }

  // What ConsensusPrecompiled takes from the SDK's removeNode.
  EncodedTransaction removal(std::uint64_t nonce, std::size_t node) const {
    Transaction tx{.kind = TransactionKind::web3, .type = 2, .to = built_in(0x1003), .nonce = nonce};
    tx.gas_limit = 1'000'000, tx.chain_id = genesis_.config.web3_chain_id;
    const Hash selector = keccak256(as_bytes("remove(string)"));
    tx.input.assign(selector.bytes.begin(), selector.bytes.begin() + 4);
    append(tx.input, abi::encode({to_hex(keys_[node].public_key)}));
    return {tx.kind, sign_web3_transaction(account_, tx)};
  }

  // A node that is away hears and says nothing.
  void set_away(std::size_t node, bool away) {
    {
      const std::unique_lock lock(join_mutex_);
      away_ = away ? node : kNobody;
    }
    for (std::size_t i = 0; i < hosts_.size(); ++i) {
      if (i == node) continue;
      hosts_[i]->on_peer(keys_[node].public_key, !away);
      hosts_[node]->on_peer(keys_[i].public_key, !away);
    }
  }

  template <class Request>
  Result<typename Request::Reply> ask(std::size_t node, Request request) {
    std::promise<Result<typename Request::Reply>> promise;
    services_[node]->handle(std::move(request), [&](Result<typename Request::Reply> reply) { promise.set_value(std::move(reply)); });
    return promise.get_future().get();
  }
  Result<port::TransactionView> send_and_wait(std::size_t node, std::uint64_t nonce) {
    const auto hash = ask(node, port::SubmitTransaction{transfer(nonce)});
    if (!hash) return pass(hash);
    return ask(node, port::WaitReceipt{*hash, 20'000});
  }
  GroupHost& host(std::size_t node) { return *hosts_[node]; }
  NodeService& service(std::size_t node) { return *services_[node]; }
  GroupConfig& config() { return genesis_.config; }   // before start()
  group::GroupLimits limits;                     // the same
  std::size_t spare_bodies_bytes_max = 1u << 20; // the same
  std::vector<std::unique_ptr<kv::KvStore>> stores;  // If set, the next start() uses these.
  Address sender() const { return address_of(suite_, account_.public_key); }

 private:
  void join(bool joined) {
    const std::unique_lock lock(join_mutex_);   // no message is being delivered
    joined_ = joined;
  }
  Network network_of(std::size_t index) {
    const auto others = [this, index](auto each) {
      const std::shared_lock lock(join_mutex_);
      for (std::size_t i = 0; i < hosts_.size() && joined_; ++i)
        if (i != index && i != away_ && index != away_) each(i);
    };
    return {[=, this](std::span<const NodeId> to, SharedBytes message) {
              others([&](std::size_t i) {
                if (std::ranges::count(to, keys_[i].public_key) != 0)
                  hosts_[i]->on_message(keys_[index].public_key, *message);
              });
            },
            [=, this](SharedBytes message) {
              others([&](std::size_t i) { hosts_[i]->on_message(keys_[index].public_key, *message); });
            }};
  }

  const Suite suite_;
  Genesis genesis_;
  std::vector<KeyPair> keys_;
  KeyPair account_;
  TemporaryFolder folder_{"host"};
  Threads threads_;
  Registry registry_;
  std::shared_mutex join_mutex_;
  bool joined_ = false;
  static constexpr std::size_t kNobody = std::size_t(-1);
  std::size_t away_ = kNobody;
  std::vector<std::unique_ptr<GroupHost>> hosts_;
  std::vector<std::unique_ptr<NodeService>> services_;
};

TEST(GroupHost, DoesNotOpenALedgerWithAnUnknownFeature) {
  GroupHostConfig config{.key = key_of(1), .genesis = {}, .limits = {}};
  config.genesis.config.sealers.push_back({config.key.public_key, 1});
  const TemporaryFolder folder("ledger");
  GroupConfig next = config.genesis.config;
  next.features.bits |= std::uint64_t{1} << 62;
  ASSERT_TRUE(ledger::Ledger::open(kv::open_rocksdb(folder.path()).value(), config.genesis).value()->amend({}, next));
  Threads threads;
  Registry registry;
  const auto host = GroupHost::open(config, kv::open_rocksdb(folder.path()).value(), threads, registry, Log());
  ASSERT_FALSE(host);
  EXPECT_EQ(host.error().code, Code::newer_data);
}

TEST(GroupHost, ASingleNodeDecidesATransfer) {
  Cluster cluster(1);
  cluster.start();
  const auto decided = cluster.send_and_wait(0, 0);
  ASSERT_TRUE(decided) << decided.error().text;
  EXPECT_EQ(decided->receipt->status, 0) << decided->receipt->message;
  EXPECT_EQ(decided->receipt->block_number, 1);
  EXPECT_EQ(decided->transaction.sender, cluster.sender());
  const auto account = cluster.ask(0, port::GetAccount{Address::of(Bytes(20, 0x77))});
  ASSERT_TRUE(account) << account.error().text;
  EXPECT_EQ(account->balance, U256(5));
}

// Tag 7f is unused, and shares its column family with the state and the consensus log.
TEST(GroupHost, KeepsCommittingWhileACompactionIsHeldOnEverySealer) {
  std::array<kv::HeldCompactions, 4> disks;
  Cluster cluster(disks.size());
  for (kv::HeldCompactions& disk : disks) {
    cluster.stores.push_back(disk.open_store());
    disk.hold(100);
    kv::HeldCompactions::add_tables(*cluster.stores.back(), 0x7f, 8);
    EXPECT_TRUE(disk.wait_until_held());
  }
  for (const auto& store : cluster.stores) kv::HeldCompactions::add_tables(*store, 0x7f, 32);
  cluster.start();
  for (std::uint64_t nonce = 0; nonce < 20 && !HasFailure(); ++nonce) {
    const auto decided = cluster.send_and_wait(nonce % 4, nonce);
    EXPECT_TRUE(decided && decided->receipt) << nonce;
  }
  for (kv::HeldCompactions& disk : disks) {
    EXPECT_GE(disk.table_count(), 40);
    disk.release();
  }
}

TEST(GroupHost, FourNodesAgreeOnEveryTransfer) {
  Cluster cluster(4);
  cluster.start();
  for (std::uint64_t nonce = 0; nonce < 8; ++nonce) {
    const auto decided = cluster.send_and_wait(nonce % 4, nonce);
    ASSERT_TRUE(decided) << decided.error().text;
    EXPECT_EQ(decided->receipt->status, 0) << decided->receipt->message;
    const auto block = cluster.ask(nonce % 4, port::GetBlock{decided->receipt->block_number, true});
    ASSERT_TRUE(block) << block.error().text;
    EXPECT_EQ(block->hash, decided->block_hash);
    ASSERT_EQ(block->transactions.size(), 1u);
    EXPECT_EQ(block->transactions[0].hash, decided->transaction.hash);
    EXPECT_GE(block->certificate.signatures.size(), 3u);
  }
  const auto first = cluster.ask(0, port::GetBlock{BlockNumber{1}});
  ASSERT_TRUE(first);
  for (std::size_t node = 1; node < 4; ++node) {
    const auto same = cluster.ask(node, port::GetBlock{BlockNumber{1}});
    ASSERT_TRUE(same);
    EXPECT_EQ(same->hash, first->hash);
    EXPECT_EQ(same->header, first->header);
  }
}

TEST(GroupHost, AnSmGroupTakesNativeTransactions) {
  Cluster cluster(4, Suite::sm);
  cluster.start();
  for (std::uint64_t nonce = 0; nonce < 3; ++nonce) {
    const auto decided = cluster.send_and_wait(nonce % 4, nonce);
    ASSERT_TRUE(decided) << decided.error().text;
    EXPECT_EQ(decided->receipt->status, 0) << decided->receipt->message;
    EXPECT_NE(decided->transaction.hash, decided->transaction.identity);
    const auto again = cluster.ask(nonce % 4, port::GetTransaction{decided->transaction.hash});
    ASSERT_TRUE(again) << again.error().text;
    EXPECT_EQ(again->receipt, decided->receipt);
  }
}

TEST(GroupHost, AfterARestartEverythingIsThereAndGoesOn) {
  Cluster cluster(4);
  Hash last;
  for (std::uint64_t round = 0; round < 3; ++round) {
    cluster.start(true);
    if (round > 0) {
      const auto before = cluster.ask(0, port::GetTransaction{last});
      ASSERT_TRUE(before) << before.error().text;
      EXPECT_TRUE(before->receipt);
      EXPECT_EQ(cluster.ask(0, port::GetAccount{cluster.sender()})->nonce, round * 2);
    }
    for (std::uint64_t i = 0; i < 2; ++i) {
      const auto decided = cluster.send_and_wait(0, round * 2 + i);
      ASSERT_TRUE(decided) << decided.error().text;
      EXPECT_EQ(decided->receipt->status, 0) << decided->receipt->message;
      last = decided->transaction.hash;
    }
    cluster.stop();
  }
}

TEST(GroupHost, ManyTransfersAtOnceAreEachDecidedOnce) {
  Cluster cluster(4);
  cluster.start();
  constexpr std::uint64_t kCount = 500;
  std::vector<Result<Hash>> hashes;
  for (std::uint64_t nonce = 0; nonce < kCount; ++nonce) hashes.push_back(cluster.ask(0, port::SubmitTransaction{cluster.transfer(nonce)}));
  for (const auto& hash : hashes) {
    ASSERT_TRUE(hash) << hash.error().text;
    const auto decided = cluster.ask(0, port::WaitReceipt{*hash, 20'000});
    ASSERT_TRUE(decided) << decided.error().text;
    EXPECT_EQ(decided->receipt->status, 0) << decided->receipt->message;
  }
  EXPECT_EQ(cluster.ask(0, port::GetStatus{})->transaction_count, kCount);
  EXPECT_EQ(cluster.ask(0, port::GetAccount{cluster.sender()})->nonce, kCount);
}

TEST(GroupHost, ANodeThatWasAwayCatchesUp) {
  Cluster cluster(4);
  cluster.start();
  cluster.set_away(3, true);
  Hash last;
  for (std::uint64_t nonce = 0; nonce < 40; ++nonce) {
    const auto decided = cluster.send_and_wait(nonce % 3, nonce);
    ASSERT_TRUE(decided) << decided.error().text;
    last = decided->transaction.hash;
  }
  EXPECT_EQ(cluster.ask(3, port::GetHead{})->number, 0);
  cluster.set_away(3, false);
  const auto there = cluster.ask(3, port::WaitReceipt{last, 20'000});
  ASSERT_TRUE(there) << there.error().text;
  EXPECT_EQ(cluster.ask(3, port::GetHead{})->hash, cluster.ask(0, port::GetHead{})->hash);
  const auto next = cluster.send_and_wait(3, 40);
  ASSERT_TRUE(next) << next.error().text;
}

TEST(GroupHost, SealersSignTheHeadersOfDecidedBlocks) {
  Cluster cluster(4);
  cluster.start();
  std::vector<IndexedSignature> list;
  for (std::uint64_t nonce = 0; nonce < 5'000 && list.empty(); ++nonce) {   // the signatures come while blocks go on
    ASSERT_TRUE(cluster.send_and_wait(0, nonce));
    list = cluster.ask(0, port::GetBlock{BlockNumber{1}})->header_signatures;
  }
  ASSERT_GE(list.size(), 3u);
  const auto block = cluster.ask(0, port::GetBlock{BlockNumber{1}});
  for (const IndexedSignature& one : list)
    EXPECT_TRUE(verify(Suite::standard, block->header.sealer_list[one.node], block->hash, one.signature)) << one.node;
}

TEST(GroupHost, AfterItStoppedReadsAreAnswered) {
  Cluster cluster(1);
  cluster.start();
  ASSERT_TRUE(cluster.send_and_wait(0, 0));
  cluster.stop_host(0);
  const auto block = cluster.ask(0, port::GetBlock{BlockNumber{1}, true});
  ASSERT_TRUE(block) << block.error().text;
  EXPECT_EQ(block->transactions.size(), 1u);
}

TEST(GroupHost, NamesTheSenderWhenItAcceptsOrRejectsATransaction) {
  Cluster cluster(1);
  cluster.start();
  const EncodedTransaction transaction = cluster.transfer(0);
  for (const bool is_new : {true, false}) {
    std::promise<std::pair<bool, std::optional<Address>>> seen;
    auto future = seen.get_future();
    cluster.service(0).handle(
        port::SubmitTransaction{transaction}, [&, seen = std::move(seen)](const Result<Hash>& hash) mutable {
          seen.set_value({hash.has_value(), port::SenderScope::find(port::SenderScope::key_of(transaction.bytes))});
        });
    const auto [is_accepted, sender] = future.get();
    EXPECT_EQ(is_accepted, is_new);
    EXPECT_EQ(sender, cluster.sender());
  }
}

TEST(GroupHost, RefusalsReachTheClient) {
  Cluster cluster(1);
  cluster.start();
  ASSERT_TRUE(cluster.send_and_wait(0, 0));
  EXPECT_EQ(cluster.ask(0, port::SubmitTransaction{cluster.transfer(0)}).error().code, Code::already_in_chain);
  EncodedTransaction broken = cluster.transfer(1);
  broken.bytes.pop_back();
  EXPECT_EQ(cluster.ask(0, port::SubmitTransaction{broken}).error().code, Code::malformed);
  EXPECT_EQ(cluster.ask(0, port::GetTransaction{Hash{}}).error().code, Code::not_found);
  EXPECT_EQ(cluster.ask(0, port::WaitReceipt{Hash{}, 50}).error().code, Code::timeout);
}

TEST(GroupHost, LongAnswersAboutAccountsAreNotWrittenOnTheGroupsThread) {
  Cluster cluster(1);
  cluster.start();
  const auto made = cluster.ask(0, port::SubmitTransaction{cluster.transfer(0, {0x60, 0x20, 0x60, 0, 0xf3})});
  const auto contract = cluster.ask(0, port::WaitReceipt{*made, 20'000})->receipt->contract_address;
  std::thread::id answered_on;
  cluster.service(0).handle(port::GetAccount{*contract}, [&](Result<port::GetAccount::Reply> account) {
    EXPECT_EQ(account->code.size(), 32u);
    EXPECT_EQ(account->pending_nonce, account->nonce);
    answered_on = std::this_thread::get_id();
  });
  EXPECT_EQ(answered_on, std::this_thread::get_id());
  ASSERT_TRUE(cluster.ask(0, port::SubmitTransaction{cluster.transfer(5)}));
  EXPECT_EQ(cluster.ask(0, port::GetAccount{cluster.sender()})->pending_nonce, 1u);
}

TEST(GroupHost, ReceiptsOfABlockDoNotWaitBehindLongCalls) {
  Cluster cluster(1);
  cluster.start();
  ASSERT_TRUE(cluster.send_and_wait(0, 0));
  std::promise<void> end;
  const auto long_call = [ended = end.get_future().share()] { ended.wait_for(std::chrono::seconds(20)); };
  for (std::size_t i = 0; i < Threads::client_threads(); ++i) cluster.host(0).client_jobs().post(long_call);
  std::promise<std::size_t> count;
  cluster.service(0).handle(port::GetBlockReceipts{BlockNumber{1}}, [&](const auto& receipts) { count.set_value(receipts->size()); });
  auto answer = count.get_future();
  EXPECT_EQ(answer.wait_for(std::chrono::seconds(10)), std::future_status::ready);
  end.set_value();
  EXPECT_EQ(answer.get(), 1u);
}

TEST(GroupHost, SubscribersHearOfEveryBlockOnEveryNode) {
  Cluster cluster(4);
  cluster.start();
  std::vector<std::vector<Hash>> heard(2);
  std::vector<std::thread> followers;
  for (const std::size_t node : {0, 3}) {
    followers.emplace_back([&cluster, &seen = heard[node != 0], node] {
      while (seen.size() < 20) {
        const auto news = cluster.ask(node, port::WaitBlocks{static_cast<BlockNumber>(seen.size()), 20'000});
        ASSERT_TRUE(news && !news->empty());
        seen.insert(seen.end(), news->begin(), news->end());
      }
    });
  }
  for (std::uint64_t nonce = 0; nonce < 20; ++nonce) ASSERT_TRUE(cluster.send_and_wait(nonce % 4, nonce));
  for (std::thread& follower : followers) follower.join();
  ASSERT_EQ(cluster.ask(1, port::WaitBlocks{19, 20'000})->size(), 1u);   // this node may be the last to have it
  for (const auto& seen : heard)
    for (std::size_t i = 0; i < seen.size(); ++i)
      EXPECT_EQ(seen[i], cluster.ask(1, port::WaitBlocks{static_cast<BlockNumber>(i), 20'000})->front());
  EXPECT_EQ(cluster.ask(0, port::WaitBlocks{1'000, 1}), std::vector<Hash>());
  EXPECT_EQ(cluster.ask(0, port::WaitBlocks{18}), (std::vector{heard[0][18], heard[0][19]}));
}

TEST(GroupHost, SubscribersOfThePoolHearOfWhatCameFromOthersToo) {
  Cluster cluster(4);
  cluster.start();
  const auto start = cluster.ask(2, port::WaitTransactions{});
  ASSERT_TRUE(start && start->hashes.empty());
  const auto first = cluster.ask(2, port::SubmitTransaction{cluster.transfer(0)});
  const auto second = cluster.ask(0, port::SubmitTransaction{cluster.transfer(1)});
  std::vector<Hash> heard;
  for (std::uint64_t place = start->place; heard.size() < 2;) {
    const auto news = cluster.ask(2, port::WaitTransactions{place, 20'000});
    ASSERT_TRUE(news && !news->hashes.empty());
    heard.insert(heard.end(), news->hashes.begin(), news->hashes.end());
    place = news->place;
  }
  EXPECT_TRUE(std::ranges::is_permutation(heard, std::vector{*first, *second}));
  EXPECT_EQ(cluster.ask(2, port::WaitTransactions{start->place})->hashes,
            heard);  // those who come later hear it as well
  EXPECT_TRUE(cluster.ask(2, port::WaitTransactions{start->place + 2, 1})->hashes.empty());
}

// What it fetches ahead pushes out what it is about to execute, and the others have long forgotten those transactions too.
TEST(GroupHost, ANodeThatWasAwayCatchesUpWhereFetchedTransactionsDoNotFit) {
  Cluster cluster(4);
  cluster.spare_bodies_bytes_max = 3'000;          // some three
  cluster.start();
  cluster.set_away(3, true);
  for (std::uint64_t nonce = 0; nonce < 30; ++nonce) ASSERT_TRUE(cluster.send_and_wait(0, nonce));
  cluster.set_away(3, false);
  const auto heard = cluster.ask(3, port::WaitBlocks{29, 20'000});
  ASSERT_TRUE(heard);
  EXPECT_EQ(heard->size(), 1u);
}

TEST(GroupHost, WhatABlockHadNoGasForRunsLaterHoweverLittleMemoryThereIs) {
  Cluster cluster(1, Suite::sm);                   // native transactions: a proposal may hold more than can run
  cluster.config().tx_gas_limit = cluster.config().block_gas_limit = 100'000;
  cluster.spare_bodies_bytes_max = 1;
  cluster.start();
  std::vector<port::SubmitTransaction> requests;
  for (std::uint64_t nonce = 0; nonce < 40; ++nonce) requests.push_back({cluster.transfer(nonce)});
  std::vector<std::promise<Hash>> hashes(requests.size());
  for (std::size_t i = 0; i < hashes.size(); ++i)  // at once: most are in one proposal
    cluster.service(0).handle(requests[i], [&hashes, i](const Result<Hash>& hash) { hashes[i].set_value(*hash); });
  for (auto& hash : hashes) EXPECT_TRUE(cluster.ask(0, port::WaitReceipt{hash.get_future().get(), 5'000}));
}

TEST(GroupHost, AFullPoolRefusesAClientBeforeItsTransactionIsLookedAt) {
  Cluster cluster(2);
  cluster.limits.pool.count_max = 1;
  cluster.start();
  cluster.set_away(1, true);                       // nothing is decided
  ASSERT_TRUE(cluster.ask(0, port::SubmitTransaction{cluster.transfer(0)}));
  const port::SubmitTransaction nonsense{{TransactionKind::web3, Bytes{1, 2, 3}}};
  Result<Hash> answer = cluster.ask(0, nonsense);
  for (int i = 0; i < 1'000 && answer.error().code != Code::pool_full; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
    answer = cluster.ask(0, nonsense);
  }
  EXPECT_EQ(answer.error().code, Code::pool_full) << answer.error().text;
}

TEST(GroupHost, ANodeThatWasRemovedTakesNoTransactions) {
  std::promise<Result<port::TransactionView>> waited;  // A cluster that stops answers its waiters.
  Cluster cluster(4);
  cluster.config().features = Features::newest();
  cluster.start();
  const EncodedTransaction early = cluster.transfer(5);
  const auto queued = cluster.ask(3, port::SubmitTransaction{early});
  ASSERT_TRUE(queued) << "it waits for the nonces before it";
  cluster.service(3).handle(port::WaitReceipt{*queued, 60'000},
                            [&](auto answer) { waited.set_value(std::move(answer)); });

  // The removal counts as an outage until node 0 has heard from its peers.
  Result<Hash> removal = Hash{};
  poll_until(std::chrono::seconds(20), [&] {
    removal = cluster.ask(0, port::SubmitTransaction{cluster.removal(0, 3)});
    return removal.has_value();
  });
  ASSERT_TRUE(removal) << removal.error().text;
  const auto removed = cluster.ask(3, port::WaitReceipt{*removal, 20'000});
  ASSERT_TRUE(removed) << removed.error().text;
  ASSERT_EQ(removed->receipt->output, abi::encode({U256(0)}));
  const auto dropped = waited.get_future().get();
  ASSERT_FALSE(dropped);
  EXPECT_EQ(dropped.error().code, Code::timeout) << "others may still run it";
  EXPECT_NE(dropped.error().text.find("removed"), std::string::npos) << dropped.error().text;

  const auto refused = cluster.ask(3, port::SubmitTransaction{cluster.transfer(1)});
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::wrong_group) << refused.error().text;
  EXPECT_EQ(cluster.ask(3, port::GetPool{})->queued_count, 0u);
  EXPECT_TRUE(cluster.send_and_wait(0, 1));
}

TEST(GroupHost, FindsThatItHasNoQuorumAndThatItHasOneAgain) {
  Cluster cluster(2);
  cluster.start();
  const auto finds = [&](std::size_t count) {
    for (int i = 0; i < 4'000 && cluster.host(0).problems().size() != count; ++i)
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    return cluster.host(0).problems();
  };
  EXPECT_TRUE(finds(0).empty());
  cluster.set_away(1, true);
  const auto found = finds(2);
  ASSERT_EQ(found.size(), 2u);
  EXPECT_EQ(found[0].kind, port::ProblemKind::no_peers);
  EXPECT_EQ(found[1].kind, port::ProblemKind::no_quorum);
  cluster.set_away(1, false);
  EXPECT_TRUE(finds(0).empty());
}

// Its hash is not what the pool knows it by.
TEST(GroupHost, WhoWaitsForANativeTransactionHearsThatItWasDropped) {
  Cluster cluster(2, Suite::sm);
  cluster.limits.pool.expiry_ms = 300;
  cluster.start();
  cluster.set_away(1, true);  // nothing is decided
  const auto hash = cluster.ask(0, port::SubmitTransaction{cluster.transfer(0)});
  ASSERT_TRUE(hash) << hash.error().text;
  EXPECT_EQ(cluster.ask(0, port::WaitReceipt{*hash, 20'000}).error().code, Code::pool_timeout);
}

}  // namespace
}  // namespace hanse::node
