// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes versioned entries to the cluster and finds the version that a reader sees. A version's bytes depend only on
// its batch, so writes are idempotent, however late they arrive.
#pragma once

#include <atomic>

#include "storage/kv/tikv/client/client.hpp"
#include "storage/kv/tikv/stored_form.hpp"

namespace hanse::kv::tikv {

struct StoredVersion {
  Version version;
  Bytes first_piece;  // as it is stored; empty where only keys were fetched
};

struct NewVersion {
  Change change;
  Sequence sequence = 0;
};
Version version_of(const NewVersion& version);
Result<void> put_versions(const Client& client, std::span<const NewVersion> versions);

// Returns each key's newest version at or before `sequence` that is in no gap. The keys must ascend.
Result<std::vector<std::optional<StoredVersion>>> newest_versions(const Client& client, std::span<const BytesView> keys,
                                                                  Sequence sequence, std::span<const Gap> gaps,
                                                                  Fetch fetch);
// Returns the value, or nothing for a tombstone or a history entry below `forgotten_below` that is being collected.
Result<std::optional<Bytes>> value_of(const Client& client, StoredVersion stored,
                                      const std::atomic<std::uint64_t>& forgotten_below);
bool is_forgotten(const Version& version, std::uint64_t forgotten_below);

// A flush writes `announced` before its entries and `completed` after them.
struct Marks {
  Sequence announced = 0;  // no version is of a later batch
  Sequence completed = 0;  // no batch up to it is missing
};
Result<Marks> read_marks(const Client& client);
Result<void> put_mark(const Client& client, Space space, Sequence sequence);

// Shows other processes that a database without writes is open. Each call stores a different value.
Result<void> put_heartbeat(const Client& client);
// Returns an empty value if none has been written.
Result<Bytes> read_heartbeat(const Client& client);

Result<std::vector<Gap>> read_gaps(const Client& client);
Result<void> put_gap(const Client& client, const Gap& gap);

// Even with values of the largest size, so many fit in one gRPC message.
constexpr std::uint32_t kValuesPerScanMax = 384;

// Returns the first `limit` versions in the range, in cluster order.
Result<std::vector<StoredVersion>> scan_versions(const Client& client, const RawRange& range, std::uint32_t limit,
                                                 Fetch fetch);

}  // namespace hanse::kv::tikv
