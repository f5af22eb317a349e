// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes what a transaction returned and emitted.
#pragma once

#include "client/requests/contract_calls.hpp"
#include "codec/abi_type.hpp"

namespace hanse::client {

struct DecodedValue {
  std::string name;
  std::string value;  // As `contract call` prints it for scripts.
  std::string shown;  // For people: addresses have checksums, and text is quoted and escaped.
};

struct DecodedEvent {
  Address address;
  std::string contract;  // The emitter's name, if it is known.
  std::string name;      // Empty if no known ABI fits.
  std::vector<DecodedValue> values;
};

struct TransactionEffects {
  std::vector<DecodedValue> results;
  std::string result_problem;  // Set if the function has results that cannot be shown.
  std::vector<DecodedEvent> events;
};

// Returns a declared type as parse_signature() accepts it, with the names of its members.
std::string named_type(const abi::Type& type);

// Decodes a receipt's logs in order. The emitter's own ABI is tried first, and then the others, which may be those of
// a proxy's implementation. Logs of contracts for which `uses_abi` returns false are not decoded.
std::vector<DecodedEvent> decode_events(std::string_view receipt, const std::vector<KnownContract>& known,
                                        const std::function<bool(const Address&)>& uses_abi);

// It never fails, because the transaction has been committed.
TransactionEffects query_effects(const ContractRequest& request, const Outcome& outcome);

}  // namespace hanse::client
