// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Attacks on the verifier. Each dishonest claim passes every check but one, so a verifier without that check accepts
// it.
#include <gtest/gtest.h>

#include <set>

#include "client/prover/forger_fixture.hpp"
#include "computing/confidential/vectors_fixture.hpp"

namespace hanse::confidential {
namespace {

constexpr ChunkValues kSent = {10, 20, 30, 40}, kKept = {1, 2, 3, 4}, kBoth = {11, 22, 33, 44};

struct Attack {
  std::string name;
  Check caught_by;
  Claim claim;
};

ForgedSpend honest_spend(const Parties& parties, const Claim& draft, const ChunkValues& sent = kSent,
                         const ChunkValues& kept = kKept) {
  return {parties, draft, draft.operation == Operation::transfer ? kBoth : kKept, sent, kept};
}

// One reader sees another value in one chunk. The sender always sees values that add up.
void add_misled_readers(const Parties& parties, const Claim& draft, std::vector<Attack>& attacks) {
  for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) {
    for (const std::size_t handle : {1, 2}) {
      ChunkValues kept = kKept;
      if (handle == 1) ++kept[chunk];
      ForgedSpend spend = honest_spend(parties, draft, kSent, kept);
      spend.remainder[chunk].mislead(handle, handle == 1 ? parties.sender : parties.auditor, 1);
      attacks.push_back({fmt::format("handle {} of the remainder's chunk {} has another value", handle, chunk),
                         chunk < 2 ? Check::remainder_low : Check::remainder_high, spend.prove()});
    }
    if (draft.operation != Operation::transfer) continue;
    const SecretKey* const readers[] = {&parties.sender, &parties.recipient, &parties.auditor};
    for (const std::size_t handle : {1, 2, 3}) {
      ChunkValues sent = kSent;
      if (handle == 1) ++sent[chunk];
      ForgedSpend spend = honest_spend(parties, draft, sent);
      spend.amount[chunk].mislead(handle, *readers[handle - 1], 1);
      attacks.push_back({fmt::format("handle {} of the amount's chunk {} has another value", handle, chunk),
                         chunk < 2 ? Check::amount_low : Check::amount_high, spend.prove()});
    }
  }
}

void add_chunks_out_of_range(const Parties& parties, const Claim& draft, std::vector<Attack>& attacks) {
  const auto add = [&](std::string name, const ChunkValues& balance, const ChunkValues& sent, const ChunkValues& kept,
                       std::uint64_t withdrawn = 0) {
    ForgedSpend spend(parties, draft, balance, sent, kept);
    spend.claim.amount = withdrawn;
    attacks.push_back({std::move(name), Check::range, spend.prove()});
  };
  const bool is_transfer = draft.operation == Operation::transfer;
  add("overspending leaves a negative remainder", {100}, {101}, {-1}, is_transfer ? 0 : 101);
  if (is_transfer) add("a negative amount", {100}, {-1}, {101});
  for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) {
    ChunkValues oversized{};
    oversized[chunk] = kChunkMax + 1;
    add(fmt::format("the remainder's chunk {} has 17 bits", chunk), oversized, {}, oversized);
    if (is_transfer) add(fmt::format("the amount's chunk {} has 17 bits", chunk), oversized, oversized, {});
  }
}

