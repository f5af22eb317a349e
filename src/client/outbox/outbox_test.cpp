// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs real outboxes, files and signatures against a model of a chain whose nodes lag, lose messages and deliver them
// late. All payments are equal, and two directories share one key.
#include "client/outbox/outbox.hpp"

#include <gtest/gtest.h>

#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "client/outbox/responses.hpp"
#include "protocol/ports/dropped_message.hpp"

namespace hanse::outbox {
namespace {

struct Crash {};

struct ModelChain {
  ModelChain(TransactionKind kind, std::uint64_t seed) : network{.kind = kind, .chain_id = 1}, prng(seed) {
    network.chain_text = "chain";
    network.group_text = "group";
  }

  BlockNumber head() const { return std::ssize(blocks) - 1; }
  bool is_web3() const { return network.kind == TransactionKind::web3; }
  std::string slot_of(const Transaction& tx) const { return is_web3() ? std::to_string(tx.nonce) : tx.nonce_text; }
  bool has_fault(std::uint64_t one_in) { return has_faults && prng.chance(1, one_in); }

  void mine() {
    std::vector<Hash>& block = blocks.emplace_back();
    std::uint64_t nonce = nonces.back();
    const auto execute = [&](const Transaction& tx) {
      if (!used_slots.insert(slot_of(tx)).second) return;
      block.push_back(tx.hash);
      receipts[tx.hash] = {tx.hash, tx.sender, true, head()};
      if (tx.to != tx.sender) paid.insert(tx.hash);
    };
    for (; is_web3() && pool.contains(std::to_string(nonce)); ++nonce) execute(pool.at(std::to_string(nonce)));
    for (const auto& [slot, tx] : pool)
      if (!is_web3() && tx.block_limit >= head()) execute(tx);
    std::erase_if(pool, [&](const auto& one) { return !is_web3() || one.second.nonce < nonce; });
    nonces.push_back(nonce);
  }

  // Runs around each request.
  void disturb() {
    if (has_fault(6)) mine();
    if (has_fault(25)) pool.clear();
    if (has_fault(40)) is_frozen = !is_frozen;
    if (has_fault(150))
      for (int i = 0; i < 300; ++i) mine();
    if (!delayed.empty() && has_fault(8)) {
      const Transaction& tx = delayed[prng.below(delayed.size())];
      pool[slot_of(tx)] = tx;
    }
    if (has_fault(15) && run_another) std::exchange(run_another, {})();
    if (has_fault(60)) throw Crash();
  }

  Network network;
  Prng prng;
  bool has_faults = true, is_frozen = false;
  int rejections_left = 0;
  std::vector<std::vector<Hash>> blocks{1};
  std::vector<std::uint64_t> nonces{0};  // after each block
  std::map<std::string, Transaction> pool;
  std::vector<Transaction> delayed;  // Every transaction that was not rejected can arrive at any time.
  std::set<std::string> used_slots;
  std::map<Hash, Receipt> receipts;
  std::set<Hash> paid;
  std::function<void()> run_another;  // a round of another process
};

// Each request is answered as of its own block, as behind a load balancer.
class ModelNode final : public Node {
 public:
  explicit ModelNode(ModelChain& chain) : chain_(chain) {}

  const Network& network() const override { return chain_.network; }
  Result<ChainIdentity> identify() override { return ChainIdentity(); }

  Result<Status> status(const Address& /*account*/) override {
    if (chain_.has_fault(15)) return fail(Code::unreachable, "lost");
    Status status{.head = visible_head(), .chain_id = 1};
    if (!chain_.is_web3()) return status;
    status.nonce = chain_.nonces.at(visible_head());
    for (status.pending_nonce = status.nonce; chain_.pool.contains(std::to_string(status.pending_nonce));)
      ++status.pending_nonce;
    return status;
  }

  Result<std::uint64_t> nonce_at(const Address& /*account*/, BlockNumber number) override {
    if (number > visible_head()) return fail(Code::not_found, "no such block");
    return chain_.nonces.at(number);
  }

