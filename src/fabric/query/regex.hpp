// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The operand of `$regex`. As in CouchDB, PCRE matches it against the bytes of a string, with Latin-1 character
// classes. PCRE backtracks, so each match has a budget of steps, which is the same on every peer. RE2 runs in linear
// time, and decides if the budget runs out or if only RE2 can compile the pattern.
#pragma once
#include <memory>
#include <string>

#include "base/result.hpp"

namespace hanse::fabric {

class Regex {
 public:
  // Errors: bad_request.
  static Result<Regex> compile(const std::string& pattern);

  // Returns false if neither engine can decide, as CouchDB does at its own limit. Thread-safe.
  bool matches(const std::string& text) const;

 private:
  struct Impl;
  std::shared_ptr<const Impl> impl_;  // shared by copies
};

}  // namespace hanse::fabric
