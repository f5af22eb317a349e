// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two sets of rules by which a channel's blocks are validated (docs/internals/decisions/validation-rules.md), and
// how each decodes a transaction's messages.
#pragma once
#include "fabric/wire/block.hpp"

namespace hanse::fabric {

enum class ValidationRules : std::uint8_t {
  legacy,  // The rules of stored channels that have not enabled Fabric's. They must never change.
  fabric,
};

// Under the legacy rules this is decode(). Under Fabric's rules it follows Go's decoder: it skips unknown groups,
// rejects a `string` that is not UTF-8, and keeps only the last member of a oneof. Errors: bad_encoding.
// It also rejects unknown fields in a configuration tree, because Go keeps them and compares trees with them.
//
// It is defined only for the messages that validation_rules.cpp lists.
template <class T>
Result<T> decode_under(ValidationRules rules, std::string_view bytes);

// Decodes a part of a committed transaction, which either set of rules may have accepted. Returns an empty message if
// neither accepts it.
template <class T>
T decode_committed(std::string_view bytes) {
  auto message = decode<T>(bytes);
  if (!message) message = decode_under<T>(ValidationRules::fabric, bytes);
  return message ? std::move(*message) : T();
}

}  // namespace hanse::fabric
