// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/copy_store.hpp"

#include <xxhash.h>

#include "storage/kv/format.hpp"

namespace hanse::kv {
namespace {

constexpr std::size_t kCopiedBatchBytes = 1u << 20;

using VisitEntry = std::function<Result<void>(BytesView key, BytesView value)>;

Result<StoreDigest> digest_entries(const Snapshot& snapshot, ProgressStage stage, const VisitEntry& visit) {
  StoreDigest digest;
  Result<void> visited;
  TRY(snapshot.scan({}, Bytes{kFormatTag}, [&](BytesView key, BytesView value) {
    ++digest.entry_count;
    digest.byte_count += key.size() + value.size();
    for (const BytesView bytes : {key, value})
      digest.checksum = XXH3_64bits_withSeed(bytes.data(), bytes.size(), digest.checksum);
    stage.set_done(digest.byte_count);
    if (visit) visited = visit(key, value);
    return visited.has_value();
  }));
  TRY(visited);
  return digest;
}

}  // namespace

Result<void> flush_all(KvStore& store) {
  TRY(store.write({}, true));
  store.settle();
  if (const auto error = store.broken()) return std::unexpected(*error);
  if (const auto error = store.away()) return std::unexpected(*error);
  return {};
}

Result<StoreDigest> copy_store(const Snapshot& from, KvStore& to, const OnProgress& on_progress) {
  WriteBatch batch;
  std::size_t batch_bytes = 0;
  const auto write_batch = [&]() -> Result<void> {
    batch_bytes = 0;
    const WriteBatch full = std::exchange(batch, {});
    auto written = to.write(full, false);
    if (written || !is_write_buffer_full(written.error())) return written;
    TRY(flush_all(to));
    return to.write(full, false);
  };
  const auto copy_entry = [&](BytesView key, BytesView value) {
    batch.put(key, value);
    batch_bytes += key.size() + value.size();
    return batch_bytes < kCopiedBatchBytes ? Result<void>() : write_batch();
  };
  const auto source = TRY(digest_entries(from, {on_progress, "copying", ProgressUnit::bytes, 0}, copy_entry));
  TRY(write_batch());
  TRY(flush_all(to));
  const auto target =
      TRY(digest_entries(*to.snapshot(), {on_progress, "comparing", ProgressUnit::bytes, source.byte_count}, {}));
  if (target == source) return source;
  return fail(Code::corrupt, "the copy differs from its source: {} entries were written, and {} were read back",
              source.entry_count, target.entry_count);
}

}  // namespace hanse::kv
