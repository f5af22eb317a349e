// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four organisations with real certificates and keys of P-256, the channels that they make and what their clients sign.
// OpenSSL draws from a seeded generator here, so the same arguments give the same bytes in every process.
#pragma once

#include "fabric/consenter/consenter.hpp"
#include "sim/identity.hpp"

namespace hanse::channel {

using sim::NodeNumber;

inline constexpr NodeNumber kOrganisations = 4;
inline constexpr NodeNumber kOrderers = 6;  // one of each, one that may be added, one in place of a lost one

// A first block, and the configurations that may follow it one after the other.
struct ChannelHistory {
  fabric::Block genesis;
  std::vector<fabric::ConfigPtr> configs;  // by sequence
  std::vector<std::string> changes;        // the envelope that leads from each to the next
};

enum class Flaw : std::uint8_t { none, other_channel, no_writer, wrong_signature, too_large };

const fabric::OrdererKeys& keys_of(NodeNumber node);
// `members`: for each configuration, a bit for each orderer that is a consenter. Each has another batch size.
ChannelHistory history_of(ConsensusKind kind, std::span<const std::uint32_t> members, std::uint64_t seed);
std::string transaction_of(std::uint64_t seed, Flaw flaw);
fabric::SignatureCache& signature_cache();  // of this thread: all its consenters check the same signatures

}  // namespace hanse::channel
