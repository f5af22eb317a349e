// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/batch/multi_scalar.hpp"

#include <algorithm>
#include <bit>
#include <memory>
#include <vector>

#include "base/check.hpp"

namespace hanse::lanes {
namespace {

constexpr std::uint32_t kNoRow = 0;          // The point at infinity.
using Buckets = std::vector<std::uint32_t>;  // The row of each bucket's sum.

// Adds up points by bucket. A point waits in its bucket until a second one arrives, and the two are queued as a pair.
// When the engine has added the queued pairs, their sums return to the buckets like new points.
class BucketSums {
 public:
  // Each stored point and each addition takes a row.
  BucketSums(Group group, const Engine& engine, std::size_t rows_max)
      : group_(group),
        engine_(engine),
        rows_max_(1 + rows_max + kLanes),
        rows_(std::make_unique_for_overwrite<PointRow[]>(rows_max_)) {}

  // Returns the point's row. The next row contains its negation.
  std::uint32_t store(const CurvePoint& point) {
    CHECK(row_count_ + 2 <= rows_max_);
    SerialCurve::of(group_).to_rows(point, rows_[row_count_], rows_[row_count_ + 1]);
    row_count_ += 2;
    return row_count_ - 2;
  }
  const PointRow* find(std::uint32_t row) const { return row == kNoRow ? nullptr : &rows_[row]; }

  void start(std::size_t bucket_count) { buckets_.assign(bucket_count, kNoRow); }
  void add(std::uint32_t bucket, std::uint32_t row) {
    insert(bucket, row);
    while (pair_count_ == kPairsMax) add_pairs();
  }
  Buckets finish() {
    while (pair_count_ > 0) add_pairs();
    return std::move(buckets_);
  }

 private:
  static constexpr std::size_t kPairsMax = PairAdditions::kEightsMax * kLanes;

  // Has no branch, because whether a bucket is occupied is unpredictable.
  void insert(std::uint32_t bucket, std::uint32_t row) {
    const std::uint32_t waiting = buckets_[bucket];
    const std::uint32_t is_pair = waiting != kNoRow;
    first_[pair_count_] = waiting;
    second_[pair_count_] = row;
    bucket_of_[pair_count_] = bucket;
    pair_count_ += is_pair;
    buckets_[bucket] = row & (is_pair - 1);
  }

  void add_pairs() {
    const std::size_t count = pair_count_;
    const std::size_t eight_count = (count + kLanes - 1) / kLanes;
    CHECK(row_count_ + eight_count * kLanes <= rows_max_);
    std::fill(first_ + count, first_ + eight_count * kLanes, first_[0]);
    std::fill(second_ + count, second_ + eight_count * kLanes, second_[0]);
    std::uint8_t infinite[PairAdditions::kEightsMax];
    engine_.add_pairs(group_, {rows_.get(), first_, second_, eight_count, &rows_[row_count_], infinite});
    pair_count_ = 0;  // New pairs overwrite only entries that the loop has read.
    for (std::size_t i = 0; i < count; ++i, ++row_count_)
      if ((infinite[i / kLanes] >> (i % kLanes) & 1) == 0) insert(bucket_of_[i], row_count_);
  }

  const Group group_;
  const Engine& engine_;
  const std::size_t rows_max_;
  const std::unique_ptr<PointRow[]> rows_;
  std::uint32_t row_count_ = 1;
  Buckets buckets_;
  std::size_t pair_count_ = 0;
  std::uint32_t first_[kPairsMax] = {}, second_[kPairsMax] = {}, bucket_of_[kPairsMax] = {};
};

// A factor is cut into windows of `bits` bits. Bucket (w << bits) + d has the weight d 2^(w bits).
struct Windows {
  unsigned bits;

