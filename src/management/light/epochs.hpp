// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The epochs of a group as far as their ends were certified, from the genesis on. The members of each are kept, because
// clients ask about earlier blocks. A block is checked against the one epoch that its number lies in, so former sealers
// cannot sign past an end that is known.
#pragma once

#include <memory>

#include "protocol/proof/verifier.hpp"

namespace hanse::light {

struct Block : proof::ProvenHeader {
  GroupConfig config;  // under which it was decided
};
using BlockPtr = std::shared_ptr<const Block>;  // second owner: the cache of headers

// What the header says of itself, unchecked; 0 where it is too short to say.
BlockNumber claimed_number(const proof::SignedHeader& signed_header);

class Epochs {
 public:
  explicit Epochs(const GroupConfig& first) : members_{proof::Members(first)} {}

  Epoch present() const { return members_.back().config().epoch; }
  const BlockPtr& last_end() const { return last_end_; }  // null in the first epoch

  // False: that end was known. Nothing changes on an error.
  Result<bool> follow(const proof::EpochEnd& end);
  Result<BlockPtr> check(const proof::SignedHeader& signed_header) const;

  // Follows records up to the first that is cut off or does not hold, and answers the size of those before it.
  std::size_t replay(BytesView records);
  static Bytes record_of(const proof::EpochEnd& end);  // size(4) ‖ tars

 private:
  std::vector<proof::Members> members_;
  std::vector<BlockNumber> ends_;  // the last block of each epoch but the present one
  BlockPtr last_end_;
};

}  // namespace hanse::light
