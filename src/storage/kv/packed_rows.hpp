// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Long rows that repeat themselves, compressed before the log and the write buffers get them (docs/STORAGE.md). A
// packed row is a zero, its plain size in four bytes, and a block of LZ4. So this is for rows that never begin with a
// zero.
#pragma once
#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

// A row that is short, or would gain little, stays plain. Any other raises the store to kPackedFormatVersion.
void put_packed(WriteBatch& batch, BytesView key, BytesView value);

Result<Bytes> unpacked(Bytes row);  // a plain one as it is. Errors: corrupt.

}  // namespace hanse::kv
