// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How gossip names peers, channels and chaincodes.
#pragma once
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/wire/gossip.hpp"

namespace hanse::fabric {

std::string pki_id_of(const std::string& serialized_identity);
std::string channel_mac_of(const std::string& pki_id, const std::string& channel_id);

// Returns the properties of a peer that can run these chaincodes. As in Fabric, a chaincode's version is the sequence
// number of its definition.
PeerProperties properties_of(std::uint64_t height, std::span<const std::string> chaincodes,
                             const Definitions& definitions);

// Returns true if the identity belongs to a peer that may read the channel. In an MSP without NodeOUs, any member may
// be a peer.
bool is_channel_peer(const ChannelConfig& config, const IdentityPtr& identity, std::int64_t now_ms);

}  // namespace hanse::fabric
