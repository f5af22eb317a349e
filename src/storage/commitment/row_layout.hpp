// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The offset of each child in an encoded node, so that one child can be read and the others copied without decoding.
#pragma once

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

// The row begins with the size of the RLP, and with a bit for each child that is a leaf, or has an extension.
constexpr std::size_t kRowHeadSize = 6;

class RowLayout {
 public:
  explicit RowLayout(bool is_top = false);  // of a node without children
  bool read(const Node& node);              // Returns false if the row is malformed. `node` must outlive this object.

  std::size_t count() const { return count_; }  // Returns 16, or 1 for a top node.
  Child child(std::size_t x) const;
  // For the children in [first, end), these return their RLP items and their data after the RLP.
  BytesView items(std::size_t first, std::size_t end) const { return {row_ + items_[first], row_ + items_[end]}; }
  BytesView tails(std::size_t first, std::size_t end) const { return {row_ + tails_[first], row_ + tails_[end]}; }

  unsigned present = 0, leaves = 0, extended = 0;  // a bit for each child

 private:
  const std::uint8_t* row_;
  std::size_t count_;
  std::array<std::uint32_t, 17> items_, tails_{};  // where those of each child begin
};

}  // namespace hanse::commitment
