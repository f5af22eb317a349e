// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rows of the index (docs/STORAGE.md, "The index"). An address has a list of entries, in runs: one row for all that
// a batch of blocks added, so a busy address costs few rows. Keys hold their numbers inverted, because a store is only
// read forwards and people ask for the newest first.
#pragma once

#include "node/index/index_depth.hpp"
#include "protocol/group_config.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::node::index {

// Of a transaction in the chain: its block and its place there. Positions rise as the chain goes on.
using Position = std::uint64_t;
inline constexpr int kPlaceBits = 20, kPartBits = 4;
inline constexpr Position kPositionEnd = Position{1} << (64 - kPartBits);
inline constexpr BlockNumber kBlockEnd = kPositionEnd >> kPlaceBits;
static_assert(kTxCountLimitMax <= 1 << kPlaceBits);

constexpr Position position_of(BlockNumber block, std::uint32_t place = 0) {
  return block >= kBlockEnd ? kPositionEnd : static_cast<Position>(block) << kPlaceBits | place;
}
constexpr BlockNumber block_of(Position position) { return static_cast<BlockNumber>(position >> kPlaceBits); }
constexpr std::uint32_t place_of(Position position) { return position & ((1u << kPlaceBits) - 1); }

// How an address took part: bits.
enum Part : std::uint8_t { kCalled = 1, kInTransfer = 2, kEmitted = 4, kAnyPart = 7 };

// A position and its parts.
using Entry = std::uint64_t;
constexpr Entry entry_of(Position position, unsigned parts) { return position << kPartBits | parts; }

struct Head {
  IndexDepth depth = IndexDepth::off;
  BlockNumber number = 0;
  Hash hash;
  bool operator==(const Head&) const = default;
};

struct Creation {
  Address contract, creator;
  Position position = 0;
  bool operator==(const Creation&) const = default;
};

struct NonceAt {
  std::uint64_t nonce = 0;
  Position position = 0;
};

// Lists rise and are not empty.
void put_head(kv::WriteBatch& rows, const Head& head);
void put_entries(kv::WriteBatch& rows, const Address& address, std::span<const Entry> entries);
void put_nonces(kv::WriteBatch& rows, const Address& sender, std::span<const NonceAt> nonces);
void put_creation(kv::WriteBatch& rows, const Creation& creation);  // under its address, and in the list of all

struct Found {
  std::vector<Position> positions;  // the newest first
  std::optional<Position> older;    // before which to go on; none: there is no more
};

// Errors: io, corrupt.
Result<std::optional<Head>> read_head(const kv::Snapshot& rows);  // none also for rows of another version
// Not below `first`. It may end early, with `older`, where few of very many entries have one of these parts.
Result<Found> newest_before(const kv::Snapshot& rows, const Address& address, unsigned parts, Position before,
                            std::size_t count, Position first = 0);
// The `count` oldest from `first` on, the newest of them first.
Result<std::vector<Position>> oldest_from(const kv::Snapshot& rows, const Address& address, Position first,
                                          Position end, std::size_t count);
Result<std::optional<Position>> find_nonce(const kv::Snapshot& rows, const Address& sender, std::uint64_t nonce);
Result<std::optional<Creation>> find_creation(const kv::Snapshot& rows, const Address& contract);  // the last one
// The newest first. One transaction may create several contracts, and those are answered together.
Result<std::vector<Creation>> creations_before(const kv::Snapshot& rows, Position before, std::size_t count);

}  // namespace hanse::node::index
