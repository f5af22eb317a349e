// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// WorkingSealerManager: the entrant of a rotating committee claims its seat here (protocol/rotation.hpp), and loses its
// turn if it does not.
#include "codec/tars.hpp"
#include "computing/precompiled/governance/configuration.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "crypto/ecvrf.hpp"
#include "protocol/rotation.hpp"
#include "protocol/rotation_plant.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kTurnTable = "rotation";  // the empty key → Turn
constexpr std::uint64_t kProofGas = 20'000;

// The first round of leaders brings an honest timestamp, from which the time counts. The last one brings an honest
// leader after the claim has had that time to arrive.
enum class Stage : std::uint8_t { first_leaders, time, last_leaders };

struct Turn {
  std::uint64_t round = 0;
  NodeId entrant;
  Stage stage = Stage::first_leaders;
  std::int64_t until = 0;  // the end of the stage: a block number, or a time in ms

  static void fields(auto& self, auto&& field) {
    field(1, self.round), field(2, self.entrant), field(3, self.stage), field(4, self.until);
  }
};

// Returns true if the turn has ended. A database error stays in the journal.
bool advance_turn(const GroupConfig& config, BlockNumber number, TimeMs time_ms, state::Journal& journal) {
  const auto row = journal.row(kTurnTable, {});
  Turn turn = row && *row ? tars::decode<Turn>(**row).value_or(Turn{}) : Turn{};
  const std::size_t leaders = PLANTED_IN_ROTATION(turn_without_leaders) ? 0 : config.sealers.size();
  const BlockNumber all_have_led = number + static_cast<BlockNumber>(leaders * config.leader_period);
  if (turn.round != config.rotation->round || turn.entrant != config.candidates.front().node) {
    turn = {config.rotation->round, config.candidates.front().node, Stage::first_leaders, all_have_led};
  } else if ((turn.stage == Stage::time ? time_ms : number) < turn.until) {
    return false;
  } else if (turn.stage == Stage::first_leaders) {
    turn.stage = Stage::time;
    turn.until = PLANTED_IN_ROTATION(turn_without_time) ? 0 : time_ms + config.rotation->turn_ms;
  } else if (turn.stage == Stage::time) {
    turn.stage = Stage::last_leaders;
    turn.until = all_have_led;
  } else {
    std::ignore = journal.set_row(kTurnTable, {}, std::nullopt);
    return true;
  }
  std::ignore = journal.set_row(kTurnTable, {}, tars::encode(turn));
  return false;
}

// The random value that the arguments prove.
Result<Hash> proved_value(Call& call) {
  const auto key = call.arguments.text(), input = call.arguments.text(), proof = call.arguments.text();
  if (!key || !input || !proof || key->size() != NodeId::kSize)
    return fail(Code::refused, "a seat claim must consist of a {}-byte node ID, a VRF input and a proof",
                NodeId::kSize);
  const NodeId node = NodeId::of(as_bytes(*key));
  if (node != call.config.candidates.front().node && !PLANTED_IN_ROTATION(foreign_value_taken))
    return fail(Code::refused, "the key does not belong to the first candidate");
  if (!equal(as_bytes(*input), rotation_input(call.config)) && !PLANTED_IN_ROTATION(replayed_value_taken))
    return fail(Code::refused, "the VRF input does not match round {} of this group", call.config.rotation->round);
  TRY(call.charge(kProofGas));
  const auto value = ecvrf::verify(ecvrf::curve_of(call.config.suite), node, as_bytes(*input), as_bytes(*proof));
  if (PLANTED_IN_ROTATION(steered_by_entrant) && value) return hash_of(call.config.suite, as_bytes(*proof));
  if (!value && !PLANTED_IN_ROTATION(forged_value_taken)) return fail(Code::refused, "the VRF proof is invalid");
  return value.value_or(Hash{});
}

// (string node id, string input, string proof), all as raw bytes
Result<void> claim_seat(Call& call) {
  if (call.callee.depth != 0 || call.callee.from != entrant_account(call.config))
    return fail(Code::refused, "only the first candidate may claim a seat");
  if (!is_rotation_due(call.config, call.number) && !PLANTED_IN_ROTATION(early_claim_taken))
    return fail(Code::refused, "no rotation is due");
  auto next = TRY(planned_config(call));
  if (next.rotation->round != call.config.rotation->round || call.callee.from != entrant_account(next))
    return fail(Code::refused, "the candidate's turn ended earlier in this block");
  const auto value = TRY(proved_value(call));
  rotate(next, value, call.number);
  return plan_config_of_sealers(call, std::move(next));
}

constexpr Function kWorkingSealersFunctions[] = {{kRotateSignature, 0, claim_seat}};

}  // namespace

Contract working_sealer_manager() {
  return {kWorkingSealerManager, kWorkingSealersFunctions, Feature::rpbft, kConfigMeeting};
}

// A lone candidate has nobody to give way to.
void end_missed_turn(const GroupConfig& config, BlockNumber number, TimeMs time_ms, state::Journal& journal) {
  if (config.candidates.size() < 2 || !is_rotation_due(config, number) || PLANTED_IN_ROTATION(turn_never_ends)) return;
  journal.begin_transaction();
  if (advance_turn(config, number, time_ms, journal)) change_planned_config(config, journal, miss_turn);
  journal.end_transaction(true);
}

}  // namespace hanse::precompiled
