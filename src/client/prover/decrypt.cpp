// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decryption yields value * G for each chunk. A baby-step giant-step search then finds the value.
#include <openssl/crypto.h>

#include <atomic>
#include <unordered_map>

#include "base/check.hpp"
#include "bridge/hanse_confidential.h"
#include "client/prover/secret_key.hpp"

namespace hanse::confidential {
namespace {

constexpr std::uint32_t kSmallTableSize = 1u << 10, kLargeTableSize = 1u << 16;
constexpr std::uint64_t kWalkSizeMax = 512;

// Returns the doubles of `count` points, starting at `point`, and advances `point` past them.
std::vector<Point> walk(Point& point, const Point& step, std::size_t count) {
  std::vector<Point> doubles(count);
  const int done = bridge_ristretto_walk(point.bytes.data(), step.bytes.data(), count,
                                         reinterpret_cast<std::uint8_t*>(doubles.data()));
  CHECK(done == 1);
  return doubles;
}

class LogTable {
 public:
  explicit LogTable(std::uint32_t size) : size_(size) {
    const Term step[] = {{negated(scalar_of(size)), value_base()}};
    giant_step_ = combine(step).value();
    values_.reserve(size);
    Point point;
    for (std::uint32_t value = 0; value < size;)
      for (const Point& doubled : walk(point, value_base(), kWalkSizeMax)) values_.emplace(doubled, value++);
  }

  // Returns the value, up to `value_max`, for which `point` is value * G.
  std::optional<std::uint64_t> find(Point point, std::uint64_t value_max) const {
    const std::uint64_t step_count = value_max / size_ + 1;
    for (std::uint64_t step = 0; step < step_count;) {
      for (const Point& doubled : walk(point, giant_step_, std::min(kWalkSizeMax, step_count - step))) {
        if (const auto found = values_.find(doubled); found != values_.end()) {
          const std::uint64_t value = step * size_ + found->second;
          return value <= value_max ? std::optional(value) : std::nullopt;
        }
        ++step;
      }
    }
    return std::nullopt;
  }

 private:
  const std::uint32_t size_;
  Point giant_step_;
  std::unordered_map<Point, std::uint32_t> values_;  // by 2 * value * G
};

// An entry costs about as much as a step. A process therefore builds the large table only once its searches would have
// taken that many steps with the small one.
const LogTable& table_for(std::uint64_t value_max) {
  static std::atomic<std::uint64_t> step_count{0};
  step_count += value_max / kSmallTableSize + 1;
  if (step_count < kLargeTableSize) {
    static const LogTable small(kSmallTableSize);
    return small;
  }
  static const LogTable large(kLargeTableSize);
  return large;
}

std::optional<Point> decrypt_chunk(const SecretKey& key, Reader reader, const Bucket& bucket, std::size_t chunk) {
  Term terms[] = {{scalar_of(1), point_at(bucket, chunk, 0)},
                  {negated(key.scalar()), point_at(bucket, chunk, handle_position(reader))}};
  const auto point = combine(terms, Timing::constant);
  OPENSSL_cleanse(terms, sizeof terms);
  return point;
}

}  // namespace

Result<std::uint64_t> decrypt(const SecretKey& key, Reader reader, const Bucket& bucket, std::uint32_t credits) {
  if (credits > kCreditsMax)
    return fail(Code::too_large, "a bucket cannot have {} credits; the limit is {}", credits, kCreditsMax);
  const std::uint64_t value_max = credits * kChunkMax;
  std::uint64_t total = 0;
  for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) {
    const auto point = decrypt_chunk(key, reader, bucket, chunk);
    if (!point) return fail(Code::bad_encoding, "the encrypted amount contains an invalid point");
    if (point->is_zero()) continue;
    const auto value = table_for(value_max).find(*point, value_max);
    if (!value) return fail(Code::bad_key, "this key cannot decrypt the amount; check that it is the right key file");
    const std::size_t shift = kChunkBits * chunk;
    if (*value > (UINT64_MAX - total) >> shift) return fail(Code::too_large, "the encrypted amount exceeds 64 bits");
    total += *value << shift;
  }
  return total;
}

}  // namespace hanse::confidential
