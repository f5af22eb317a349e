// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What nodes say to each other is byte for byte what releases say, since nodes of neighbouring releases share a chain.
// tests/released/messages.txt has the bytes: a line there stays as it is, a new kind of message gets one. Fields that a
// later release appends are zero here, and zero is not written.
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <set>

#include "access/amop/peer_message.hpp"
#include "access/gateway/hello.hpp"
#include "access/rpc/process_status.hpp"
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "node/archive/running_group.hpp"
#include "node/group/peers/envelope.hpp"
#include "testing/source_dir.hpp"

namespace hanse::node {
namespace {

template <class Fixed>
Fixed filled(std::uint8_t with) {
  Fixed out;
  out.bytes.fill(with);
  return out;
}
Hash hash(std::uint8_t with) { return filled<Hash>(with); }

const Bytes kSignature{0x51, 0x52};
const ProposalHead kHead{
    .epoch = 1, .number = 2, .parent = hash(3), .time_ms = 4, .proposer = 5, .first_view = 6, .payload_hash = hash(7)};
const Proposal kProposal{.head = kHead, .payload = {8, 9}};
const IndexedSignature kVote{.node = 6, .signature = kSignature};
const Certificate kCertificate{
    .epoch = 1, .view = 2, .number = 3, .proposal = hash(4), .header = hash(5), .signatures = {kVote}};
const pbft::PreparedCertificate kPrepared{
    .epoch = 1, .view = 2, .number = 3, .proposal = hash(4), .signatures = {kVote}};
const pbft::Claim kClaim{.number = 5, .view = 6, .proposal = hash(7)};
const pbft::ClaimList kClaims{.epoch = 1, .view = 2, .decided = 3, .decided_proposal = hash(4), .claims = {kClaim}};
const pbft::ClaimProof kProof{.head = kHead, .prepared = kPrepared};
const EncodedTransaction kTransaction{
    .kind = TransactionKind::web3, .bytes = {1, 2, 3}, .named_sender = filled<Address>(4)};

const std::pair<std::string, ordering::Message> kVotes[] = {
    {"PrePrepare", pbft::PrePrepare{.view = 1, .proposal = kProposal}},
    {"Prepare", pbft::Prepare{.epoch = 1, .view = 2, .number = 3, .proposal = hash(4)}},
    {"Commit", ordering::Commit{.epoch = 1, .view = 2, .number = 3, .proposal = hash(4), .header = hash(5)}},
    {"ViewChange", pbft::ViewChange{.list = kClaims, .decided_proof = kCertificate, .proofs = {kProof}}},
    {"NewView", pbft::NewView{.epoch = 1,
                              .view = 2,
                              .lists = {{.node = 3, .list = kClaims, .signature = kSignature}},
                              .decided_proof = kCertificate,
                              .proofs = {kProof}}},
    {"VoteRequest", raft::VoteRequest{.epoch = 1, .term = 2, .is_pre_vote = true, .log = {3, 4}, .decided = 5}},
    {"VoteReply", raft::VoteReply{.epoch = 1, .term = 2, .is_pre_vote = false, .is_granted = true}},
    {"AppendEntry", raft::AppendEntry{.epoch = 1, .term = 2, .inherited = 3, .entry = kProposal}},
    {"AppendReply", raft::AppendReply{.epoch = 1, .term = 2, .received = 3, .is_voting = true, .term_min = 4}},
};
const std::pair<std::string, group::PeerMessage> kPeerMessages[] = {
    {"SyncStatus", group::SyncStatus{.number = 1, .header = hash(2), .epoch = 3, .view = 4}},
    {"BlockRequest", group::BlockRequest{.first = 1, .count = 2}},
    {"BlockReply",
     group::BlockReply{
         .blocks = {{.proposal = kProposal, .certificate = kCertificate, .transactions = {kTransaction}}}}},
    {"ProposalRequest", group::ProposalRequest{.proposal = hash(1)}},
    {"ProposalReply", group::ProposalReply{.proposal = kProposal}},
    {"BodyRequest", group::BodyRequest{.hashes = {hash(1), hash(2)}}},
    {"Bodies", group::Bodies{.transactions = {kTransaction}, .asked = true}},
    {"StandingRequest", group::StandingRequest{.question = 1}},
    {"StandingReply", group::StandingReply{.question = 1, .epoch = 2, .decided = 3, .view = 4}},
    {"SyncStatus with features",
     group::SyncStatus{.number = 1, .clock_ms = 2, .silent = true, .first_whole = 3, .supported_features = 4}},
    {"Bodies with histories",
     group::Bodies{.transactions = {kTransaction},
                   .submitted_ms = 1,
                   .histories = {{.hash = hash(2), .submitted_ms = 3, .replaced = {hash(4)}}}}},
    {"Shutdown notice", group::StandingRequest{.question = group::kShutdownNotice}},
    {"SyncStatus of a starting node", group::SyncStatus{.number = 1, .recovery_block = 2, .is_starting = true}},
};
const amop::KeyProof kKeyProof{.nonce = filled<amop::SessionNonce>(1), .signature = kSignature};
const amop::SignedList kList{
    .list = {.topic = "t", .version = 1, .publishers = {filled<Address>(2)}, .subscribers = {filled<Address>(3)}},
    .signature = kSignature};
const std::pair<std::string, amop::PeerMessage> kAmopMessages[] = {
    {"amop Standing", amop::Standing{.instance = 1, .sequence = 2, .neighbours = {hash(3)}}},
    {"amop Topics", amop::Topics{.instance = 1, .sequence = 2, .whole = true, .added = {"a"}, .removed = {"b"}}},
    {"amop TopicsQuestion", amop::TopicsQuestion{}},
    {"amop Request", amop::Request{.number = 1, .topic = "t", .data = {2}}},
    {"amop Response", amop::Response{.number = 1, .status = 2, .data = {3}}},
    {"amop Returned", amop::Returned{.number = 1}},
    {"amop Broadcast", amop::Broadcast{.number = 1, .topic = "t", .data = {2}}},
    {"amop PassOn", amop::PassOn{.to = hash(1), .message = {2}}},
    {"amop PassedOn", amop::PassedOn{.from = hash(1), .message = {2}}},
    {"amop Standing with private topics", amop::Standing{.instance = 1, .lists = 2, .private_topics = 3}},
    {"amop Topics with private ones",
     amop::Topics{.instance = 1, .private_added = {{"a", kKeyProof}}, .private_removed = {"b"}}},
    {"amop Request of a private topic", amop::Request{.number = 1, .topic = "t", .publisher = kKeyProof}},
    {"amop Broadcast of a private topic", amop::Broadcast{.number = 1, .topic = "t", .publisher = kKeyProof}},
    {"amop Lists", amop::Lists{.lists = {kList}}},
    {"amop ListsQuestion", amop::ListsQuestion{}},
};

class ReleasedMessages : public testing::Test {
 protected:
  void SetUp() override {
    std::ifstream file(std::string(kSourceDir) + "/tests/released/messages.txt");
    for (std::string line; std::getline(file, line);)
      if (const auto colon = line.find(": "); !line.starts_with('#') && colon != std::string::npos)
        released_.emplace(line.substr(0, colon), line.substr(colon + 2));
    ASSERT_FALSE(released_.empty());
  }

