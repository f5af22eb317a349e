// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/export.hpp"

#include <set>

#include "fabric/snapshot/collection_history.hpp"
#include "fabric/snapshot/format.hpp"
#include "fabric/snapshot/record_files.hpp"
#include "keys/encryption/node_keys.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kValidIdBytes = 64;

using RecordCounts = std::vector<std::pair<std::string, std::uint64_t>>;  // For each namespace, in order.

class SnapshotExport {
 public:
  SnapshotExport(const LedgerView& view, std::string directory, std::stop_token stop)
      : view_(view), reader_(view), directory_(std::move(directory)), stop_(std::move(stop)) {}

  Result<std::string> run() {
    if (const auto file = encryption::keys_file_of(directory_)) keys_ = TRY(encryption::load_node_keys(*file));
    const LedgerHead& head = view_.head;
    StoredConfig config = TRY(read_stored_config(view_));
    metadata_ = {config.channel_id, head.height - 1, head.hash, head.previous_hash, head.commit_hash};
    TRY(write_tx_ids());
    TRY(write_collection_history());
    TRY(write_public_state(StateRow{{head.last_config, 0}, std::move(config.envelope)}));
    TRY(write_private_hashes());
    const MetadataTexts texts = metadata_texts(metadata_);
    TRY(write_small_file(directory_ + "/" + kSignableMetadataFile, texts.signable, kPublicMode));
    TRY(write_small_file(directory_ + "/" + kAdditionalMetadataFile, texts.additional, kPublicMode));
    return snapshot_hash(metadata_);
  }

 private:
  // The database sorts IDs by their bytes, and the file by length first. Only invalid transactions have IDs of an
  // unusual length, so those are sorted in memory.
  Result<void> write_tx_ids() {
    const std::string prefix = row_key(RowTag::tx_location);
    std::set<std::pair<std::size_t, std::string>> unusual;
    std::uint64_t count = 0;
    scan(prefix, [&](std::string_view id, std::string_view) {
      if (id.size() != kValidIdBytes) unusual.emplace(id.size(), id);
      ++count;
    });
    if (count == 0) return status();
    RecordWriter data = create_file(kTxIdFiles, kDataSuffix);
    for (const auto& [size, id] : unusual)
      if (size < kValidIdBytes) data.write_string(id);
    scan(prefix, [&](std::string_view id, std::string_view) {
      if (id.size() == kValidIdBytes) data.write_string(id);
    });
    for (const auto& [size, id] : unusual)
      if (size > kValidIdBytes) data.write_string(id);
    return finish_pair(kTxIdFiles, data, count);
  }

  Result<void> write_collection_history() {
    const auto entries = read_collection_history(reader_);
    if (entries.empty()) return status();
    RecordWriter data = create_file(kConfigHistoryFiles, kDataSuffix);
    for (const auto& [key, collections] : entries) {
      data.write_string(key);
      data.write_string(collections);
    }
    return finish_pair(kConfigHistoryFiles, data, entries.size());
  }

  Result<void> write_public_state(const StateRow& config) {
    RecordWriter data = create_file(kPublicStateFiles, kDataSuffix);
    data.write_string(encode_record(kChannelConfigKey, config));
    RecordCounts counts{{"", 1}};
    for (const auto& [name, scope] : find_scopes(false)) counts.emplace_back(name, write_scope(scope, data));
    return finish_pair(kPublicStateFiles, data, counts.size(), counts);
  }

  Result<void> write_private_hashes() {
    const auto scopes = find_scopes(true);
    if (scopes.empty()) return status();
    RecordWriter data = create_file(kPrivateHashFiles, kDataSuffix);
    RecordCounts counts;
    for (const auto& [name, scope] : scopes) counts.emplace_back(name, write_scope(scope, data));
    return finish_pair(kPrivateHashFiles, data, counts.size(), counts);
  }

  // Returns the scopes that have keys, by namespace. It reads one key of each.
  std::map<std::string, Scope> find_scopes(bool are_private) {
    std::map<std::string, Scope> scopes;
    const std::string end = end_of(row_key(RowTag::state));
    for (std::string next = row_key(RowTag::state); !next.empty();)
      reader_.scan(std::exchange(next, {}), end, [&](std::string_view row, std::string_view) {
        const Scope scope = scope_in(row);
        if (scope.is_private() == are_private) scopes.emplace(namespace_of(scope), scope);
        next = end_of(row_key(RowTag::state, scope));
        return false;
      });
    return scopes;
  }

  std::uint64_t write_scope(const Scope& scope, RecordWriter& data) {
    std::uint64_t count = 0;
    scan(row_key(RowTag::state, scope), [&](std::string_view key, std::string_view value) {
      data.write_string(encode_record(key, reader_.decoded<StateRow>(value)));
      ++count;
    });
    return count;
  }

  // Visits the rows with this prefix, and passes their keys without it.
  void scan(const std::string& prefix, const std::function<void(std::string_view, std::string_view)>& visit) {
    reader_.scan(prefix, [&](std::string_view row, std::string_view value) {
      visit(row.substr(prefix.size()), value);
      return !stop_.stop_requested();
    });
  }

  Result<void> finish_pair(const std::string& pair, RecordWriter& data, std::uint64_t count,
                           const RecordCounts& namespaces = {}) {
    TRY(status());
    metadata_.file_hashes[pair + kDataSuffix] = TRY(data.finish());
    RecordWriter summary = create_file(pair, kMetadataSuffix);
    summary.write_number(count);
    for (const auto& [name, records] : namespaces) {
      summary.write_string(name);
      summary.write_number(records);
    }
    metadata_.file_hashes[pair + kMetadataSuffix] = TRY(summary.finish());
    return {};
  }

  Result<void> status() const {
    if (stop_.stop_requested()) return fail(Code::timeout, "the node is stopping");
    return reader_.status();
  }

  RecordWriter create_file(const std::string& pair, const char* suffix) const {
    return RecordWriter(directory_ + "/" + pair + suffix, keys_ ? &keys_->ring.front() : nullptr);
  }

  const LedgerView& view_;
  RowReader reader_;
  const std::string directory_;
  const std::stop_token stop_;
  std::optional<encryption::NodeKeys> keys_;
  SnapshotMetadata metadata_;
};

}  // namespace

Result<std::string> export_snapshot(const LedgerView& view, const std::string& directory, const std::stop_token& stop) {
  return SnapshotExport(view, directory, stop).run();
}

}  // namespace hanse::fabric
