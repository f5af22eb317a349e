// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Revocation lists (RFC 5280, section 5): what an authority takes back before it expires. A file holds any number of
// them, of one authority or several, as PEM. A certificate that one of them names is revoked, also where that list has
// expired.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crypto/x509/x509.hpp"

namespace hanse::x509 {

struct RevocationList {
  std::string issuer;                // common name
  std::int64_t issued_s = 0;         // seconds since 1970-01-01 UTC
  std::int64_t next_s = 0;           // when the authority wants to have issued the next one; 0: it does not say
  std::vector<std::string> serials;  // hex, as in Certificate
};

bool revokes(const RevocationList& list, const Certificate& certificate);

// Errors: bad_certificate.
Result<std::vector<RevocationList>> parse_revocation_lists(std::string_view pem);
Result<std::vector<RevocationList>> load_revocation_lists(const std::string& path);  // errors name the path

// The authority's next list: what its newest one in `lists` names (an empty text holds none), and those certificates,
// which it must have issued. Errors: bad_certificate.
Result<std::string> revoke(const Identity& authority, std::string_view lists, std::span<const std::string> certificates,
                           Validity validity);

// Both texts as one, without a list that an authority has replaced by a later one. Errors: bad_certificate.
Result<std::string> merge_revocation_lists(std::string_view lists, std::string_view others);
// Those that one of the authorities signed; empty: none. Errors: bad_certificate.
Result<std::string> keep_lists_of(std::string_view authorities, std::string_view lists);

}  // namespace hanse::x509
