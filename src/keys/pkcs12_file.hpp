// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An account's key under a password as PKCS#12 (RFC 7292), the form in which FISCO BCOS's SDK and console keep
// encrypted accounts (.p12). Bytes in and out; the file is no text.
#pragma once

#include <string>
#include <string_view>

#include "base/bytes.hpp"
#include "crypto/suite.hpp"

namespace hanse {

// One key under AES-256, named "key" as the console names it, without a certificate: the SDK reads none.
std::string to_pkcs12(const KeyPair& key, std::string_view password);

// The first private key in it. Errors: bad_key (no PKCS#12, a wrong password, another curve, no key).
Result<KeyPair> key_from_pkcs12(BytesView der, std::string_view password);

}  // namespace hanse
