// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/private_set.hpp"

namespace hanse::fabric {
namespace {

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

// Returns an empty set while a write is missing.
KeySet rebuild_set(const Scope& scope, const HashedSet& hashed, const Version& version, RowReader& reader) {
  KeySet set;
  for (const KeyWrite& one : hashed.writes) {
    const PrivateRef ref{"", version, scope, one.key};
    if (auto write = reader.row<KeyWrite>(row_key(RowTag::private_write, ref))) set.writes.push_back(std::move(*write));
    else if (auto key = one.is_delete ? find_private_key(ref, reader) : std::nullopt)
      set.writes.push_back({std::move(*key), true});
    else if (has_missing_write(ref, reader)) return {};
  }
  // The private set names only the key. The metadata itself is in the hashed set.
  for (const MetadataWrite& one : hashed.metadata_writes) {
    const PrivateRef ref{"", version, scope, one.key};
    if (auto key = find_private_key(ref, reader)) set.metadata_writes.push_back({std::move(*key)});
    else if (has_missing_write(ref, reader)) return {};
  }
  return set;
}

bool may_deliver(const Scope& scope, std::uint64_t block, const ChannelState& state, const IdentityPtr& client,
                 RowReader& reader) {
  if (scope.collection.starts_with(kImplicitCollection)) return state.definitions->find(scope) != nullptr;
  const auto collection = collection_at(scope, block, *state.config, reader);
  if (!collection) return false;
  const std::uint64_t age = state.view->head.height - 1 - block;
  if (collection->config.block_to_live != 0 && age > collection->config.block_to_live) return false;
  return !collection->config.member_only_read || collection->admits(client);
}

}  // namespace

PrivateSet read_private_set(const ReadWriteSet& results, const Version& version, const ChannelState& state,
                            const IdentityPtr& client, RowReader& reader) {
  PrivateSet all;
  for (const NamespaceSet& one : results.namespaces) {
    PrivateNamespaceSet of_chaincode{one.name};
    for (const CollectionSet& hashes : one.collections) {
      const Scope scope{one.name, hashes.collection};
      if (!may_deliver(scope, version.block, state, client, reader)) continue;
      std::string set =
          encode(rebuild_set(scope, decode<HashedSet>(hashes.set).value_or(HashedSet()), version, reader));
      if (!set.empty()) of_chaincode.collections.push_back({hashes.collection, std::move(set)});
    }
    if (!of_chaincode.collections.empty()) all.namespaces.push_back(std::move(of_chaincode));
  }
  return all;
}

}  // namespace hanse::fabric
