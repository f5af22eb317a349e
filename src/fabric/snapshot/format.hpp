// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's snapshot format. A snapshot is a directory with two JSON files and up to four pairs of binary files:
//
//   NAME                    NAME.data                           NAME.metadata
//   txids                   every transaction ID, by length     their number
//   public_state            a SnapshotRecord for each key       each namespace, with its number of records
//   private_state_hashes    the same, with hashes               the same
//   confighistory           pairs of key and value              their number
//
// A pair without records is absent. The signable JSON file has the SHA-256 of each binary file, and its own SHA-256 is
// the snapshot's hash. Nothing is signed: a snapshot is trustworthy if several organisations report the same hash.
#pragma once
#include <map>

#include "fabric/ledger/rows.hpp"

namespace hanse::fabric {

inline constexpr const char* kSignableMetadataFile = "_snapshot_signable_metadata.json";
inline constexpr const char* kAdditionalMetadataFile = "_snapshot_additional_metadata.json";
inline constexpr const char* kTxIdFiles = "txids";
inline constexpr const char* kPublicStateFiles = "public_state";
inline constexpr const char* kPrivateHashFiles = "private_state_hashes";
inline constexpr const char* kConfigHistoryFiles = "confighistory";
inline constexpr const char* kDataSuffix = ".data";
inline constexpr const char* kMetadataSuffix = ".metadata";
// The channel's configuration is the only key of the public namespace "".
inline constexpr const char* kChannelConfigKey = "CHANNEL_CONFIG_ENV_BYTES";

// All hashes are raw bytes.
struct SnapshotMetadata {
  std::string channel_id;
  std::uint64_t last_block = 0;
  std::string last_block_hash, previous_block_hash, commit_hash;
  std::map<std::string, std::string> file_hashes;  // By file name.
};

struct MetadataTexts {
  std::string signable, additional;
};

MetadataTexts metadata_texts(const SnapshotMetadata& metadata);
std::string snapshot_hash(const SnapshotMetadata& metadata);  // Returns it in hex.

// Parses the JSON files and checks the snapshot's hash. Errors: corrupt, not_supported (the snapshot comes from a peer
// that uses CouchDB or has no commit hash).
Result<SnapshotMetadata> parse_metadata(const MetadataTexts& texts);

std::string namespace_of(const Scope& scope);
Scope scope_of_namespace(std::string_view name);

std::string encode_record(std::string_view key, const StateRow& row);
Result<std::pair<std::string, StateRow>> decode_record(std::string_view bytes);  // Errors: corrupt.

}  // namespace hanse::fabric
