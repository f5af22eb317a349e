// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets the usual writer of a database find out whether anyone else has changed it in the meantime. That writer puts
// kClaimKey after it opens the database. If any other opener changes an entry, the database first deletes that key.
// Entries that describe only this copy of the database (kFormatTag) do not count as changes.
#pragma once

#include "storage/kv/format.hpp"

namespace hanse::kv {

inline constexpr std::array<std::uint8_t, 2> kClaimKey{kFormatTag, 's'};

// The database's side. It lasts as long as the database is open.
class WriteClaim {
 public:
  // Call it on the writer's thread, before `store` writes `batch`. Errors: those of the store.
  Result<void> check(KvStore& store, const WriteBatch& batch) {
    if (batch.empty() || is_decided_) return {};
    bool has_changes = false;
    batch.for_each([&](BytesView key, const std::optional<BytesView>& value) {
      is_decided_ = is_decided_ || (value && equal(key, kClaimKey));
      has_changes = has_changes || key.empty() || key.front() != kFormatTag;
    });
    if (is_decided_ || !has_changes) return {};
    const auto claim = TRY(store.get(kClaimKey));
    if (claim) {
      WriteBatch withdrawal;
      withdrawal.erase(kClaimKey);
      TRY(store.write(withdrawal, false));
    }
    is_decided_ = true;
    return {};
  }

 private:
  bool is_decided_ = false;
};

}  // namespace hanse::kv
