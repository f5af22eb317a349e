// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The entries of an orderer's database for one channel (docs/internals/storage/fabric.md). Their tags share the key
// space with the consensus log.
#pragma once
#include "codec/tars.hpp"
#include "fabric/consenter/cut_block.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::fabric::orderer_rows {

// The keys of these entries continue with a block number.
inline constexpr std::uint8_t kEnvelopesTag = 0x85, kOrderedTag = 0x86, kImportedBlockTag = 0x8e;
// The database has at most one of each of these entries.
inline constexpr std::uint8_t kBeginningTag = 0xa0, kHeadTag = 0xa1, kJoinedWithTag = 0xa2, kStoresTag = 0xa3;
inline constexpr std::uint8_t kImportTag = 0xa4, kIdentityTag = 0xa5, kFirstBlockTag = 0xa6;
// Followed by a block number: a copy of the envelopes of an archived block that the orderer still needs.
inline constexpr std::uint8_t kKeptEnvelopesTag = 0xa7;
inline constexpr std::uint8_t kExpirySearchTag = 0xa8;  // Release 0.4.0 neither reads nor updates it.

// The envelopes of earlier blocks have been archived.
struct FirstBlock {
  BlockNumber number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.number); }
};

// A database has either this entry or an Import.
struct Beginning {
  std::string genesis;
  TimeMs time_ms = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.genesis);
    field(2, self.time_ms);
  }
};

// The import is finished if the database also has a head.
struct Import {
  BlockSeal last;
  Origin origin = Origin::hanse;
  TimeMs time_ms = 0;  // When the import was finished.
  static void fields(auto& self, auto&& field) {
    field(1, self.last);
    field(2, self.origin);
    field(3, self.time_ms);
  }
};

inline Bytes numbered(std::uint8_t tag, BlockNumber number, BytesView rest = {}) {
  Bytes key{tag};
  append_be(key, number);
  append(key, rest);
  return key;
}

// Returns nothing if the entry does not exist. Errors: io, corrupt.
template <class T>
Result<std::optional<T>> find_row(const kv::KvStore& store, const Bytes& key) {
  auto row = TRY(store.get(key));
  if (!row) return std::nullopt;
  const auto plain =
      key[0] == kEnvelopesTag || key[0] == kKeptEnvelopesTag ? kv::unpacked(std::move(*row)) : std::move(*row);
  auto value = plain ? tars::decode<T>(*plain) : pass(plain);
  if (!value) return fail(Code::corrupt, "the orderer database is corrupt: {}", value.error().text);
  return std::move(*value);
}

template <class T>
Result<T> read_row(const kv::KvStore& store, const Bytes& key) {
  auto value = TRY(find_row<T>(store, key));
  if (!value) return fail(Code::corrupt, "the orderer database is corrupt: entry not found");
  return std::move(*value);
}

}  // namespace hanse::fabric::orderer_rows
