// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/private_sets.hpp"

#include <algorithm>

#include "fabric/lifecycle/transaction_contents.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// A request is served on the loop, so everything that it reads counts towards the limit.
constexpr std::size_t kFoundSetsBytesMax = 64U << 20, kBytesPerDigest = 4096;

// Finds the key with that hash among the writes up to that version, so a purged key stays unknown.
std::optional<std::string> find_private_key(const PrivateRef& ref, RowReader& reader) {
  const auto current = reader.state({ref.scope, ref.key_hash});
  if (current && current->version == ref.version && !current->private_key.empty()) return current->private_key;
  std::optional<std::string> key;
  reader.scan(versions_key(RowTag::private_write, ref.scope, ref.key_hash), end_of(row_key(RowTag::private_write, ref)),
              [&](std::string_view, std::string_view value) {
                key = reader.decoded<KeyWrite>(value).key;
                return false;
              });
  return key;
}

bool has_missing_write(const PrivateRef& ref, RowReader& reader) {
  bool is_found = false;
  reader.scan(versions_key(RowTag::missing, ref.scope, ref.key_hash), end_of(row_key(RowTag::missing, ref)),
              [&](std::string_view, std::string_view) {
                is_found = true;
                return false;
              });
  return is_found;
}

std::optional<HashedSet> find_hashed_set(const std::string& envelope, const Scope& scope) {
  const ChaincodeAction action = read_contents(envelope).action;
  for (const NamespaceSet& chaincode : decode_committed<ReadWriteSet>(action.results).namespaces)
    for (const CollectionSet& hashes : chaincode.collections)
      if (chaincode.name == scope.chaincode && hashes.collection == scope.collection)
        return decode_committed<HashedSet>(hashes.set);
  return std::nullopt;
}

}  // namespace

std::string encode_private_set(std::span<const PrivateValue> values) {
  KeySet set;
  for (const PrivateValue& value : values) {
    if (value.write.is_delete || !value.write.value.empty()) set.writes.push_back(value.write);
    else set.metadata_writes.push_back({value.write.key});
  }
  return encode(set);
}

Result<std::vector<PrivateValue>> decode_private_set(const std::string& tx_id, const Scope& scope,
                                                     std::string_view set) {
  auto keys = TRY(unmarshal<KeySet>(set, "KVRWSet"));
  std::vector<PrivateValue> values;
  for (KeyWrite& write : keys.writes) {
    const bool is_delete = write.is_delete || write.value.empty();
    values.push_back({tx_id, scope, {std::move(write.key), is_delete, is_delete ? "" : std::move(write.value)}});
  }
  for (MetadataWrite& write : keys.metadata_writes) values.push_back({tx_id, scope, {std::move(write.key)}});
  return values;
}

std::optional<std::string> rebuild_private_set(const PrivateRef& of, const HashedSet& hashed, RowReader& reader) {
  const auto find_uncommitted = [&](const PrivateRef& ref) {
    return of.tx_id.empty() ? std::nullopt : reader.row<TransientRow>(row_key(RowTag::transient, ref));
  };
  KeySet set;
  for (const KeyWrite& one : hashed.writes) {
    const PrivateRef ref{of.tx_id, of.version, of.scope, one.key, one.is_delete ? "" : one.value};
    if (auto write = reader.row<KeyWrite>(row_key(RowTag::private_write, ref))) set.writes.push_back(std::move(*write));
    else if (auto held = find_uncommitted(ref)) set.writes.push_back(std::move(held->write));
    else if (auto key = one.is_delete ? find_private_key(ref, reader) : std::nullopt)
      set.writes.push_back({std::move(*key), true});
    else if (has_missing_write(ref, reader)) return std::nullopt;
  }
  // The private set names only the key. The metadata itself is in the hashed set.
  for (const MetadataWrite& one : hashed.metadata_writes) {
    const PrivateRef ref{of.tx_id, of.version, of.scope, one.key, digest_of("")};
    if (auto key = find_private_key(ref, reader)) set.metadata_writes.push_back({std::move(*key)});
    else if (auto held = find_uncommitted(ref)) set.metadata_writes.push_back({std::move(held->write.key)});
    else if (has_missing_write(ref, reader)) return std::nullopt;
  }
  return encode(set);
}

std::vector<PvtDataElement> find_private_sets(std::vector<PvtDataDigest> digests, RowReader& reader) {
  std::ranges::sort(digests, {}, &PvtDataDigest::block);
  std::vector<PvtDataElement> found;
  std::optional<std::uint64_t> loaded;
  BlockData data;
  std::size_t bytes = 0;
  for (PvtDataDigest& digest : digests) {
    if (bytes >= kFoundSetsBytesMax) break;
    if (std::exchange(loaded, digest.block) != digest.block) {
      const std::string block = reader.block(digest.block).value_or("");
      bytes += std::min(block.size(), kFoundSetsBytesMax / 4);  // A huge block must leave room for its sets.
      data = decode<Block>(block).value_or(Block()).data.value_or(BlockData());
    }
    const Scope scope{digest.chaincode, digest.collection};
    const auto hashed =
        digest.tx < data.envelopes.size() ? find_hashed_set(data.envelopes[digest.tx], scope) : std::nullopt;
    auto set =
        hashed ? rebuild_private_set({digest.tx_id, {digest.block, digest.tx}, scope}, *hashed, reader) : std::nullopt;
    bytes += kBytesPerDigest + (digest.tx < data.envelopes.size() ? data.envelopes[digest.tx].size() : 0);
    // An empty set is returned too, as for an invalid transaction. It tells a Fabric peer not to wait for the values.
    if (!set) continue;
    bytes += set->size();
    found.push_back({std::move(digest), {std::move(*set)}});
  }
  return found;
}

}  // namespace hanse::fabric
