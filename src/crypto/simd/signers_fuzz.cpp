// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Any bytes as digests and signatures: the lanes and the library give each the same key, or refuse it with the same words.
#include "base/fuzz_target.hpp"
#include "crypto/p256.hpp"

namespace hanse {
namespace {

constexpr std::size_t kBatchMax = 16;

void recover_on_both_paths(Suite suite, std::size_t signature_size, BytesView input) {
  const std::size_t one_size = Hash::kSize + signature_size;
  std::vector<SignedDigest> batch;
  for (std::size_t at = 0; at + one_size <= input.size() && batch.size() < kBatchMax; at += one_size)
    batch.push_back({Hash::of(input.subspan(at)), input.subspan(at + Hash::kSize, signature_size), (input[at] & 1) != 0});
  const auto one = recover_all(suite, batch), other = recover_all(suite, batch, Lanes::none);
  for (std::size_t i = 0; i < batch.size(); ++i) {
    CHECK(one[i].has_value() == other[i].has_value());
    if (one[i]) CHECK(*one[i] == *other[i]);
    else CHECK(one[i].error().text == other[i].error().text);
  }
}
FUZZ_TARGET(signers, .per_byte = 256, .fixed = 1u << 20) { recover_on_both_paths(Suite::standard, 65, input); }
FUZZ_TARGET(sm2_signers, .per_byte = 256, .fixed = 1u << 20) { recover_on_both_paths(Suite::sm, 128, input); }

FUZZ_TARGET(p256_signatures, .per_byte = 256, .fixed = 1u << 20) {
  constexpr std::size_t kOne = PublicKey::kSize + Hash::kSize + 64;
  std::vector<p256::Signature> batch;
  for (std::size_t at = 0; at + kOne <= input.size() && batch.size() < kBatchMax; at += kOne)
    batch.push_back({PublicKey::of(input.subspan(at)), Hash::of(input.subspan(at + 64)), input.subspan(at + 96, 64)});
  CHECK(p256::verify_each(batch) == p256::verify_each(batch, Lanes::none));
}

}  // namespace
}  // namespace hanse
