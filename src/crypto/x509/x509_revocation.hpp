// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Certificate revocation lists (RFC 5280, section 5). A PEM text may contain any number of lists from several CAs. A
// listed certificate stays revoked after the list has expired.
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

// Returns the CA's next list: the entries of its newest list in `lists`, which may be empty, plus `certificates`, which
// it must have issued. Errors: bad_certificate.
Result<std::string> revoke(const Identity& authority, std::string_view lists, std::span<const std::string> certificates,
                           Validity validity);

// Returns the lists of both texts, except those that a later list supersedes. Errors: bad_certificate.
Result<std::string> merge_revocation_lists(std::string_view lists, std::string_view others);
// Returns the lists that one of the CAs signed, or an empty text. Errors: bad_certificate.
Result<std::string> keep_lists_of(std::string_view authorities, std::string_view lists);

}  // namespace hanse::x509
