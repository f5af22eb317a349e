// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/epochs.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "codec/tars.hpp"
#include "scheduling/ordering/commit.hpp"
#include "services/light/epoch_file.hpp"

namespace hanse::light {
namespace {

// Each epoch has one sealer of its own.
KeyPair sealer_of(Epoch epoch) { return *KeyPair::from_secret(Suite::standard, U256(epoch + 1).to_be()); }
GroupConfig config_of(Epoch epoch) { return {.epoch = epoch, .sealers = {{sealer_of(epoch).public_key}}}; }

proof::SignedHeader signed_in(Epoch epoch, BlockNumber number, bool ends_epoch = false) {
  const GroupConfig config = config_of(epoch);
  const HeaderExtra extra{.epoch = epoch, .next_config = config_hash(config_of(epoch + (ends_epoch ? 1 : 0)))};
  const BlockHeader header{
      .number = number, .sealer_list = {config.sealers[0].node}, .weights = {1}, .extra_data = tars::encode(extra)};
  const Hash digest = ordering::commit_digest({config.suite, config.chain_id, config.group_id},
                                              {epoch, 0, number, {}, header_hash(config.suite, header)});
  return {header_message(header), 0, {{0, sign(sealer_of(epoch), digest)}}};
}

// Epoch 0 ends with block 10, epoch 1 with block 20, and so on.
proof::EpochEnd end_of(Epoch epoch) {
  return {signed_in(epoch, 10 * static_cast<BlockNumber>(epoch + 1), true), tars::encode(config_of(epoch + 1))};
}

TEST(Epochs, TakeEachBlockOnlyFromTheSealersOfItsEpoch) {
  Epochs epochs(config_of(0));
  ASSERT_TRUE(epochs.follow(end_of(0)).value() && epochs.follow(end_of(1)).value());
  for (Epoch epoch = 0; epoch < 4; ++epoch)
    for (const BlockNumber number : {1, 10, 11, 20, 21, 99}) {
      const Epoch own = number <= 10 ? 0 : number <= 20 ? 1 : 2;
      const auto block = epochs.check(signed_in(epoch, number));
      EXPECT_EQ(block.has_value(), epoch == own) << "epoch " << epoch << ", block " << number;
      EXPECT_TRUE(!block || (*block)->config == config_of(own));
    }
  EXPECT_FALSE(epochs.check({}));
}

TEST(Epochs, SkipAnEndThatIsKnownAndRefuseOneThatLeavesAGap) {
  Epochs epochs(config_of(0));
  EXPECT_FALSE(epochs.follow(end_of(1)));
  EXPECT_TRUE(epochs.follow(end_of(0)).value());
  EXPECT_FALSE(epochs.follow(end_of(0)).value());
  EXPECT_EQ(epochs.present(), 1u);
  EXPECT_EQ(epochs.last_end()->header.number, 10);
}

TEST(Epochs, ReplayNoRecordWithAWrongConfiguration) {
  proof::EpochEnd forged = end_of(1);
  forged.next_config = tars::encode(GroupConfig{.epoch = 2, .sealers = {{sealer_of(7).public_key}}});
  Bytes records = Epochs::record_of(end_of(0));
  const std::size_t good = records.size();
  append(records, Epochs::record_of(forged));
  Epochs epochs(config_of(0));
  EXPECT_EQ(epochs.replay(records), good);
  EXPECT_EQ(epochs.present(), 1u);
}

TEST(EpochFile, GoesOnAfterARecordThatWasCutOffAndHasOneUser) {
  const TemporaryFolder folder("light");
  const std::string path = folder.path() / "new" / "epochs";
  const auto reopened_with = [&](std::initializer_list<Epoch> more) {
    Epochs epochs(config_of(0)), other(config_of(0));
    const auto file = EpochFile::open(path, epochs, {}).value();
    EXPECT_EQ(EpochFile::open(path, other, {}).error().code, Code::in_use);
    for (const Epoch epoch : more) EXPECT_TRUE(file->append(end_of(epoch)));
    return epochs.present();
  };
  EXPECT_EQ(reopened_with({0, 1}), 0u);
  std::filesystem::resize_file(path, std::filesystem::file_size(path) - 1);
  EXPECT_EQ(reopened_with({1, 2}), 1u);
  EXPECT_EQ(reopened_with({}), 3u);
}

}  // namespace
}  // namespace hanse::light