void add_spend_attacks(const Parties& parties, Operation operation, std::vector<Attack>& attacks) {
  const Claim draft = parties.draft(operation, {});
  Claim unaudited = draft;
  unaudited.auditor = Point();
  attacks.push_back({"the auditor's key is the identity", Check::keys, honest_spend(parties, unaudited).prove()});
  attacks.push_back({"the remainder is too large", Check::zero, honest_spend(parties, draft, kSent, kBoth).prove()});
  // Unweighted, these chunks have the right sum.
  attacks.push_back(
      {"value moves to a higher chunk", Check::zero, honest_spend(parties, draft, kSent, {0, 3, 3, 4}).prove()});

  ForgedSpend theft = honest_spend(parties, draft);
  const ChunkValues& balance = operation == Operation::transfer ? kBoth : kKept;
  theft.claim.buckets = encode_chunks(encrypt_chunks(balance, {draft.recipient, draft.auditor}));
  attacks.push_back({"the bucket belongs to another key", Check::zero, theft.prove()});

  ForgedSpend misdirected = honest_spend(parties, draft);
  ForgedChunk& highest = misdirected.remainder.back();
  highest.points[2] = highest.blinding * Element{draft.recipient};
  attacks.push_back({"a chunk is encrypted for another auditor", Check::remainder_high, misdirected.prove()});

  Claim spliced = honest_spend(parties, draft).prove();
  const Claim donor = honest_spend(parties, draft).prove();
  const BytesView range = split_payload(donor).range_proof;
  std::ranges::copy(range, spliced.payload.begin() + (range.data() - donor.payload.data()));
  forge_zero_proof(spliced, parties.sender);
  attacks.push_back({"the range proof is valid for other commitments", Check::range, spliced});

  add_misled_readers(parties, draft, attacks);
  add_chunks_out_of_range(parties, draft, attacks);
}

const std::vector<Attack>& all_attacks() {
  static const std::vector<Attack> all = [] {
    const Parties parties;
    std::vector<Attack> attacks;
    add_spend_attacks(parties, Operation::transfer, attacks);
    add_spend_attacks(parties, Operation::withdrawal, attacks);

    Claim key = parties.key();
    forge_zero_proof(key, parties.recipient);
    attacks.push_back({"the prover has another secret", Check::zero, key});

    const Bucket bucket = Bucket::of(encode_chunks(encrypt_chunks({500}, {key.key, key.auditor})));
    Claim disclosure = parties.disclosure({bucket}, 500, Reader::auditor);
    disclosure.amount = 499;
    forge_zero_proof(disclosure, parties.auditor);
    attacks.push_back({"the auditor states another amount", Check::zero, disclosure});
    disclosure.amount = 500;
    disclosure.reader = Reader::owner;
    forge_zero_proof(disclosure, parties.auditor);
    attacks.push_back({"the auditor uses the owner's handles", Check::zero, disclosure});
    return attacks;
  }();
  return all;
}

// The verifier with one check removed.
bool passes_without(const Claim& claim, Check removed) {
  return std::ranges::all_of(checks_of(claim.operation),
                             [&](Check check) { return check == removed || passes(claim, check); });
}

TEST(DishonestProvers, TheForgerIsAcceptedWhenItIsHonest) {
  const Parties parties;
  for (const Operation operation : {Operation::transfer, Operation::withdrawal})
    EXPECT_TRUE(verify(honest_spend(parties, parties.draft(operation, {})).prove()).has_value());
}

TEST(DishonestProvers, AreRejectedByExactlyOneCheck) {
  ASSERT_FALSE(all_attacks().empty());
  for (const auto& [name, caught_by, claim] : all_attacks()) {
    const auto result = verify(claim);
    ASSERT_FALSE(result.has_value()) << name;
    EXPECT_EQ(result.error().text, failure_of(caught_by).error().text) << name;
    EXPECT_TRUE(passes_without(claim, caught_by)) << name;
  }
}

TEST(DishonestProvers, EveryCheckStopsAnAttackThatTheOthersMiss) {
  for (const Operation operation :
       {Operation::key, Operation::transfer, Operation::withdrawal, Operation::disclosure}) {
    const bool has_one_key = operation == Operation::key || operation == Operation::disclosure;
    for (const Check check : checks_of(operation)) {
      if (check == Check::keys && has_one_key) continue;  // The library rejects the same keys in a zero proof.
      const auto needs_check = [&](const Attack& attack) {
        return attack.claim.operation == operation && attack.caught_by == check;
      };
      EXPECT_TRUE(std::ranges::any_of(all_attacks(), needs_check)) << failure_of(check).error().text;
    }
  }
}

TEST(DishonestProvers, NoKeyMayBeTheIdentityOrAnInvalidPoint) {
  for (const Claim& valid : Parties().one_of_each()) {
    std::vector<Point Claim::*> keys = {&Claim::key};
    if (valid.operation == Operation::transfer) keys.push_back(&Claim::recipient);
    if (!split_payload(valid).remainder.empty()) keys.push_back(&Claim::auditor);
    for (const auto key : keys) {
      for (const Point& invalid : {Point(), Point{{1}}}) {
        Claim claim = valid;
        claim.*key = invalid;
        EXPECT_TRUE(first_failed_check(claim) == Check::keys);
      }
    }
  }
}

