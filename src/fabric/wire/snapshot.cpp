// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/wire/snapshot.hpp"

#include "fabric/wire/configuration.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

std::string encode_pending_snapshots(const std::vector<std::uint64_t>& numbers) {
  TextValue packed;
  for (const std::uint64_t number : numbers) protobuf::append_varint(packed.text, number);
  return encode(packed);
}

Result<std::vector<std::uint64_t>> decode_pending_snapshots(std::string_view response) {
  const TextValue packed = TRY(decode<TextValue>(response));
  std::vector<std::uint64_t> numbers;
  for (std::string_view rest = packed.text; !rest.empty();) {
    const auto number = consume_varint(rest);
    if (!number) return fail(Code::bad_encoding, "a block number is malformed");
    numbers.push_back(*number);
  }
  return numbers;
}

}  // namespace hanse::fabric
