// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/import.hpp"

#include "base/text_encoding.hpp"
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/snapshot/collection_history.hpp"
#include "fabric/snapshot/record_files.hpp"
#include "fabric/wire/envelopes.hpp"
#include "keys/encryption/file_stream.hpp"
#include "os/disk_usage.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kBatchBytes = 4U << 20;
constexpr std::size_t kRowOverheadBytes = 64;

Result<void> check_running(const std::stop_token& stop) {
  if (stop.stop_requested()) return fail(Code::timeout, "the node is stopping");
  return {};
}

Result<void> check_file_hash(const std::string& path, const std::string& expected, const std::stop_token& stop,
                             ProgressStage& stage) {
  // A snapshot comes from another organisation, so an encryption.ini next to it must never choose a key service.
  if (encryption::header_of_file(path).value_or(std::nullopt))
    return fail(Code::bad_request,
                "{} is encrypted; at the node that wrote the snapshot, make a plain copy of its directory with `hanse "
                "encryption decrypt`",
                path);
  std::ifstream file(path, std::ios::binary);
  StreamingSha256 hash;
  for (std::string buffer(1U << 20, 0); file;) {
    file.read(buffer.data(), std::ssize(buffer));
    hash.add({buffer.data(), static_cast<std::size_t>(file.gcount())});
    stage.advance(static_cast<std::uint64_t>(file.gcount()));
    TRY(check_running(stop));
  }
  if (!file.eof()) return fail(Code::io, "cannot read {}: {}", path, std::generic_category().message(errno));
  if (hash.finish() != expected)
    return fail(Code::corrupt, "{} does not match its hash; copy the snapshot again", path);
  return {};
}

class SnapshotImport {
 public:
  SnapshotImport(const OpenSnapshotFile& open, const SnapshotMetadata& metadata, ViewPtr empty, std::stop_token stop,
                 ProgressStage stage)
      : open_(open), metadata_(metadata), view_(std::move(empty)), stop_(std::move(stop)), stage_(std::move(stage)) {
    writer_.emplace(*view_);
  }

  // The head is written last, so an incomplete store never opens as a ledger.
  Result<void> run() {
    TRY(import_state(kPublicStateFiles, std::bind_front(&SnapshotImport::add_public, this)));
    TRY(read_definitions());
    TRY(import_state(kPrivateHashFiles, std::bind_front(&SnapshotImport::add_hashed, this)));
    TRY(import_collection_history());
    TRY(import_tx_ids());
    const std::uint64_t height = metadata_.last_block + 1;
    writer_->add(row_key(RowTag::origin), encode(SnapshotOrigin{height, metadata_.channel_id, config_->value}));
    writer_->add(row_key(RowTag::head),
                 encode(LedgerHead{height, metadata_.last_block_hash, metadata_.previous_block_hash,
                                   metadata_.commit_hash, config_->version.block}));
    TRY(flush());
    return view_->store->write({}, true);
  }

 private:
  using AddRow = std::function<Result<void>(const StateKey&, const StateRow&)>;

  RecordReader open(const std::string& pair, const char* suffix) const { return {pair + suffix, open_(pair + suffix)}; }

  std::string read_record(RecordReader& data) {
    std::string record = data.read_string();
    read_bytes_ += record.size() + 1;  // Most length prefixes take one byte.
    return record;
  }

  Result<void> import_state(const std::string& pair, const AddRow& add) {
    RecordReader summary = open(pair, kMetadataSuffix);
    RecordReader data = open(pair, kDataSuffix);
    for (std::uint64_t left = summary.read_number(); left > 0 && !summary.has_failed(); --left) {
      const Scope scope = scope_of_namespace(summary.read_string());
      for (std::uint64_t records = summary.read_number(); records > 0; --records) {
        const std::string bytes = read_record(data);
        if (data.has_failed()) return data.finish();
        auto record = decode_record(bytes);
        if (record && record->second.version.block > metadata_.last_block)
          record = fail(Code::corrupt, "a record is newer than the snapshot");
        const auto added = record ? add({scope, std::move(record->first)}, record->second) : pass(record);
        if (!added) return within(pair + kDataSuffix, added.error());
        TRY(count_row(bytes.size() + scope.chaincode.size() + scope.collection.size()));
      }
    }
    TRY(summary.finish());
    return data.finish();
  }

  Result<void> add_public(const StateKey& key, const StateRow& row) {
    if (key.scope.is_private() || (key.scope.chaincode.empty() && key.key != kChannelConfigKey))
      return fail(Code::corrupt, "unexpected namespace '{:.200}'", printable(namespace_of(key.scope)));
    if (key.scope.chaincode.empty()) config_ = row;
    else writer_->add(row_key(RowTag::state, key.scope, key.key), encode(row));
    return {};
  }