// Returns the word plus one, for each type that it could have: a point, a scalar or both.
std::vector<Point> neighbours_of(BytesView word) {
  std::vector<Point> neighbours;
  if (const auto point = privacy::ristretto::decode_element(word))
    neighbours.push_back((*point + Element{value_base()}).encoding);
  if (const auto scalar = privacy::ristretto::decode_scalar(word))
    neighbours.push_back((*scalar + scalar_of(1)).encoding);
  return neighbours;
}

TEST(Transcripts, EveryFieldOfAPayloadIsVerifiedAndBound) {
  const Parties parties;
  for (const Claim& valid : parties.one_of_each()) {
    for (std::size_t offset = 0; offset < valid.payload.size(); offset += Point::kSize) {
      const auto neighbours = neighbours_of(BytesView(valid.payload).subspan(offset, Point::kSize));
      ASSERT_FALSE(neighbours.empty()) << offset;
      for (const Point& neighbour : neighbours) {
        Claim claim = valid;
        std::ranges::copy(neighbour.bytes, claim.payload.data() + offset);
        EXPECT_FALSE(passes(claim, Check::zero)) << offset;
        EXPECT_TRUE(digest_of(claim) != digest_of(valid)) << offset;
        if (offset >= valid.payload.size() - kZeroProofSize) continue;
        forge_zero_proof(claim, parties.sender);  // The sender can always bind the changed payload.
        EXPECT_FALSE(verify(claim).has_value()) << offset;
      }
    }
  }
}

std::vector<std::pair<std::string, Claim>> other_contexts(const Claim& valid) {
  std::vector<std::pair<std::string, Claim>> others;
  const auto change = [&](const char* name) -> Claim& { return others.emplace_back(name, valid).second; };
  const Point other_key = SecretKey::from_seed(Bytes(32, 9)).public_key();
  change("chain").domain = domain_of("chain1", "group0", 20200, kTokenAddress);
  change("group").domain = domain_of("chain0", "group1", 20200, kTokenAddress);
  change("boundary of the two IDs").domain = domain_of("chain0g", "roup0", 20200, kTokenAddress);
  change("Ethereum chain ID").domain = domain_of("chain0", "group0", 20201, kTokenAddress);
  change("contract").domain = domain_of("chain0", "group0", 20200, Address());
  change("key").key = other_key;
  change("longer context").context.push_back(0);
  for (std::size_t i = 0; i < valid.context.size(); ++i) change("context").context[i] ^= 1;
  if (valid.operation == Operation::key) {
    Claim& disclosure = change("operation");
    disclosure.operation = Operation::disclosure;
    disclosure.buckets.resize(Bucket::kSize);
    return others;
  }
  // These two keep the sum of the buckets.
  append(change("an additional empty bucket").buckets, Bucket());
  Bytes& reordered = change("order of the buckets").buckets;
  std::ranges::rotate(reordered, reordered.begin() + Bucket::kSize);
  if (valid.operation == Operation::transfer) change("recipient").recipient = other_key;
  else ++change("amount").amount;
  if (valid.operation == Operation::disclosure) change("reader").reader = Reader::auditor;
  else change("auditor").auditor = other_key;
  return others;
}

TEST(Transcripts, AProofIsValidInOneContextOnly) {
  for (const Claim& valid : Parties().one_of_each()) {
    ASSERT_TRUE(verify(valid).has_value());
    for (const auto& [name, claim] : other_contexts(valid)) {
      EXPECT_TRUE(first_failed_check(claim) == Check::zero) << name;
      EXPECT_TRUE(digest_of(claim) != digest_of(valid)) << name;
    }
  }
}

