// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts between a client's own keys, the keys in requests, and the keys by which PD knows regions.
//
// A request key is the client's prefix followed by the key. Under API V2 it also starts with `r` and the 3-byte
// keyspace ID, and PD knows it in the memcomparable encoding. Under API V1, PD knows the request key itself.
#pragma once

#include <optional>
#include <string>

#include "base/bytes.hpp"
#include "base/result.hpp"

namespace hanse::kv::tikv {

struct RawRange {
  Bytes first, last;  // first <= key < last
  bool operator==(const RawRange&) const = default;
};

// A client's keys are below this one.
inline Bytes end_of_keys() { return {0xff}; }

std::string to_memcomparable(std::string_view key);
// Ignores anything after the encoded key, such as a timestamp. Returns nothing if the encoding is invalid.
std::optional<std::string> from_memcomparable(std::string_view encoded);

class KeyCodec {
 public:
  // A keyspace selects API V2.
  KeyCodec(std::string_view prefix, std::optional<std::uint32_t> keyspace_id);

  const std::optional<std::uint32_t>& keyspace_id() const { return keyspace_id_; }
  std::string request_key(BytesView key) const { return prefix_ + std::string(as_text(key)); }
  std::optional<Bytes> from_request_key(std::string_view key) const;  // Returns nothing for another prefix.
  std::string region_key(BytesView key) const;
  // Returns the client's keys that lie in a region. The range is empty if there are none. Fails with io.
  Result<RawRange> keys_in_region(std::string_view start_key, std::string_view end_key) const;

 private:
  Result<Bytes> clamp(std::string_view boundary) const;

  std::optional<std::uint32_t> keyspace_id_;
  std::string prefix_;
};

}  // namespace hanse::kv::tikv
