// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/rotation.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "crypto/ecvrf.hpp"
#include "protocol/bound_hash.hpp"
#include "protocol/rotation_plant.hpp"

namespace hanse {
namespace {

constexpr std::string_view kClaimNonce = "rpbft-seat/";
constexpr std::size_t kClaimBytesMax = 2048;
constexpr std::uint64_t kClaimGasMax = 100'000;

std::string nonce_prefix_of(const Address& sender) { return fmt::format("{}{}/", kClaimNonce, to_hex(sender)); }

Bytes numbered(const Hash& seed, std::uint64_t number) {
  Bytes bytes = to_bytes(seed);
  append_be(bytes, number);
  return bytes;
}

Weight tickets_of(const Sealer& sealer) {
  if (PLANTED_IN_ROTATION(term_weights_ignored)) return 1;
  return PLANTED_IN_ROTATION(drawn_by_votes) ? sealer.weight : std::max<Weight>(sealer.term_weight, 1);
}

// Appends all of `urn` to the candidates, by weighted sampling without replacement. There are at most 2^30 tickets, so
// the remainder of 64 bits is uniform to one part in 2^34.
void draw_from(std::vector<Sealer> urn, GroupConfig& config) {
  std::ranges::sort(urn, {}, &Sealer::node);
  Weight tickets = 0;
  for (const Sealer& sealer : urn) tickets += tickets_of(sealer);
  while (tickets > 0) {
    const Hash random = hash_of(config.suite, numbered(config.rotation->seed, config.candidates.size()));
    Weight ticket = read_be<std::uint64_t>(random.bytes.data()) % tickets;
    auto drawn = urn.begin();
    for (; ticket >= tickets_of(*drawn); ++drawn) ticket -= tickets_of(*drawn);
    tickets -= tickets_of(*drawn);
    config.candidates.push_back(*drawn);
    urn.erase(drawn);
  }
}

void draw_candidates(GroupConfig& config) {
  std::vector<Sealer> punctual, late;
  for (const Sealer& sealer : std::exchange(config.candidates, {})) {
    const bool has_missed = std::ranges::count(config.rotation->missed, sealer.node, &MissedTurn::node) > 0;
    (has_missed && !PLANTED_IN_ROTATION(withholding_is_free) ? late : punctual).push_back(sealer);
  }
  draw_from(std::move(punctual), config);
  draw_from(std::move(late), config);
}

void seat_entrant(GroupConfig& config) {
  if (PLANTED_IN_ROTATION(newest_leaves)) std::swap(config.sealers.front(), config.sealers.back());
  config.sealers.insert(config.sealers.begin(), config.candidates.front());
  config.candidates.erase(config.candidates.begin());
  if (PLANTED_IN_ROTATION(leaver_forgotten)) {
    config.observers.push_back(config.sealers.back().node);
    config.sealers.pop_back();
  }
  if (PLANTED_IN_ROTATION(nobody_leaves)) ++config.rotation->seats;
  release_surplus(config);
}

}  // namespace

void begin_rotation(GroupConfig& config, Rotation rotation) {
  choose_consensus(config.features, ConsensusKind::rpbft);
  config.rotation = std::move(rotation);
  release_surplus(config);
}

void release_surplus(GroupConfig& config) {
  const std::uint32_t seats = config.rotation->seats;
  if (config.sealers.size() <= seats) return;
  config.candidates.insert(config.candidates.end(), config.sealers.begin() + seats, config.sealers.end());
  config.sealers.resize(seats);
}

Result<void> check_rotation(const GroupConfig& config) {
  if (config.features.has(Feature::rpbft) != config.rotation.has_value() ||
      (!config.rotation && !config.candidates.empty()))
    return fail(Code::bad_config,
                "rpbft requires rotation settings; other consensus types cannot have them or candidates");
  if (!config.rotation) return {};
  const Rotation& rotation = *config.rotation;
  if (rotation.seats == 0 || rotation.seats > kSealerCountMax)
    return fail(Code::bad_config, "epoch_sealer_num is {}, but must be between 1 and {}", rotation.seats,
                kSealerCountMax);
  if (config.sealers.size() > rotation.seats)
    return fail(Code::bad_config, "the group has {} working sealers, but epoch_sealer_num is {}", config.sealers.size(),
                rotation.seats);
  if (rotation.period == 0) return fail(Code::bad_config, "epoch_block_num is 0, but must be at least 1");
  if (rotation.turn_ms == 0 || rotation.turn_ms > kTurnMsMax)
    return fail(Code::bad_config, "turn_ms is {}, but must be between 1 and {}", rotation.turn_ms, kTurnMsMax);
  if (!config.features.has(Feature::membership)) return fail(Code::bad_config, "rpbft requires the membership feature");
  if (config.tx_gas_limit < kClaimGasMax)
    return fail(Code::bad_config, "rpbft requires a transaction gas limit of at least {}", kClaimGasMax);
  for (const Sealer& sealer : sealers_and_candidates(config))
    if (sealer.term_weight > kSealerWeightMax)
      return fail(Code::bad_config, "the term weight of sealer {} is {}, but must be at most {}", to_hex(sealer.node),
                  sealer.term_weight, kSealerWeightMax);
  return {};
}

// Neither the block of a claim nor the empty blocks after it make the next rotation due: an idle chain stays idle.
bool is_rotation_due(const GroupConfig& config, BlockNumber number) {
  if (!config.rotation || config.candidates.empty()) return false;
  const Rotation& rotation = *config.rotation;
  const std::uint32_t empty_blocks = PLANTED_IN_ROTATION(empty_blocks_rotate) ? 0 : config.empty_blocks;
  return config.sealers.size() < rotation.seats ||
         number - rotation.rotated_at > std::max(rotation.period, empty_blocks + 1);
}

std::optional<Address> entrant_account(const GroupConfig& config) {
  if (config.candidates.empty()) return std::nullopt;
  return address_of(config.suite, config.candidates.front().node);
}

Hash rotation_input(const GroupConfig& config) {
  const Hash seed = PLANTED_IN_ROTATION(seed_not_chained) ? Hash{} : config.rotation->seed;
  const std::string group = PLANTED_IN_ROTATION(value_of_any_group) ? "" : config.group_id;
  return bound_hash(config.suite, "hanse.rotation.v1", config.chain_id, group, numbered(seed, config.rotation->round));
}

void rotate(GroupConfig& config, const Hash& value, BlockNumber number) {
  Rotation& rotation = *config.rotation;
  ++rotation.round;
  rotation.rotated_at = number;
  if (!PLANTED_IN_ROTATION(seed_kept)) rotation.seed = value;
  if (PLANTED_IN_ROTATION(steered_by_leader)) rotation.seed.bytes[0] ^= static_cast<std::uint8_t>(number);
  if (!PLANTED_IN_ROTATION(missed_for_ever))
    std::erase_if(rotation.missed, [&](const MissedTurn& one) { return one.last_round < rotation.round; });
  seat_entrant(config);
  draw_candidates(config);
}

void miss_turn(GroupConfig& config) {
  if (PLANTED_IN_ROTATION(absent_seated)) return seat_entrant(config);
  Rotation& rotation = *config.rotation;
  const NodeId node = config.candidates.front().node;
  std::erase_if(rotation.missed,
                [&](const MissedTurn& one) { return one.node == node || !is_member(config, one.node); });
  rotation.missed.push_back({node, rotation.round + 2 * (config.sealers.size() + config.candidates.size())});
  std::ranges::rotate(config.candidates, config.candidates.begin() + 1);
}

Transaction seat_claim(const GroupConfig& config, const KeyPair& key, BlockNumber head) {
  const Hash input = rotation_input(config), selector = hash_of(config.suite, as_bytes(kRotateSignature));
  const Bytes proof = ecvrf::prove(ecvrf::curve_of(config.suite), key.secret, input);
  Transaction tx{
      .kind = TransactionKind::native, .sender = address_of(config.suite, key.public_key), .to = kWorkingSealerManager};
  tx.nonce_text = nonce_prefix_of(tx.sender) + std::to_string(head);
  tx.block_limit = head + (config.block_limit_span + 1) / 2;  // also good for a sealer that is a little behind
  tx.input = to_bytes(BytesView(selector).first(4));
  append(tx.input, abi::encode({as_text(key.public_key), as_text(input), as_text(proof)}));
  return tx;
}

bool is_seat_claim(const GroupConfig& config, const Transaction& tx) {
  return tx.to == kWorkingSealerManager && tx.kind == TransactionKind::native &&
         std::max(tx.input.size(), tx.encoded.size()) <= kClaimBytesMax && tx.sender == entrant_account(config) &&
         !PLANTED_IN_ROTATION(claim_pays_gas);
}

Result<void> check_claim_nonce(const GroupConfig& config, const Transaction& tx) {
  if (!config.rotation || !tx.nonce_text.starts_with(kClaimNonce) || PLANTED_IN_ROTATION(claim_nonce_open)) return {};
  if (tx.to == kWorkingSealerManager && tx.nonce_text.starts_with(nonce_prefix_of(tx.sender))) return {};
  return fail(Code::nonce_used, "nonces that start with {} are reserved for rPBFT seat claims", kClaimNonce);
}

}  // namespace hanse
