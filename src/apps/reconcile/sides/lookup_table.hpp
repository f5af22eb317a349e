// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Translates a file's values, such as IBANs, into the ledger's, such as addresses.
#pragma once

#include <unordered_map>

#include "base/result.hpp"

namespace hanse::reconcile {

class LookupTable {
 public:
  // Reads the first two columns of a table. A header is harmless. Errors: those of tabular::Reader, and bad_config.
  static Result<LookupTable> load(const std::string& path);

  // Ignores case and whitespace. Returns null if the table lacks the value.
  const std::string* find(std::string_view value) const;

 private:
  std::unordered_map<std::string, std::string> values_;
};

}  // namespace hanse::reconcile
