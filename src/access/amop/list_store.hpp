// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The newest access list of each private topic, on disk with one list per file, so that a restarted node accepts no
// older version. A node's router and its standby both get their lists from here. Thread-safe.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "access/amop/access_list.hpp"

namespace hanse::amop {

class ListStore {
 public:
  // Loads the valid lists. With an empty `folder`, nothing is stored on disk.
  ListStore(std::string folder, std::string chain_id);

  // Keeps the list and returns true, unless it is known or outdated. Errors: those of check_list(), rate_limited if
  // there are too many, and io. After io, the list is kept in memory, and the next call with it writes it again.
  Result<bool> keep(const SignedList& list);
  std::vector<SignedList> lists() const;

 private:
  struct Entry {
    CheckedList checked;
    bool is_saved = false;
  };

  const std::string folder_, chain_id_;
  mutable std::mutex mutex_;
  std::map<std::string, Entry> entries_;  // By topic.
};

}  // namespace hanse::amop
