// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The group thread carries out what the core asks for, in the order of the list.
#include <unordered_set>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "node/group/group_host_private.hpp"
#include "protocol/status.hpp"
#include "scheduling/group/payload.hpp"
#include "storage/ledger/rows.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kToAskMax = 32;                  // questions for bodies that wait
constexpr std::size_t kTogether = 8;                   // signatures that cost little more than one of them
constexpr TimeMs kAskAgainMs = 500;                    // for the same block

std::shared_ptr<const GroupConfig> config_after(const ExecutedProposal& parent) {
  const auto& next = parent.block.next_config;
  return next ? std::make_shared<const GroupConfig>(*next) : parent.config;
}

}  // namespace

void GroupHost::Impl::flush_effects() {
  group::Effects asked;
  asked.swap(effects);
  carry_out(asked);
  asked.clear();
  if (effects.empty()) effects.swap(asked);            // keeps its memory
}

void GroupHost::Impl::sign_and_send(group::SendVote& vote, Ticket after) {
  std::optional<Hash> digest;
  if (ordering::is_signed(vote.message)) digest = ordering::digest_of(name, vote.message);
  if (!device_votes) return send_vote(self, std::move(vote), digest ? sign(config.key, *digest) : Bytes(), after);
  device_votes->add({std::move(vote), after, {}}, digest);
  send_signed_votes();
}

void GroupHost::Impl::take(VoteSigned& answer) {
  device_votes->add_signature(std::move(answer));
  send_signed_votes();
}

void GroupHost::Impl::send_signed_votes() {
  while (auto vote = device_votes->pop_ready())
    send_vote(self, std::move(vote->effect), std::move(vote->signature), vote->after_ticket);
}

Bytes GroupHost::Impl::serialize_vote(const ordering::Message& message, const Bytes& signature) const {
  return encode_vote(message, signature);
}

void GroupHost::Impl::on(group::SendPeer& effect) {
  if (auto* request = std::get_if<group::BodyRequest>(&effect.message); request && effect.to)
    return ask_for_missing(*effect.to, std::move(*request));
  if (auto* status = std::get_if<group::SyncStatus>(&effect.message)) {
    if (device_votes) status->silent |= device_votes->is_device_failing();
    status->first_whole = ledger->view()->first_whole();  // The core knows only its value at start-up.
  }
  send(effect.to, encode_peer(effect.message));
}

// Under load most bodies that a proposal waits for are here and wait to be checked: a second copy would only add to that.
void GroupHost::Impl::ask_for_missing(const NodeId& from, group::BodyRequest request) {
  if (to_ask.size() >= kToAskMax) return;                // the core asks again
  to_ask.emplace_back(from, std::move(request));
  if (to_ask.size() > 1) return;                         // with the first
  const auto after = [this] { inbox.push_answer(BodiesAdmitted{}); };
  if (!admission->push(AfterAdmission{after})) ask_for_still_missing();
}

void GroupHost::Impl::ask_for_still_missing() {
  std::unordered_set<Hash> asked;
  for (auto& [from, request] : std::exchange(to_ask, {})) {
    request.hashes = core->still_missing(request.hashes);
    std::erase_if(request.hashes, [&](const Hash& hash) { return !asked.insert(hash).second; });
    if (!request.hashes.empty()) send(from, encode_peer(std::move(request)));
  }
}

void GroupHost::Impl::queue_own_vote(group::VoteReceived vote) {
  own_votes.push_back(std::move(vote));
  metrics.votes_sent.add();
}

void GroupHost::Impl::transmit(Outgoing outgoing) {
  if (outgoing.to) peers.send(*outgoing.to, std::move(outgoing.bytes));
  else if (outgoing.is_vote) peers.send_to_sealers(std::move(outgoing.bytes));
  else peers.broadcast(std::move(outgoing.bytes));
}

// Bodies need not wait for the disk: they promise nothing.
void GroupHost::Impl::on(const group::Gossip& effect) { peers.gossip(effect); }
void GroupHost::Impl::on(const group::ServeBlocks& effect) { peers.serve_blocks(effect); }

// The payload is written apart from the record, once for all records and the block that may come of it.
void GroupHost::Impl::write_record(group::Persist& effect, Ticket ticket) {
  WriteRecord job{.ticket = ticket};
  if (Proposal* proposal = ordering::proposal_in(effect.record)) {
    job.proposal = Proposal{proposal->head, std::exchange(proposal->payload, {})};
    const auto ran = executed.find(proposal_hash(name.suite, name.chain_id, name.group_id, proposal->head));
    CHECK(ran != executed.end());                     // the core votes only for a result that it was told
    job.bodies = ran->second->bodies;
  }
  job.record = {effect.position, ordering::number_of(effect.record), tars::encode(effect.record)};
  writer->write(std::move(job));
}

void GroupHost::Impl::on(group::Verify& effect) {
  jobs->post([this, effect = std::move(effect)] {
    std::vector<SignedBy> signatures;
    for (const group::SignatureCheck& check : effect.checks) signatures.push_back({check.signer, check.digest, check.signature});
    std::atomic<bool> good{true};
    runtime.for_each_piece(signatures.size(), kTogether, kTogether, [&](std::size_t from, std::size_t end) {
      if (!good) return;
      const auto verdicts = verify_all(name.suite, std::span(signatures).subspan(from, end - from));
      if (!std::ranges::all_of(verdicts, [](const auto& verdict) { return verdict.has_value(); })) good = false;
    });
    inbox.push_answer(group::Event(group::Verified{effect.token, good}));
  });
}

