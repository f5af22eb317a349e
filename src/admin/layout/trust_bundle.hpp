// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Pure functions on a node's conf/ca.crt, the concatenated PEM certificates of the CAs that it trusts.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace hanse::admin {

// Returns each certificate from its BEGIN line to its END line, in order. Text between certificates is ignored.
std::vector<std::string> split_certificates(std::string_view pem);

// Returns "bank-a" for the CA bank-a-ca and its successors, such as bank-a-ca-2. Other names are returned unchanged.
std::string organisation_of(std::string_view authority);

// Returns the bundle with the certificate added, or unchanged if it is already present. Errors: bad_certificate.
Result<std::string> add_authority(std::string_view bundle, std::string_view certificate);

}  // namespace hanse::admin
