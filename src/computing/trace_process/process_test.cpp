// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The test program is both sides, as hanse is: see main() below.
#include "computing/trace_process/process.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <future>
#include <latch>
#include <mutex>

#include "computing/executor/chain_fixture.hpp"
#include "computing/trace_process/serve.hpp"
#include "computing/vm/assembler.hpp"

namespace hanse::trace_process {
namespace {

using executor::address;
using vm::Assembly;
using enum vm::Op;

const Address kUser = address(1), kContract = address(2);

struct Traces : testing::Test {
  executor::Chain chain;
  Processes processes;
  Traces() {
    chain.state.put_code(Suite::standard, kContract, Assembly().sstore(5, 7).push(1).op({SLOAD, BLOCKHASH}).bytes);
  }

  std::string trace_call(std::string script, std::uint32_t timeout_ms = 60'000) {
    return trace_call(std::move(script), timeout_ms, chain.state);
  }
  std::string trace_call(std::string script, std::uint32_t timeout_ms, const state::StateReader& state) {
    const auto context = chain.context();
    const executor::CallRequest call{.from = kUser, .to = kContract};
    const port::TraceOptions options{
        .tracer = port::TracerKind::javascript, .timeout_ms = timeout_ms, .script = std::move(script)};
    const auto json = processes.trace({.context = context, .options = options, .call = &call}, state);
    return json ? *json : json.error().text;
  }
  std::string value_of(const std::string& expression) {
    return trace_call("{ fault() {}, result(ctx, db) { return " + expression + " } }");
  }
};

TEST_F(Traces, ACall) {
  chain.state.put_slot(kContract, 9, 3);
  EXPECT_EQ(trace_call("{ n: 0, step() { this.n++ }, fault() {}, result() { return this.n } }"), "7");
  EXPECT_EQ(value_of("db.getState(ctx.to, toWord('0x5'))[31] + db.getState(ctx.to, toWord('0x9'))[31]"), "10");
}

// As the ledger has it: what crosses to the process is the encoded form.
Transaction signed_by(const KeyPair& key, Transaction tx, const GroupConfig& config) {
  tx.nonce_text = "1";
  tx.block_limit = 500;
  const Bytes encoded = tx.kind == TransactionKind::web3
                            ? sign_web3_transaction(key, tx)
                            : sign_native_transaction(key, tx, config.chain_id, config.group_id);
  return decode_transaction(Suite::standard, tx.kind, encoded).value();
}

TEST_F(Traces, ABlockAndATransactionInIt) {
  const KeyPair key = KeyPair::generate(Suite::standard);
  const std::vector<Transaction> ran = {signed_by(key, chain.web3(kUser, kContract, 0), chain.config),
                                        signed_by(key, chain.native(kUser, kContract), chain.config)};
  const auto context = chain.context();
  const port::TraceOptions options{
      .tracer = port::TracerKind::javascript,
      .script = "{ fault() {}, result(ctx, db) { return [ctx.txIndex, db.getNonce(ctx.from)] } }"};
  const auto all = processes.trace({.context = context, .options = options, .ran = ran}, chain.state);
  ASSERT_TRUE(all) << all.error().text;
  EXPECT_TRUE(all->contains("\"result\":[0,1]") && all->contains("\"result\":[1,1]")) << *all;
  EXPECT_EQ(processes.trace({.context = context, .options = options, .ran = ran, .index = 1}, chain.state), "[1,1]");
}

TEST_F(Traces, WhatNeverEndsIsEnded) {
  for (const char* loop :
       {"for (;;) {}", "/(a*)*b/.test('a'.repeat(50))", "'x'.repeat(1e6).split('').sort(() => { for (;;) {} })"}) {
    const std::string text = trace_call(fmt::format("{{ fault() {{}}, result() {{ {} }} }}", loop), 300);
    EXPECT_TRUE(text.starts_with("execution timeout")) << loop << ": " << text;
  }
  EXPECT_EQ(value_of("1"), "1");
}

TEST_F(Traces, MemoryIsBounded) {
  const std::string text = value_of("(() => { const all = []; for (;;) all.push('x'.repeat(1e6) + all.length) })()");
  EXPECT_TRUE(text.contains("memory")) << text;
  EXPECT_EQ(value_of("1"), "1");
}

// Even with a fault of the engine nothing is to be had there.
TEST(Confined, AProcessOpensNothingAndReachesNobody) {
  const pid_t child = ::fork();
  if (child == 0) {
    if (!confine()) ::_exit(100);
    const bool succeeded[] = {::open("/dev/null", O_RDONLY) >= 0,
                              ::socket(AF_INET, SOCK_STREAM, 0) >= 0,
                              ::dup(0) >= 0,
                              ::kill(::getpid(), 0) == 0,
                              ::fork() >= 0,
                              ::unlink("/nowhere") == 0 || errno != EPERM};
    int code = 0;
    for (const bool one : succeeded) code = code * 2 + one;
    ::_exit(code);
  }
  int status = 0;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_TRUE(WIFEXITED(status)) << status;
  EXPECT_EQ(WEXITSTATUS(status), 0);
}

// Its first row comes once the test lets it.
class SlowState final : public state::StateReader {
 public:
  SlowState(const state::StateReader& below, std::latch& asked, std::latch& answered)
      : below_(below), asked_(asked), answered_(answered) {}
  Result<std::optional<Bytes>> get(BytesView key) const override {
    std::call_once(once_, [this] {
      asked_.count_down();
      answered_.wait();
    });
    return below_.get(key);
  }

 private:
  const state::StateReader& below_;
  std::latch &asked_, &answered_;
  mutable std::once_flag once_;
};

TEST_F(Traces, OnlyAFewRunAtOnce) {
  const std::string script = "{ fault() {}, result() { return 'done' } }";
  std::latch asked(2), answered(1);
  const SlowState states[] = {{chain.state, asked, answered}, {chain.state, asked, answered}};
  std::vector<std::future<std::string>> running;
  running.reserve(std::size(states));
  for (const SlowState& state : states)
    running.push_back(std::async(std::launch::async, [&] { return trace_call(script, 60'000, state); }));
  asked.wait();
  EXPECT_TRUE(trace_call(script).contains("too many concurrent"));
  answered.count_down();
  for (auto& one : running) EXPECT_EQ(one.get(), "\"done\"");
  EXPECT_EQ(trace_call(script), "\"done\"");
}

TEST_F(Traces, ARowThatCannotBeReadIsAnError) {
  chain.state.broken = Error{Code::io, "the disk is gone"};
  EXPECT_EQ(value_of("1"), "the disk is gone");
}

}  // namespace
}  // namespace hanse::trace_process

int main(int argc, char** argv) {
  if (argc == 2 && argv[1] == hanse::trace_process::kArgument) return hanse::trace_process::serve();
  testing::InitGoogleTest(&argc, argv);
  return RUN_ALL_TESTS();
}
