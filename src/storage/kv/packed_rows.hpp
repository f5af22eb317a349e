// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compresses long, repetitive values before they reach the WAL and the memtables (docs/internals/storage/fabric.md). A
// packed value is a zero byte, the original size in four bytes, and an LZ4 block. Use it only for values that never
// start with zero.
#pragma once
#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

// Adds the value, uncompressed if it is short or compresses poorly. Compression raises the database's format to
// kPackedFormatVersion.
void put_packed(WriteBatch& batch, BytesView key, BytesView value);

Result<Bytes> unpacked(Bytes row);  // Returns an uncompressed value unchanged. Fails with corrupt.

}  // namespace hanse::kv
