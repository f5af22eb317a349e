// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs real outboxes, files and signatures against model_chain.hpp. All payments are equal, and use one key.
#include "client/outbox/outbox.hpp"

#include <gtest/gtest.h>
#include <sqlite3.h>

#include "base/temporary_folder.hpp"
#include "client/outbox/model_chain.hpp"
#include "client/outbox/responses.hpp"
#include "protocol/ports/dropped_message.hpp"

namespace hanse::outbox {
namespace {

namespace fs = std::filesystem;

// Two processes share each directory. Without payment IDs in the ledger, each directory has its own IDs.
struct World {
  static constexpr std::size_t kDirectoryCount = 3, kProcessCount = 2 * kDirectoryCount;

  World(TransactionKind kind, std::uint64_t seed, bool has_ids) : chain(kind, seed, has_ids) {}

  fs::path directory_of(std::size_t index) const { return root.path() / std::to_string(index % kDirectoryCount); }

  Outbox& process(std::size_t index) {
    auto& slot = processes.at(index);
    if (slot) return *slot;
    Options options{directory_of(index), address_of(key.suite, key.public_key)};
    options.nodes = {[this]() -> Result<std::unique_ptr<Node>> { return std::make_unique<ModelNode>(chain); }};
    options.clock = [this] { return now_ms; };
    options.sign = [this](std::span<const Draft> drafts) {
      std::vector<Result<Bytes>> results;
      for (const Draft& draft : drafts) results.push_back(sign_draft(key, draft));
      return results;
    };
    slot.emplace(Outbox::open(std::move(options)).value());
    return *slot;
  }

  Result<Added> add(std::size_t index, const std::string& id, std::uint64_t value = 1,
                    std::optional<std::uint64_t> nonce = {}) {
    Payment payment{.id = id, .call = {.to = Address{{7}}, .value = U256(value), .nonce = nonce}};
    payment.digest = digest_of(payment.call);
    ids.emplace(id, index % kDirectoryCount);
    return process(index).add({payment}).value().front();
  }

  // A final status must never change, whichever process reports it.
  void advance(std::size_t index, const std::optional<std::string>& only_id = {}) {
    now_ms += static_cast<TimeMs>(chain.prng.below(900));
    try {
      EXPECT_TRUE(process(index).advance(only_id));
      for (const auto& [id, payment] : process(index).store().finished()) {
        unsent_count += payment.state == State::not_sent;
        if (!is_final(payment.state)) continue;
        const auto outcome = std::pair(payment.state, payment.transaction);
        EXPECT_EQ(outcomes.emplace(id, outcome).first->second, outcome) << id;
      }
    } catch (const Crash&) {
      processes.at(index).reset();
    }
  }

  // Takes a backup of a directory, and replaces the directory with the previous backup, or with nothing.
  void lose_disk(std::size_t index) {
    process(index);
    for (const std::size_t user : {index, index + kDirectoryCount}) processes.at(user % kProcessCount).reset();
    const fs::path live = directory_of(index), backup = live.string() + ".backup", next = live.string() + ".next";
    fs::rename(live, next);
    if (fs::exists(backup)) fs::rename(backup, live);
    fs::rename(next, backup);
  }

  void take_random_step() {
    const std::size_t index = chain.prng.below(kProcessCount);
    std::string id = std::to_string(step_count++ / 3 + chain.prng.below(4));
    if (!chain.has_ids) id += fmt::format("/{}", index % kDirectoryCount);
    if (chain.has_ids && chain.prng.chance(1, 12)) lose_disk(index);
    if (chain.prng.chance(1, 2)) ASSERT_TRUE(add(index, id));
    if (chain.prng.chance(1, 6)) ASSERT_TRUE(process(index).cancel(id));
    chain.run_another = [this, index] { advance((index + kDirectoryCount) % kProcessCount); };
    advance(index, chain.prng.chance(1, 2) ? std::optional(id) : std::nullopt);
  }

  // Ends the faults, finishes every payment, and then delivers every old transaction once more.
  void heal(bool repeats_requests = false) {
    chain.has_faults = false;
    chain.is_frozen = false;
    if (repeats_requests)
      for (const auto& [id, index] : std::map(ids)) ASSERT_TRUE(add(index, id));
    for (int round = 0; round < 60; ++round) {
      advance(round % kDirectoryCount);
      chain.mine();
    }
    for (const Transaction& tx : chain.delayed) {
      chain.pool[chain.slot_of(tx)] = tx;
      chain.mine();
    }
  }

  Payment payment(std::size_t index, const std::string& id) {
    return process(index).find(id).value().value_or(Payment());
  }