  std::vector<Estimate> estimate(const Address& /*account*/, std::span<const Call> calls) override {
    return {calls.size(),
            Estimate{.verdict = chain_.has_fault(20) ? Verdict::rejected : Verdict::accepted, .gas = 21'000}};
  }

  std::vector<Delivery> send(std::span<const Bytes> transactions) override {
    std::vector<Delivery> deliveries;
    for (const Bytes& bytes : transactions) {
      const bool is_rejected = chain_.is_frozen || chain_.rejections_left-- > 0;
      if (is_rejected || chain_.has_fault(12)) {
        deliveries.push_back({is_rejected ? Verdict::rejected : Verdict::deferred, {Code::sender_frozen, "no"}});
        continue;
      }
      const Transaction tx = decode_transaction(Suite::standard, chain_.network.kind, bytes).value();
      chain_.delayed.push_back(tx);
      if (!chain_.has_fault(5)) chain_.pool[chain_.slot_of(tx)] = tx;
      deliveries.push_back({chain_.has_fault(4) ? Verdict::unknown : Verdict::accepted});
    }
    chain_.disturb();
    return deliveries;
  }

  std::vector<Receipt> receipts(std::span<const Hash> transactions) override {
    const BlockNumber head = visible_head();
    std::vector<Receipt> found;
    for (const Hash& hash : transactions)
      if (chain_.receipts.contains(hash) && chain_.receipts.at(hash).block_number <= head && !chain_.has_fault(3))
        found.push_back(chain_.receipts.at(hash));
    return found;
  }

  Result<std::vector<Hash>> transactions_in(BlockNumber first, BlockNumber last) override {
    if (last > visible_head()) return fail(Code::not_found, "no such block");
    std::vector<Hash> hashes;
    for (; first <= last; ++first) std::ranges::copy(chain_.blocks.at(first), std::back_inserter(hashes));
    return hashes;
  }

 private:
  BlockNumber visible_head() {
    chain_.disturb();
    const auto lag = static_cast<BlockNumber>(chain_.has_fault(3) ? chain_.prng.below(4) : 0);
    return std::max<BlockNumber>(chain_.head() - lag, 0);
  }

  ModelChain& chain_;
};

struct World {
  static constexpr std::size_t kDirectoryCount = 2, kProcessCount = 4;

  World(TransactionKind kind, std::uint64_t seed) : chain(kind, seed) {}

  Outbox& process(std::size_t index) {
    auto& slot = processes.at(index);
    if (slot) return *slot;
    Options options{directory.path() / std::to_string(index % kDirectoryCount), address_of(key.suite, key.public_key)};
    options.nodes = {[this]() -> Result<std::unique_ptr<Node>> { return std::make_unique<ModelNode>(chain); }};
    options.clock = [this] { return now_ms; };
    options.sign = [this](std::span<const Draft> drafts) {
      std::vector<Result<Bytes>> results;
      for (const Draft& draft : drafts) results.push_back(sign_uniquely(key, draft.tx));
      return results;
    };
    return slot.emplace(Outbox::open(std::move(options)).value());
  }

  Result<Added> add(std::size_t index, const std::string& id, std::uint64_t value = 1) {
    Payment payment{.id = id, .call = {.to = Address{{7}}, .value = U256(value)}};
    payment.digest = digest_of(payment.call);
    ids.emplace(index % kDirectoryCount, id);
    return process(index).add({payment}).value().front();
  }

  void advance(std::size_t index, const std::optional<std::string>& only_id = {}) {
    now_ms += static_cast<TimeMs>(chain.prng.below(900));
    try {
      EXPECT_TRUE(process(index).advance(only_id));
    } catch (const Crash&) {
      processes.at(index).reset();
    }
  }

  void take_random_step() {
    const std::size_t index = chain.prng.below(kProcessCount);
    const std::string id = std::to_string(ids.size() / 2 + chain.prng.below(4));
    if (chain.prng.chance(1, 2)) ASSERT_TRUE(add(index, id));
    if (chain.prng.chance(1, 6)) ASSERT_TRUE(process(index).cancel(id));
    chain.run_another = [this, index] { advance((index + kDirectoryCount) % kProcessCount); };
    advance(index, chain.prng.chance(1, 2) ? std::optional(id) : std::nullopt);
  }

  // Ends the faults, finishes every payment, and then delivers every old transaction once more.
  void heal() {
    chain.has_faults = false;
    chain.is_frozen = false;
    for (int round = 0; round < 40; ++round) {
      advance(round % kDirectoryCount);
      chain.mine();
    }
    for (const Transaction& tx : chain.delayed) {
      chain.pool[chain.slot_of(tx)] = tx;
      chain.mine();
    }
  }

  Payment payment(std::size_t index, const std::string& id) {
    return process(index).store().find(id).value().value_or(Payment());
  }

  const TemporaryFolder directory{"outbox"};
  const KeyPair key = KeyPair::generate(Suite::standard);
  ModelChain chain;
  TimeMs now_ms = 1'000'000;
  std::array<std::optional<Outbox>, kProcessCount> processes;
  std::set<std::pair<std::size_t, std::string>> ids;
};

TEST(Outbox, TheChainHasEverySuccessfulPaymentOnceAndNoOther) {
  std::map<State, int> counts;
  for (std::uint64_t seed = 1; seed <= 16; ++seed) {
    SCOPED_TRACE(seed);
    World world(seed % 4 == 0 ? TransactionKind::native : TransactionKind::web3, seed);
    for (int step = 0; step < 100; ++step) world.take_random_step();
    world.heal();
    std::vector<Hash> reported;
    for (const auto& [index, id] : world.ids) {
      const Payment payment = world.payment(index, id);
      EXPECT_NE(payment.state, State::pending) << id;
      ++counts[payment.state];
      if (payment.state == State::succeeded) reported.push_back(payment.transaction.value_or(Hash()));
    }
    std::ranges::sort(reported);
    EXPECT_TRUE(std::ranges::equal(reported, world.chain.paid)) << reported.size() << " of " << world.chain.paid.size();
  }
  for (const State state : {State::succeeded, State::rejected, State::cancelled}) EXPECT_GT(counts[state], 5);
}

struct QuietOutbox : testing::Test {
  QuietOutbox() { world.chain.has_faults = false; }
  World world{TransactionKind::web3, 1};
};

TEST_F(QuietOutbox, AnIdKeepsItsContentAndItsFirstOutcome) {
  world.chain.is_frozen = true;
  EXPECT_TRUE(world.add(0, "a").value().is_new);
  world.advance(0);
  world.heal();
  EXPECT_EQ(world.add(2, "a").value().payment.state, State::rejected);
  EXPECT_EQ(world.add(2, "a", 2).error().code, Code::in_use);
  EXPECT_TRUE(world.chain.paid.empty());
}

TEST_F(QuietOutbox, ForgetsAnIdAfterItsRetention) {
  constexpr TimeMs kDayMs = 86'400'000;
  ASSERT_TRUE(world.add(0, "a"));
  world.heal();
  world.now_ms += (kRetentionDays - 1) * kDayMs;
  EXPECT_FALSE(world.add(0, "a").value().is_new);
  world.now_ms += 2 * kDayMs;
  ASSERT_TRUE(world.add(0, "b"));
  EXPECT_TRUE(world.add(0, "a").value().is_new);
}

TEST_F(QuietOutbox, ACommandNeverSendsAnAbandonedPayment) {
  ASSERT_TRUE(world.add(0, "abandoned"));
  world.advance(0, "abandoned");
  world.chain.pool.clear();
  ASSERT_TRUE(world.add(2, "next"));
  for (int round = 0; round < 30; ++round) {
    world.advance(2, "next");
    world.chain.mine();
  }
  EXPECT_EQ(world.payment(0, "next").state, State::succeeded);
  EXPECT_EQ(world.payment(0, "abandoned").state, State::pending);
  EXPECT_EQ(world.chain.paid.size(), 1U);
}

TEST_F(QuietOutbox, FillsTheGapThatARejectedPaymentLeaves) {
  for (const char* id : {"rejected", "behind"}) ASSERT_TRUE(world.add(0, id));
  world.chain.rejections_left = 1;
  world.heal();
  EXPECT_EQ(world.payment(0, "rejected").state, State::rejected);
  EXPECT_EQ(world.payment(0, "behind").state, State::succeeded);
}

TEST(Outbox, ACancelledPaymentCannotArriveLate) {
  for (const auto kind : {TransactionKind::web3, TransactionKind::native}) {
    World world(kind, 1);
    world.chain.has_faults = false;
    ASSERT_TRUE(world.add(0, "a"));
    world.advance(0);
    world.chain.pool.clear();
    ASSERT_TRUE(world.process(0).cancel("a"));
    world.heal();
    EXPECT_EQ(world.payment(0, "a").state, State::cancelled);
    EXPECT_TRUE(world.chain.paid.empty());
  }
}

TEST(SendErrors, OnlyAKnownRejectionProvesThatTheNodeLacksTheTransaction) {
  using enum TransactionKind;
  const std::string dropped = std::string("InsufficientFunds") + kDroppedFromPool;
  const struct {  // NOLINT(clang-analyzer-optin.performance.Padding)
    TransactionKind kind;
    std::int32_t rpc_code;
    const char* text;
    Verdict verdict;
  } cases[] = {
      {web3, -32000, "already known", Verdict::accepted},
      {web3, -32000, "insufficient funds for gas * price + value", Verdict::rejected},
      {web3, -32603, "insufficient funds; the transaction was sent to a node", Verdict::unknown},
      {web3, -32000, "nonce too low", Verdict::unknown},
      {web3, -32000, "replacement transaction underpriced", Verdict::unknown},
      {web3, -32000, "txpool is full", Verdict::deferred},
      {web3, -32005, "limit exceeded: the link is overloaded", Verdict::unknown},
      {web3, -32005, "rate limit exceeded; retry in 1 s", Verdict::deferred},
      {web3, 4100, "access denied", Verdict::rejected},
      {web3, 0, "connection reset", Verdict::unknown},
      {native, 10015, "InsufficientFunds", Verdict::rejected},
      {native, 10015, dropped.c_str(), Verdict::unknown},
      {native, 10000, "NonceCheckFail", Verdict::unknown},
      {native, -32004, "timed out", Verdict::unknown},
  };
  for (const auto& one : cases) {
    const Error error{.code = Code::refused, .text = one.text, .rpc_code = one.rpc_code};
    EXPECT_EQ(classify_send_error(one.kind, {std::unexpected(error)}).verdict, one.verdict) << one.text;
  }
}

}  // namespace
}  // namespace hanse::outbox
