// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Temporary objects: the tables, entries and conditions that a 2.x contract holds by their addresses.
//
// Objects are encoded into the transient storage (EIP-1153) of an account that has no code. They therefore last one
// transaction, are undone by a revert, count towards the journal's limit on transient storage, and cause no conflicts
// between transactions. They may change in a static call. An address consists of a prefix, the object's kind and its
// number within the transaction, so a call is routed without reading the state.
#pragma once

#include "codec/tars.hpp"
#include "computing/fisco2/context.hpp"

namespace hanse::precompiled::fisco2 {

enum class ObjectKind : std::uint8_t { none, table, key_value_table, entries, entry, condition };

// The result of Table.select, whose rows are the Entry objects with consecutive numbers from `first`.
struct Entries {
  std::uint32_t first = 0;
  std::uint32_t count = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.first);
    field(2, self.count);
  }
};

// Objects are numbered from 1. Number 0 stands for all objects of the kind.
Address object_address(ObjectKind kind, std::uint32_t number);
// Returns the address with its number set to 0, or nothing if it lacks the prefix of objects.
std::optional<Address> object_class_of(const Address& address);

// Returns the number of the new object.
Result<std::uint32_t> create_object(Context& call, ObjectKind kind, BytesView encoded);
// Reverts unless this transaction created an object of this kind at the address.
Result<Bytes> read_object(Context& call, ObjectKind kind, const Address& address);
// Replaces the called object, which the caller must have read.
Result<void> write_called_object(Context& call, ObjectKind kind, BytesView encoded);

template <class Object>
Result<Object> load_object(Context& call, ObjectKind kind, const Address& address) {
  const Bytes encoded = TRY(read_object(call, kind, address));
  return tars::decode<Object>(encoded);
}

// Creates an object and makes its address the call's result.
Result<void> return_object(Context& call, ObjectKind kind, BytesView encoded);

}  // namespace hanse::precompiled::fisco2
