// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/packed_rows.hpp"

#include <lz4.h>

#include "base/check.hpp"
#include "storage/kv/format.hpp"

namespace hanse::kv {
namespace {

constexpr std::size_t kHeadBytes = 5, kPackedFromBytes = 16u << 10;
constexpr std::size_t kGrowthMax = 255;  // LZ4's maximum expansion ratio

}  // namespace

void put_packed(WriteBatch& batch, BytesView key, BytesView value) {
  CHECK(value.empty() || value[0] != 0);
  if (value.size() < kPackedFromBytes || value.size() > LZ4_MAX_INPUT_SIZE) return batch.put(key, value);
  const std::size_t room = value.size() / 4 * 3;
  const auto row = std::make_unique_for_overwrite<char[]>(kHeadBytes + room);  // most of it is never touched
  const int size = LZ4_compress_default(reinterpret_cast<const char*>(value.data()), row.get() + kHeadBytes,
                                        static_cast<int>(value.size()), static_cast<int>(room));
  if (size == 0) return batch.put(key, value);
  Bytes head{0};
  append_be(head, static_cast<std::uint32_t>(value.size()));
  std::ranges::copy(head, row.get());
  batch.put(key, as_bytes({row.get(), kHeadBytes + static_cast<std::size_t>(size)}));
  put_format(batch, kPackedFormatVersion);
}

Result<Bytes> unpacked(Bytes row) {
  if (row.empty() || row[0] != 0) return row;
  const std::string_view block = as_text(row).substr(std::min(kHeadBytes, row.size()));
  const std::size_t size = block.empty() ? 0 : read_be<std::uint32_t>(row.data() + 1);
  if (size == 0 || std::max(size, block.size()) > LZ4_MAX_INPUT_SIZE || size > block.size() * kGrowthMax)
    return fail(Code::corrupt, "a compressed entry of {} bytes declares an invalid size of {}", row.size(), size);
  Bytes plain(size);
  if (LZ4_decompress_safe(block.data(), reinterpret_cast<char*>(plain.data()), static_cast<int>(block.size()),
                          static_cast<int>(size)) != static_cast<int>(size))
    return fail(Code::corrupt, "a compressed entry does not expand to its declared {} bytes", size);
  return plain;
}

}  // namespace hanse::kv
