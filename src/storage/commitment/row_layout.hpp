// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where each child stands in the row of a node, so that one can be read, and runs of the others copied, without taking
// them all apart.
#pragma once

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

// The row begins with the size of the RLP, and with a bit for each child that is a leaf, or has an extension.
constexpr std::size_t kRowHeadSize = 6;

class RowLayout {
 public:
  explicit RowLayout(bool is_top = false);  // of a node without children
  bool read(const Node& node);              // false: the row is malformed. The node outlives this object.

  std::size_t count() const { return count_; }  // of places: 16, or the one of a top node
  Child child(std::size_t x) const;
  // Of the children from `first` up to `end`: their part of the RLP, and what follows the RLP for them.
  BytesView items(std::size_t first, std::size_t end) const { return {row_ + items_[first], row_ + items_[end]}; }
  BytesView tails(std::size_t first, std::size_t end) const { return {row_ + tails_[first], row_ + tails_[end]}; }

  unsigned present = 0, leaves = 0, extended = 0;  // a bit for each child

 private:
  const std::uint8_t* row_;
  std::size_t count_;
  std::array<std::uint32_t, 17> items_, tails_{};  // where those of each child begin
};

}  // namespace hanse::commitment
