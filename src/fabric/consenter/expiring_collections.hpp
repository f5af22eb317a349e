// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out whether a channel has private data that expires. `blockToLive` counts blocks, so such a channel must not
// get blocks faster than its BatchTimeout implies. An orderer does not validate, so an invalid definition counts too.
#pragma once
#include <cstdint>
#include <string_view>

namespace hanse::fabric {

// Returns true if the envelope writes a chaincode definition with a collection that has a blockToLive.
bool defines_expiring_collection(std::string_view envelope);

// The progress of an orderer's search through its blocks.
struct ExpirySearch {
  bool excludes_expiry(std::uint64_t height) const { return !has_found && next_block >= height; }

  std::uint64_t next_block = 1;  // The genesis block has no transactions.
  bool has_found = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.next_block);
    field(2, self.has_found);
  }
};

}  // namespace hanse::fabric
