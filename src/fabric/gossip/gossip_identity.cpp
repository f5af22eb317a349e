// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/gossip/gossip_identity.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

std::string pki_id_of(const std::string& serialized_identity) {
  const auto parts = decode<SerializedIdentity>(serialized_identity).value_or(SerializedIdentity());
  return digest_of(parts.msp_id + parts.certificate);
}

std::string channel_mac_of(const std::string& pki_id, const std::string& channel_id) {
  return digest_of(pki_id + channel_id);
}

PeerProperties properties_of(std::uint64_t height, std::span<const std::string> chaincodes,
                             const Definitions& definitions) {
  PeerProperties properties{height};
  for (const std::string& name : chaincodes)
    if (const auto found = definitions.chaincodes.find(name); found != definitions.chaincodes.end())
      properties.chaincodes.push_back({name, std::to_string(found->second.committed.sequence)});
  properties.chaincodes.push_back({kLifecycle, "1"});
  return properties;
}

bool is_channel_peer(const ChannelConfig& config, const IdentityPtr& identity, std::int64_t now_ms) {
  if (!identity || !config.organisation(identity->msp_id) || identity->has_expired(now_ms)) return false;
  const auto& units = config.msps->find(identity->msp_id)->config().node_units;
  return identity->has(units && units->enable ? Role::peer : Role::member) && config.check(kReaders, identity);
}

}  // namespace hanse::fabric
