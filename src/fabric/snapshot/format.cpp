// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/format.hpp"

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr const char* kLevelDb = "SimpleKeyValueDB";
constexpr std::string_view kHashedSeparator = "$$h";
constexpr int kIndent = 4;

struct SnapshotRecord {
  std::string key, value, metadata, version;
  static void fields(auto& self, auto&& field) {
    field(1, self.key), field(2, self.value), field(3, self.metadata), field(4, self.version);
  }
};

std::string hex_of(std::string_view bytes) { return to_hex(as_bytes(bytes)); }

// Block 0 has no previous hash and no commit hash, so an empty string is valid.
Result<std::string> hash_in(const OrderedJson& value) {
  const auto bytes = from_hex(value.get<std::string>());
  if (!bytes || (!bytes->empty() && bytes->size() != Hash::kSize))
    return fail(Code::corrupt, "the snapshot's metadata has a malformed hash");
  return std::string(as_text(*bytes));
}

bool is_known_file(const std::string& name) {
  for (const std::string pair : {kTxIdFiles, kPublicStateFiles, kPrivateHashFiles, kConfigHistoryFiles})
    if (name == pair + kDataSuffix || name == pair + kMetadataSuffix) return true;
  return false;
}

Result<SnapshotMetadata> read_members(const MetadataTexts& texts) {
  const OrderedJson additional = OrderedJson::parse(texts.additional);
  if (TRY(hash_in(additional.at("snapshot_hash"))) != digest_of(texts.signable))
    return fail(Code::corrupt, "{} does not match the snapshot's hash; copy the snapshot again in binary mode",
                kSignableMetadataFile);
  const OrderedJson signable = OrderedJson::parse(texts.signable);
  if (signable.at("state_db_type") != kLevelDb)
    return fail(Code::not_supported,
                "the snapshot comes from a peer with CouchDB, which rewrites JSON values; use a peer with LevelDB");
  SnapshotMetadata metadata{signable.at("channel_name").get<std::string>(),
                            signable.at("last_block_number").get<std::uint64_t>()};
  metadata.last_block_hash = TRY(hash_in(signable.at("last_block_hash")));
  metadata.previous_block_hash = TRY(hash_in(signable.at("previous_block_hash")));
  metadata.commit_hash = TRY(hash_in(additional.at("last_block_commit_hash")));
  for (const auto& file : signable.at("snapshot_files_raw_hashes").items()) {
    if (!is_known_file(file.key()))
      return fail(Code::not_supported, "the snapshot lists an unknown file, {:.100}", printable(file.key()));
    metadata.file_hashes[file.key()] = TRY(hash_in(file.value()));
  }
  return metadata;
}

// Reads a number that ordered_number() wrote.
std::optional<std::uint64_t> consume_ordered_number(std::string_view& rest) {
  const std::size_t size = rest.empty() ? 0 : static_cast<std::uint8_t>(rest.front());
  if (size > sizeof(std::uint64_t) || size >= rest.size()) return std::nullopt;
  std::uint64_t number = 0;
  for (const char byte : rest.substr(1, size)) number = number << 8 | static_cast<std::uint8_t>(byte);
  rest.remove_prefix(1 + size);
  return number;
}

}  // namespace

MetadataTexts metadata_texts(const SnapshotMetadata& metadata) {
  OrderedJson files = OrderedJson::object();
  for (const auto& [name, hash] : metadata.file_hashes) files[name] = hex_of(hash);
  const std::string signable = OrderedJson{
      {"channel_name", metadata.channel_id},
      {"last_block_number", metadata.last_block},
      {"last_block_hash", hex_of(metadata.last_block_hash)},
      {"previous_block_hash", hex_of(metadata.previous_block_hash)},
      {"snapshot_files_raw_hashes", files},
      {"state_db_type", kLevelDb}}.dump(kIndent);
  const OrderedJson additional{{"snapshot_hash", hex_of(digest_of(signable))},
                               {"last_block_commit_hash", hex_of(metadata.commit_hash)}};
  return {signable, additional.dump(kIndent)};
}

std::string snapshot_hash(const SnapshotMetadata& metadata) {
  return hex_of(digest_of(metadata_texts(metadata).signable));
}

Result<SnapshotMetadata> parse_metadata(const MetadataTexts& texts) try {
  auto metadata = TRY(read_members(texts));
  if (!is_channel_id(metadata.channel_id) || metadata.last_block_hash.empty() || metadata.last_block >> 62 != 0)
    return fail(Code::corrupt, "the snapshot's metadata has an invalid channel name, block number or block hash");
  if (metadata.last_block > 0 && metadata.commit_hash.empty())
    return fail(Code::not_supported,
                "the snapshot has no commit hash; take it on a peer that has computed commit hashes since block 1");
  return metadata;
} catch (const OrderedJson::exception& error) {
  return fail(Code::corrupt, "the snapshot's metadata is malformed: {:.300}", printable(error.what()));
}

std::string namespace_of(const Scope& scope) {
  return scope.is_private() ? fmt::format("{}{}{}", scope.chaincode, kHashedSeparator, scope.collection)
                            : scope.chaincode;
}

Scope scope_of_namespace(std::string_view name) {
  const std::size_t at = name.find(kHashedSeparator);
  if (at == name.npos) return {std::string(name)};
  return {std::string(name.substr(0, at)), std::string(name.substr(at + kHashedSeparator.size()))};
}

std::string encode_record(std::string_view key, const StateRow& row) {
  return encode(SnapshotRecord{std::string(key), row.value, encode(MetadataWrite{"", row.metadata}),
                               ordered_number(row.version.block) + ordered_number(row.version.tx)});
}

Result<std::pair<std::string, StateRow>> decode_record(std::string_view bytes) {
  auto record = decode<SnapshotRecord>(bytes);
  auto metadata = record ? decode<MetadataWrite>(record->metadata) : pass(record);
  std::string_view version = record ? std::string_view(record->version) : "";
  const auto block = consume_ordered_number(version);
  const auto tx = consume_ordered_number(version);
  if (!metadata || !block || !tx || !version.empty()) return fail(Code::corrupt, "a record is malformed");
  return std::pair(std::move(record->key),
                   StateRow{{*block, *tx}, std::move(record->value), std::move(metadata->entries)});
}

}  // namespace hanse::fabric
