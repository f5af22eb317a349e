// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests signature hints from one node's admission, over the wire, to another node's admission.
#include <gtest/gtest.h>

#include <future>

#include "codec/tars.hpp"
#include "crypto/simd/engine.hpp"
#include "node/group/admission/admission.hpp"
#include "node/group/peers/envelope.hpp"
#include "node/group/peers/peers.hpp"
#include "node/runtime/threads.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::node {
namespace {

struct HintingNode {
  static Genesis two_sealers() {
    Genesis genesis = ledger::genesis_of();
    genesis.config.sealers.push_back({KeyPair::from_secret(Suite::standard, ledger::hash(2))->public_key, 1});
    std::ranges::sort(genesis.config.sealers, {}, &Sealer::node);
    return genesis;
  }

  // Queues the jobs from the strand itself, so that they all wait for its next task. Returns when they are done.
  void admit(std::vector<AdmissionJob> jobs) {
    const auto run_on_strand = [&](const std::function<void()>& task) {
      std::packaged_task<void()> packaged(task);
      const auto done = packaged.get_future();
      CHECK(admission.push(AfterAdmission{std::move(packaged)}));
      done.wait();
    };
    run_on_strand([&] {
      for (AdmissionJob& job : jobs) CHECK(admission.push(std::move(job)));
    });
    run_on_strand([] {});
    run_on_strand([] {});  // The previous one may have run before the clients' jobs of its batch.
  }

  Threads threads;
  Registry registry;
  GroupMetrics metrics{registry, "group0"};
  BodyStore bodies{1 << 20};
  RecentHints hints;
  std::unique_ptr<ledger::Ledger> chain = ledger::Ledger::open(kv::open_memory(), two_sealers()).value();
  Admission admission{Suite::standard,
                      *chain,
                      bodies,
                      hints,
                      threads,
                      metrics,
                      {[] { return false; }, [] { return false; }, [](const group::Event&) {}},
                      Log()};
};

class SignatureHints : public testing::Test {
 protected:
  void SetUp() override {
    if (lanes::engines().empty()) GTEST_SKIP() << "this CPU has no SIMD engine";
  }

