// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/wire/validation_rules.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

std::string bytes_in(std::string_view hex) { return std::string(as_text(from_hex(hex).value())); }

TEST(DecodingRules, DifferOnGroupsStringsAndMemory) {
  std::string empty_ranges;
  for (int i = 0; i < 1000; ++i) empty_ranges += "1200";
  const struct {
    const char* name;
    std::string key_set;
    bool by_legacy, by_fabric;
  } cases[] = {
      {"a write", "1a030a0161", true, true},
      {"an empty group", "7b7c", false, true},
      {"a group with a known number", "0b0c", false, true},
      {"nested groups with fields", "7b08011201ff73747c", false, true},
      {"a group in a write", "1a050a01617b7c", false, true},
      {"a group in a version", "0a0412027b7c", false, true},
      {"an open group", "7b", false, false},
      {"an end without a start", "7c", false, false},
      {"the end of another group", "7b74", false, false},
      {"wire type 6", "7e", false, false},
      {"a key that is not UTF-8", "1a030a01ff", true, false},
      {"a surrogate", "1a050a03eda080", true, false},
      {"an overlong encoding", "1a040a02c080", true, false},
      {"an overwritten key that is not UTF-8", "1a060a01ff0a0161", true, false},
      {"a metadata name that is not UTF-8", "220512030a01ff", true, false},
      {"a value that is not UTF-8", "1a031a01ff", true, true},
      {"the highest code point", "1a060a04f48fbfbf", true, true},
      {"many empty ranges", empty_ranges, false, true},
  };
  for (const auto& test : cases) {
    const std::string bytes = bytes_in(test.key_set);
    EXPECT_EQ(decode_under<KeySet>(ValidationRules::legacy, bytes).has_value(), test.by_legacy) << test.name;
    EXPECT_EQ(decode_under<KeySet>(ValidationRules::fabric, bytes).has_value(), test.by_fabric) << test.name;
  }
}

TEST(DecodingRules, KeepTheFieldsAroundAGroup) {
  const auto set = decode_committed<KeySet>(bytes_in("1a0b0a01617b0a01787c1a0162"));
  ASSERT_EQ(set.writes.size(), 1u);
  EXPECT_EQ(set.writes[0].key + set.writes[0].value, "ab");
}

TEST(DecodingRules, KeepOnlyTheLastMemberOfAOneof) {
  const auto range_in = [](std::string_view hex) {
    return decode_under<KeySet>(ValidationRules::fabric, bytes_in(hex)).value().ranges.at(0);
  };
  EXPECT_FALSE(range_in("120422002a00").reads);
  EXPECT_TRUE(range_in("120422002a00").summary);
  EXPECT_FALSE(range_in("12042a002200").summary);
}

TEST(DecodingRules, AllowUnknownFieldsOnlyAtTheEndOfAnEnvelope) {
  const std::string plain = encode(Envelope{"payload", "signature"}), unknown = bytes_in("1801");
  EXPECT_FALSE(is_canonical_envelope(plain + unknown));
  EXPECT_TRUE(is_canonical_envelope(plain + unknown, ValidationRules::fabric));
  EXPECT_FALSE(is_canonical_envelope(unknown + plain, ValidationRules::fabric));
  EXPECT_FALSE(is_canonical_envelope(plain + plain, ValidationRules::fabric));
}

TEST(IndexedTxId, IsComputedIfTheHeaderHasNone) {
  const SignatureHeader signer{"creator", "nonce"};
  const std::string named = encode(ChannelHeader{.tx_id = "id"});
  const std::pair<Header, std::string> cases[] = {
      {{named, encode(signer)}, "id"},          {{named, "\xff"}, "id"},
      {{"", encode(signer)}, tx_id_of(signer)}, {{"", "\xff"}, ""},
      {{"\xff", encode(signer)}, ""},
  };
  for (const auto& [header, id] : cases) EXPECT_EQ(indexed_tx_id(encode(Payload{header})), id);
}

}  // namespace
}  // namespace hanse::fabric
