// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a transaction keeps of a range that it read: the keys and versions, or of more than `degree` the top of a tree
// of hashes over them, as Fabric builds it.
#pragma once
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

class RangeDigest {
 public:
  static constexpr std::uint32_t kDegree = 50;

  explicit RangeDigest(std::uint32_t degree = kDegree) : degree_(degree) {}
  void add(KeyRead read);
  void finish(RangeQuery& into) &&;  // sets `reads` or `summary`

 private:
  void add_leaf();

  std::uint32_t degree_;
  RangeReads pending_;
  std::vector<std::vector<std::string>> levels_;
};

}  // namespace hanse::fabric