  // Clients submit transactions of new senders to the first node.
  std::vector<Body> submit(std::size_t count) {
    std::vector<Body> bodies;
    std::vector<AdmissionJob> jobs;
    const Transaction tx{
        .type = 2, .to = ledger::address(2), .gas_limit = 21'000, .chain_id = GroupConfig().web3_chain_id};
    while (jobs.size() < count) {
      const KeyPair key = *KeyPair::from_secret(Suite::standard, ledger::hash(++sender_count_));
      jobs.emplace_back(AdmitFromClient{{tx.kind, sign_web3_transaction(key, tx)}, 0, [&](Result<Body> body) {
                                          bodies.push_back(std::move(body).value());
                                        }});
    }
    first_.admit(std::move(jobs));
    return bodies;
  }
  AdmitFromPeer gossip(std::uint8_t peer, std::span<const Body> bodies) {
    const Bytes bytes = encode_bodies(bodies, false, 0, {}, first_.hints.find(bodies));
    auto message = std::get<HintedBodies>(decode_envelope(bytes).value());
    return {NodeId{{peer}}, std::move(message.bodies), std::move(message.hints)};
  }
  void receive(const std::vector<AdmitFromPeer>& messages) { second_.admit({messages.begin(), messages.end()}); }
  // Stores the transactions as the first two blocks of `server`, and returns its response to a request for them.
  static AdmitBlocks serve(HintingNode& server, std::span<const Body> bodies) {
    for (const BlockNumber number : {1, 2}) {
      ledger::TestBlock block(number);
      block.transactions = plain(number == 1 ? bodies.first(5) : bodies.subspan(5));
      block.proposal.payload.clear();
      for (const Transaction* tx : block.transactions) append(block.proposal.payload, tx->identity);
      block.append_to(*server.chain);
    }
    const auto jobs = server.threads.jobs();
    Peers peers(NodeId(), *server.chain, server.bodies, server.hints, *jobs, server.metrics.peer_bytes_out, Log());
    SharedBytes sent;
    peers.connect({.send = [&](std::span<const NodeId>, SharedBytes bytes) { sent = std::move(bytes); }});
    peers.serve_blocks({server.chain->view()->config().sealers[0].node, 1, 2});
    jobs->wait();
    auto message = std::get<HintedBlocks>(decode_envelope(*sent).value());
    return {NodeId{{1}}, std::move(message.reply), std::move(message.hints)};
  }
  void receive_blocks(const AdmitBlocks& message) { second_.admit({&message, &message + 1}); }
  void expect_received(std::span<const Body> bodies) const {
    for (const Body& body : bodies) {
      const Body received = second_.bodies.find(body->identity);
      ASSERT_TRUE(received);
      EXPECT_EQ(received->sender, body->sender);
    }
  }

  HintingNode first_, second_;
  std::uint64_t sender_count_ = 0;
};

TEST_F(SignatureHints, OfWaitingMessagesShareABatch) {
  const auto bodies = submit(40);
  std::vector<AdmitFromPeer> messages;
  for (std::uint8_t i = 0; i < 40; i += 2) messages.push_back(gossip(i, std::span(bodies).subspan(i, 2)));
  receive(messages);
  expect_received(bodies);
  EXPECT_EQ(second_.metrics.hints_accepted.value(), 40u);
}

TEST_F(SignatureHints, AreNotSentAtLowLoad) { EXPECT_TRUE(first_.hints.find(submit(1)).empty()); }

TEST_F(SignatureHints, AreIgnoredOnlyFromThePeerThatSentAWrongOne) {
  const auto bodies = submit(40);
  AdmitFromPeer faulty = gossip(1, bodies);
  faulty.hints[3].hint.key = faulty.hints[4].hint.key;
  receive({faulty, gossip(2, submit(50))});
  expect_received(bodies);
  EXPECT_EQ(second_.metrics.hints_wrong.value(), 1u);
  EXPECT_EQ(second_.metrics.hints_accepted.value(), 0u);

  const auto later = submit(40);
  receive({gossip(1, later), gossip(2, submit(50))});
  expect_received(later);
  EXPECT_EQ(second_.metrics.hints_ignored.value(), 40u);
  EXPECT_EQ(second_.metrics.hints_accepted.value(), 50u);
  EXPECT_EQ(second_.bodies.size(), 180u);
}

TEST_F(SignatureHints, OfServedBlocksShareABatchAndArePassedOn) {
  const auto bodies = submit(40);
  receive_blocks(serve(first_, bodies));
  expect_received(bodies);
  EXPECT_EQ(second_.metrics.hints_accepted.value(), 40u);
  EXPECT_EQ(serve(second_, bodies).hints, first_.hints.find(bodies));
}

TEST_F(SignatureHints, OfGossipAreServedWithItsBlocks) {
  const auto bodies = submit(40);
  receive({gossip(1, bodies)});
  EXPECT_EQ(serve(second_, bodies).hints, first_.hints.find(bodies));
}

TEST_F(SignatureHints, OfABlockCannotChangeASenderAndAreNotPassedOnIfWrong) {
  const auto bodies = submit(40);
  AdmitBlocks faulty = serve(first_, bodies);
  faulty.hints[3].hint.key = faulty.hints[4].hint.key;
  faulty.reply.blocks[0].transactions[3].named_sender = bodies[4]->sender;
  receive_blocks(faulty);
  expect_received(bodies);
  EXPECT_EQ(second_.metrics.hints_wrong.value(), 1u);
  EXPECT_EQ(second_.hints.find(bodies), first_.hints.find(bodies));

  receive_blocks(faulty);
  EXPECT_EQ(second_.metrics.hints_ignored.value(), 40u);
}

TEST_F(SignatureHints, OfABlockDoNotValidateAnInvalidSignature) {
  const auto bodies = submit(40);
  AdmitBlocks faulty = serve(first_, bodies);
  Bytes& forged = faulty.reply.blocks[0].transactions[3].bytes;
  forged.back() ^= 1;  // The signature now belongs to another key.
  Bytes& invalid = faulty.reply.blocks[0].transactions[4].bytes;
  invalid[invalid.size() - 32] = 0xfe;  // Its s is too high.
  receive_blocks(faulty);
  const Body stored = second_.bodies.find(keccak256(forged));
  ASSERT_TRUE(stored);
  EXPECT_NE(stored->sender, bodies[3]->sender);
  EXPECT_FALSE(second_.bodies.find(bodies[3]->identity));
  EXPECT_FALSE(second_.bodies.find(keccak256(invalid)));
  EXPECT_EQ(second_.bodies.size(), 39u);
  EXPECT_EQ(second_.metrics.hints_accepted.value(), 0u);
}

TEST(HintedBlocks, AreOrdinaryBlocksToADecoderWithoutHints) {
  const group::BlockReply reply{{{.transactions = {{TransactionKind::web3, {1, 2}}}}}};
  const Bytes hinted = encode_blocks({reply, {{0, {Hash{{1}}, PublicKey{{2}}}}}});
  EXPECT_EQ(encode_peer(tars::decode<group::BlockReply>(BytesView(hinted).subspan(1)).value()), encode_peer(reply));
  EXPECT_EQ(encode_blocks({reply, {}}), encode_peer(reply));
}

TEST(HintedBlocks, MustContainTheTransactionsOfTheirHints) {
  const CertifiedBlock block{.transactions = {{TransactionKind::web3, {1}}}};
  const auto decode = [&](std::vector<TransactionHint> hints) {
    return decode_envelope(encode_blocks({{{block, block}}, std::move(hints)}));
  };
  EXPECT_TRUE(decode({{1, {}}}));
  EXPECT_EQ(decode({{2, {}}}).error().code, Code::bad_encoding);
  EXPECT_EQ(decode(std::vector<TransactionHint>(3)).error().code, Code::too_large);
}

TEST(HintedBodies, AreOrdinaryBodiesToADecoderWithoutHints) {
  const Body bodies[] = {std::make_shared<const Transaction>(Transaction{.encoded = {1, 2}})};
  const Bytes hinted = encode_bodies(bodies, false, 7, {}, {{0, {Hash{{1}}, PublicKey{{2}}}}});
  EXPECT_EQ(encode_peer(tars::decode<group::Bodies>(BytesView(hinted).subspan(1)).value()),
            encode_bodies(bodies, false, 7));
}

TEST(HintedBodies, MustContainTheTransactionsOfTheirHints) {
  const Body bodies[] = {std::make_shared<const Transaction>()};
  EXPECT_EQ(decode_envelope(encode_bodies(bodies, false, 0, {}, {{1, {}}})).error().code, Code::bad_encoding);
  EXPECT_EQ(decode_envelope(encode_bodies(bodies, false, 0, {}, {{0, {}}, {0, {}}})).error().code, Code::too_large);
}

// All of these have the same identity, as a native transaction has with different signatures.
Body with_encoding(std::size_t number) {
  return std::make_shared<const Transaction>(Transaction{.encoded = to_bytes(ledger::hash(number))});
}

TEST(RecentHints, AreNotSentWithAnotherSignatureOfTheSameTransaction) {
  RecentHints hints;
  hints.add(with_encoding(1)->encoded, {});
  const Body other[] = {with_encoding(2)};
  EXPECT_TRUE(hints.find(other).empty());
}

TEST(RecentHints, ForgetTheOldest) {
  RecentHints hints;
  for (std::size_t i = 0; i <= RecentHints::kCountMax; ++i) hints.add(ledger::hash(i), {ledger::hash(i)});
  hints.add(ledger::hash(1), {});
  const Body bodies[] = {with_encoding(0), with_encoding(1), with_encoding(RecentHints::kCountMax)};
  EXPECT_EQ(hints.find(bodies),
            (std::vector<TransactionHint>{{1, {ledger::hash(1)}}, {2, {ledger::hash(RecentHints::kCountMax)}}}));
}

TEST(HintBans, ExpireAndApplyToAllPeersWhenTooMany) {
  HintBans bans;
  for (std::size_t i = 1; i <= HintBans::kPeersMax; ++i) bans.add(ledger::named<64>(i), 0);
  EXPECT_TRUE(bans.contains(ledger::named<64>(1), HintBans::kDurationMs - 1));
  EXPECT_FALSE(bans.contains(ledger::named<64>(1), HintBans::kDurationMs));
  EXPECT_FALSE(bans.contains(NodeId(), 0));
  bans.add(ledger::named<64>(HintBans::kPeersMax + 1), 0);
  EXPECT_TRUE(bans.contains(NodeId(), 0));
  bans.add(ledger::named<64>(1), HintBans::kDurationMs);
  EXPECT_FALSE(bans.contains(NodeId(), HintBans::kDurationMs));
}

}  // namespace
}  // namespace hanse::node
