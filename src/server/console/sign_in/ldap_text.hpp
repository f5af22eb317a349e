// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// LDAP's text formats: search filters (RFC 4515) and distinguished names (RFC 4514).
#pragma once

#include <string>
#include <string_view>

namespace hanse::console {

inline constexpr std::string_view kUserPlaceholder = "{user}", kDnPlaceholder = "{dn}";

// Replaces the placeholders in `filter`. The values are escaped, so they cannot change the filter's structure.
std::string fill_ldap_filter(std::string_view filter, std::string_view user, std::string_view dn);

// Returns true if the text is one parenthesised expression whose inner parentheses are balanced.
bool is_ldap_filter(std::string_view text);

// Returns a form in which two spellings of one DN are equal. It ignores ASCII case, spaces around separators and the
// style of escapes, because slapd writes `\2C` where Active Directory writes `\,`. The result is only for comparing.
std::string normalise_dn(std::string_view dn);

// Returns the filter that finds an Active Directory user's primary group, given the user's `objectSid` and
// `primaryGroupID`, or an empty text if either is malformed.
std::string primary_group_filter(std::string_view user_sid, std::string_view group_id);
// Returns the DC components at the end of a DN, which name its domain, or an empty text if there are none.
std::string domain_of_dn(std::string_view dn);

}  // namespace hanse::console
