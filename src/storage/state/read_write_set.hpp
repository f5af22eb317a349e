// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The keys that a run of transactions read and wrote, and the conflicts between several such runs over one state.
//
// A key is known by a 64-bit hash. Equal keys have equal hashes, so no conflict is ever missed; different keys with one
// hash report a conflict that does not exist, which costs time only.
#pragma once

#include <span>
#include <vector>

#include "base/bytes.hpp"
#include "protocol/types.hpp"

namespace hanse::state {

// An account, a slot or a row that was read, whether it exists or not. A write is also a read, unless it is blind.
struct KeyAccess {
  std::uint64_t key_hash = 0;
  std::uint32_t owner = 0;  // index into ReadWriteSet::accounts; beyond its end for a row without an owner
  bool is_written = false;  // also when the write was undone, or the value was changed back
  bool is_blind = false;    // The run did not depend on the value. If it wrote, it only added fees to a balance.
  bool operator==(const KeyAccess&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.key_hash), field(2, self.owner), field(3, self.is_written), field(4, self.is_blind);
  }
};

struct ReadWriteSet {
  std::vector<KeyAccess> keys;
  std::vector<Address> accounts;  // only to name the account in which a conflict lies
  bool operator==(const ReadWriteSet&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.keys), field(2, self.accounts); }
};

// Two sets conflict when one wrote a key that the other read. A component is what conflicts connect.
struct Conflicts {
  std::vector<std::size_t> component_of;  // for each set, the index of the first set of its component
  std::size_t component_count = 0;        // equal to the number of sets when there is no conflict
  std::vector<Address> accounts;          // owners of the keys that connected components: fewer than there are sets
};

// All sets must have been made with the same salt. Takes time linear in the number of keys.
Conflicts find_conflicts(std::span<const ReadWriteSet* const> sets);

}  // namespace hanse::state
