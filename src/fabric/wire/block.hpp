// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Envelopes and blocks: Fabric's package `common`. What is hashed or signed travels as bytes inside its parent.
#pragma once
#include "codec/protobuf.hpp"

namespace hanse::fabric {

using protobuf::decode;
using protobuf::encode;

// NOLINTNEXTLINE(performance-enum-size): the wire may bring any number of 32 bits
enum class Status : std::int32_t {
  unknown = 0,
  success = 200,
  bad_request = 400,
  forbidden = 403,
  not_found = 404,
  internal_server_error = 500,
  service_unavailable = 503,
};

// NOLINTNEXTLINE(performance-enum-size): the wire may bring any number of 32 bits
enum class HeaderType : std::int32_t {
  message = 0,
  config = 1,
  config_update = 2,
  endorser_transaction = 3,
  orderer_transaction = 4,
  deliver_seek_info = 5,
};

// Indexes into BlockMetadata::slots.
inline constexpr std::size_t kSignaturesSlot = 0, kLastConfigSlot = 1, kFilterSlot = 2, kCommitHashSlot = 4,
                             kSlotCount = 5;

struct Empty {
  bool operator==(const Empty&) const = default;
  static void fields(auto&, auto&&) {}
};

struct Timestamp {
  std::int64_t seconds = 0;
  std::int32_t nanos = 0;
  static void fields(auto& self, auto&& field) { field(1, self.seconds), field(2, self.nanos); }
};

struct ChannelHeader {
  HeaderType type{};
  std::int32_t version = 0;
  std::optional<Timestamp> timestamp;
  std::string channel_id, tx_id;
  std::uint64_t epoch = 0;
  std::string extension, tls_cert_hash;
  static void fields(auto& self, auto&& field) {
    field(1, self.type), field(2, self.version), field(3, self.timestamp), field(4, self.channel_id);
    field(5, self.tx_id), field(6, self.epoch), field(7, self.extension), field(8, self.tls_cert_hash);
  }
};

struct SignatureHeader {
  std::string creator, nonce;
  static void fields(auto& self, auto&& field) { field(1, self.creator), field(2, self.nonce); }
};

struct Header {
  std::string channel_header, signature_header;
  static void fields(auto& self, auto&& field) { field(1, self.channel_header), field(2, self.signature_header); }
};

struct Payload {
  std::optional<Header> header;
  std::string data;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.data); }
};

struct Envelope {
  std::string payload, signature;
  bool operator==(const Envelope&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.payload), field(2, self.signature); }
};

struct SerializedIdentity {
  std::string msp_id, certificate;
  static void fields(auto& self, auto&& field) { field(1, self.msp_id), field(2, self.certificate); }
};

struct BlockHeader {
  std::uint64_t number = 0;
  std::string previous_hash, data_hash;
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.previous_hash), field(3, self.data_hash);
  }
};

struct BlockData {
  std::vector<std::string> envelopes;
  static void fields(auto& self, auto&& field) { field(1, self.envelopes); }
};

struct BlockMetadata {
  std::vector<std::string> slots;
  static void fields(auto& self, auto&& field) { field(1, self.slots); }
};

struct Block {
  BlockHeader header;
  std::optional<BlockData> data;
  BlockMetadata metadata;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.data), field(3, self.metadata); }
};

struct MetadataSignature {
  std::string signature_header, signature, identifier_header;
  static void fields(auto& self, auto&& field) {
    field(1, self.signature_header), field(2, self.signature), field(3, self.identifier_header);
  }
};

struct Metadata {
  std::string value;
  std::vector<MetadataSignature> signatures;
  static void fields(auto& self, auto&& field) { field(1, self.value), field(2, self.signatures); }
};

struct IdentifierHeader {
  std::uint32_t identifier = 0;
  std::string nonce;
  static void fields(auto& self, auto&& field) { field(1, self.identifier), field(2, self.nonce); }
};

struct LastConfig {
  std::uint64_t index = 0;
  static void fields(auto& self, auto&& field) { field(1, self.index); }
};

struct OrdererBlockMetadata {
  LastConfig last_config;
  std::string consenter_metadata;
  static void fields(auto& self, auto&& field) { field(1, self.last_config), field(2, self.consenter_metadata); }
};

struct BootstrappingSnapshotInfo {
  std::uint64_t last_block_in_snapshot = 0;
  static void fields(auto& self, auto&& field) { field(1, self.last_block_in_snapshot); }
};

struct BlockchainInfo {
  std::uint64_t height = 0;
  std::string current_block_hash, previous_block_hash;
  std::optional<BootstrappingSnapshotInfo> bootstrapping_snapshot_info;
  static void fields(auto& self, auto&& field) {
    field(1, self.height), field(2, self.current_block_hash), field(3, self.previous_block_hash);
    field(4, self.bootstrapping_snapshot_info);
  }
};

}  // namespace hanse::fabric
