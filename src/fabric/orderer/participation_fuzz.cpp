// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "fabric/orderer/orderer.hpp"

// The first line is the content type. The parts are pieces of the body that do not overlap.
FUZZ_TARGET(fabric_form) {
  const std::string_view text = hanse::as_text(input), type = text.substr(0, text.find('\n'));
  const std::string_view body = text.substr(type.size());
  const auto parts = hanse::fabric::parts_of_form(type, body);
  if (!parts) return;
  std::size_t bytes = 0;
  for (const auto& [name, content] : *parts) {
    CHECK(body.contains(name) && body.contains(content));
    bytes += name.size() + content.size();
  }
  CHECK(bytes <= body.size());
}
