// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/confined/visibility.hpp"

#include <gtest/gtest.h>

#include "access/rpc/test_node.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"

namespace hanse::rpc::confined {
namespace {

struct Visibility : testing::Test {
  static Hash topic_of(const Address& account) { return U256::from_be(account).to_be(); }

  const Address own = test_address(1), other = test_address(2), token = test_address(3);
  const auth::Confinement reader{.accounts = {own, Address()}};
};

TEST_F(Visibility, ALogMustNameAnAccountInATopic) {
  Hash longer = topic_of(own);
  longer.bytes[0] = 1;
  EXPECT_TRUE(is_visible(reader, LogEntry{token, {topic_of(own)}, {}}));
  EXPECT_TRUE(is_visible(reader, LogEntry{token, {Hash{{1}}, topic_of(other), Hash(), topic_of(own)}, {}}));
  EXPECT_FALSE(is_visible(reader, LogEntry{own, {topic_of(other)}, to_bytes(topic_of(own))}));
  EXPECT_FALSE(is_visible(reader, LogEntry{token, {longer}, {}}));
  EXPECT_FALSE(is_visible(reader, LogEntry{token, {Hash()}, {}})) << "nobody owns the zero address";
  EXPECT_EQ(account_topics(reader), std::vector{topic_of(own)});
}

TEST_F(Visibility, ARecipientSeesOnlyCommittedPayments) {
  EXPECT_TRUE(is_visible(reader, {.sender = own, .to = other}, false));
  EXPECT_TRUE(is_visible(reader, {.sender = other, .to = own, .value = U256(1)}, true));
  EXPECT_FALSE(is_visible(reader, {.sender = other, .to = own, .value = U256(1)}, false));
  EXPECT_FALSE(is_visible(reader, {.sender = other, .to = own}, true));
  EXPECT_FALSE(is_visible(reader, {.sender = other, .to = token, .value = U256(1)}, true));
}

TEST_F(Visibility, AReceiptKeepsTheIndexesAndTheBloomOfItsVisibleLogs) {
  const LogEntry visible{token, {Hash{{1}}, topic_of(own)}, {1}}, hidden{other, {Hash{{2}}}, {2}};
  Receipt receipt{.output = {3}, .logs = {hidden, visible, hidden, hidden, visible, hidden}, .message = "reverted: x"};
  redact_receipt(reader, receipt);
  EXPECT_TRUE(receipt.output.empty());
  EXPECT_TRUE(receipt.message.empty());
  ASSERT_EQ(receipt.logs.size(), 5U);
  for (const std::size_t i : {0, 2, 3}) EXPECT_TRUE(is_placeholder(receipt.logs[i]));
  for (const std::size_t i : {1, 4}) EXPECT_EQ(receipt.logs[i], visible);
  const Receipt expected{.logs = {visible}};
  EXPECT_EQ(bloom_of({&receipt, 1}), bloom_of({&expected, 1}));
}

TEST_F(Visibility, AHeaderKeepsItsEthereumHashButNoRoot) {
  const Hash root{{9, 9, 9, 9}}, hash{{7}};
  const HeaderExtra extra{.proposal = root, .transactions_trie = root, .receipts_trie = root, .ethereum_hash = hash};
  BlockHeader header{.number = 1, .transactions_root = root, .receipts_root = root, .state_root = root};
  header.extra_data = tars::encode(extra);
  redact_header(header, {});
  EXPECT_EQ(web3_hash_of(header, {}), hash);
  EXPECT_FALSE(as_text(tars::encode(header)).contains(as_text(root)));
}

}  // namespace
}  // namespace hanse::rpc::confined
