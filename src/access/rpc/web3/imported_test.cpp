// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON of imported blocks with what the recorded chains lack: uncles, withdrawals, blobs and receipts with roots.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "access/rpc/confined/visibility.hpp"
#include "access/rpc/web3/shapes.hpp"
#include "base/hex.hpp"
#include "codec/rlp.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr Hash kOldStateRoot{{0x51, 0x52}};
constexpr Hash kOldReceiptsRoot{{0x61, 0x62}};
constexpr Hash kOldWithdrawalsRoot{{0x71, 0x72}};
constexpr Address kOldPayee{{0x81, 0x82}};

Bytes rlp_list_of(std::initializer_list<Bytes> items) {
  Bytes joined;
  for (const Bytes& item : items) append(joined, item);
  Bytes list;
  rlp::put_list(list, joined);
  return list;
}

Bytes rlp_string_of(BytesView bytes) {
  Bytes item;
  rlp::put_bytes(item, bytes);
  return item;
}

Bytes old_header_rlp(std::uint64_t number, bool is_shanghai) {
  Bytes fields;
  for (const Hash& hash : {Hash{{1}}, Hash{{2}}}) rlp::put_bytes(fields, hash);
  rlp::put_bytes(fields, Address{{3}});
  for (const Hash& hash : {kOldStateRoot, Hash{{4}}, kOldReceiptsRoot}) rlp::put_bytes(fields, hash);
  rlp::put_bytes(fields, Bloom());
  for (const std::uint64_t value : {2UL, number, 8'000'000UL, 0UL, 1'000UL}) rlp::put_uint(fields, value);
  rlp::put_bytes(fields, Bytes{0xaa, 0xbb});
  rlp::put_bytes(fields, Hash{{5}});
  rlp::put_bytes(fields, FixedBytes<8>{{6}});
  if (is_shanghai) {
    rlp::put_uint(fields, std::uint64_t{7});
    rlp::put_bytes(fields, kOldWithdrawalsRoot);
  }
  return rlp_list_of({fields});
}

Bytes old_withdrawals() { return rlp_list_of({rlp_list_of({{0x01, 0x02}, rlp_string_of(kOldPayee), {0x03}})}); }

WholeBlock imported_whole(Bytes rlp) {
  ImportedBlock old{.rlp = std::move(rlp), .ethereum_hash = Hash{{9}}};
  return {.block = {.header = make_imported_header(old, {}, {}).value()}};
}

nlohmann::json shown_block(const WholeBlock& whole) {
  JsonWriter json;
  write_block(json, whole, false);
  return nlohmann::json::parse(json.take());
}

TEST(ImportedBlock, HasItsOwnEncodingAndUnclesAndNoFieldsOfLaterForks) {
  const Bytes header = old_header_rlp(8, false);
  const Bytes uncle = old_header_rlp(7, false);
  const WholeBlock whole = imported_whole(rlp_list_of({header, rlp_list_of({uncle})}));
  const Bytes original = rlp_list_of({header, rlp_list_of({}), rlp_list_of({uncle})});
  EXPECT_EQ(raw_block(whole), original);
  const nlohmann::json block = shown_block(whole);
  EXPECT_EQ(block.at("hash"), to_hex0x(Hash{{9}}));
  EXPECT_EQ(block.at("size"), U256(original.size()).to_quantity());
  EXPECT_EQ(block.at("nonce"), "0x0600000000000000");
  EXPECT_EQ(block.at("uncles"), nlohmann::json::array({to_hex0x(keccak256(uncle))}));
  for (const char* name : {"baseFeePerGas", "withdrawals", "withdrawalsRoot", "blobGasUsed", "requestsHash"})
    EXPECT_FALSE(block.contains(name)) << name;
  EXPECT_EQ(nlohmann::json::parse(uncle_json(uncle).value()).at("number"), "0x7");
}

TEST(ImportedBlock, ShowsWithdrawalsAndRootsExceptToAConfinedReader) {
  for (const std::uint64_t number : {0U, 8U}) {
    const Bytes header = old_header_rlp(number, true);
    WholeBlock whole = imported_whole(rlp_list_of({header, rlp_list_of({}), old_withdrawals()}));
    EXPECT_EQ(raw_block(whole), rlp_list_of({header, rlp_list_of({}), rlp_list_of({}), old_withdrawals()}));
    const std::string full = shown_block(whole).dump();
    EXPECT_EQ(shown_block(whole).at("withdrawals").at(0).at("amount"), "0x3");
    confined::redact_header(whole.block.header, {});
    const std::string redacted = shown_block(whole).dump() + to_hex(header_message(whole.block.header));
    for (const std::string& secret :
         {to_hex(kOldStateRoot), to_hex(kOldReceiptsRoot), to_hex(kOldWithdrawalsRoot), to_hex(kOldPayee)}) {
      EXPECT_TRUE(full.contains(secret));
      EXPECT_FALSE(redacted.contains(secret));
    }
    EXPECT_EQ(shown_block(whole).at("hash"), to_hex0x(Hash{{9}}));
    EXPECT_EQ(shown_block(whole).at("baseFeePerGas"), "0x7");
  }
}

TEST(ImportedReceipt, HasARootInPlaceOfAStatusBeforeByzantium) {
  JsonWriter json;
  write_receipt(json, {}, {.post_state = kOldStateRoot}, {});
  const auto receipt = nlohmann::json::parse(json.take());
  EXPECT_EQ(receipt.at("root"), to_hex0x(kOldStateRoot));
  EXPECT_FALSE(receipt.contains("status"));
}

TEST(ImportedTransaction, OfType3HasItsBlobFields) {
  const Hash blob{{1, 2}};
  Bytes encoded{0x03};
  append(encoded, rlp_list_of({{0x01, 0x80, 0x01, 0x02, 0x7f},
                               rlp_string_of(kOldPayee),
                               {0x80, 0x80, 0xc0, 0x09},
                               rlp_list_of({rlp_string_of(blob)}),
                               {0x01, 0x04, 0x05}}));
  const Transaction tx = decode_stored_transaction(Suite::standard, {.bytes = encoded}, {}).value();
  JsonWriter json;
  write_transaction(json.begin_array(), tx, nullptr, nullptr);
  write_receipt(json, tx, {}, {});
  const auto shown = nlohmann::json::parse(json.end_array().take());
  EXPECT_EQ(shown[0].at("maxFeePerBlobGas"), "0x9");
  EXPECT_EQ(shown[0].at("blobVersionedHashes"), nlohmann::json::array({to_hex0x(blob)}));
  EXPECT_EQ(shown[0].at("s"), "0x5");
  EXPECT_EQ(shown[1].at("blobGasUsed"), "0x20000");
}

}  // namespace
}  // namespace hanse::rpc::web3
