// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the storage slots that a run of transactions will probably need, together instead of one by one. It knows them
// from access lists, and from the first call of each function: if that read a Solidity mapping at its sender or at an
// argument, the other calls of the function will too. It affects only speed, and belongs to one thread.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <map>

#include "base/seeded_hash.hpp"
#include "protocol/transaction.hpp"
#include "storage/state/state.hpp"

namespace hanse::executor {

class SlotPrefetch final : public state::StateReader {
 public:
  // `below` and the transactions must outlive this object.
  SlotPrefetch(Suite suite, const state::StateReader& below, std::span<const Transaction* const> transactions);

  void after_transaction(std::size_t index);  // Call it for each transaction, in order.

  Result<std::optional<Bytes>> get(BytesView key) const override;
  Result<std::vector<std::optional<Bytes>>> get_all(std::span<const Bytes> keys) const override {
    return below_.get_all(keys);
  }

 private:
  using SlotKey = decltype(state::slot_key({}, {}));
  struct KeyHash {
    std::size_t operator()(const SlotKey& key) const { return seeded_hash(key); }
  };
  void fetch(std::span<const SlotKey> keys);

  const Suite suite_;
  const state::StateReader& below_;
  std::map<std::size_t, std::vector<const Transaction*>>
      calls_;                            // of each frequent function, by the index of the first
  mutable std::vector<SlotKey> missed_;  // by the running transaction
  boost::unordered_flat_map<SlotKey, std::optional<Bytes>, KeyHash> fetched_;
};

}  // namespace hanse::executor
