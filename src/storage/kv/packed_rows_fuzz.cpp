// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "storage/kv/format.hpp"
#include "storage/kv/packed_rows.hpp"

FUZZ_TARGET(packed_row, .per_byte = 1024) {
  using namespace hanse;
  const auto plain = kv::unpacked(to_bytes(input));
  if (!plain || plain->empty() || plain->front() == 0) return;
  kv::WriteBatch batch;
  kv::put_packed(batch, Bytes{1}, *plain);
  batch.for_each([&](BytesView key, const std::optional<BytesView>& row) {
    CHECK(row && (key[0] == kv::kFormatTag || kv::unpacked(to_bytes(*row)).value_or(Bytes()) == *plain));
  });
}
