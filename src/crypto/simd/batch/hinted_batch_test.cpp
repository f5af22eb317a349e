// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares batch verification with the libraries on whole signatures. HANSE_SIGNATURES sets the number of signatures
// per suite, and HANSE_SIGNATURES_SEED selects them.
#include <gtest/gtest.h>

#include <random>

#include "crypto/simd/arithmetic/test_numbers.hpp"
#include "crypto/simd/batch/test_signatures.hpp"

namespace hanse::lanes {
namespace {

class BatchSignatures : public testing::TestWithParam<Suite> {
 protected:
  void SetUp() override {
    if (engines().empty()) GTEST_SKIP() << "this CPU has no SIMD engine";
    if (const char* seed = std::getenv("HANSE_SIGNATURES_SEED")) random_.seed(std::strtoull(seed, nullptr, 10));
    for (int i = 0; i < 16; ++i) points_.push_back(signer_.multiple(any_number()));
    for (std::uint64_t factor = 1; factor <= 4; ++factor) {
      related_.push_back(signer_.multiple(factor));
      related_.push_back(signer_.multiple(signer_.times(factor, kLambda)));
      related_.push_back(signer_.negate(signer_.multiple(factor + 1)));
    }
  }

  bool is_standard() const { return GetParam() == Suite::standard; }
  std::size_t below(std::size_t bound) { return random_() % bound; }
  U256 any_number() { return signer_.reduce(number_of({{random_(), random_(), random_(), random_()}})); }
  U256 edge_number() {
    const U256 edges[] = {0, signer_.n.value(), signer_.curve.field.value(), signer_.divide(1, 2)};
    U256 out = edges[below(4)];
    std::ignore = subtract_from(out, 1);
    std::ignore = add_to(out, below(3));
    return out;
  }
  HintedSignature any_signature(const U256& error = 0) {
    const auto& from = below(100) < related_percent_ ? related_ : points_;
    const KnownMultiple& key = from[below(from.size())];
    const KnownMultiple& nonce = from[below(from.size())];
    return signer_.sign(key, nonce, (below(50) == 0 ? edge_number() : any_number()).to_be(), error);
  }
  void fill(std::size_t size) {
    batch_.clear();
    while (batch_.size() < size) batch_.push_back(any_signature());
    is_corrupt_.assign(size, false);
  }
  HintedSignature& corrupt(std::size_t index) {
    is_corrupt_[index] = true;
    return batch_[index];
  }
  void negate_y(HintedSignature& one) const {
    one.hint->y = signer_.curve.field.subtract(0, U256::from_be(one.hint->y)).to_be();
  }
  void set_key(HintedSignature& one, const CurvePoint& key) const {
    if (is_standard()) one.hint->key = key_of_point(key);
    else std::ranges::copy(key_of_point(key).bytes, one.signature.begin() + 64);
  }
  void flip_bit(std::span<std::uint8_t> bytes) {
    const std::size_t bit = below(8 * bytes.size());
    bytes[bit / 8] ^= static_cast<std::uint8_t>(1u << bit % 8);
  }

  // The errors of the two equations add up to zero if their coefficients have this ratio.
  void add_cancelling_pair(std::uint64_t ratio) {
    const U256 error = any_number();
    const std::size_t first = below(batch_.size() - 1);
    corrupt(first) = any_signature(signer_.times(error, ratio));
    corrupt(first + 1) = any_signature(signer_.n.subtract(0, error));
  }

  void mutate(HintedSignature& one) {
    one = any_signature();
    switch (below(13)) {
      case 0:
        flip_bit(one.digest.bytes);
        break;
      case 1:
        flip_bit(one.signature);
        break;
      case 2:
        flip_bit(one.hint->y.bytes);
        break;
      case 3:
        negate_y(one);
        break;
      case 4:
        one.hint->y = edge_number().to_be();
        break;
      case 5:
        one.hint = any_signature().hint;
        break;
      case 6:
        one.hint->key.reset();
        break;
      case 7:
        set_key(one, points_[below(points_.size())].point);
        break;
      case 8:
        set_key(one, {edge_number(), edge_number()});
        break;
      case 9:
        std::ranges::copy(edge_number().to_be().bytes, one.signature.begin());
        break;
      case 10:
        std::ranges::copy(edge_number().to_be().bytes, one.signature.begin() + 32);
        break;
      case 11:
        one.signature.resize(below(130));
        break;
      default:
        one.signature.back() ^= 1;  // On secp256k1, the hinted points still satisfy the equation.
    }
  }

  // Compares every engine with the library, and returns how many hints had this outcome on the first engine.
  std::size_t compare(HintOutcome counted) const {
    std::vector<HintedResults> results;
    for (const Engine& engine : engines()) results.push_back(signer_.check(batch_, engine));
    for (std::size_t i = 0; i < batch_.size(); ++i) {
      const HintedSignature& one = batch_[i];
      const auto expected = recover(GetParam(), one.digest, one.signature, one.low_s_only);
      for (const HintedResults& got : results) {
        EXPECT_TRUE(is_same_result(got.keys[i], expected)) << to_hex(one.digest) << " " << to_hex(one.signature);
        EXPECT_TRUE(is_corrupt_[i] || got.slots[i].outcome != HintOutcome::wrong) << "a correct hint was blamed";
      }
    }
    return static_cast<std::size_t>(std::ranges::count(results.front().slots, counted, &HintSlot::outcome));
  }