  void expect(const std::string& name, BytesView bytes) {
    const auto found = released_.find(name);
    if (found == released_.end()) FAIL() << "messages.txt lacks this line:\n" << name << ": " << to_hex(bytes);
    EXPECT_EQ(to_hex(bytes), found->second) << name;
  }
  // What a release sends is read, and says the same again.
  template <class Decode, class Encode>
  void expect_message(const std::string& name, const Bytes& bytes, Decode decode, Encode encode) {
    expect(name, bytes);
    const auto received = decode(*from_hex(released_[name]));
    ASSERT_TRUE(received) << name << ": " << received.error().text;
    EXPECT_EQ(to_hex(encode(*received)), released_[name]) << name;
  }

 private:
  std::map<std::string, std::string> released_;  // hex by name
};

TEST_F(ReleasedMessages, OfAGroup) {
  const auto again = [](const Envelope& envelope) {
    if (const auto* vote = std::get_if<SignedVote>(&envelope)) return encode_vote(vote->message, vote->signature);
    if (const auto* message = std::get_if<group::PeerMessage>(&envelope)) return encode_peer(*message);
    if (const auto* blocks = std::get_if<HintedBlocks>(&envelope)) return encode_blocks(*blocks);
    return encode_signed_headers(std::get<SignedHeaders>(envelope));
  };
  for (const auto& [name, vote] : kVotes) expect_message(name, encode_vote(vote, kSignature), decode_envelope, again);
  for (const auto& [name, message] : kPeerMessages) expect_message(name, encode_peer(message), decode_envelope, again);
  const SignedHeaders headers{.signatures = {{.number = 1, .signature = kSignature}}};
  expect_message("SignedHeaders", encode_signed_headers(headers), decode_envelope, again);
  const SignedHeaders relayed{.signatures = {{.number = 1, .signature = kSignature, .sealer = filled<NodeId>(2)}}};
  expect_message("SignedHeaders of another sealer", encode_signed_headers(relayed), decode_envelope, again);
  HintedBlocks hinted;
  hinted.reply.blocks.emplace_back().transactions = {kTransaction, kTransaction};
  hinted.hints.push_back({.index = 1, .hint = {.y = hash(2), .key = filled<PublicKey>(3)}});
  expect_message("BlockReply with hints", encode_blocks(hinted), decode_envelope, again);
  // The response has blocks as in archive files, which the workspace `operations` records.
  expect("Old blocks request", archive::encode_old_blocks_request(1));
  expect("kind of the old blocks response", Bytes{archive::kOldBlocksResponseKind});
}

TEST_F(ReleasedMessages, OfAProcessStatus) {
  const rpc::ProcessStatus status{.build = "b",
                                  .is_primary = true,
                                  .is_standby_in_sync = true,
                                  .policy_fingerprint = 1,
                                  .groups = {{.id = "g", .block_number = 2, .peer_count = 3}},
                                  .channels = {{.id = "c", .quorum_margin = -1, .unavailable_consenters = 4}},
                                  .site_links = {{"l", 5}},
                                  .session_count = 6,
                                  .connected_peers = {"p"},
                                  .certificates = {{.node = filled<NodeId>(7), .issuer = "i", .serial = "s"}}};
  expect("ProcessStatus", tars::encode(status));
}

TEST_F(ReleasedMessages, OfProcesses) {
  const auto encode = [](const amop::PeerMessage& message) { return amop::encode(message); };
  for (const auto& [name, message] : kAmopMessages)
    expect_message(name, encode(message), amop::decode_peer_message, encode);
}

template <class Variant>
std::size_t kinds(std::span<const std::pair<std::string, Variant>> examples) {
  std::set<std::size_t> seen;
  for (const auto& [name, example] : examples) seen.insert(example.index());
  return seen.size();
}

TEST_F(ReleasedMessages, EachKindHasAnExample) {
  EXPECT_EQ(kinds<ordering::Message>(kVotes), std::variant_size_v<ordering::Message>);
  EXPECT_EQ(kinds<group::PeerMessage>(kPeerMessages), std::variant_size_v<group::PeerMessage>);
  EXPECT_EQ(kinds<amop::PeerMessage>(kAmopMessages), std::variant_size_v<amop::PeerMessage>);
}

// What opens a session, and what is signed there and in consensus: every node has to come to the same digests.
TEST_F(ReleasedMessages, AndWhatIsSigned) {
  const gateway::GroupClaim claim{
      .group_id = "group0", .suite = Suite::standard, .node_id = filled<NodeId>(1), .proof = {2, 3}};
  const gateway::Hello hello{.instance = filled<gateway::Instance>(4), .chain_id = "chain0", .claims = {claim}};
  const auto encode = [](const gateway::Hello& message) { return gateway::encode(message); };
  expect_message("Hello", encode(hello), gateway::decode_hello, encode);
  const gateway::SessionView session{
      .session_key = hash(1), .role = net::TlsRole::dialed, .own_certificate = hash(2), .peer_certificate = hash(3)};
  expect("digest of a claim", gateway::claim_digest(session, hello, claim));

  const ordering::GroupName standard{.suite = Suite::standard, .chain_id = "chain0", .group_id = "group0"};
  const ordering::GroupName sm{.suite = Suite::sm, .chain_id = "chain0", .group_id = "group1"};
  for (const auto& [name, vote] : kVotes) {
    if (!ordering::is_signed(vote)) continue;
    expect("digest of " + name, ordering::digest_of(standard, vote));
    expect("digest of " + name + " (sm)", ordering::digest_of(sm, vote));
  }
  expect("hash of a proposal", proposal_hash(Suite::standard, "chain0", "group0", kHead));
}

}  // namespace
}  // namespace hanse::node