  // The definitions say when private data expires.
  Result<void> read_definitions() {
    if (!config_) return fail(Code::corrupt, "the snapshot has no channel configuration");
    auto envelope = TRY(unmarshal<ConfigEnvelope>(config_->value, "ConfigEnvelope"));
    const ConfigPtr config = TRY(ChannelConfig::from(metadata_.channel_id, std::move(envelope.config)));
    TRY(flush());
    const ViewPtr with_public_state = TRY(LedgerView::of(view_->store));
    definitions_ = TRY(Definitions::read(with_public_state, *config, ""));
    return {};
  }

  Result<void> add_hashed(const StateKey& key, const StateRow& row) {
    if (!key.scope.is_private())
      return fail(Code::corrupt, "unexpected namespace '{:.200}'", printable(key.scope.chaincode));
    const PrivateRef ref{"", row.version, key.scope, key.key, row.value};
    writer_->add(row_key(RowTag::state, key.scope, key.key), encode(row));
    writer_->add(row_key(RowTag::missing, ref), encode(ref));
    // The implicit collection of an organisation that has left the channel has no definition.
    if (const Collection* collection = definitions_->find(key.scope))
      writer_->schedule_expiry(ref, collection->config.block_to_live);
    return {};
  }

  Result<void> import_collection_history() {
    RecordReader summary = open(kConfigHistoryFiles, kMetadataSuffix);
    RecordReader data = open(kConfigHistoryFiles, kDataSuffix);
    for (std::uint64_t left = summary.read_number(); left > 0; --left) {
      const std::string key = read_record(data);
      const std::string collections = read_record(data);
      if (data.has_failed()) break;
      TRY(add_collection_history(key, collections, *writer_));
      TRY(count_row(key.size() + collections.size()));
    }
    TRY(summary.finish());
    return data.finish();
  }

  Result<void> import_tx_ids() {
    RecordReader summary = open(kTxIdFiles, kMetadataSuffix);
    RecordReader data = open(kTxIdFiles, kDataSuffix);
    const std::string location = encode(TxLocation());
    for (std::uint64_t left = summary.read_number(); left > 0; --left) {
      const std::string id = read_record(data);
      if (data.has_failed()) break;
      writer_->add(row_key(RowTag::tx_location, id), location);
      TRY(count_row(id.size()));
    }
    TRY(summary.finish());
    return data.finish();
  }

  Result<void> count_row(std::size_t bytes) {
    unflushed_bytes_ += bytes + kRowOverheadBytes;
    return unflushed_bytes_ < kBatchBytes ? Result<void>() : flush();
  }

  Result<void> flush() {
    TRY(check_running(stop_));
    const auto batch = TRY(std::move(*writer_).finish());
    writer_.emplace(*view_);
    unflushed_bytes_ = 0;
    stage_.set_done(read_bytes_);
    return view_->store->write(batch, false);
  }

  const OpenSnapshotFile& open_;
  const SnapshotMetadata& metadata_;
  const ViewPtr view_;
  const std::stop_token stop_;
  ProgressStage stage_;
  std::uint64_t read_bytes_ = 0;
  std::optional<LedgerWriter> writer_;
  std::size_t unflushed_bytes_ = 0;
  std::optional<StateRow> config_;
  std::shared_ptr<const Definitions> definitions_;
};

}  // namespace

Result<SnapshotMetadata> read_snapshot_metadata(const std::string& directory) {
  MetadataTexts texts;
  texts.signable = TRY(read_small_file(directory + "/" + kSignableMetadataFile));
  texts.additional = TRY(read_text_file(directory + "/" + kAdditionalMetadataFile));
  return parse_metadata(texts);
}

Result<void> import_snapshot(const std::string& directory, const SnapshotMetadata& metadata,
                             const std::shared_ptr<kv::KvStore>& store, const std::stop_token& stop,
                             const OnProgress& on_progress) {
  const std::string prefix = directory + "/";
  std::uint64_t total_bytes = 0;
  for (const auto& [name, hash] : metadata.file_hashes) total_bytes += total_file_bytes(prefix + name);
  ProgressStage verifying(on_progress, "verifying", ProgressUnit::bytes, total_bytes);
  for (const auto& [name, hash] : metadata.file_hashes) TRY(check_file_hash(prefix + name, hash, stop, verifying));
  const auto open = [&](const std::string& name) -> std::unique_ptr<std::istream> {
    if (!metadata.file_hashes.contains(name)) return nullptr;
    return std::make_unique<std::ifstream>(prefix + name, std::ios::binary);
  };
  return import_records(open, metadata, store, stop, {on_progress, "importing", ProgressUnit::bytes, total_bytes});
}

Result<void> import_records(const OpenSnapshotFile& open, const SnapshotMetadata& metadata,
                            const std::shared_ptr<kv::KvStore>& store, const std::stop_token& stop,
                            ProgressStage stage) {
  ViewPtr empty = TRY(LedgerView::of(store));
  return SnapshotImport(open, metadata, std::move(empty), stop, std::move(stage)).run();
}

}  // namespace hanse::fabric
