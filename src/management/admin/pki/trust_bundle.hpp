// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// conf/ca.crt of a node: the authorities that it trusts, PEM certificates one after the other. Values.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace hanse::admin {

// Each from its BEGIN line to its END line, in the order of the text. What stands between them belongs to none.
std::vector<std::string> split_certificates(std::string_view pem);

// An organisation's authority is called bank-a-ca, and those that replace it bank-a-ca-2 and so on: "bank-a". Of
// another name all of it.
std::string organisation_of(std::string_view authority);

// The bundle as it was where the certificate is in it. Errors: bad_certificate.
Result<std::string> add_authority(std::string_view bundle, std::string_view certificate);

}  // namespace hanse::admin
