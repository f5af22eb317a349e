// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/row_layout.hpp"

#include <bit>

#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/sized.hpp"

namespace hanse::commitment {
namespace {

constexpr std::uint8_t kShortList = 0xc0;
constexpr auto kEmptyItems = [] {
  std::array<std::uint8_t, 16> items{};
  items.fill(kEmptyItem);
  return items;
}();

// By the first byte of an item. A table, because no branch predictor knows which children are there.
constexpr auto kItemSizes = [] {
  std::array<std::uint8_t, 256> sizes{};
  for (std::size_t first = 0; first < sizes.size(); ++first)
    sizes[first] = first == kEmptyItem ? 1 : first > kShortList ? 1 + first - kShortList : kHashItemSize;
  return sizes;
}();

}  // namespace

RowLayout::RowLayout(bool is_top)
    : row_(kEmptyItems.data()),
      count_(is_top ? 1 : 16),
      items_{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16} {}

bool RowLayout::read(const Node& node) {
  row_ = node.row().data();
  count_ = node.is_top() ? 1 : 16;
  Cursor rest{node.row()};
  const std::size_t size = rest.number(2);
  leaves = static_cast<unsigned>(rest.number(2));
  extended = static_cast<unsigned>(rest.number(2));
  rest.take(size);
  if (!rest.is_good) return false;
  const std::size_t end = kRowHeadSize + size;
  std::size_t at = kRowHeadSize + (node.is_top() ? 0 : size < 57 ? 1 : size < 258 ? 2 : 3);  // behind the list's head
  unsigned there = 0, hashed = 0;
  for (std::size_t x = 0; x < count_; ++x) {
    if (at >= end) return false;
    const std::size_t item_size = kItemSizes[row_[at]];
    there |= unsigned{item_size != 1} << x;
    hashed |= unsigned{item_size == kHashItemSize} << x;
    items_[x] = static_cast<std::uint32_t>(std::exchange(at, at + item_size));
  }
  items_[count_] = static_cast<std::uint32_t>(at);
  present = there;
  if (at > end || ((leaves | extended) & ~there) != 0 || (there & ~hashed & ~leaves) != 0) return false;

  std::array<std::uint32_t, 16> sizes{};
  for (unsigned left = leaves | extended; left != 0; left &= left - 1) {
    const auto x = static_cast<std::size_t>(std::countr_zero(left));
    const std::size_t before = rest.rest.size();
    rest.sized();
    if ((leaves >> x & 1) != 0) rest.sized();
    else rest.take(Hash::kSize);
    sizes[x] = static_cast<std::uint32_t>(before - rest.rest.size());
  }
  tails_[0] = static_cast<std::uint32_t>(end);
  for (std::size_t x = 0; x < sizes.size(); ++x) tails_[x + 1] = tails_[x] + sizes[x];
  return rest.is_good && rest.rest.empty();
}

Child RowLayout::child(std::size_t x) const {
  if ((present >> x & 1) == 0) return {};
  const BytesView item = items(x, x + 1);
  if (((leaves | extended) >> x & 1) == 0) return {.kind = Child::branch, .item = item, .hash = item.data() + 1};
  Cursor tail{tails(x, x + 1)};
  const BytesView key = tail.sized();
  if ((leaves >> x & 1) != 0) return {.kind = Child::leaf, .item = item, .key = key, .value = tail.sized()};
  return {.kind = Child::branch, .item = item, .key = key, .hash = tail.rest.data()};
}

}  // namespace hanse::commitment
