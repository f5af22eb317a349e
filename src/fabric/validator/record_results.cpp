// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/record_results.hpp"

#include <algorithm>

#include "base/display/printable.hpp"
#include "fabric/query/couchdb_writes.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// Fabric looks up the reads of an unnamed collection where nothing is ever stored. No real name can equal this one,
// which is not UTF-8.
constexpr const char* kUnnamedCollection = "\xff";

// Fabric adds these up for each key and then tests the bits of the sum, so repeating an operation yields another one.
constexpr std::uint8_t kUpsert = 1, kMetadataUpdate = 2, kMetadataDelete = 4, kDelete = 8;

// The writes of one transaction to one key.
struct KeyOperations {
  RecordedWrite last;  // Has the last value and the last metadata, which the legacy rules apply.
  std::uint8_t sum = 0;
  std::vector<MetadataEntry> last_update;
  bool is_purged = false;
};

// Fabric reads the entries into a map, so the last one of each name counts.
std::vector<MetadataEntry> without_repeated_names(std::vector<MetadataEntry> entries) {
  std::set<std::string> names;
  std::ranges::reverse(entries);
  std::erase_if(entries, [&](const MetadataEntry& one) { return !names.insert(one.name).second; });
  std::ranges::reverse(entries);
  return entries;
}

RecordedWrite combine_like_fabric(KeyOperations operations) {
  RecordedWrite write = std::move(operations.last);
  const std::uint8_t sum = operations.sum;
  write.metadata = without_repeated_names(std::move(operations.last_update));
  if ((sum & kDelete) != 0) {
    write.value = KeyWrite{.is_delete = true};
  } else if (sum <= kUpsert) {
    write.metadata.reset();
  } else if ((sum & kUpsert) == 0 || (sum & (kMetadataUpdate | kMetadataDelete)) == 0) {
    write.value.reset();
  }
  if (write.value) write.value->is_purge = operations.is_purged;
  return write;
}

template <class T>
std::optional<T> decode_set(ValidationRules rules, std::string_view bytes) {
  auto set = decode_under<T>(rules, bytes);
  return set ? std::optional(std::move(*set)) : std::nullopt;
}

class ResultRecorder {
 public:
  ResultRecorder(const ChannelState& channel, RowReader& reader, CheckedTransaction& tx)
      : channel_(channel), reader_(reader), tx_(tx) {}

  bool add(DecodedNamespace& one) {
    using enum ValidationCode;
    const Scope own{one.name};
    if (!one.set) return tx_.reject(bad_rwset, "malformed read-write set");
    if (!seen_.insert(own).second)
      return tx_.reject(illegal_writeset, fmt::format("the read-write set contains namespace {} twice",
                                                      printable(one.name.substr(0, 256))));
    if (channel_.config->origin == Origin::fabric_with_couchdb) check_couchdb_writes(*one.set);
    add_writes(own, *one.set, false);
    add_reads(own, one.set->reads);
    for (RangeQuery& range : one.set->ranges) tx_.ranges.push_back({own, std::move(range), tx_.reads.size()});
    for (auto& [name, hashed] : one.collections) {
      if (!hashed) return tx_.reject(bad_rwset, "malformed hashed read-write set");
      if (!follows_fabric() && !seen_.insert({one.name, name}).second)
        return tx_.reject(illegal_writeset, "the read-write set has a duplicate or unnamed collection");
      add_writes({one.name, name}, *hashed, true);  // Fabric applies those of an unnamed collection to public keys.
      add_reads({one.name, name.empty() ? kUnnamedCollection : name}, hashed->reads);
    }
    flush_writes();
    return true;
  }

 private:
  // Namespaces keep their order, because it decides the code of a transaction that breaks several rules.
  void flush_writes() {
    for (auto& [key, operations] : writes_) {
      tx_.writes.push_back(follows_fabric() ? combine_like_fabric(std::move(operations)) : std::move(operations.last));
      tx_.writes.back().key = key;
    }
    writes_.clear();
  }

