// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the JSON that contracts return: an array of objects whose values are strings. Receipts hash this text and gas
// depends on its size, so the escapes must never change.
#pragma once

#include "computing/fisco2/entry.hpp"

namespace hanse::precompiled::fisco2 {

class JsonRows {
 public:
  // Names are not escaped. In values, each byte that is not part of valid UTF-8 becomes U+FFFD.
  void add(const std::vector<Field>& fields);
  std::size_t size() const { return text_.size(); }  // Without the closing bracket.
  std::string finish() { return std::move(text_) + ']'; }

 private:
  void append_string(std::string_view value);

  std::string text_ = "[";
};

}  // namespace hanse::precompiled::fisco2
