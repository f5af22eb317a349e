// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/gateway/error_status.hpp"

#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kMessageBytesMin = 200;

// A string field of Protocol Buffers must be UTF-8.
std::string truncate_text(std::string_view text, std::size_t bytes_max) {
  std::size_t size = std::min(text.size(), bytes_max);
  while (size > 0 && size < text.size() && (text[size] & 0xc0) == 0x80) --size;
  const std::string_view kept = text.substr(0, size);
  std::string out = is_utf8(kept) ? std::string(kept) : printable(kept);
  if (size < text.size()) out += fmt::format("... [truncated from {} bytes]", text.size());
  return out;
}

net::GrpcStatus build_status(net::GrpcCode code, const std::string& message, std::span<const ErrorDetail> details,
                             std::size_t message_bytes_max) {
  const std::string text = truncate_text(message, message_bytes_max);
  RpcStatus status{static_cast<std::int32_t>(code), text};
  for (const ErrorDetail& one : details) {
    const ErrorDetail truncated{one.address, one.msp_id, truncate_text(one.message, message_bytes_max)};
    status.details.push_back({"type.googleapis.com/gateway.ErrorDetail", encode(truncated)});
  }
  return {code, text, details.empty() ? "" : encode(status)};
}

}  // namespace

net::GrpcStatus error_status(net::GrpcCode code, const std::string& message, std::span<const ErrorDetail> details,
                             std::size_t bytes_max) {
  for (std::size_t limit = bytes_max;;) {
    net::GrpcStatus status = build_status(code, message, details, limit);
    if (net::encoded_size(status) <= bytes_max) return status;
    if (limit > kMessageBytesMin) limit -= limit / 8;
    else if (!details.empty()) details = details.first(details.size() - 1);
    else return {code};
  }
}

}  // namespace hanse::fabric
