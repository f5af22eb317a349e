// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A whole group of one node, with executors.
#include <gtest/gtest.h>

#include <set>

#include "node/executors/test_site.hpp"
#include "node/group/health/group_metrics.hpp"
#include "node/queries/node_service.hpp"
#include "node/runtime/threads.hpp"

namespace hanse::node {
namespace {

using executors::JobKind;
using executors::JobOutcome;

class HostWithExecutors : public testing::Test {
 protected:
  HostWithExecutors() {
    GroupHostConfig config{.key = key(1), .history_blocks = 100, .executors = &site_.node};
    config.genesis.config.features = Features::newest();
    config.genesis.config.sealers = {{config.key.public_key, 1}};
    config.genesis.timestamp_ms = 1'700'000'000'000;
    host_ = GroupHost::open(config, kv::open_memory(), threads_, site_.metrics, Log()).value();
    service_ = std::make_unique<NodeService>(*host_, "node0");
    host_->start({[](std::span<const NodeId>, const SharedBytes&) {}, [](const SharedBytes&) {}});
    contract_ = send(2, 0, vm::deployment_of(executors::counting_code())).receipt->contract_address;
  }
  ~HostWithExecutors() override { host_->stop(); }

  static KeyPair key(std::uint64_t name) { return KeyPair::from_secret(Suite::standard, U256(name).to_be()).value(); }
  static Bytes steps(std::uint64_t count) { return to_bytes(U256(count).to_be()); }

  template <class Request>
  Result<typename Request::Reply> ask(Request request) {
    std::promise<Result<typename Request::Reply>> promise;
    auto future = promise.get_future();
    service_->handle(std::move(request), [promise = std::move(promise)](Result<typename Request::Reply> reply) mutable {
      promise.set_value(std::move(reply));
    });
    return future.get();
  }
  EncodedTransaction signed_by(std::uint64_t sender, std::uint64_t nonce, Bytes input) const {
    const Transaction tx{.type = 2,
                         .to = contract_,
                         .nonce = nonce,
                         .gas_limit = 5'000'000,
                         .chain_id = 20'200,
                         .input = std::move(input)};
    return {tx.kind, sign_web3_transaction(key(sender), tx)};
  }
  port::TransactionView send(std::uint64_t sender, std::uint64_t nonce, Bytes input) {
    const Hash hash = ask(port::SubmitTransaction{signed_by(sender, nonce, std::move(input))}).value();
    return ask(port::WaitReceipt{hash, 60'000}).value();
  }
  template <class Request>
  std::string text_of(Request request) {
    const auto answer = ask(std::move(request));
    return answer ? std::string(as_text(tars::encode(*answer)))
                  : fmt::format("{}: {}", static_cast<int>(answer.error().code), answer.error().text);
  }

  executors::TestSite site_{executors::kTwice};
  Threads threads_;
  std::unique_ptr<GroupHost> host_;
  std::unique_ptr<NodeService> service_;
  std::optional<Address> contract_;
};

TEST_F(HostWithExecutors, TheyRecoverSignersAndRunBlocks) {
  site_.add();
  site_.add();
  for (std::uint64_t nonce = 0; nonce < 3; ++nonce) {
    const auto decided = send(3, nonce, steps(10));
    EXPECT_EQ(decided.transaction.sender, address_of(Suite::standard, key(3).public_key));
    EXPECT_EQ(decided.receipt->output, steps(nonce + 1));
  }
  EXPECT_EQ(site_.node.parts_elsewhere.value(), 3u);
  EXPECT_EQ(site_.jobs(JobKind::signers, JobOutcome::done), 6u);
  EncodedTransaction forged = signed_by(3, 3, steps(10));
  std::fill(forged.bytes.end() - 16, forged.bytes.end(), 0xff);
  *(forged.bytes.end() - 32) = 0xff;
  EXPECT_FALSE(ask(port::SubmitTransaction{forged}));
  host_->stop();
  std::uint64_t serial_count = 0;
  for (const Counter* blocks : host_->metrics().serial_blocks) serial_count += blocks->value();
  EXPECT_EQ(serial_count, static_cast<std::uint64_t>(host_->view()->head().number));
}

TEST_F(HostWithExecutors, QueriesHaveTheSameAnswersThere) {
  const auto first = send(3, 0, steps(10));
  send(3, 1, steps(10));
  const port::CallContract call{.from = first.transaction.sender, .to = contract_, .input = steps(10'000)};
  port::CallContract earlier = call, overridden = call, starved = call, twice_overridden = call;
  earlier.at = first.receipt->block_number;
  overridden.overrides = {{.address = *contract_, .whole_storage = true}};
  twice_overridden.overrides = {{.address = *contract_}, {.address = *contract_}};
  starved.gas_limit = 50'000;
  const port::TraceOptions calls{.tracer = port::TracerKind::calls}, prestate{.tracer = port::TracerKind::prestate};
  const auto all = [&] {
    return std::vector{text_of(call),
                       text_of(earlier),
                       text_of(overridden),
                       text_of(starved),
                       text_of(port::EstimateGas{call}),
                       text_of(port::EstimateGas{starved}),
                       text_of(port::TraceCall{call, prestate}),
                       text_of(port::TraceTransaction{first.transaction.hash, {}}),
                       text_of(port::TraceBlock{first.receipt->block_number, calls}),
                       text_of(port::TraceTransaction{Hash{{1}}, {}}),
                       text_of(twice_overridden)};
  };
  const auto here = all();
  EXPECT_EQ(std::set(here.begin(), here.end()).size(), here.size());
  site_.add();
  site_.add({}, {.guessing = executors::Guessing::always});
  EXPECT_EQ(all(), here);
  EXPECT_EQ(site_.jobs(JobKind::query, JobOutcome::done), 2 * (here.size() - 2));
}

}  // namespace
}  // namespace hanse::node
