// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/client/key_codec.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::size_t kComparableBytes = 8;
constexpr std::uint8_t kFullGroup = 0xff;

}  // namespace

// Each group of eight bytes is padded with zeros, and followed by 0xff minus the size of the padding.
std::string to_memcomparable(std::string_view key) {
  std::string out;
  for (std::size_t padding = 0; padding == 0;) {
    const std::string_view group = key.substr(0, kComparableBytes);
    key.remove_prefix(group.size());
    padding = kComparableBytes - group.size();
    out.append(group).append(padding, '\0').push_back(static_cast<char>(kFullGroup - padding));
  }
  return out;
}

std::optional<std::string> from_memcomparable(std::string_view encoded) {
  std::string key;
  for (; encoded.size() > kComparableBytes; encoded.remove_prefix(kComparableBytes + 1)) {
    const std::size_t padding = kFullGroup - static_cast<std::uint8_t>(encoded[kComparableBytes]);
    if (padding > kComparableBytes) break;
    const std::size_t used = kComparableBytes - padding;
    if (encoded.substr(used, padding).find_first_not_of('\0') != std::string_view::npos) break;
    key.append(encoded.substr(0, used));
    if (padding > 0) return key;
  }
  return std::nullopt;
}

KeyCodec::KeyCodec(std::string_view prefix, std::optional<std::uint32_t> keyspace_id) : keyspace_id_(keyspace_id) {
  if (keyspace_id) {
    Bytes head;
    append_be(head, *keyspace_id);
    head.front() = 'r';
    prefix_ = as_text(head);
  }
  prefix_ += prefix;
}

std::optional<Bytes> KeyCodec::from_request_key(std::string_view key) const {
  if (!key.starts_with(prefix_)) return std::nullopt;
  return to_bytes(key.substr(prefix_.size()));
}

std::string KeyCodec::region_key(BytesView key) const {
  return keyspace_id_ ? to_memcomparable(request_key(key)) : request_key(key);
}

Result<Bytes> KeyCodec::clamp(std::string_view boundary) const {
  if (boundary <= region_key({})) return Bytes();
  if (boundary >= region_key(end_of_keys())) return end_of_keys();
  const auto decoded = keyspace_id_ ? from_memcomparable(boundary) : std::string(boundary);
  auto key = decoded ? from_request_key(*decoded) : std::nullopt;
  if (!key) return fail(Code::io, "a region boundary is not a valid API V2 key; check the cluster's API version");
  return std::move(*key);
}

Result<RawRange> KeyCodec::keys_in_region(std::string_view start_key, std::string_view end_key) const {
  auto first = TRY(clamp(start_key));
  auto last = TRY(end_key.empty() ? end_of_keys() : clamp(end_key));
  return RawRange{std::move(first), std::move(last)};
}

}  // namespace hanse::kv::tikv
