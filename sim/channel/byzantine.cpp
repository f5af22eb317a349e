// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/byzantine.hpp"

#include "codec/tars.hpp"
#include "fabric/wire/envelopes.hpp"
#include "scheduling/group/payload.hpp"
#include "sim/mutate.hpp"

namespace hanse::channel {
namespace {

using sim::Trait;

struct SealedSignature {  // of a Commit (fabric/consenter/votes.hpp)
  fabric::BlockSeal seal;
  fabric::RawSignature signature;
  static void fields(auto& self, auto&& field) { field(1, self.seal), field(2, self.signature); }
};

}  // namespace

Hash Byzantine::hash_of(const Proposal& proposal) const {
  return proposal_hash(name_.suite, name_.chain_id, name_.group_id, proposal.head);
}

Bytes Byzantine::sign(const ordering::Message& message) const {
  const Hash digest = ordering::digest_of(name_, message);
  const auto* commit = std::get_if<ordering::Commit>(&message);
  const auto seal = commit ? seals_.find(commit->header) : seals_.end();
  return seal == seals_.end() ? fabric::sign_vote(keys_of(node_).identity, digest)
                              : fabric::sign_commit(keys_of(node_).identity, node_ + 1, digest, seal->second);
}

void Byzantine::say_to_all(const ordering::Message& message) {
  const Bytes bytes = fabric::encode_message(fabric::SignedVote{message, sign(message)});
  for (NodeNumber to = 0; to < kOrganisations; ++to)
    if (to != node_) transmit_(to, bytes);
}

void Byzantine::note_seal(const fabric::SignedVote& vote) {
  if (!std::holds_alternative<ordering::Commit>(vote.message)) return;
  const fabric::BlockSeal seal = tars::decode<SealedSignature>(vote.signature).value().seal;
  seals_[seal.hash()] = seal;
}

void Byzantine::note_mutation(const std::string& path, bool is_signed_again) {
  if (!path.empty()) ++(is_signed_again ? probes_.mutations[path].signed_again : probes_.mutations[path].kept);
}

void Byzantine::holds(BytesView envelope) { envelopes_.push_back(fabric::sha256_of({as_text(envelope)})); }

void Byzantine::send(NodeNumber to, fabric::ConsenterMessage message) {
  if (has(Trait::deaf) && to == plan_.seed % kOrganisations) return;
  if (auto* vote = std::get_if<fabric::SignedVote>(&message)) send_vote(to, std::move(*vote));
  else send_peer(to, std::get<group::PeerMessage>(std::move(message)));
}

void Byzantine::send_vote(NodeNumber to, fabric::SignedVote vote) {
  note_seal(vote);
  ordering::Message message = vote.message;
  auto* commit = std::get_if<ordering::Commit>(&message);
  if (commit && has(Trait::hoards)) return;
  if (commit && has(Trait::wrong_results) && prng_.chance(1, 2)) {  // for another block, or with the seal of another
    fabric::BlockSeal other = seals_.at(commit->header);
    other.data_hash.bytes[0] ^= 1;
    if (prng_.chance(1, 2)) seals_[commit->header = other.hash()] = other;
    else
      vote.signature =
          fabric::sign_commit(keys_of(node_).identity, node_ + 1, ordering::digest_of(name_, message), other);
  }
  if (has(Trait::equivocates) || has(Trait::overfills)) equivocate(to, message);
  if (auto* change = std::get_if<pbft::ViewChange>(&message); change && has(Trait::hides_claims))
    change->list.claims.clear(), change->proofs.clear();
  if (auto* new_view = std::get_if<pbft::NewView>(&message); new_view && has(Trait::forges)) forge(*new_view);
  bool signs_again = true;
  if (has(Trait::mutates) && prng_.chance(plan_.mood == sim::Mood::byzantine ? 4 : 1, 8)) {
    signs_again = prng_.chance(1, 2);
    note_mutation(sim::mutate(message, prng_), signs_again);
  }
  if (signs_again && message != vote.message) vote.signature = sign(message);
  transmit_(to, fabric::encode_message(fabric::SignedVote{std::move(message), std::move(vote.signature)}));
}

void Byzantine::send_peer(NodeNumber to, group::PeerMessage message) {
  auto* reply = std::get_if<group::BlockReply>(&message);
  if ((reply && has(Trait::hoards)) || (std::holds_alternative<group::Bodies>(message) && has(Trait::withholds)))
    return;
  if (has(Trait::lies_in_sync)) {
    if (reply && !reply->blocks.empty()) spoil(reply->blocks[prng_.below(reply->blocks.size())]);
    if (auto* status = std::get_if<group::SyncStatus>(&message))
      status->number += static_cast<BlockNumber>(prng_.below(7)) - 2;
  }
  if (has(Trait::mutates) && prng_.chance(1, 4)) note_mutation(sim::mutate(message, prng_), true);
  transmit_(to, fabric::encode_message(std::move(message)));
}

// One that overfills tells everybody the same, since it wants that block decided.
void Byzantine::equivocate(NodeNumber to, ordering::Message& message) {
  const auto is_deceived = [&](BlockNumber number) {
    return has(Trait::overfills) ||
           (sim::Checksum(plan_.seed).add(to).add(static_cast<std::uint64_t>(number)).word() & 1);
  };
  if (auto* one = std::get_if<pbft::PrePrepare>(&message); one && is_deceived(one->proposal.head.number))
    one->proposal = alternative(one->proposal);
  if (auto* one = std::get_if<pbft::Prepare>(&message);
      one && alternatives_.contains(one->proposal) && is_deceived(one->number))
    one->proposal = hash_of(alternatives_.at(one->proposal));
}

// It adds envelopes that wait or were ordered, or changes the order; the head may name another payload or parent.
const Proposal& Byzantine::alternative(const Proposal& proposal) {
  const auto [at, is_new] = alternatives_.try_emplace(hash_of(proposal), proposal);
  Proposal& other = at->second;
  if (!is_new) return other;
  probes_.hit(sim::Probe::equivocation);
  std::vector<Hash> hashes = group::hashes_of(proposal.payload);
  std::ranges::reverse(hashes);
  const std::size_t back = std::min<std::size_t>(envelopes_.size(), prng_.below(has(Trait::overfills) ? 6 : 2));
  for (const Hash& hash : std::span(envelopes_).last(back))
    if (std::ranges::count(hashes, hash) == 0) hashes.push_back(hash);
  other.payload = group::payload_of(hashes);
  if (prng_.chance(7, 8)) other.head.payload_hash = payload_hash_of(name_.suite, other.payload);
  if (prng_.chance(1, 8)) other.head.parent.bytes[0] ^= 1;
  if (other == proposal) ++other.head.time_ms;
  return other;
}

// Too few lists, or lists without their claims under the signatures that they had.
void Byzantine::forge(pbft::NewView& new_view) {
  probes_.hit(sim::Probe::forged_new_view);
  if (prng_.chance(1, 2)) new_view.lists.pop_back();
  else
    for (pbft::SignedClaimList& one : new_view.lists) one.list.claims.clear();
  if (prng_.chance(2, 3)) new_view.proofs.clear();
}

// Another proposal for the number, under the old signatures, too few, or its own many times.
void Byzantine::spoil(CertifiedBlock& block) {
  Certificate& proof = block.certificate;
  const std::uint64_t kind = prng_.below(5);
  if (kind == 0) return proof.signatures.pop_back();
  if (kind == 1) return block.transactions.clear();
  if (kind == 2) return;
  ++block.proposal.head.time_ms;
  proof.proposal = hash_of(block.proposal);
  if (kind == 3) return;
  const Bytes own = sign(ordering::Commit{proof.epoch, proof.view, proof.number, proof.proposal, proof.header});
  proof.signatures.assign(kOrganisations, {static_cast<NodeIndex>(node_), own});
}

// Whoever deceives with a proposal has to give it out, and to vote for the block that the others make of it.
void Byzantine::on_receive(NodeNumber from, BytesView bytes) {
  const fabric::ConsenterMessage message = fabric::decode_message(bytes).value();
  if (std::holds_alternative<fabric::Introduction>(message)) return;
  if (const auto* peer = std::get_if<group::PeerMessage>(&message)) {
    if (const auto* bodies = std::get_if<group::Bodies>(peer))
      for (const EncodedTransaction& one : bodies->transactions) holds(one.bytes);
    if (const auto* request = std::get_if<group::ProposalRequest>(peer))
      for (const auto& [hash, other] : alternatives_)
        if (hash_of(other) == request->proposal) send_peer(from, group::ProposalReply{other});
    return;
  }
  const auto& vote = std::get<fabric::SignedVote>(message);
  note_seal(vote);
  if (!has(Trait::echoes) || !echoed_.insert(ordering::digest_of(name_, vote.message)).second) return;
  if (std::holds_alternative<pbft::Prepare>(vote.message) || std::holds_alternative<ordering::Commit>(vote.message))
    say_to_all(vote.message);
}

void Byzantine::on_tick(const group::GroupStatus& status) {
  int count = has(Trait::wild_views) && prng_.chance(1, 10) ? 1 : 0;
  if (has(Trait::floods) && prng_.chance(1, 60)) count = 60;
  for (const std::uint64_t kind = prng_.below(3); count > 0; --count) {
    const View view = status.view + prng_.below(prng_.chance(1, 4) ? 4 : 1'000'000);
    const BlockNumber number = status.decided + 1;
    const fabric::BlockSeal seal{static_cast<std::uint64_t>(number)};
    const Hash hash = sim::Checksum(prng_.next()).hash();
    seals_[seal.hash()] = seal;
    if (kind == 0) say_to_all(ordering::Commit{status.epoch, view, number, hash, seal.hash()});
    if (kind == 1) say_to_all(pbft::Prepare{status.epoch, view, number + static_cast<BlockNumber>(view), hash});
    if (kind == 2) say_to_all(pbft::ViewChange{{status.epoch, view, 0, hash, {}}, {}, {}});
  }
}

}  // namespace hanse::channel
