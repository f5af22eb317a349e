// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/wire/envelopes.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::fabric {
namespace {

TEST(BlockHeader, IsHashedAsASequenceInDer) {
  const auto hex_at = [](std::uint64_t number) { return to_hex(as_bytes(der_of(BlockHeader{number, "", "a"}))); };
  EXPECT_EQ(hex_at(0), "30080201000400040161");
  EXPECT_EQ(hex_at(128), "3009020200800400040161");
  EXPECT_EQ(hex_at(UINT64_MAX), "3010020900ffffffffffffffff0400040161");
  EXPECT_TRUE(der_of(BlockHeader{1, std::string(300, 'x'), ""}).starts_with("\x30\x82\x01\x35\2\1\1\4\x82\1\x2c"));
}

TEST(Envelope, IsCanonicalInOneEncodingOnly) {
  const std::string payload = encode(Envelope{"payload", ""}), signature = encode(Envelope{"", "signature"});
  const std::string both = payload + signature;
  EXPECT_TRUE(is_canonical_envelope(both));
  for (const std::string& bytes :
       {payload, signature + payload, both + both, both + "\x18\x01", payload + std::string("\x12\x81\0s", 4)})
    EXPECT_FALSE(is_canonical_envelope(bytes));
}

TEST(Proposal, LeavesItsTransientFieldsOutOfTheTransaction) {
  const std::string payload = encode(ProposalPayload{.transient = {{"price", "secret"}}});
  const auto proposal = open_proposal({encode(ChaincodeProposal{.payload = payload})});
  EXPECT_TRUE(proposal.value().has_transient);
  EXPECT_FALSE(transaction_payload(*proposal, {}).contains("secret"));
}

}  // namespace
}  // namespace hanse::fabric
