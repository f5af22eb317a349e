// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Index entries are valid only for the collation that wrote them.
#pragma once
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

// If any index has another collation than this build, erases all entries and marks all indexes as unbuilt. Call it
// before the store's first view is taken. After an interruption, the next call finishes the work. Errors: io, corrupt.
Result<void> migrate_indexes(kv::KvStore& store);

}  // namespace hanse::fabric