  const TemporaryFolder root{"outbox"};
  const KeyPair key = KeyPair::generate(Suite::standard);
  ModelChain chain;
  TimeMs now_ms = 1'000'000;
  std::size_t step_count = 0, unsent_count = 0;
  std::array<std::optional<Outbox>, kProcessCount> processes;
  std::map<std::string, std::size_t> ids;  // with a directory that was asked for it
  std::map<std::string, std::pair<State, std::optional<Hash>>> outcomes;
};

TEST(Outbox, ReadsAnOutcomeFromANodeThatHasBecomeStale) {
  for (const TransactionKind kind : {TransactionKind::web3, TransactionKind::native}) {
    for (const bool has_ids : {false, true}) {
      World world(kind, 1, has_ids);
      world.chain.has_faults = false;
      ASSERT_TRUE(world.add(0, "leave"));
      world.advance(0);
      world.chain.mine();
      world.chain.is_stale = true;
      world.advance(0);
      EXPECT_EQ(world.process(0).find("leave").value().value_or(Payment()).state, State::succeeded) << has_ids;
    }
  }
}

TEST(Outbox, TheChainHasEverySuccessfulPaymentOnceAndNoOther) {
  std::map<State, std::size_t> counts;
  for (std::uint64_t seed = 1; seed <= 16; ++seed) {
    SCOPED_TRACE(seed);
    World world(seed % 4 == 0 ? TransactionKind::native : TransactionKind::web3, seed, seed <= 8);
    for (int step = 0; step < 100; ++step) world.take_random_step();
    world.heal(true);
    std::vector<Hash> reported;
    for (const auto& [id, index] : world.ids) {
      const Payment payment = world.payment(index, id);
      EXPECT_TRUE(is_final(payment.state)) << id;
      ++counts[payment.state];
      if (payment.state == State::succeeded) reported.push_back(payment.transaction.value_or(Hash()));
    }
    counts[State::not_sent] += world.unsent_count;
    std::ranges::sort(reported);
    EXPECT_TRUE(std::ranges::equal(reported, world.chain.paid)) << reported.size() << " of " << world.chain.paid.size();
  }
  for (const State state : {State::succeeded, State::not_sent, State::cancelled}) EXPECT_GT(counts[state], 5U);
}

struct QuietOutbox : testing::TestWithParam<bool> {
  QuietOutbox() { world.chain.has_faults = false; }
  World world{TransactionKind::web3, 1, GetParam()};
};
INSTANTIATE_TEST_SUITE_P(WithAndWithoutIds, QuietOutbox, testing::Bool());

TEST_P(QuietOutbox, ARejectionDoesNotUseTheIdButABlockDoes) {
  world.chain.is_frozen = true;
  ASSERT_TRUE(world.add(0, "a"));
  for (int round = 0; round < 2; ++round) world.advance(0);
  EXPECT_EQ(world.payment(0, "a").state, State::not_sent);
  world.heal(true);
  EXPECT_EQ(world.payment(0, "a").state, State::succeeded);
  EXPECT_EQ(world.process(0).store().find("a").value().has_value(), !GetParam());
  const auto other = world.add(3, "a", 2);
  world.heal();
  EXPECT_FALSE(other && check_content(world.payment(3, "a"), other->content));
  EXPECT_EQ(world.chain.paid.size(), 1U);
}

TEST_P(QuietOutbox, FinishesPaymentsAndCancellationsAfterTheChainIdChanges) {
  Payment payment{.id = "pinned", .call = {.to = Address{{7}}, .value = U256(1), .chain_id = 1}};
  payment.digest = digest_of(payment.call);
  ASSERT_TRUE(world.process(0).add({payment}));
  for (const char* id : {"plain", "cancelled"}) ASSERT_TRUE(world.add(0, id));
  world.advance(0);
  ASSERT_TRUE(world.process(0).cancel("cancelled"));
  world.advance(0);
  world.chain.network.chain_id = 2;
  world.heal();
  EXPECT_EQ(world.payment(0, "pinned").state, State::succeeded);
  EXPECT_EQ(world.payment(0, "plain").state, State::succeeded);
  EXPECT_EQ(world.payment(0, "cancelled").state, State::cancelled);
  world.chain.network.chain_id = 1;
  world.heal();
  EXPECT_EQ(world.chain.paid.size(), 2U);
}

TEST_P(QuietOutbox, ACommandNeverSendsAnAbandonedPayment) {
  ASSERT_TRUE(world.add(0, "abandoned"));
  world.advance(0, "abandoned");
  world.chain.pool.clear();
  ASSERT_TRUE(world.add(3, "next"));
  for (int round = 0; round < 30; ++round) {
    world.advance(3, "next");
    world.chain.mine();
  }
  EXPECT_EQ(world.payment(0, "next").state, State::succeeded);
  EXPECT_EQ(world.payment(0, "abandoned").state, State::pending);
  EXPECT_EQ(world.chain.paid.size(), 1U);
}

TEST_P(QuietOutbox, FillsTheGapThatARejectedPaymentLeaves) {
  ASSERT_TRUE(world.add(0, "rejected", 5));
  ASSERT_TRUE(world.add(0, "behind"));
  world.chain.rejected_value = 5;
  world.heal();
  EXPECT_EQ(world.payment(0, "rejected").state, State::not_sent);
  EXPECT_EQ(world.payment(0, "behind").state, State::succeeded);
}

TEST_P(QuietOutbox, SignsOnlyWhatTheBalanceCovers) {
  world.chain.balance = 25;
  for (const char* id : {"a", "b", "c", "d"}) ASSERT_TRUE(world.add(0, id, 10));
  ASSERT_TRUE(world.add(0, "free", 0));
  world.advance(0);
  EXPECT_EQ(world.chain.pool.size(), 3U);
  world.chain.balance = 5;
  world.heal();
  EXPECT_EQ(world.payment(0, "d").failure.value_or(Failure()).code, Code::insufficient_funds);
  EXPECT_EQ(world.chain.paid.size(), 3U);
}

TEST_P(QuietOutbox, SlowEstimatesDelayOnlyTheirOwnKind) {
  world.chain.on_estimate = [this](const Transaction& call) { world.now_ms += call.value.is_zero() ? 0 : 100; };
  for (int i = 0; i < 100; ++i) ASSERT_TRUE(world.add(0, std::to_string(i)));
  ASSERT_TRUE(world.add(0, "quick", 0));
  world.advance(0);
  EXPECT_TRUE(world.payment(0, "quick").slot);
  EXPECT_LT(world.chain.pool.size(), 10U);
}

TEST_P(QuietOutbox, AGivenNonceIsUsedExactlyOrNotAtAll) {
  ASSERT_TRUE(world.add(0, "second", 1, 1));
  world.heal();
  EXPECT_EQ(world.payment(0, "second").state, State::pending);
  ASSERT_TRUE(world.add(0, "first", 1, 0));
  world.heal();
  ASSERT_TRUE(world.add(0, "late", 1, 1));
  world.heal();
  EXPECT_EQ(world.payment(0, "late").failure.value_or(Failure()).code, Code::nonce_used);
  EXPECT_EQ(world.chain.nonces.back(), 2U);
  EXPECT_EQ(world.chain.paid.size(), 2U);
}

TEST_P(QuietOutbox, ACancelledPaymentCannotArriveLate) {
  for (const auto kind : {TransactionKind::web3, TransactionKind::native}) {
    World own(kind, 1, GetParam());
    own.chain.has_faults = false;
    ASSERT_TRUE(own.add(0, "a"));
    own.advance(0);
    own.chain.pool.clear();
    ASSERT_TRUE(own.process(0).cancel("a"));
    own.heal();
    EXPECT_EQ(own.payment(0, "a").state, State::cancelled);
    EXPECT_TRUE(own.chain.paid.empty());
  }
}

TEST(Outbox, IdsFromBeforeTheVoteAndFromFormatOneStayUsed) {
  World world(TransactionKind::web3, 1, false);
  world.chain.has_faults = false;
  ASSERT_TRUE(world.add(0, R"("quoted")"));
  ASSERT_TRUE(world.process(0).cancel("quoted"));
  world.heal();
  ASSERT_TRUE(world.add(0, "signed"));
  world.advance(0);
  const std::string path = world.process(0).store().path();
  world.processes = {};
  const auto ignore = [](int, std::string_view message) { return fail(Code::io, "{}", message); };
  ASSERT_TRUE(sqlite::Database::open(path, SQLITE_OPEN_READWRITE, ignore)
                  ->run("PRAGMA journal_mode = WAL; PRAGMA user_version = 1"));
  world.chain.has_ids = true;
  world.ids = {{"quoted", 0}, {"signed", 0}};
  for (int repeat = 0; repeat < 2; ++repeat) world.heal(true);
  EXPECT_EQ(world.payment(0, "quoted").state, State::succeeded);
  EXPECT_EQ(world.chain.paid.size(), 2U);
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
      {web3, -32000, "txpool is full", Verdict::unknown},
      {web3, -32005, "limit exceeded: the link is overloaded", Verdict::unknown},
      {web3, -32005, "rate limit exceeded; retry in 1 s", Verdict::unknown},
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
