// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A free list of replaced nodes. One thread allocates nodes and another frees them, which is an allocator's slow path.
// The list also knows which memory will be used next.
#pragma once

#include <vector>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

class SpareNodes {
 public:
  void add(NodePtr node, std::size_t lines);  // The node must be unreachable, but a reader may still hold it.
  void add(SpareNodes more);
  SpareNodes take(std::size_t parts, std::size_t count_max);  // Takes one part in `parts` of each size, up to a count.
  boost::intrusive_ptr<Node> make(BytesView key, std::size_t row_size);  // as Node::make()
  std::size_t bytes() const;
  void shrink_to(std::size_t bytes_max);

 private:
  std::array<std::vector<NodePtr>, 32> by_lines_;
};

}  // namespace hanse::commitment
