// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/recovery_envelopes.hpp"

#include "fabric/consenter/cut_block.hpp"
#include "fabric/transport/transport.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

std::optional<Envelope> RecoveryEnvelopes::take(const ChannelConfig& config, const Signer& orderer,
                                                std::uint64_t height, TimeMs now_ms) {
  if (std::exchange(sequence_, config.tree.sequence) != config.tree.sequence) count_ = 0;
  if (std::exchange(height_, height) != height) due_ms_ = now_ms + kIdleMs;
  if (now_ms < due_ms_ || count_ >= kCountMax || config.is_in_maintenance) return std::nullopt;
  due_ms_ = now_ms + kIdleMs;
  const IdentityPtr writer = config.msps->identify(orderer.identity().serialized).value_or(nullptr);
  if (!config.check(writers_of(config), writer)) return std::nullopt;
  const SignatureHeader signer = orderer.new_header();
  const ChannelHeader channel{HeaderType::message, 0, timestamp_at(wall_ms()), config.id, tx_id_of(signer)};
  std::string payload = encode(Payload{Header{encode(channel), encode(signer)}, "recovery block"});
  std::string signature = orderer.sign({payload});
  if (signature.empty()) return std::nullopt;
  ++count_;
  return Envelope{std::move(payload), std::move(signature)};
}

}  // namespace hanse::fabric
