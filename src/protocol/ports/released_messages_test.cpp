// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The texts are spelled out as release 1303555a sends them, so that a change to a constant fails here.
#include "protocol/ports/released_messages.hpp"

#include <gtest/gtest.h>

#include "base/result.hpp"

namespace hanse::released {
namespace {

TEST(ReleasedMessages, AByeHasACause) {
  EXPECT_EQ(cause_of_bye("another session with this process is kept"), Cause::redundant_session);
  EXPECT_EQ(cause_of_bye("that address leads to this very process"), Cause::redundant_session);
  EXPECT_EQ(cause_of_bye("it has our own certificate: one node key runs in two places"), Cause::duplicate_node_key);
  EXPECT_EQ(cause_of_bye("a frame of kind 9 has no place here"), Cause::unspecified);
}

TEST(ReleasedMessages, AnRpcErrorHasACause) {
  const struct {
    std::int32_t rpc_code;
    Cause cause;
    const char* message;
  } cases[] = {
      {-32601, Cause::unknown_method, "any wording"},
      {-32005, Cause::unknown_group, "group group7 does not exist on this node"},
      {-32005, Cause::unspecified, "limit exceeded"},
      {-32000, Cause::web3_pool_full, "txpool is full"},
      {3, Cause::unspecified, "execution reverted: txpool is full"},
      {-32000, Cause::chain_at_genesis, "block 0 is the genesis, which nobody signs: there are proofs from block 1 on"},
      {-32005, Cause::unspecified, "too many for one answer: ask for block "},
      {-32005, Cause::unspecified, "too many for one answer: ask for block -1 first"},
      {-32005, Cause::unspecified, "too many for one answer: ask for block 99999999999999999999 first"},
  };
  for (const auto& one : cases) EXPECT_EQ(error_from_rpc(one.rpc_code, one.message).cause, one.cause) << one.message;
}

TEST(ReleasedMessages, TheFieldsOfAnRpcErrorSurviveANewText) {
  const Error inner =
      error_from_rpc(-32005, "the changes of members are too many for one answer: ask for block 12 first");
  const Error outer = fail(inner, "upstream {} failed", 2).error();
  EXPECT_EQ(outer.text, "upstream 2 failed");
  EXPECT_EQ(outer.code, Code::refused);
  EXPECT_EQ(outer.cause, Cause::too_many_epochs);
  EXPECT_EQ(outer.rpc_code, -32005);
  EXPECT_EQ(outer.block_number, 12);
}

TEST(ReleasedMessages, AnUnknownHashIsRecognised) {
  EXPECT_TRUE(is_unknown_hash("no block has this hash"));
  EXPECT_TRUE(is_unknown_hash("no decided transaction has this hash; if this node joined by snapshot"));
  EXPECT_FALSE(is_unknown_hash("limit exceeded"));
}

TEST(ReleasedMessages, OnlyLostEtcdDataAndTikvAreClusterFailures) {
  EXPECT_TRUE(is_cluster_failure("etcd has lost its data or was restored", ""));
  EXPECT_TRUE(is_cluster_failure("etcd has lost its data, was restored, or is asked for another key", ""));
  EXPECT_TRUE(is_cluster_failure("", "bring TiKV back: the node goes on by itself"));
  EXPECT_TRUE(is_cluster_failure("", "bring TiKV back with its data; where it had lost some, restart the node too"));
  EXPECT_FALSE(is_cluster_failure("etcd does not answer: timeout", "bring etcd back"));
  EXPECT_FALSE(is_cluster_failure("halted: /mnt/TiKV/node0: No space left on device", "free some disk space"));
}

TEST(ReleasedMessages, ALinkProblemIsAboutOnePort) {
  constexpr std::string_view kText = "no link to the node at 127.0.0.1:4040: Connection refused";
  EXPECT_TRUE(is_about_link_to(kText, "127.0.0.1:4040"));
  EXPECT_FALSE(is_about_link_to(kText, "127.0.0.1:404"));
}

}  // namespace
}  // namespace hanse::released
