// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/private_entries.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

std::string private_entries_prefix(const std::string& channel_id, std::uint64_t block) {
  return channel_id + '\0' + '\2' + ordered_number(block);
}

Result<void> add_private_entry(std::uint64_t block, std::string_view key_suffix, std::string_view value,
                               Committer::PrivateWrites& out) {
  const std::size_t size = key_suffix.empty() ? 0 : static_cast<std::uint8_t>(key_suffix.front());
  const std::size_t separator = key_suffix.find('\0', 1 + size);
  if (size > sizeof(std::uint64_t) || separator == std::string_view::npos)
    return fail(Code::bad_encoding, "the private data of block {} has a malformed key", block);
  Version version{block};
  for (const char digit : key_suffix.substr(1, size)) version.tx = version.tx << 8 | static_cast<std::uint8_t>(digit);
  const Scope scope{std::string(key_suffix.substr(1 + size, separator - 1 - size)),
                    std::string(key_suffix.substr(separator + 1))};
  const auto collection = TRY(unmarshal<CollectionSet>(value, "CollectionPvtReadWriteSet"));
  return add_private_writes(version, scope, collection.set, out);
}

}  // namespace hanse::fabric
