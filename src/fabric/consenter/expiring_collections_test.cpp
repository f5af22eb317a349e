// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/expiring_collections.hpp"

#include <gtest/gtest.h>

#include "fabric/config/test_network.hpp"
#include "fabric/consenter/rows.hpp"
#include "fabric/consenter/test_consenter.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {
namespace {

class ExpiringCollections : public testing::Test {
 protected:
  Block make_genesis() {
    const std::string pem = decode<SerializedIdentity>(signer_.identity().serialized)->certificate;
    network_.plan.consenters = {{1, "localhost", 1, "O", pem, pem, pem}};
    return genesis_block(network_.plan);
  }

  Envelope write(const std::string& chaincode, const std::string& key, const std::string& value) const {
    const ReadWriteSet set{{{chaincode, encode(KeySet{.writes = {{key, false, value}}})}}};
    const EndorsedAction action{encode(ResponsePayload{"", encode(ChaincodeAction{encode(set)})})};
    return signer_.envelope({.type = HeaderType::endorser_transaction, .channel_id = "channel"},
                            encode(TransactionActions{{{"", encode(ActionPayload{"", action})}}}));
  }
  static std::string collections(std::uint64_t block_to_live) {
    return encode(CollectionConfigs{{{StaticCollection{.name = "offers", .block_to_live = block_to_live}}}});
  }
  Envelope definition(std::uint64_t block_to_live, const std::string& chaincode = "_lifecycle") const {
    return write(chaincode, "namespaces/fields/shop/Collections",
                 encode(StateData{.bytes = collections(block_to_live)}));
  }

  // Orders a transaction, and returns true if that took the channel's BatchTimeout of 2 s.
  bool waits() {
    const std::uint64_t height = orderer_->height();
    const bool is_quick = orderer_.order(write("shop", std::to_string(height), "value"), 1'900);
    orderer_.run_for(200);
    EXPECT_EQ(orderer_->height(), height + 1);
    return !is_quick;
  }
  // Leaves the store as release 0.4.0 would have written it.
  void forget_search() {
    kv::WriteBatch batch;
    batch.erase(Bytes{orderer_rows::kExpirySearchTag});
    ASSERT_TRUE(orderer_.store().write(batch, false));
  }

  TestNetwork network_;
  const Signer& signer_ = network_.signers.at('o');
  SoleConsenter orderer_{make_genesis(), signer_};
};

TEST_F(ExpiringCollections, AreFoundOnlyInDefinitions) {
  EXPECT_TRUE(defines_expiring_collection(encode(definition(40))));
  EXPECT_TRUE(defines_expiring_collection(encode(write("lscc", "shop~collection", collections(40)))));
  EXPECT_FALSE(defines_expiring_collection(encode(definition(0))));
  EXPECT_FALSE(defines_expiring_collection(encode(definition(40, "shop"))));
  EXPECT_FALSE(defines_expiring_collection("\xff/Collections"));
}

TEST_F(ExpiringCollections, MakeAChannelHonourItsBatchTimeoutPermanently) {
  ASSERT_TRUE(orderer_.order(definition(0)));
  EXPECT_FALSE(waits());
  ASSERT_TRUE(orderer_.order(definition(40)));
  EXPECT_TRUE(waits());
  orderer_.restart(false);
  EXPECT_TRUE(waits());
}

TEST_F(ExpiringCollections, AreFoundInTheBlocksOfAnEarlierRelease) {
  EXPECT_FALSE(waits());
  forget_search();
  orderer_.restart(false);
  EXPECT_FALSE(waits());
  ASSERT_TRUE(orderer_.order(definition(40)));
  forget_search();
  orderer_.restart(false);
  EXPECT_TRUE(waits());
}

TEST_F(ExpiringCollections, AreAssumedInBlocksThatWereArchivedUnchecked) {
  for (int i = 0; i < 3; ++i) EXPECT_FALSE(waits());
  OrderedBlocks blocks(orderer_.store());
  ASSERT_TRUE(blocks.load());
  ASSERT_TRUE(blocks.discard_below(2));
  orderer_.restart(false);
  EXPECT_FALSE(waits());
  forget_search();
  orderer_.restart(false);
  EXPECT_TRUE(waits());
}

}  // namespace
}  // namespace hanse::fabric
