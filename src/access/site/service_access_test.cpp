// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/service_access.hpp"

#include <gtest/gtest.h>

#include "access/port/test_link.hpp"
#include "access/site/rpc_hub.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::site {
namespace {

ClientAccess access_with_role(const std::string& role) { return {.policy = {"access.ini", "[role " + role + "]"}}; }

class ServiceAccessTest : public testing::Test {
 protected:
  ServiceAccess make(rpc::RpcConfig rpc = {}) {
    return {{.folder = directory_.path(), .rpc = std::move(rpc)}, metrics_, Log()};
  }

  TemporaryFolder directory_{"service"};
  Registry metrics_;
};

TEST_F(ServiceAccessTest, UsesThePolicyOfTheFirstLinkedNodeThatHasOne) {
  ServiceAccess access = make();
  ASSERT_TRUE(access.set_node(0, {}));
  EXPECT_FALSE(access.gate().has_policy());
  ASSERT_TRUE(access.set_node(2, access_with_role("two")));
  ASSERT_TRUE(access.set_node(1, access_with_role("one")));
  EXPECT_EQ(access.gate().policy_files().text, "[role one]");
  access.lose_node(1);
  EXPECT_EQ(access.gate().policy_files().text, "[role two]");
}

TEST_F(ServiceAccessTest, RejectsRequestsUntilANodeHasLinked) {
  ServiceAccess access = make();
  int status = 0;
  const auto request = [&] {
    access.gate().authenticate({.peer = "127.0.0.1:1"}, auth::Port::web3, [&](const auth::Authentication& result) {
      status = result ? 200 : result.error().status;
    });
    return status;
  };
  EXPECT_EQ(request(), 503);
  ASSERT_FALSE(access.set_node(0, {.policy = {"access.ini", "[role"}}));
  EXPECT_FALSE(access.gate().is_open());
  ASSERT_TRUE(access.set_node(0, {}));
  EXPECT_EQ(request(), 200);
}

TEST_F(ServiceAccessTest, KeepsThePolicyIfItsNodeComesBackWithoutOne) {
  ServiceAccess access = make();
  ASSERT_TRUE(access.set_node(0, access_with_role("one")));
  access.lose_node(0);
  ASSERT_TRUE(access.set_node(0, {}));
  EXPECT_EQ(access.gate().policy_files().text, "[role one]");
}

TEST_F(ServiceAccessTest, RejectsANodeWhosePolicyItCannotRead) {
  EXPECT_FALSE(make().set_node(0, {.policy = {"access.ini", "[role r]\nnewer_restriction = yes"}}));
}

TEST_F(ServiceAccessTest, RejectsANodeThatWouldLeaveASecuredPortOpen) {
  ServiceAccess access = make({.listen_host = "0.0.0.0", .native_port = 0, .secures_remote_clients = true});
  EXPECT_FALSE(access.set_node(0, {}));
  EXPECT_TRUE(access.set_node(0, access_with_role("one")));
}

TEST_F(ServiceAccessTest, AcceptsANodeThatLeavesTlsToAProxy) {
  ServiceAccess access = make({.listen_host = "0.0.0.0", .web3_port = 0, .secures_remote_clients = true});
  ClientAccess from_node = access_with_role("one");
  EXPECT_FALSE(access.set_node(0, from_node));
  from_node.web3_plain = net::Plain::all;
  EXPECT_TRUE(access.set_node(0, from_node));
}

}  // namespace
}  // namespace hanse::site
