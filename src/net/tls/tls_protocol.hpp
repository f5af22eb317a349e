// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The protocols that share a port: how a configuration names them, and how the first bytes of a client tell them
// apart.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/bytes.hpp"

namespace hanse::net {

enum class TlsProtocol : std::uint8_t {
  tls,        // RFC 8446 and RFC 5246
  tlcp,       // GB/T 38636
  tls_sm,     // RFC 8998
  fisco2_sm,  // The SM TLS of FISCO BCOS 2.x. Only servers speak it, and only where a list allows kEcdheSm4CbcSm3.
};
constexpr std::array<std::string_view, 3> kTlsProtocolNames{"tls", "tlcp", "tls-sm"};
constexpr std::string_view name_of(TlsProtocol protocol) {
  return protocol == TlsProtocol::fisco2_sm ? "fisco2-sm" : kTlsProtocolNames.at(static_cast<std::size_t>(protocol));
}

// The suites are listed in the server's order of preference. ECDHE with CBC is last, because FISCO BCOS's clients offer
// it but cannot complete it: they send their CA certificate in the position of the encryption certificate.
struct TlcpSuite {
  std::string_view name;
  std::uint16_t number;
  bool is_ephemeral;  // its key exchange uses the client's certificate for encryption
};
inline constexpr TlcpSuite kEcdheSm4CbcSm3{"ECDHE_SM4_CBC_SM3", 0xe011, true};
inline constexpr std::array<TlcpSuite, 4> kTlcpSuites{TlcpSuite{"ECDHE_SM4_GCM_SM3", 0xe051, true},
                                                      TlcpSuite{"ECC_SM4_GCM_SM3", 0xe053, false},
                                                      TlcpSuite{"ECC_SM4_CBC_SM3", 0xe013, false}, kEcdheSm4CbcSm3};
constexpr std::uint16_t kSm4GcmSm3 = 0x00c6, kSm4CcmSm3 = 0x00c7;  // the suites of RFC 8998

// Parses an item of a protocol list, ignoring case. A TLCP suite's name selects TLCP with that suite.
std::optional<TlsProtocol> protocol_named(std::string_view item);
// Returns the TLCP suites that the list allows, separated by colons.
std::string tlcp_suites_in(std::span<const std::string> items);

// Detects the protocol from a ClientHello. Returns nothing if it needs more bytes, at most one record. Other input
// counts as TLS, which then rejects it. A client that lists other TLS 1.3 suites before those of RFC 8998 gets standard
// TLS.
std::optional<TlsProtocol> protocol_of_hello(BytesView received);

}  // namespace hanse::net
