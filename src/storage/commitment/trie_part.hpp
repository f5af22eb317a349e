// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Splits the state into parts that can be verified independently. A part is the subtrie below a nibble prefix, and the
// requester already knows its item in the parent. The response contains the leaves or, if they are too many, the first
// branch, which gives the items of smaller parts. Everything received is thus verified against the root.
#pragma once

#include "storage/commitment/trie.hpp"
#include "storage/state/state.hpp"

namespace hanse::commitment {

struct PartName {
  Owner owner;
  Bytes nibbles;
  static void fields(auto& self, auto&& field) { field(1, self.owner), field(2, self.nibbles); }
};

struct Part {
  Bytes leaves;             // Length-prefixed keys and values (sized.hpp). Table rows are included in full.
  Bytes extension, branch;  // or the nibbles down to its first branch, and the RLP of that
  static void fields(auto& self, auto&& field) {
    field(1, self.leaves), field(2, self.extension), field(3, self.branch);
  }
};

// Reads a part of `trie`, which must commit to `state`. Returns the leaves if they fit in `bytes_max` or there is only
// one. Fails with bad_request if the part does not exist, or with a read error.
Result<Part> read_part(const Trie& trie, const state::StateReader& state, const PartName& name, std::size_t bytes_max);

struct WantedPart {
  PartName name;
  Bytes item;
};
WantedPart whole_trie(const Owner& owner, const Hash& root);

struct CheckedPart {
  state::StateDiff rows;          // of the flat state; accounts have no marks yet
  std::vector<Address> marked;    // restricted accounts
  std::vector<WantedPart> below;  // smaller parts, or the tries of these accounts
  std::vector<Hash> codes;        // of these accounts
};
// Verifies a received part against the wanted item. Fails with bad_encoding.
Result<CheckedPart> check_part(Suite suite, const WantedPart& wanted, const Part& part);

}  // namespace hanse::commitment