  bool follows_fabric() const { return channel_.config->rules == ValidationRules::fabric; }

  void check_couchdb_writes(const KeySet& set) {
    for (const KeyWrite& write : set.writes)
      if (const auto allowed = check_couchdb_write(write.key, write.value); !allowed)
        tx_.couchdb_problem = allowed.error().text;
  }

  KeyOperations& operations_of(StateKey key) {
    const auto [found, is_new] = writes_.try_emplace(std::move(key));
    if (is_new) found->second.last.committed = reader_.state(found->first);
    return found->second;
  }

  void add_writes(const Scope& scope, auto& set, bool is_hashed) {
    for (KeyWrite& write : set.writes) {
      KeyOperations& operations = operations_of({scope, std::exchange(write.key, {})});
      write.is_purge &= scope.is_private();
      write.is_delete |= write.value.empty() || (is_hashed && write.value == digest_of(""));
      write.is_delete |= write.is_purge && !follows_fabric();
      if (write.is_delete) write.value.clear();
      operations.sum += write.is_delete ? kDelete : kUpsert;
      operations.is_purged |= write.is_purge;
      if (!follows_fabric() || !write.is_delete) operations.last.value = std::move(write);
    }
    for (MetadataWrite& write : set.metadata_writes) {
      KeyOperations& operations = operations_of({scope, std::move(write.key)});
      operations.sum += write.entries.empty() ? kMetadataDelete : kMetadataUpdate;
      if (!write.entries.empty()) operations.last_update = write.entries;
      operations.last.metadata = std::move(write.entries);
      operations.last.sets_metadata = true;
    }
  }

  std::optional<Version> committed_version(const StateKey& key) {
    const auto version_of = [](const std::optional<StateRow>& row) {
      return row ? std::optional(row->version) : std::nullopt;
    };
    if (const auto written = writes_.find(key); written != writes_.end())
      return version_of(written->second.last.committed);
    const auto& sequences = channel_.definitions->sequences;
    if (const auto sequence = sequences.find(key); sequence != sequences.end()) return sequence->second;
    return version_of(reader_.state(key));
  }

  void add_reads(const Scope& scope, std::vector<KeyRead>& reads) {
    for (KeyRead& read : reads) {
      StateKey key{scope, std::move(read.key)};
      const auto committed = committed_version(key);
      tx_.reads.push_back({std::move(key), read.version, committed});
    }
  }

  const ChannelState& channel_;
  RowReader& reader_;
  CheckedTransaction& tx_;
  std::set<Scope> seen_;
  std::map<StateKey, KeyOperations> writes_;  // Of the current namespace.
};

}  // namespace

bool DecodedNamespace::is_well_formed() const {
  return set && std::ranges::all_of(collections, [](const auto& one) { return one.second.has_value(); });
}

std::optional<std::vector<DecodedNamespace>> decode_results(std::string_view results, ValidationRules rules) {
  auto outer = decode_under<ReadWriteSet>(rules, results);
  if (!outer) return std::nullopt;
  std::vector<DecodedNamespace> all;
  all.reserve(outer->namespaces.size());
  for (NamespaceSet& one : outer->namespaces) {
    all.push_back({std::move(one.name), decode_set<KeySet>(rules, one.set)});
    for (CollectionSet& collection : one.collections)
      all.back().collections.emplace_back(std::move(collection.collection),
                                          decode_set<HashedSet>(rules, collection.set));
  }
  return all;
}

bool record_results(std::vector<DecodedNamespace> results, const ChannelState& channel, RowReader& reader,
                    CheckedTransaction& tx) {
  ResultRecorder recorder(channel, reader, tx);
  for (DecodedNamespace& one : results)
    if (!recorder.add(one)) return false;
  return true;
}

}  // namespace hanse::fabric
