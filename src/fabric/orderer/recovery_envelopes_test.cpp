// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/recovery_envelopes.hpp"

#include <gtest/gtest.h>

#include "fabric/config/test_network.hpp"
#include "fabric/consenter/cut_block.hpp"

namespace hanse::fabric {
namespace {

class RecoveryEnvelopesTest : public testing::Test {
 protected:
  std::optional<Envelope> take(std::uint64_t height, TimeMs now_ms, char signer = 'o') {
    return recovery_.take(*config_, network_.signers.at(signer), height, now_ms);
  }

  const TestNetwork network_;
  const ConfigPtr config_ = network_.config();
  RecoveryEnvelopes recovery_;
};

TEST_F(RecoveryEnvelopesTest, FillABlockForFabricsPeersOnceTheChannelIsIdle) {
  EXPECT_FALSE(take(1, 1000));
  EXPECT_FALSE(take(2, 1100));
  const auto envelope = take(2, 1200);
  ASSERT_TRUE(envelope);
  const std::array envelopes{std::make_shared<const std::string>(encode(*envelope))};
  SignatureCache cache;
  EXPECT_TRUE(cut_block(*config_, {}, envelopes, cache, true).left_out.empty());
}

TEST_F(RecoveryEnvelopesTest, AreLimited) {
  std::size_t count = 0;
  for (TimeMs now_ms = 0; now_ms < 10'000; now_ms += 100) count += take(1, now_ms) ? 1 : 0;
  EXPECT_EQ(count, RecoveryEnvelopes::kCountMax);
}

TEST_F(RecoveryEnvelopesTest, AreNotSentByAnOrdererThatMayNotWrite) {
  EXPECT_FALSE(take(1, 1000, 'x'));
  EXPECT_FALSE(take(1, 2000, 'x'));
  EXPECT_TRUE(take(1, 3000));
}

}  // namespace
}  // namespace hanse::fabric
