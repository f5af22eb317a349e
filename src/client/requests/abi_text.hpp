// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls and their results as people write them: "transfer(address,uint256)(bool)" with the values as text, into and out
// of the contract ABI (https://docs.soliditylang.org/en/latest/abi-spec.html). Types: uintN, intN, address, bool,
// bytesN, bytes, string, T[], T[k] and tuples. argument_syntax.hpp describes how values are written.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "base/uint256.hpp"
#include "crypto/suite.hpp"

namespace hanse::client {

struct AbiType {
  enum class Kind : std::uint8_t { uint, int_, address, boolean, fixed_bytes, bytes, string, array, tuple };

  Kind kind = Kind::uint;
  std::size_t size = 0;                     // uint, int_: bits; fixed_bytes: bytes; array: elements
  bool open = false;                        // array: T[], of any length
  std::vector<AbiType> element;             // array: exactly one; tuple: its members
  std::string name = {};                    // of a parameter or a member; may be empty

  bool is_dynamic() const;
  std::size_t head_size() const;            // bytes that it takes in its container
};

struct AbiFunction {
  std::string name;                         // empty: a constructor
  std::string canonical;                    // "transfer(address,uint256)": what the selector hashes
  std::vector<AbiType> inputs, outputs;
};

// Parses "name(inputs)", "name(inputs)(outputs)" or a Solidity declaration. Parameters may have names.
// Errors: bad_request.
Result<AbiFunction> parse_signature(std::string_view text);
// Returns a parameter as parse_signature() accepts it, omitting a name that it would reject.
std::string parameter_text(std::string_view type, std::string_view name);

Result<U256> parse_number(std::string_view text);      // decimal, or hexadecimal after 0x
Result<Address> parse_address(std::string_view text);  // Ignores the checksum. Errors: bad_request.

// Returns the address that a name stands for.
using AddressFinder = std::function<Result<Address>(const std::string& name)>;

// Without a selector. Errors: bad_request (count or text of the values), and those of `find_address`.
Result<Bytes> encode_values(const std::vector<AbiType>& types, const std::vector<std::string>& values,
                            const AddressFinder& find_address = {});
// With the selector: the first four bytes of the group's hash.
Result<Bytes> encode_call(Suite suite, const AbiFunction& function, const std::vector<std::string>& values,
                          const AddressFinder& find_address = {});

enum class AddressCase : std::uint8_t { lower, checksum };
// Errors: bad_encoding.
Result<std::vector<std::string>> decode_values(const std::vector<AbiType>& types, BytesView data,
                                               AddressCase address_case = AddressCase::lower);

}  // namespace hanse::client
