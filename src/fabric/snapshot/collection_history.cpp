// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/collection_history.hpp"

#include "fabric/lifecycle/records.hpp"
#include "fabric/wire/shim.hpp"

namespace hanse::fabric {
namespace {

// An entry's key is kEntryPrefix, the chaincode, kEntrySuffix and the inverted block number.
constexpr std::string_view kEntryPrefix{"slscc\0", 6};
constexpr std::string_view kEntrySuffix = "~collection";
constexpr std::size_t kNumberBytes = sizeof(std::uint64_t);

// Returns the values that a key has had, by the inverted number of the block that wrote them.
std::map<std::string, std::string> history_of(const StateKey& key, RowReader& reader) {
  const std::string prefix = versions_key(RowTag::history, key.scope, key.key);
  std::map<std::string, std::string> values;
  reader.scan(prefix, [&](std::string_view row, std::string_view value) {
    values.emplace(row.substr(prefix.size(), kNumberBytes), reader.decoded<KeyModification>(value).value);
    return true;
  });
  return values;
}

std::vector<std::string> defined_chaincodes(RowReader& reader) {
  const std::string prefix = row_key(RowTag::state, Scope{kLifecycle}, "namespaces/metadata/");
  std::vector<std::string> names;
  reader.scan(prefix, [&](std::string_view row, std::string_view) {
    names.emplace_back(row.substr(prefix.size()));
    return true;
  });
  return names;
}

}  // namespace

std::map<std::string, std::string> read_collection_history(RowReader& reader) {
  std::map<std::string, std::string> entries;
  for (const std::string& name : defined_chaincodes(reader)) {
    // Every definition writes its sequence, but its collections only if they have changed.
    const auto changes = history_of(collections_key(name), reader);
    for (const auto& [block, sequence] : history_of(sequence_key(name), reader)) {
      const auto latest = changes.lower_bound(block);
      if (latest == changes.end()) continue;
      std::string collections = reader.decoded<StateData>(latest->second).bytes.value_or("");
      if (!collections.empty())
        entries[fmt::format("{}{}{}{}", kEntryPrefix, name, kEntrySuffix, block)] = std::move(collections);
    }
  }
  return entries;
}

Result<void> add_collection_history(std::string_view key, std::string collections, LedgerWriter& writer) {
  std::string_view name = key.substr(0, key.size() - std::min(key.size(), kNumberBytes));
  if (!name.starts_with(kEntryPrefix) || !name.ends_with(kEntrySuffix) || !decode<CollectionConfigs>(collections))
    return fail(Code::corrupt, "an entry of the collection history is malformed");
  const Version version{~read_be<std::uint64_t>(as_bytes(key.substr(name.size())).data())};
  name.remove_prefix(kEntryPrefix.size());
  name.remove_suffix(kEntrySuffix.size());
  const std::string chaincode(name);
  writer.add(history_key(sequence_key(chaincode), version), encode(KeyModification()));
  writer.add(history_key(collections_key(chaincode), version),
             encode(KeyModification{.value = encode(StateData{.bytes = std::move(collections)})}));
  return {};
}

}  // namespace hanse::fabric
