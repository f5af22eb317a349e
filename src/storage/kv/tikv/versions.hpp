// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes versioned entries to the cluster and finds the version that a reader sees. A version's bytes depend only on
// its batch, so writes are idempotent, however late they arrive.
#pragma once

#include <atomic>
#include <deque>

#include "storage/kv/tikv/client.hpp"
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
// Writes the versions. Polls `stopped` between requests, and fails with Code::io if it returns true.
Result<void> put_versions(const Client& client, std::span<const NewVersion> versions,
                          const std::function<bool()>& stopped);

// Returns each key's newest version at or before `sequence`. The keys must ascend.
Result<std::vector<std::optional<StoredVersion>>> newest_versions(const Client& client, std::span<const BytesView> keys,
                                                                  Sequence sequence);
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

struct Page {
  std::vector<StoredVersion> versions;
  bool is_full = false;  // more may follow directly behind the last one
  // A page that is not full is complete below this key, or for the whole range if this is unset.
  std::optional<Version> end;
};

// Pages through a range in key order. A scan's limit applies per region, so the first page of a long range returns
// entries from every region. Their keys are kept as fences, and later pages scan only up to the next fence.
class Pager {
 public:
  Pager(const Client& client, Fetch fetch) : client_(client), fetch_(fetch) {}
  Result<Page> next(RawRange range, std::uint32_t limit);
  void rewind() { fences_.clear(); }

 private:
  const Client& client_;
  Fetch fetch_;
  std::deque<Version> fences_;  // rising
};

}  // namespace hanse::kv::tikv