  const TestSigner signer_{GetParam()};
  std::mt19937_64 random_{1};  // NOLINT(bugprone-random-generator-seed): the test must be repeatable
  std::vector<KnownMultiple> points_;
  std::vector<KnownMultiple> related_;  // Their sums are often equal or opposite.
  std::size_t related_percent_ = 0;
  std::vector<HintedSignature> batch_;
  std::vector<bool> is_corrupt_;
};
INSTANTIATE_TEST_SUITE_P(, BatchSignatures, testing::Values(Suite::standard, Suite::sm),
                         [](const auto& suite) { return suite.param == Suite::sm ? "SM2" : "secp256k1"; });

// Otherwise a client could choose signatures that make the batches of a correct node fail.
TEST_P(BatchSignatures, AreAcceptedHoweverTheirPointsAreRelated) {
  for (const std::size_t percent : {0, 50, 100}) {
    related_percent_ = percent;
    fill(kLargeBatchMin);
    EXPECT_EQ(compare(HintOutcome::accepted), batch_.size());
  }
  batch_.assign(kLargeBatchMin, any_signature());
  EXPECT_EQ(compare(HintOutcome::accepted), batch_.size());
}

TEST_P(BatchSignatures, DoNotCancelEachOther) {
  fill(kLargeBatchMin);
  add_cancelling_pair(1);
  EXPECT_EQ(compare(HintOutcome::wrong), 2u);
}

TEST_P(BatchSignatures, HaveEachWrongHintBlamed) {
  fill(kLargeBatchMin);
  negate_y(corrupt(0));
  corrupt(1).hint->y.bytes[3] ^= 1;
  corrupt(2).hint->y = Hash();
  corrupt(3).signature.back() ^= 1;
  set_key(corrupt(4), signer_.curve.generator);
  set_key(corrupt(5), {});
  EXPECT_EQ(compare(HintOutcome::wrong), 6u);
}

TEST_P(BatchSignatures, MustMatchTheirLastByte) {
  fill(kLargeBatchMin);
  corrupt(7).signature.back() ^= 1;  // On secp256k1, this is the recovery ID.
  EXPECT_EQ(compare(HintOutcome::wrong), 1u);
}

// The libraries decide some valid signatures, and do not return their points.
TEST_P(BatchSignatures, AreBlamedWithoutTheTruePoint) {
  const KnownMultiple& key = points_[0];
  const SignatureHint hint;
  HintSlot slots[] = {{&hint}, {&hint}};
  RecoveredSigners out{{key_of_point(key.point), key_of_point(key.point)}, 0, {{}, {}}};
  const SignedDigest signatures[2];
  HintedBatch batch(signer_.group, signatures, slots, engines().front());
  batch.add(0, {key.point, key.point, 0, 1});
  batch.add(1, {signer_.negate(key).point, key.point, 0, 1});
  batch.verify(out);
  batch.finish(out);
  EXPECT_EQ(slots[0].outcome, HintOutcome::unused);
  EXPECT_EQ(slots[1].outcome, HintOutcome::wrong);
}

// The sizes cover the library, the lanes and, after the large batch, the tables of frequent signers.
TEST_P(BatchSignatures, YieldTheirHintsOnEveryPath) {
  points_.resize(4);
  for (const std::size_t size : {1, 9, 100, 19}) {
    fill(size);
    const auto hinted = batch_;
    for (HintedSignature& one : batch_) {
      if (is_standard()) one.named_signer = address_of(GetParam(), *one.hint->key);
      one.hint.reset();
    }
    batch_.push_back({Hash(), Bytes(batch_[0].signature.size())});
    for (const Engine& engine : engines()) {
      const auto slots = signer_.check(batch_, engine, true).slots;
      for (std::size_t i = 0; i < size; ++i) EXPECT_EQ(slots[i].found, hinted[i].hint) << i << " of " << size;
      EXPECT_FALSE(slots.back().found);
    }
  }
}

// Most corrupt batches have a single defect, because a second one would hide that the first went unnoticed.
TEST_P(BatchSignatures, MatchTheLibrary) {
  // With fewer keys, most of them would get tables.
  while (points_.size() < std::min<std::size_t>(drawn_count(), 8'192))
    points_.push_back(signer_.multiple(any_number()));
  std::size_t count = 0;
  std::size_t accepted = 0;
  std::size_t wrong = 0;
  for (std::size_t round = 0; count < drawn_count() && !HasFailure(); ++round) {
    points_[round % points_.size()] = signer_.multiple(any_number());
    related_percent_ = below(4) == 0 ? below(101) : 0;
    fill(engines().front().hinted_min + below(std::size_t{4} << below(8)));
    count += batch_.size();
    const bool is_mixed = below(4) == 0;
    for (std::size_t i = 0; is_mixed && i < batch_.size(); ++i) {
      HintedSignature& one = batch_[i];
      one.low_s_only = below(4) == 0;
      if (is_standard()) one.named_signer = address_of(GetParam(), *one.hint->key);
      if (below(4) == 0) one.hint.reset();
    }
    if (round % 4 == 0) {
      accepted += compare(HintOutcome::accepted);
      continue;
    }
    if (round % 4 == 1) add_cancelling_pair(1 + below(2));
    else mutate(corrupt(below(batch_.size())));
    for (std::size_t i = 0; round % 32 == 31 && i < batch_.size(); ++i) mutate(corrupt(i));
    wrong += compare(HintOutcome::wrong);
  }
  EXPECT_GT(accepted, count / 20);
  EXPECT_GT(wrong, 0u);
  fmt::print("compared {} signatures: {} accepted in correct batches, {} wrong hints\n", count, accepted, wrong);
}

}  // namespace
}  // namespace hanse::lanes
