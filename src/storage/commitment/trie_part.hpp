// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state in pieces that can be checked alone. A part is all that lies below some nibbles of one trie, and whoever
// asks for it knows the item that its parent holds. The answer is its leaves, or, where they are too many, its first
// branch, which tells the items of smaller parts. So the root leads to everything, and nothing is believed that it does
// not commit to.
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
  Bytes leaves;             // key and value of each, sized (sized.hpp); of a row the row itself
  Bytes extension, branch;  // or the nibbles down to its first branch, and the RLP of that
  static void fields(auto& self, auto&& field) {
    field(1, self.leaves), field(2, self.extension), field(3, self.branch);
  }
};

// `state` is the one that `trie` commits to. Leaves are answered up to `bytes_max`, and a single one always. Errors:
// bad_request (no such part), and those of reading.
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
Result<CheckedPart> check_part(Suite suite, const WantedPart& wanted, const Part& part);  // bad_encoding

}  // namespace hanse::commitment
