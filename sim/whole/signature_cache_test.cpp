// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/signature_cache.hpp"

#include <gtest/gtest.h>

#include <numeric>

namespace hanse::whole {
namespace {

struct CachedSquares {
  std::vector<int> of(const std::vector<int>& numbers) {
    const auto square_each = [this](std::span<const int> fresh) {
      std::vector<int> squares;
      squares.reserve(fresh.size());
      for (const int number : fresh) {
        computed.push_back(number);
        squares.push_back(number * number);
      }
      return squares;
    };
    return cache.answer(std::span(numbers), [](int number) { return std::to_string(number); }, square_each);
  }

  AnswerCache<int> cache;
  std::vector<int> computed;
};

TEST(AnswerCache, ComputesEachQuestionOnceAndAnswersInOrder) {
  CachedSquares squares;
  EXPECT_EQ(squares.of({3, 2, 3}), (std::vector{9, 4, 9}));
  EXPECT_EQ(squares.of({2, 5, 3}), (std::vector{4, 25, 9}));
  EXPECT_EQ(squares.computed, (std::vector{3, 2, 5}));
}

TEST(AnswerCache, ForgetsBeyondItsBound) {
  CachedSquares squares;
  std::vector<int> many(AnswerCache<int>::kCountMax + 1);
  std::iota(many.begin(), many.end(), 0);
  squares.of(many);
  squares.computed.clear();
  EXPECT_EQ(squares.of({7}), std::vector{49});
  EXPECT_EQ(squares.computed, std::vector{7});
}

}  // namespace
}  // namespace hanse::whole
