// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "storage/state/journal.hpp"

namespace hanse::tracing {

// Returns the address that the code delegates to, if it is an EIP-7702 delegation.
inline std::optional<Address> delegate_of(const state::CodeRef& code) {
  constexpr std::uint8_t kDelegation[] = {0xef, 0x01, 0x00};
  if (!code || code->bytes.size() != 23 || !equal(BytesView(code->bytes).first(3), kDelegation)) return std::nullopt;
  return Address::of(BytesView(code->bytes).subspan(3));
}

}  // namespace hanse::tracing
