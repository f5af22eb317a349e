// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rows of a peer's store for one channel (docs/internals/storage/fabric.md). Values are Protocol Buffers.
#pragma once
#include <compare>

#include "fabric/query/index_definition.hpp"
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

enum class RowTag : std::uint8_t {
  tx_location = 0x84,    // id → TxLocation
  block = 0x85,          // number → Block, packed
  outcome = 0x86,        // number → BlockOutcome
  state = 0xa0,          // scope, key or its hash → StateRow
  private_state = 0xa1,  // scope, key → StateRow, only while its hash is the one in `state`
  history = 0xa2,        // scope, key, inverted version → KeyModification
  transient = 0xa3,      // scope, hash of the key, transaction, hash of the value → TransientRow
  private_write = 0xa4,  // scope, hash of the key, version → KeyWrite
  missing = 0xa5,        // likewise → PrivateRef
  expiry = 0xa6,         // block, then likewise → PrivateRef
  ascii_index = 0xa7,    // id → Index without ICU collation, which migrate_indexes() converts
  index_entry = 0xa8,    // index id, collation keys, key → key
  block_number = 0xa9,   // hash → number
  head = 0xaa,           // → LedgerHead
  index = 0xab,          // id → Index
  origin = 0xb0,         // → SnapshotOrigin, only in a ledger that began with a snapshot or has archived blocks
};

struct Scope {
  std::string chaincode, collection;  // An empty collection means the public state.
  bool is_private() const { return !collection.empty(); }
  auto operator<=>(const Scope&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.chaincode), field(2, self.collection); }
};

struct StateKey {
  Scope scope;
  std::string key;
  auto operator<=>(const StateKey&) const = default;
};

// In a collection, `value` is a hash, and `private_key` is the plain key if this peer has the private value.
struct StateRow {
  Version version;
  std::string value;
  std::vector<MetadataEntry> metadata;
  std::string private_key;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.value), field(3, self.metadata), field(4, self.private_key);
  }
};

struct TxLocation {
  Version version;
  ValidationCode code{};
  static void fields(auto& self, auto&& field) { field(1, self.version), field(2, self.code); }
};

// The summary of a validated transaction that events, filtered blocks and the console use.
struct TxOutcome {
  std::string tx_id;
  HeaderType type{};
  ValidationCode code{};
  std::string reason, chaincode, function, creator;
  std::vector<std::string> endorsers;
  std::optional<ChaincodeEvent> event;
  std::int64_t time_s = 0;
  std::string conflict;  // Describes the key of a read conflict. It is not stored.
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id), field(2, self.type), field(3, self.code), field(4, self.reason), field(5, self.chaincode);
    field(6, self.function), field(7, self.creator), field(8, self.endorsers), field(9, self.event);
    field(10, self.time_s);
  }
};

struct BlockOutcome {
  std::uint64_t number = 0;
  std::vector<TxOutcome> transactions;
  std::string commit_hash;
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.transactions), field(3, self.commit_hash);
  }
};

struct LedgerHead {
  std::uint64_t height = 0;
  std::string hash, previous_hash, commit_hash;
  std::uint64_t last_config = 0;
  bool began_under_fabric =
      false;  // True if one of Fabric's orderers created the first block that this peer validated.
  static void fields(auto& self, auto&& field) {
    field(1, self.height), field(2, self.hash), field(3, self.previous_hash), field(4, self.commit_hash);
    field(5, self.last_config);
    field(6, self.began_under_fabric);
  }
};

// Such a ledger has no blocks before `first_block`. The IDs of earlier transactions have a TxLocation in block 0.
struct SnapshotOrigin {
  std::uint64_t first_block = 0;
  std::string channel_id;
  std::string config;  // The ConfigEnvelope that applied at the snapshot.
  static void fields(auto& self, auto&& field) {
    field(1, self.first_block), field(2, self.channel_id), field(3, self.config);
  }
};

// Identifies one private write by the hashes in its transaction.
struct PrivateRef {
  std::string tx_id;
  Version version;
  Scope scope;
  std::string key_hash, value_hash;
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id), field(2, self.version), field(3, self.scope), field(4, self.key_hash);
    field(5, self.value_hash);
  }
};

struct PrivateValue {
  std::string tx_id;
  Scope scope;
  KeyWrite write;
  static void fields(auto& self, auto&& field) { field(1, self.tx_id), field(2, self.scope), field(3, self.write); }
};

struct TransientRow {
  KeyWrite write;
  std::int64_t time_ms = 0;
  static void fields(auto& self, auto&& field) { field(1, self.write), field(2, self.time_ms); }
};

struct Index {
  Scope scope;
  IndexDefinition definition;  // Names are not stored, so indexes that differ only in name share entries.
  bool is_ready = false;
  std::string built_up_to;
  std::string collation;  // The collation_version() that wrote its entries.
  static void fields(auto& self, auto&& field) {
    field(1, self.scope);
    field(2, self.definition.field_names);
    field(3, self.is_ready);
    field(4, self.built_up_to);
    field(5, self.definition.filter);
    field(6, self.collation);
  }
};

std::string row_key(RowTag tag, std::string_view rest = {});
std::string row_key(RowTag tag, std::uint64_t number);
std::string row_key(RowTag tag, const Scope& scope, std::string_view key = {});
Scope scope_in(std::string_view row_key);  // The key must come from row_key() with a scope.
// Returns the prefix under which the scope's plain values are stored.
inline std::string values_prefix(const Scope& scope) {
  return row_key(scope.is_private() ? RowTag::private_state : RowTag::state, scope);
}
// Returns the prefix that all versions of a key share.
std::string versions_key(RowTag tag, const Scope& scope, std::string_view key);
// Returns a key for the tag transient, private_write or missing.
std::string row_key(RowTag tag, const PrivateRef& ref);
std::string history_key(const StateKey& key, const Version& version);
std::string index_id(const Index& index);
std::string end_of(std::string prefix);  // Returns the first key after all keys with this prefix.

PrivateRef ref_of(const PrivateValue& value);  // Hashes the key and the value. Leaves the version at zero.

inline constexpr const char* kKeyPolicy = "VALIDATION_PARAMETER";
// Returns the encoded key-level endorsement policy, or "" if the key has none.
std::string_view key_policy_of(const std::optional<StateRow>& row);

}  // namespace hanse::fabric
