// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records the result of a range query for phantom detection. Up to `degree` reads are kept as keys and versions. More
// are summarised as the top level of a Merkle tree, exactly as in Fabric.
#pragma once
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

class RangeDigest {
 public:
  static constexpr std::uint32_t kDegree = 50;

  explicit RangeDigest(std::uint32_t degree = kDegree) : degree_(degree) {}
  void add(KeyRead read);
  void finish(RangeQuery& into) &&;  // Sets either `reads` or `summary`, or neither if nothing was read.

 private:
  void add_leaf();

  std::uint32_t degree_;
  RangeReads pending_;
  std::vector<std::vector<std::string>> levels_;
};

}  // namespace hanse::fabric
