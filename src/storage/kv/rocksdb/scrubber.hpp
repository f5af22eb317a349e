// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds damage before a query needs the data, while other nodes are still likely to have it intact.
#pragma once

#include <rocksdb/db.h>

#include <stop_token>

#include "storage/kv/rocksdb/diagnosis.hpp"

namespace hanse::kv {

// Verifies the checksums of every SST file once a day, and reports damage to `diagnosis`. It pauses after each file, so
// that it reads for 2% of the time. Returns after a stop request.
void scrub(const std::stop_token& stop, rocksdb::DB& db, Diagnosis& diagnosis);

Result<bool> verify_next_table(rocksdb::DB& db, std::uint64_t& position);  // See verify_store.hpp.

}  // namespace hanse::kv
