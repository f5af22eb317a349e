// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a store of a pair says of itself, in a row that is never replicated (docs/STORAGE.md).
#pragma once

#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

struct StoreMark {
  enum class State : std::uint8_t { own, copy, incomplete };  // a primary's, a standby's, or half overwritten
  std::uint64_t id = 0;                                       // drawn once; 0: the store was never in a pair
  std::uint64_t term = 0;                                     // of the last primary that wrote to it
  State state = State::own;
  std::uint64_t pair = 0;    // as the row of that primary had it
  bool is_founders = false;  // which of the two drew the id: it does not hold for a copy in the other's folder
  static void fields(auto& self, auto&& field) {
    field(1, self.id), field(2, self.term), field(3, self.state), field(4, self.pair), field(5, self.is_founders);
  }
};

Result<StoreMark> read_mark(const kv::KvStore& store);               // errors: io, corrupt
Result<void> write_mark(kv::KvStore& store, const StoreMark& mark);  // durable, with all that was written before
Result<void> erase_mark(kv::KvStore& store);                         // durable

}  // namespace hanse::failover
