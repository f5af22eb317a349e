// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Shows an orderer that its database is out of date, although it does not know the consenter that says so.
//
// A rolled-back orderer rejects the links of consenters that joined later. They respond with the certificates of their
// configuration blocks. The first unknown block must be signed by a quorum of a configuration that the receiver has,
// and each later one by a quorum of the configuration before it, so the receiver need not trust the sender or its CA.
//
// The sender starts with its latest configuration's seal alone, and repeats the proof with each part that the receiver
// requests. The receiver keeps no state between these calls.
#pragma once
#include "fabric/consenter/cut_block.hpp"
#include "protocol/block.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kHistoryProofBytesMax = 32u << 20;

struct CertifiedSeal {
  BlockSeal seal;
  Certificate certificate;
  std::string config_envelope;  // Empty unless the block is sent as a configuration.
  static void fields(auto& self, auto&& field) {
    field(1, self.seal);
    field(2, self.certificate);
    field(3, self.config_envelope);
  }
};

struct HistoryProof {
  std::string channel_id;
  BlockSeal latest_config;
  std::vector<CertifiedSeal> configs;  // Oldest first.
  std::optional<CertifiedSeal> requested_block;
  static void fields(auto& self, auto&& field) {
    field(1, self.channel_id);
    field(2, self.latest_config);
    field(3, self.configs);
    field(4, self.requested_block);
  }
};

// The parts that the receiver needs. If `needs_configs` is false, the exchange is over.
struct HistoryRequest {
  bool needs_configs = false;
  std::uint64_t block_number = 0;  // The receiver's last block, or 0. Only an authenticated sender learns it.
  static void fields(auto& self, auto&& field) {
    field(1, self.needs_configs);
    field(2, self.block_number);
  }
};

// What a proof has shown. Either `request` asks for more, or `config` is set, or the receiver has nothing to learn.
struct HistoryComparison {
  HistoryRequest request;
  ConfigPtr config;  // The sender's latest configuration, which the receiver lacks.
  Block config_block;
  std::optional<std::uint64_t> forked_block;  // A number under which the two have different blocks.
};

Bytes encode_history(const HistoryProof& proof);
Bytes encode_history(const HistoryRequest& request);
Result<HistoryProof> decode_history_proof(BytesView bytes);  // Errors: bad_encoding, too_large.
Result<HistoryRequest> decode_history_request(BytesView bytes);

}  // namespace hanse::fabric