// Verifies the validity proof of the amount's low chunks. In April 2025, the library's verifiers omitted the responses
// from the transcript before they derived the weight that batches their equations.
bool verify_low_amount(const Claim& claim, bool hashes_responses) {
  const std::vector<Point> keys = {claim.key, claim.recipient, claim.auditor};
  const Payload payload = split_payload(claim);
  const auto word = [&](std::size_t index) { return Point::of(payload.amount_proofs.subspan(index * Point::kSize)); };
  ValidityTranscript transcript(keys, payload.amount.first(payload.amount.size() / 2));
  const Scalar c = transcript.challenge_for(payload.amount_proofs.first(4 * Point::kSize));
  const Scalar blinding_response{word(4)}, value_response{word(5)};
  if (hashes_responses) {
    transcript.add("z_r", blinding_response.encoding);
    transcript.add("z_x", value_response.encoding);
  }
  const Scalar w = transcript.challenge("w");
  Element left, right;
  Scalar weight = scalar_of(1);
  for (std::size_t position = 0; position <= keys.size(); ++position) {
    const Element batched = Element{point_at(payload.amount, 0, position)} +
                            transcript.batching * Element{point_at(payload.amount, 1, position)};
    left = left + weight * (position == 0 ? commit(value_response, blinding_response)
                                          : blinding_response * Element{keys[position - 1]});
    right = right + weight * (c * batched + Element{word(position)});
    weight = weight * w;
  }
  return left == right;
}

// The sender pays 50,000 out of 100 and keeps the 100, because its own handle of the amount decrypts to zero.
Claim april_forgery(const Parties& parties) {
  ForgedSpend spend(parties, parties.draft(Operation::transfer, {}), {100}, {50'000}, {100});
  spend.hidden = spend.amount[0].mislead(1, parties.sender, 50'000);
  return spend.prove();
}

TEST(Transcripts, TheApril2025ForgeryPassesOnlyAWeakenedVerifier) {
  const Parties parties;
  const Claim honest = parties.transfer({public_bucket(100)}, 100, 1), forged = april_forgery(parties);
  ASSERT_TRUE(verify_low_amount(honest, true));
  EXPECT_EQ(decrypt(parties.recipient, Reader::owner, credit_of(amount_in(forged)), 1).value(), 50'000u);
  EXPECT_EQ(decrypt(parties.sender, Reader::owner, remainder_in(forged), 1).value(), 100u);

  EXPECT_TRUE(passes_without(forged, Check::amount_low));
  EXPECT_TRUE(verify_low_amount(forged, false));
  EXPECT_FALSE(verify_low_amount(forged, true));
  EXPECT_TRUE(first_failed_check(forged) == Check::amount_low);
}

// Has the library's own proofs, and the first attack on each check.
std::vector<TestVector> new_vectors() {
  const Parties parties;
  std::vector<TestVector> vectors;
  for (const Claim& claim : parties.one_of_each()) vectors.push_back({"over two deposits", claim, true});
  const Claim first = parties.transfer({public_bucket(UINT64_MAX)}, UINT64_MAX, 0);
  const std::vector<Bucket> buckets = {remainder_in(first), refund_of(amount_in(first))};
  vectors.push_back({"of zero", first, true});
  vectors.push_back({"of the largest amount", parties.transfer(buckets, UINT64_MAX, UINT64_MAX), true});
  vectors.push_back({"a refresh", parties.withdrawal(buckets, UINT64_MAX, 0), true});
  vectors.push_back({"by the auditor", parties.disclosure(buckets, UINT64_MAX, Reader::auditor), true});
  vectors.push_back({"the forgery of April 2025", april_forgery(parties), false});
  std::set<std::pair<Operation, Check>> seen;
  for (const auto& [name, caught_by, claim] : all_attacks())
    if (seen.emplace(claim.operation, caught_by).second) vectors.push_back({name, claim, false});
  return vectors;
}

TEST(ConfidentialVectors, CanBeRecordedAgain) {
  const std::vector<TestVector> vectors = new_vectors();
  for (const auto& [name, claim, is_valid] : vectors) ASSERT_EQ(verify(claim).has_value(), is_valid) << name;
  if (std::getenv("HANSE_RECORD_VECTORS") != nullptr) write_vectors("vectors-rust.json", vectors);
  EXPECT_EQ(read_vectors("vectors-rust.json").size(), vectors.size());
}

}  // namespace
}  // namespace hanse::confidential
