// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds unsigned Fabric blocks for the mapper's tests.
#pragma once

#include "apps/export/channel/channel_mapper.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::exporter {

inline std::string test_envelope(const fabric::NamespaceSet& chaincode) {
  using fabric::encode;
  const std::string action = encode(fabric::ChaincodeAction{encode(fabric::ReadWriteSet{{chaincode}})});
  const fabric::ChannelHeader header{.type = fabric::HeaderType::endorser_transaction, .tx_id = "ab"};
  const fabric::OpenedProposal proposal{.header = {encode(header), ""}};
  return encode(fabric::Envelope{transaction_payload(proposal, {encode(fabric::ResponsePayload{"", action})})});
}

// The transactions are valid unless `codes` says otherwise.
inline SourceBlock test_channel_block(BlockNumber number, std::vector<std::string> envelopes, std::string codes = "") {
  codes.resize(envelopes.size());
  const fabric::Block block{.header = {static_cast<std::uint64_t>(number)},
                            .data = fabric::BlockData{std::move(envelopes)},
                            .metadata = {{"", "", codes}}};
  return {.number = number, .content = ChannelBlock{to_bytes(fabric::encode(block)), {}}};
}

}  // namespace hanse::exporter
