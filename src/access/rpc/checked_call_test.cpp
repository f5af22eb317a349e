// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/checked_call.hpp"

#include <gtest/gtest.h>

#include <future>
#include <thread>

#include "access/auth/audit/audit_search.hpp"
#include "access/auth/gate.hpp"
#include "access/port/sender_scope.hpp"
#include "access/rpc/ask_test_node.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::rpc {
namespace {

// An anonymous client of the test node, with one role.
class CheckedCallTest : public testing::Test {
 protected:
  void set_role(const std::string& keys) {
    ASSERT_TRUE(gate_.set_policy(auth::PolicyFiles{"access.ini", "[access]\nanonymous = r\n[role r]\n" + keys}));
    gate_.authenticate({.peer = "192.0.2.1:1"}, auth::Port::web3,
                       [this](auth::Authentication result) { client_ = result.value().client; });
  }
  Json response_of(const JsonRpc& facade, const std::string& method, const Json& params) {
    Json response;
    facade.handle(
        Json{{"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", params}}.dump(),
        [&](const std::string& text) { response = Json::parse(text); }, client_);
    return response;
  }
  // Returns the error code, or 0.
  int code_of(const JsonRpc& facade, const std::string& method, const Json& params) {
    const Json response = response_of(facade, method, params);
    return response.contains("result") ? 0 : response.at("error").at("code").get<int>();
  }
  int call() { return code_of(web3_, "eth_call", Json::array({{{"to", to_hex0x(test_address(1))}}})); }
  int send_native() {
    return code_of(native_, "sendTransaction", {"group0", "", to_hex0x(asked_.node.transaction(1).encoded)});
  }
  // Waits until the audit log has a record of this method.
  auth::AuditEvent recorded(const std::string& method) const {
    for (int i = 0; i < 6000; ++i) {
      const auto page = auth::search_audit_log(auth::audit_directory(directory_.path()), {.text = method}).value();
      if (!page.records.empty()) return page.records.front().event;
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    return {};
  }

  TemporaryFolder directory_{"checked-call"};
  Asked asked_;
  auth::Gate gate_{directory_.path(), asked_.metrics, Log()};
  auth::ClientPtr client_;
  JsonRpc web3_ = web3_facade(asked_.config, asked_.group(), asked_.metrics).http;
  JsonRpc native_ = native_facade(asked_.config, {asked_.group()}, asked_.amop, asked_.metrics).http;
};

TEST_F(CheckedCallTest, ChargesACallForItsGas) {
  set_role("classes = read\ndaily_quota = 100");
  ASSERT_EQ(call(), 0);
  asked_.node.call_result.gas_used = 9'000'000;
  ASSERT_EQ(call(), 0);
  EXPECT_EQ(call(), -32005);
}

TEST_F(CheckedCallTest, ChargesAnEstimateThatRunsOutOfGas) {
  set_role("classes = read\ndaily_quota = 100");
  asked_.node.estimate_error = Error{Code::execution_failed, "out of gas"};
  ASSERT_EQ(code_of(web3_, "eth_estimateGas", Json::array({{{"to", to_hex0x(test_address(1))}}})), -32000);
  EXPECT_EQ(call(), -32005);
}

TEST_F(CheckedCallTest, ReleasesARequestOnceItIsAnswered) {
  set_role("classes = read\nconcurrent_requests = 1");
  EXPECT_EQ(call(), 0);
  EXPECT_EQ(call(), 0);
}

TEST_F(CheckedCallTest, ChecksTheSenderOfANativeTransaction) {
  set_role("classes = send\nsenders = " + to_hex0x(test_address(1)));
  EXPECT_EQ(send_native(), kAccessDenied);
  set_role("classes = send\nsenders = " + to_hex0x(asked_.node.transaction(1).sender));
  EXPECT_EQ(send_native(), 0);
}

TEST_F(CheckedCallTest, ThePendingBlockListsThePoolOnlyWithItsClass) {
  asked_.node.pending = true;
  const auto pending = [&] { return response_of(web3_, "eth_getBlockByNumber", {"pending", true}).at("result"); };
  set_role("classes = read, pool");
  ASSERT_FALSE(pending().at("transactions").empty());
  const Json root = pending().at("transactionsRoot");
  set_role("classes = read");
  EXPECT_TRUE(pending().at("transactions").empty());
  EXPECT_NE(pending().at("transactionsRoot"), root);
  EXPECT_EQ(response_of(web3_, "eth_getTransactionByBlockNumberAndIndex", {"pending", "0x0"}).at("result"), nullptr);
}

TEST_F(CheckedCallTest, APendingFilterEndsWithItsOwnersRight) {
  set_role("classes = subscribe, pool");
  const Json filter = Json::array({response_of(web3_, "eth_newPendingTransactionFilter", Json::array()).at("result")});
  ASSERT_EQ(code_of(web3_, "eth_getFilterChanges", filter), 0);
  set_role("classes = subscribe");
  EXPECT_EQ(code_of(web3_, "eth_getFilterChanges", filter), kAccessDenied);
}

TEST_F(CheckedCallTest, RecordsTheSenderAndWhatWasRead) {
  set_role("classes = read, send\n[audit]\nreads = yes");
  ASSERT_EQ(send_native(), 0);
  ASSERT_EQ(call(), 0);
  EXPECT_EQ(recorded("sendTransaction").sender, to_hex0x(asked_.node.transaction(1).sender));
  EXPECT_EQ(recorded("eth_call").detail, R"([{"to":")" + to_hex0x(test_address(1)) + R"("}])");
}

// The test node replies on the calling thread, so the reply runs within the scope.
TEST_F(CheckedCallTest, RecordsTheSenderThatTheNodeFound) {
  set_role("classes = send");
  const Transaction transaction = asked_.node.transaction(1);
  const port::SenderScope scope(port::SenderScope::key_of(transaction.encoded), test_address(7));
  ASSERT_EQ(code_of(native_, "sendTransaction", {"group0", "", to_hex0x(transaction.encoded)}), 0);
  EXPECT_EQ(recorded("sendTransaction").sender, to_hex0x(test_address(7)));
}

TEST_F(CheckedCallTest, RecordsTheSenderOfARejectedTransactionWithoutTheNode) {
  set_role("classes = send");
  asked_.node.submit_error = Error{Code::wrong_chain_id, "wrong chain"};
  const port::SenderScope of_another(port::SenderScope::key_of(Bytes{1}), test_address(7));
  ASSERT_NE(send_native(), 0);
  EXPECT_EQ(recorded("sendTransaction").sender, to_hex0x(asked_.node.transaction(1).sender));
}

TEST_F(CheckedCallTest, RecoversNoSenderWhileTheNodeIsBusy) {
  set_role("classes = send");
  asked_.node.submit_error = Error{Code::pool_full, "busy"};
  ASSERT_NE(send_native(), 0);
  const auth::AuditEvent event = recorded("sendTransaction");
  EXPECT_EQ(event.outcome, "failed");
  EXPECT_EQ(event.sender, "");
}

TEST_F(CheckedCallTest, RecordsATransactionBeforeTheNodeGetsItIfThePolicySaysSo) {
  set_role("classes = send\n[audit]\nwrite_ahead = yes");
  const auto transaction = asked_.node.transaction(1);
  const Json params{"group0", "", to_hex0x(transaction.encoded)};
  std::vector<auth::AuditRecord> records;
  std::promise<void> replied;
  native_.handle(
      Json{{"jsonrpc", "2.0"}, {"id", 1}, {"method", "sendTransaction"}, {"params", params}}.dump(),
      [&](const std::string&) {
        records =
            auth::search_audit_log(auth::audit_directory(directory_.path()), {.text = "received"}).value().records;
        replied.set_value();
      },
      client_);
  replied.get_future().wait();
  gate_.audit_log().wait_for_callbacks();
  ASSERT_EQ(records.size(), 1U);
  EXPECT_EQ(records.front().event.transaction, to_hex0x(transaction.hash));
}

TEST_F(CheckedCallTest, DoesNotReportALimitAsAnUnknownGroupOnTheNativePort) {
  set_role("classes = status\ndaily_quota = 1");
  ASSERT_EQ(code_of(native_, "getBlockNumber", {"group0", ""}), 0);
  EXPECT_EQ(code_of(native_, "getBlockNumber", {"group0", ""}), static_cast<int>(Code::rate_limited));
}

}  // namespace
}  // namespace hanse::rpc
