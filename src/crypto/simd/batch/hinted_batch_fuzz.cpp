// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Batch verification must return the library's results and blame only hints that were changed. Random bytes would never
// pass a batch, so the input describes valid signatures and changes to them.
#include "base/fuzz_target.hpp"
#include "crypto/simd/batch/test_signatures.hpp"

namespace hanse::lanes {
namespace {

// The input is a byte for the suite, followed by records of these bytes.
enum RecordByte : std::uint8_t { kKeyByte, kNonceByte, kDigestByte, kChangeByte, kOffsetByte, kValueByte, kRecordSize };

HintedSignature signature_of_record(const TestSigner& signer, BytesView record) {
  const auto point = [&](std::uint8_t byte) {
    return byte % 2 == 0 ? signer.multiple(byte / 2 + 1) : signer.negate(signer.multiple(byte / 2 + 2));
  };
  const std::uint8_t change = record[kChangeByte];
  const U256 error = change == 1 ? signer.n.subtract(record[kOffsetByte], record[kValueByte]) : U256();
  const Hash digest = U256(record[kDigestByte]).to_be();
  HintedSignature one = signer.sign(point(record[kKeyByte]), point(record[kNonceByte]), digest, error);
  const auto flip = [&](std::span<std::uint8_t> bytes) {
    bytes[record[kOffsetByte] % bytes.size()] ^= record[kValueByte];
  };
  if (change == 2) flip(one.signature);
  if (change == 3) flip(one.digest.bytes);
  if (change == 4) flip(one.hint->y.bytes);
  if (change == 5 && one.hint->key) flip(one.hint->key->bytes);
  if (change == 6) one.hint->y = point(record[kValueByte]).point.y.to_be();
  if (change == 7) one.hint->key = key_of_point(point(record[kValueByte]).point);
  if (change == 8) one.hint->key.reset();
  if (change == 9) one.hint.reset();
  if (change == 10) one.low_s_only = true;
  return one;
}

FUZZ_TARGET(hinted_signers, .per_byte = 8'192, .fixed = 4u << 20) {
  if (input.empty()) return;
  const TestSigner signer{input[0] % 2 == 0 ? Suite::standard : Suite::sm};
  const BytesView records = input.subspan(1);
  const std::size_t count = std::min<std::size_t>(records.size() / kRecordSize, 16);
  if (count == 0) return;
  std::vector<HintedSignature> batch;
  std::vector<Result<PublicKey>> expected;
  for (std::size_t i = 0; i < count; ++i) {
    batch.push_back(signature_of_record(signer, records.subspan(i * kRecordSize)));
    expected.push_back(recover(signer.suite, batch[i].digest, batch[i].signature, batch[i].low_s_only));
  }
  // In a small batch, the tables of frequent signers would soon take over these few SM2 keys.
  const std::size_t size = signer.suite == Suite::sm ? kLargeBatchMin : 40;
  while (batch.size() < size) batch.push_back(batch[batch.size() % count]);
  for (const Engine& engine : engines()) {
    const HintedResults got = signer.check(batch, engine);
    for (std::size_t i = 0; i < batch.size(); ++i) {
      CHECK(is_same_result(got.keys[i], expected[i % count]));
      CHECK(got.slots[i].outcome != HintOutcome::wrong || records[i % count * kRecordSize + kChangeByte] != 0);
    }
  }
}

}  // namespace
}  // namespace hanse::lanes
