// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The storage format of the index (docs/internals/storage/console.md). All entries that one batch of blocks adds for an
// address share one key, so a busy address needs few keys. Numbers in keys are inverted, because the database scans
// only forwards and clients want the newest entries first.
#pragma once

#include "node/index/index_depth.hpp"
#include "protocol/group_config.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::node::index {

// A transaction's block number and index, packed so that positions sort in chain order.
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

// Bit flags for an address's roles in a transaction.
enum Part : std::uint8_t { kCalled = 1, kInTransfer = 2, kEmitted = 4, kAnyPart = 7 };

// A Position packed with its Part flags.
using Entry = std::uint64_t;
constexpr Entry entry_of(Position position, unsigned parts) { return position << kPartBits | parts; }

// The transactions that moved an address's coins are listed separately, because they are indexed later.
enum class EntryList : std::uint8_t { main, coins };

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

// The lists passed to these functions must be ascending and non-empty.
void put_head(kv::WriteBatch& rows, const Head& head);
void put_entries(kv::WriteBatch& rows, const Address& address, std::span<const Entry> entries,
                 EntryList list = EntryList::main);
void put_nonces(kv::WriteBatch& rows, const Address& sender, std::span<const NonceAt> nonces);
void put_creation(kv::WriteBatch& rows, const Creation& creation);  // under its address, and in the list of all

struct Found {
  std::vector<Position> positions;  // the newest first
  std::optional<Position> older;    // The `before` of the next page; absent on the last page.
};

// The read functions below fail with io or corrupt.
Result<std::optional<Head>> read_head(const kv::Snapshot& rows);  // Also returns nothing for another format version.
// Returns the newest matches from `first` up to `before`. If matches are sparse, it may stop early and set `older`.
Result<Found> newest_before(const kv::Snapshot& rows, const Address& address, unsigned parts, Position before,
                            std::size_t count, Position first = 0, EntryList list = EntryList::main);
// Returns the newest transactions of both lists.
Result<Found> history_before(const kv::Snapshot& rows, const Address& address, Position before, std::size_t count,
                             Position first = 0);
// Returns the `count` oldest positions starting at `first`, sorted newest first.
Result<std::vector<Position>> oldest_from(const kv::Snapshot& rows, const Address& address, Position first,
                                          Position end, std::size_t count);
Result<std::optional<Position>> find_nonce(const kv::Snapshot& rows, const Address& sender, std::uint64_t nonce);
Result<std::optional<Creation>> find_creation(const kv::Snapshot& rows, const Address& contract);  // the last one
// Returns creations, newest first. The contracts that one transaction created are always returned together.
Result<std::vector<Creation>> creations_before(const kv::Snapshot& rows, Position before, std::size_t count);

}  // namespace hanse::node::index
