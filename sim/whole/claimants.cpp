// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/claimants.hpp"

#include "node/group/peers/envelope.hpp"
#include "protocol/rotation.hpp"
#include "sim/whole/world.hpp"

namespace hanse::whole {
namespace {

enum class Trick : std::uint8_t {
  early,
  replayed,
  other_group,
  forged,
  foreign_value,
  out_of_turn,
  stolen_nonce,
  count
};

Bytes false_claim(World& world, const GroupConfig& config, BlockNumber head) {
  constexpr std::size_t kProofBytes = 81, kPaddedProofBytes = 96;
  Prng& prng = world.prng();
  const auto trick = static_cast<Trick>(prng.below(std::to_underlying(Trick::count)));
  const KeyPair& entrant = *std::ranges::find(world.keys(), config.candidates.front().node, &KeyPair::public_key);
  const KeyPair& other = world.keys()[prng.below(world.keys().size())];
  GroupConfig claimed = config;
  if (trick == Trick::replayed) claimed.rotation = Rotation{};  // the value of the first round
  if (trick == Trick::other_group) claimed.group_id += "x";
  const bool of_other = trick == Trick::foreign_value || trick == Trick::out_of_turn;
  Transaction tx = seat_claim(claimed, of_other ? other : entrant, head);
  if (trick == Trick::forged) tx.input[tx.input.size() - kPaddedProofBytes + prng.below(kProofBytes)] ^= 1;
  if (trick != Trick::stolen_nonce) tx.nonce_text = fmt::format("claim at {}", world.schedule().now());
  const bool by_other = trick == Trick::out_of_turn || trick == Trick::stolen_nonce;
  return sign_native_transaction(by_other ? other : entrant, tx, config.chain_id, config.group_id);
}

void send_false_claim(World& world) {
  Node& node = *world.nodes()[world.prng().below(world.nodes().size())];
  if (!node.up()) return;
  const auto view = node.host().view();
  if (view->config().candidates.empty()) return;
  EncodedTransaction claim{TransactionKind::native, false_claim(world, view->config(), view->head().number), {}};
  node.ask(port::SubmitTransaction{std::move(claim)}, [](const Result<Hash>&) {});
}

}  // namespace

void start_false_claims(World& world) {
  const TimeUs mean = world.plan().faults.false_claim_every;
  if (mean == 0 || world.healed()) return;
  world.schedule().after(between(world.prng(), mean / 10, mean * 2), [&world] {
    send_false_claim(world);
    start_false_claims(world);
  });
}

bool is_withheld(const World& world, NodeNumber from, const Bytes& message) {
  if (!world.plan().nodes[from].withholds || world.healed() || !as_text(message).contains("rpbft-seat/")) return false;
  const auto envelope = node::decode_envelope(message);
  if (envelope && std::holds_alternative<node::HintedBodies>(*envelope)) return true;  // Only gossip has hints.
  const auto* peer = envelope ? std::get_if<group::PeerMessage>(&*envelope) : nullptr;
  const auto* bodies = peer ? std::get_if<group::Bodies>(peer) : nullptr;
  return bodies && !bodies->asked;
}

}  // namespace hanse::whole
