// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Persists the access lists of private topics, one per file, so that a restarted node accepts no older version.
#pragma once

#include <string>
#include <vector>

#include "access/amop/peer_message.hpp"

namespace hanse::amop {

class KeptLists {
 public:
  explicit KeptLists(std::string folder) : folder_(std::move(folder)) {}  // An empty path disables persistence.

  std::vector<SignedList> load() const;  // Returns the readable lists without verifying their signatures.
  Result<void> keep(const SignedList& list) const;

 private:
  const std::string folder_;
};

}  // namespace hanse::amop