void GroupHost::Impl::on(const group::Execute& effect) { execute(effect.proposal); }

void GroupHost::Impl::execute(const Proposal& proposal) {
  const Hash hash = proposal_hash(name.suite, name.chain_id, name.group_id, proposal.head);
  if (const auto done = executed.find(hash); done != executed.end()) {
    executing.try_emplace(hash, std::make_shared<std::atomic<bool>>());   // given up before it is told, it is not told
    inbox.push_answer(ExecutedPtr(done->second));
    return;
  }
  if (executing.contains(hash)) return;
  auto view = ledger->view();
  auto ancestors = ancestors_above(*view, proposal);
  if (!ancestors) return;  // another block was decided meanwhile: nobody waits for this one
  const std::vector<Hash> identities = ledger::split_hashes(proposal.payload);
  std::vector<Body> found = bodies.find_all(identities);
  if (found.size() != identities.size()) {
    waiting_for_bodies.push_back(proposal);
    ask_for_block(proposal.head.number, identities);
    return;
  }
  auto discarded = std::make_shared<std::atomic<bool>>(false);
  executing[hash] = discarded;
  auto epoch_config = ancestors->empty() ? view->shared_config() : config_after(*ancestors->front());
  execution->start({proposal, hash, std::move(epoch_config), std::move(found), std::move(*ancestors), std::move(view),
                    std::move(discarded)});
}

std::optional<std::vector<ExecutedPtr>> GroupHost::Impl::ancestors_above(const ledger::LedgerView& view,
                                                                         const Proposal& proposal) const {
  std::vector<ExecutedPtr> ancestors;
  Hash parent = proposal.head.parent;
  while (parent != view.head().proposal) {
    const auto found = executed.find(parent);
    if (found == executed.end() || found->second->proposal.head.number <= view.head().number) return std::nullopt;
    ancestors.push_back(found->second);
    parent = found->second->proposal.head.parent;
  }
  return ancestors;
}

// Newer blocks that were fetched pushed them out before their turn came. Others may have forgotten them as well, but
// not the block: one of them is asked for it, and another one if it does not come. Where nobody has decided it, one was
// dropped while it arrived once more, and those that prepared the proposal have it.
void GroupHost::Impl::ask_for_block(BlockNumber number, std::span<const Hash> transactions) {
  if (number == asked_for.number && ticked_ms - asked_for.at_ms < kAskAgainMs) return;
  const std::vector<PeerHead>& heads = core_status.peers;
  std::vector<NodeId> have_it;
  for (const PeerHead& peer : heads)
    if (peer.number >= number) have_it.push_back(peer.node);
  if (heads.empty()) return;
  asked_for = {number, ticked_ms, asked_for.count + 1};
  log.info("refetching the transactions of block {}", number);
  group::PeerMessage question = group::BlockRequest{number, 1};
  if (have_it.empty()) {
    group::BodyRequest missing;
    std::ranges::copy_if(transactions.first(std::min(transactions.size(), group::kBodiesAskedMax)),
                         std::back_inserter(missing.hashes), [this](const Hash& hash) { return !bodies.find(hash); });
    question = std::move(missing);
  }
  const NodeId& asked =
      have_it.empty() ? heads[asked_for.count % heads.size()].node : have_it[asked_for.count % have_it.size()];
  send(asked, encode_peer(std::move(question)));
}

void GroupHost::Impl::execute_those_that_waited() {
  std::vector<Proposal> waited;
  waited.swap(waiting_for_bodies);
  for (const Proposal& proposal : waited) execute(proposal);
}

void GroupHost::Impl::on(const group::Discard& effect) {
  if (const auto at = executing.find(effect.proposal); at != executing.end()) {
    *at->second = true;
    executing.erase(at);
  }
  executed.erase(effect.proposal);
  std::erase_if(waiting_for_bodies, [&](const Proposal& proposal) {
    return proposal_hash(name.suite, name.chain_id, name.group_id, proposal.head) == effect.proposal;
  });
}

void GroupHost::Impl::write_block(group::Append& effect, Ticket ticket) {
  const auto found = executed.find(effect.certificate.proposal);
  CHECK(found != executed.end() && found->second->block.header_hash == effect.certificate.header);
  appending[effect.certificate.number] = found->second;
  writer->write(WriteBlock{ticket, found->second, std::move(effect.certificate)});
}

void GroupHost::Impl::on(const group::DropBodies& effect) { bodies.drop(effect.hashes); }

void GroupHost::Impl::on(const group::Verdict& effect) {
  metrics.refused_transactions.add();
  const Error error{effect.code, std::string(refusal_sentence(effect.code))};
  waiters.refused(effect.hash, error);
  // Who waits for the receipt of a native one knows it by its hash. Where its nonce is used, by itself under another
  // signature perhaps, a receipt may still come.
  if (effect.code == Code::nonce_used) return;
  if (const Body body = bodies.find(effect.hash); body && body->hash != effect.hash) waiters.refused(body->hash, error);
}

void GroupHost::Impl::on(const group::Accepted& effect) {
  if (effect.from_client) waiters.accepted(effect.hashes);
  if (subscribers.pool_is_followed()) post_replies(subscribers.took(bodies.find_all(effect.hashes)));
}

void GroupHost::Impl::on(const group::Decided& effect) {
  log.debug("decided block {} with {} transactions, header {}", effect.number, effect.hashes.size(),
            to_hex(effect.header).substr(0, 16));
}

}  // namespace hanse::node
