// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaced nodes, kept for their memory. One thread makes nodes and another lets go of them, which is an allocator's
// slowest way; and here it is known which memory comes next.
#pragma once

#include <vector>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

class SpareNodes {
 public:
  void add(NodePtr node, std::size_t lines);  // nobody can find it any more, but one may still hold it
  void add(SpareNodes more);
  boost::intrusive_ptr<Node> make(BytesView key, std::size_t row_size);  // as Node::make()
  std::size_t bytes() const;
  void shrink_to(std::size_t bytes_max);

 private:
  std::array<std::vector<NodePtr>, 32> by_lines_;
};

}  // namespace hanse::commitment
