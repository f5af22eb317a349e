// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The formats in the TiKV cluster and the local journal (docs/internals/storage/tikv.md). Decoders fail with
// Code::corrupt. Cluster keys are given without the database's prefix.
#pragma once

#include "storage/kv/kv_store.hpp"

namespace hanse::kv::tikv {

using Sequence = std::uint64_t;  // of a batch; the first is 1

constexpr std::size_t kPieceBytes = 256u << 10;  // TiKV refuses a write of several MiB
constexpr std::size_t kKeyBytesMax = 3'500;      // escaped, it stays below the 4 KiB that every TiKV takes

inline bool less(BytesView a, BytesView b) { return as_text(a) < as_text(b); }
Bytes successor(BytesView key);  // Returns the smallest key above `key`.

// The marks are versions of the empty key.
enum class Space : std::uint8_t { announced = 'a', completed = 'c', rows = 'r' };

// The first bytes of the other cluster keys. They sort after the versions, where no release's sweep looks.
constexpr std::uint8_t kGapsSpace = 'v', kHoldsSpace = 'w', kPiecesSpace = 'x', kHeartbeatSpace = 'y';

// A decoded cluster key: batch `sequence` set or erased `key`.
struct Version {
  Space space = Space::rows;
  Bytes key;
  Sequence sequence = 0;
  std::uint16_t piece_count = 0;  // A value has at least one piece. 0 marks a tombstone.
  bool operator==(const Version&) const = default;
};

// Encoded versions sort by key, and then newest first.
Bytes encode_version(const Version& version);
Result<Version> decode_version(BytesView stored);
Bytes before_versions(Space space, BytesView key);                   // below all of `key`, above all of lesser keys
Bytes versions_from(Space space, BytesView key, Sequence sequence);  // just below those at or before `sequence`
Bytes behind_versions(Space space, BytesView key);
// The first piece is the value of the version's own row; this is the key of each further one.
Bytes piece_key(const Version& version, std::uint16_t index);

std::uint16_t piece_count_of(BytesView value);
Bytes encode_piece(BytesView piece, Sequence sequence);
Result<BytesView> decode_piece(BytesView stored, Sequence sequence);

// Rows of the journal.
constexpr std::uint8_t kBatchTag = 0x85, kLogTag = 0x8d, kIdentityTag = 0xa0, kProgressTag = 0xa1, kWitnessTag = 0xa2;
constexpr std::uint8_t kStartTag = 0xa3;  // A TikvStart, until the journal has an identity.
bool stays_in_journal(BytesView key);     // True for the consensus log and for the metadata of one replica.

struct Change {
  BytesView key;
  std::optional<BytesView> value;  // none: erased
};
Bytes batch_key(Sequence sequence);
void append_change(Bytes& batch, const Change& change);
Result<std::vector<Change>> decode_changes(BytesView batch);  // The changes borrow from `batch`.

using StoreId = FixedBytes<16>;
Result<StoreId> random_id();  // Fails with io.

struct Identity {
  StoreId id;
  bool has_gaps = false;  // The journal was rebuilt. Releases that do not know gaps then reject it.
};
Bytes encode_identity(const Identity& identity);
Result<Identity> decode_identity(BytesView stored);  // Also fails with newer_data.
std::string prefix_of(const StoreId& id);

struct Progress {
  Sequence flushed = 0;  // the cluster has all batches up to it
  Bytes swept_to;        // the key of the cluster at which the sweep goes on
};
Bytes encode_progress(const Progress& progress);
Result<Progress> decode_progress(BytesView stored);

struct Horizon {
  Sequence sequence = 0;  // The cluster has all batches up to this one.
  std::uint64_t forgotten_below = 0;
};
Bytes encode_horizon(const Horizon& horizon);
Result<Horizon> decode_horizon(BytesView stored);

// The batches in (after, last] were lost with a journal. Their versions may exist in part, and are ignored.
struct Gap {
  Sequence after = 0, last = 0;
};
Bytes encode_gap(const Gap& gap);
Result<Gap> decode_gap(BytesView stored);
// Returns the last batch at or before `sequence` that is in no gap.
Sequence skip_gaps(std::span<const Gap> gaps, Sequence sequence);
inline bool is_in_gap(std::span<const Gap> gaps, Sequence sequence) { return skip_gaps(gaps, sequence) != sequence; }

}  // namespace hanse::kv::tikv
