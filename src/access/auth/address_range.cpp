// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/address_range.hpp"

#include <arpa/inet.h>

#include <array>

#include "access/auth/policy/policy.hpp"
#include "base/parse_int.hpp"

namespace hanse::auth {
namespace {

// Returns the address without the bits that follow the first `prefix_size`, or nothing if either is invalid.
std::optional<std::string> network_of(const std::string& address, std::string_view prefix_size) {
  const int family = address.contains(':') ? AF_INET6 : AF_INET;
  const std::size_t bit_count = family == AF_INET6 ? 128 : 32;
  const std::size_t kept = parse_int<std::size_t>(prefix_size).value_or(0);
  std::array<unsigned char, sizeof(in6_addr)> bytes{};
  if (kept == 0 || kept > bit_count || ::inet_pton(family, address.c_str(), bytes.data()) != 1) return std::nullopt;
  for (std::size_t bit = kept; bit < bit_count; ++bit)
    bytes.at(bit / 8) &= static_cast<unsigned char>(~(0x80U >> (bit % 8)));
  std::array<char, INET6_ADDRSTRLEN> written{};
  return ::inet_ntop(family, bytes.data(), written.data(), written.size());
}

}  // namespace

std::optional<std::string> canonical_range(const std::string& text) {
  const std::size_t slash = text.find('/');
  auto address = canonical_address(text.substr(0, slash));
  if (!address || slash == text.npos) return address;
  if (network_of(*address, text.substr(slash + 1)) != address) return std::nullopt;
  return *address + text.substr(slash);
}

bool is_in_range(const std::string& address, const std::string& range) {
  const std::size_t slash = range.find('/');
  if (slash == range.npos) return address == range;
  return network_of(address, range.substr(slash + 1)) == range.substr(0, slash);
}

std::string peer_address(std::string_view peer) {
  const std::string_view host = peer.substr(0, peer.rfind(':'));
  if (!host.starts_with('[')) return std::string(host);
  const std::string inside(host.substr(1, host.size() - 2));
  return canonical_address(inside).value_or(inside);
}

}  // namespace hanse::auth