  // Includes room for the carry of the last signed digit.
  unsigned count_for(const U256& factor) const {
    unsigned top = 3;
    while (top > 0 && factor.limbs[top] == 0) --top;
    return (64 * top + static_cast<unsigned>(std::bit_width(factor.limbs[top]))) / bits + 1;
  }
  std::uint32_t mask() const { return (1u << bits) - 1; }
  std::uint32_t digit(const U256& factor, unsigned window) const {
    const unsigned word = window * bits / 64;
    const unsigned shift = window * bits % 64;
    std::uint64_t value = word < 4 ? factor.limbs[word] >> shift : 0;
    if (shift + bits > 64 && word < 3) value |= factor.limbs[word + 1] << (64 - shift);
    return static_cast<std::uint32_t>(value) & mask();
  }
};

// Adds a point to the bucket of each signed digit of its factor. Digits are at most 2^(bits - 1) in size.
void add_signed_digits(const Multiple& multiple, Windows windows, BucketSums& sums) {
  const std::uint32_t row = sums.store(multiple.point);
  const unsigned count = windows.count_for(multiple.factor);
  std::uint32_t carry = 0;
  for (unsigned window = 0; window < count; ++window) {
    const std::uint32_t digit = windows.digit(multiple.factor, window) + carry;
    const std::uint32_t size = std::min(digit, (1u << windows.bits) - digit);
    carry = size != digit;
    if (size != 0) sums.add((window << windows.bits) + size, row + (carry ^ multiple.is_negative));
  }
}

// Adds each bucket to two others: those of the low half and of the high half of its digit.
Buckets split_digits(const Buckets& buckets, Windows windows, BucketSums& sums) {
  const std::uint32_t low = (1u << windows.bits / 2) - 1;
  const std::uint32_t high = windows.mask() - low;
  sums.start(buckets.size());
  for (std::uint32_t bucket = 0; bucket < buckets.size(); ++bucket) {
    if (buckets[bucket] == kNoRow) continue;
    if ((bucket & low) != 0) sums.add(bucket & ~high, buckets[bucket]);
    if ((bucket & high) != 0) sums.add(bucket & ~low, buckets[bucket]);
  }
  return sums.finish();
}

// Returns buckets with the same weighted sum, in which bucket i has the weight 2^i.
Buckets split_into_bits(const Buckets& buckets, Windows windows, BucketSums& sums) {
  sums.start((buckets.size() >> windows.bits) * windows.bits);
  for (std::uint32_t bucket = 0; bucket < buckets.size(); ++bucket) {
    if (buckets[bucket] == kNoRow) continue;
    const std::uint32_t first_bit = (bucket >> windows.bits) * windows.bits;
    for (std::uint32_t digit = bucket & windows.mask(); digit != 0; digit &= digit - 1)
      sums.add(first_bit + static_cast<std::uint32_t>(std::countr_zero(digit)), buckets[bucket]);
  }
  return sums.finish();
}

}  // namespace

bool is_sum_infinite(Group group, std::span<const Multiple> multiples, const Engine& engine) {
  const Windows windows{std::clamp(static_cast<unsigned>(std::bit_width(multiples.size())), 5u, 11u) - 1};
  std::size_t digit_count = 0;
  std::size_t bucket_count = 0;
  for (const Multiple& multiple : multiples) {
    const std::size_t count = windows.count_for(multiple.factor);
    digit_count += count;
    bucket_count = std::max(bucket_count, count << windows.bits);
  }
  // An addition removes a point from the buckets. Each of the two splits adds at most bucket_count / 2 points.
  BucketSums sums(group, engine, 2 * multiples.size() + digit_count + bucket_count);
  sums.start(bucket_count);
  for (const Multiple& multiple : multiples) add_signed_digits(multiple, windows, sums);
  const Buckets by_digit = sums.finish();
  const Buckets by_bit = split_into_bits(split_digits(by_digit, windows, sums), windows, sums);
  std::vector<const PointRow*> points(by_bit.size());
  std::ranges::transform(by_bit, points.begin(), [&](std::uint32_t row) { return sums.find(row); });
  return SerialCurve::of(group).is_binary_sum_infinite(points);
}

}  // namespace hanse::lanes
