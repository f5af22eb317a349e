// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Versions of rows in the cluster: writing them, and finding the one that a reader sees. A version's bytes depend on
// its batch alone, so whoever writes it again, however late, changes nothing.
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
// `stopped` is asked between requests; true ends it with Code::io.
Result<void> put_versions(const Client& client, std::span<const NewVersion> versions,
                          const std::function<bool()>& stopped);

// For each of `keys`, which rise, its newest version at or before `sequence`.
Result<std::vector<std::optional<StoredVersion>>> newest_versions(const Client& client, std::span<const BytesView> keys,
                                                                  Sequence sequence);
// None: the version is an erasure, or a dated row below `forgotten_below` that the sweep is taking away.
Result<std::optional<Bytes>> value_of(const Client& client, StoredVersion stored,
                                      const std::atomic<std::uint64_t>& forgotten_below);
bool is_forgotten(const Version& version, std::uint64_t forgotten_below);

// A flush puts the first before its rows and the second after them.
struct Marks {
  Sequence announced = 0;  // no version is of a later batch
  Sequence completed = 0;  // no batch up to it is missing
};
Result<Marks> read_marks(const Client& client);
Result<void> put_mark(const Client& client, Space space, Sequence sequence);

struct Page {
  std::vector<StoredVersion> versions;
  bool is_full = false;        // more may follow directly behind the last one
  std::optional<Version> end;  // of a page that is not full: it has all below this one's key; none: all of the range
};

// Pages of a range, at rising places. A scan's limit holds for each region, so the first page of a long range brings
// rows of every region. Their keys are kept as fences, and later pages ask only up to the next one.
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
