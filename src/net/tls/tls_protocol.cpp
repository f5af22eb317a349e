// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/tls/tls_protocol.hpp"

#include <algorithm>

#include "base/lower_case.hpp"

namespace hanse::net {
namespace {

constexpr std::uint8_t kHandshakeRecord = 22;
constexpr std::uint16_t kTlcpVersion = 0x0101, kTls12Version = 0x0303;
constexpr std::size_t kRecordHeadBytes = 5, kRecordBytesMax = 1u << 14;
constexpr std::size_t kSessionIdAt = kRecordHeadBytes + 4 + 2 + 32;  // behind message head, version and random

bool is_same_name(std::string_view item, std::string_view name) { return in_lower_case(item) == in_lower_case(name); }

}  // namespace

std::optional<TlsProtocol> protocol_named(std::string_view item) {
  for (std::size_t i = 0; i < kTlsProtocolNames.size(); ++i)
    if (is_same_name(item, kTlsProtocolNames.at(i))) return static_cast<TlsProtocol>(i);
  if (std::ranges::any_of(kTlcpSuites, [&](const TlcpSuite& suite) { return is_same_name(item, suite.name); }))
    return TlsProtocol::tlcp;
  return std::nullopt;
}

std::string tlcp_suites_in(std::span<const std::string> items) {
  std::string suites;
  for (const std::string& item : items)
    for (const TlcpSuite& suite : kTlcpSuites)
      if (is_same_name(item, suite.name) || is_same_name(item, name_of(TlsProtocol::tlcp)))
        suites.append(suites.empty() ? "" : ":").append(suite.name);
  return suites;
}

std::optional<TlsProtocol> protocol_of_hello(BytesView received) {
  const auto number_at = [&](std::size_t at) { return read_be<std::uint16_t>(&received[at]); };
  if (!received.empty() && received[0] != kHandshakeRecord) return TlsProtocol::tls;
  if (received.size() < kRecordHeadBytes) return std::nullopt;
  if (number_at(1) == kTlcpVersion) return TlsProtocol::tlcp;
  const std::size_t end = kRecordHeadBytes + number_at(3);
  if (received[1] != 3 || number_at(3) > kRecordBytesMax || end <= kSessionIdAt) return TlsProtocol::tls;
  if (received.size() < end) return std::nullopt;
  const std::size_t first = kSessionIdAt + 1 + received[kSessionIdAt] + 2;
  if (first > end) return TlsProtocol::tls;
  TlsProtocol protocol = TlsProtocol::tls;
  for (std::size_t at = first; at + 2 <= std::min(end, first + number_at(first - 2)); at += 2) {
    if (received[at] == 0x13) break;
    if (number_at(at) == kEcdheSm4CbcSm3.number && number_at(kRecordHeadBytes + 4) == kTls12Version)
      protocol = TlsProtocol::fisco2_sm;
    if (number_at(at) == kSm4GcmSm3 || number_at(at) == kSm4CcmSm3) return TlsProtocol::tls_sm;
  }
  return protocol;
}

}  // namespace hanse::net
