// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules of a rotating committee (docs/ROTATION.md), as pure functions of the configuration. `sealers` holds the
// working sealers, the newest first. When a rotation is due, the first candidate (the entrant) claims a seat with its
// verifiable random value. That proves that it is alive and has the chain, and the value orders the candidates anew.
#pragma once

#include "protocol/system_contracts.hpp"
#include "protocol/transaction.hpp"

namespace hanse {

constexpr Address kWorkingSealerManager = built_in(0x100b);
constexpr std::string_view kRotateSignature = "rotateWorkingSealer(string,string,string)";  // key, input, proof
constexpr std::uint32_t kTurnMsMax = 3'600'000;

// Names of settings. The last one is followed by a node id.
constexpr std::string_view kRotationFlag = "feature_rpbft", kSeatsKey = "feature_rpbft_epoch_sealer_num",
                           kPeriodKey = "feature_rpbft_epoch_block_num", kTurnKey = "rpbft_turn_ms",
                           kTermWeightKey = "term_weight.";
// Releases without rotation refuse feature_rpbft, and blocks that hold such a refusal must execute alike for ever. So
// the flag stays refused until this key says that every member can rotate.
constexpr std::string_view kAllowRotation = "allow_rpbft";

// Turns a PBFT group into an rPBFT group. Its first sealers keep their seats.
void begin_rotation(GroupConfig& config, Rotation rotation);
// Working sealers beyond the number of seats become the last candidates.
void release_surplus(GroupConfig& config);
Result<void> check_rotation(const GroupConfig& config);  // a part of check_config

// Whether the entrant may claim a seat in block `number`.
bool is_rotation_due(const GroupConfig& config, BlockNumber number);
std::optional<Address> entrant_account(const GroupConfig& config);  // of its node key; none: there is no candidate
Hash rotation_input(const GroupConfig& config);                     // of the entrant's random value

// The entrant takes a seat with its `value` in block `number`, and the oldest sealer leaves a committee that is full.
void rotate(GroupConfig& config, const Hash& value, BlockNumber number);
// The entrant goes to the end of the line, and is drawn behind the others for twice as many rounds as there are
// sealers.
void miss_turn(GroupConfig& config);

// The claim of `key`, unsigned, for the blocks above `head`.
Transaction seat_claim(const GroupConfig& config, const KeyPair& key, BlockNumber head);
// Whether a transaction has the sender, receiver and size of the entrant's claim. It pays nothing for gas.
bool is_seat_claim(const GroupConfig& config, const Transaction& tx);
// Native nonces are shared by all senders, so whoever sees a claim could use its nonce up. Errors: nonce_used.
Result<void> check_claim_nonce(const GroupConfig& config, const Transaction& tx);

}  // namespace hanse
