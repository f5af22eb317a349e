// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/seat_claims.hpp"

#include "base/check.hpp"
#include "node/group/peers/envelope.hpp"
#include "protocol/rotation.hpp"
#include "protocol/rotation_plant.hpp"

namespace hanse::node {

SharedBytes SeatClaims::due(const GroupConfig& config, BlockNumber head, const KeyPair& key, TimeMs now_ms) {
  constexpr TimeMs kRepeatMs = 500;
  if (!is_rotation_due(config, head + 1) || config.candidates.front().node != key.public_key) return nullptr;
  if (epoch_ != config.epoch || head >= block_limit_) {
    const Bytes encoded = sign_native_transaction(key, seat_claim(config, key, head), config.chain_id, config.group_id);
    auto claim = decode_transaction(config.suite, TransactionKind::native, encoded);
    CHECK(claim.has_value());
    const auto body = std::make_shared<const Transaction>(std::move(*claim));
    message_ = std::make_shared<const Bytes>(encode_bodies(std::span(&body, 1), false));
    epoch_ = config.epoch;
    block_limit_ = body->block_limit;
  } else if (now_ms - sent_ms_ < kRepeatMs || PLANTED_IN_ROTATION(claim_sent_once)) {
    return nullptr;
  }
  sent_ms_ = now_ms;
  return message_;
}

}  // namespace hanse::node
