// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/export/channel/portable_json.hpp"
#include "apps/export/channel/test_blocks.hpp"
#include "fabric/wire/services.hpp"

namespace hanse::exporter {
namespace {

using std::string_literals::operator""s;

std::string writing(const std::string& key, const std::string& value) {
  return test_envelope({"basic", fabric::encode(fabric::KeySet{.writes = {{key, false, value}}})});
}

Rows map_block(const std::string& table, const SourceBlock& block) {
  Batch batch;
  make_channel_mapper({{table}}, 0, {}).value()->add_block(block, batch);
  return batch.tables.at(0);
}

std::string cell(const Rows& rows, std::size_t row, const std::string& name) {
  const auto& columns = rows.table().columns;
  const auto column = static_cast<std::size_t>(std::ranges::find(columns, name, &Column::name) - columns.begin());
  const bool is_integer = is_stored_as_integer(columns.at(column).type);
  if (rows.is_null(row, column)) return "NULL";
  return is_integer ? std::to_string(rows.integer(row, column)) : std::string(rows.text(row, column));
}

TEST(ChannelMapper, ListsInvalidTransactionsButIgnoresTheirWrites) {
  const auto block = test_channel_block(0, {writing("a", "1"), "\xff", writing("a", "2")}, "\x0b\x02");
  const Rows transactions = map_block("transactions", block);
  ASSERT_EQ(transactions.size(), 3U);
  EXPECT_EQ(cell(transactions, 0, "validation_code"), "MVCC_READ_CONFLICT");
  EXPECT_EQ(cell(transactions, 1, "transaction_id"), "NULL");
  const Rows state = map_block("world_state", block);
  ASSERT_EQ(state.size(), 1U);
  EXPECT_EQ(cell(state, 0, "value"), "2");
}

TEST(ChannelMapper, SplitsCompositeKeys) {
  const Rows rows = map_block("writes", test_channel_block(0, {writing("\0owner\0tom\0\0"s, "\0"s)}));
  EXPECT_EQ(cell(rows, 0, "object_type"), "owner");
  EXPECT_EQ(cell(rows, 0, "attributes"), R"(["tom",""])");
  EXPECT_EQ(cell(rows, 0, "value"), "NULL");
  EXPECT_EQ(cell(rows, 0, "lossy"), "0");
}

TEST(ChannelMapper, TreatsAnEmptyValueAsADeletion) {
  EXPECT_TRUE(map_block("world_state", test_channel_block(0, {writing("a", "")})).is_deletion(0));
}

TEST(ChannelMapper, FlagsAValueThatIsTooLarge) {
  const Rows rows = map_block("writes", test_channel_block(0, {writing("a", std::string(5U << 20, 'x'))}));
  EXPECT_EQ(cell(rows, 0, "value_bytes"), "NULL");
  EXPECT_EQ(cell(rows, 0, "lossy"), "1");
}

TEST(ChannelMapper, ShowsOnlyPrivateValuesThatMatchTheirHashes) {
  using fabric::digest_of;
  const fabric::HashedSet hashed{.writes = {{digest_of("a"), false, digest_of("1")},
                                            {digest_of("b"), false, digest_of("2")},
                                            {digest_of("c"), false, digest_of("3"), true}}};
  const fabric::KeySet clear{.writes = {{"a", false, "1"}, {"b", false, "9"}}};
  auto block = test_channel_block(0, {test_envelope({"basic", "", {{"secret", fabric::encode(hashed)}}})});
  fabric::BlockAndPrivateData delivered;
  delivered.private_data[0].namespaces = {{"basic", {{"secret", fabric::encode(clear)}}}};
  std::get<ChannelBlock>(block.content).private_data = to_bytes(fabric::encode(delivered));
  const Rows rows = map_block("private_state", block);
  ASSERT_EQ(rows.size(), 3U);
  EXPECT_EQ(cell(rows, 0, "value"), "1");
  EXPECT_EQ(cell(rows, 1, "value"), "NULL");
  EXPECT_TRUE(rows.is_deletion(2));
}

TEST(ChannelMapper, BackfillsOnlyTheTableThatWasAdded) {
  const auto block = test_channel_block(0, {writing("a", "1")});
  Batch first;
  const auto before = make_channel_mapper({{"blocks"}}, 0, {}).value();
  before->add_block(block, first);
  before->finish_batch(first);

  Batch second;
  const auto after = make_channel_mapper({{"blocks", "writes"}}, 0, first.state_changes).value();
  ASSERT_EQ(after->next_block(), 0);
  after->add_block(block, second);
  ASSERT_EQ(second.tables.size(), 1U);
  EXPECT_EQ(second.tables[0].table().name, "writes");
  EXPECT_EQ(after->next_block(), 1);
}

TEST(PortableJson, RejectsWhatADatabaseWouldRejectOrChange) {
  EXPECT_TRUE(is_portable_json(R"({"a":{"a":-1.5E+20},"b":["\ud83d\ude00",123456789012345678901234567890]})"));
  for (const std::string& text : {""s, R"("\u0000")"s, R"("\ud800")"s, "1e-200000"s, R"({"a":1,"\u0061":2})"s, "1\0"s,
                                  "\uFEFF1"s, std::string(31, '[') + std::string(31, ']')})
    EXPECT_FALSE(is_portable_json(text)) << text;
}

}  // namespace
}  // namespace hanse::exporter
