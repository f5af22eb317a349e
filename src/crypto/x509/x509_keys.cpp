// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/x509/x509_keys.hpp"

#include <openssl/err.h>

#include "crypto/x509/x509_text.hpp"

namespace hanse::x509 {

Result<void> check_authority_keys(const Identity& authority) {
  const auto issuers = open_issuers(authority);
  return issuers ? Result<void>() : pass(issuers);
}

bool certifies_key(std::string_view certificate, std::string_view key) {
  const auto certificates = read_certificates(certificate);
  const auto keys = read_keys(key);
  const bool matches =
      certificates && keys && X509_check_private_key(certificates->front().get(), keys->front().get()) == 1;
  ERR_clear_error();
  return matches;
}

bool certify_same_key(std::string_view one, std::string_view other) {
  const auto left = read_certificates(one);
  const auto right = read_certificates(other);
  const bool is_same =
      left && right && EVP_PKEY_eq(X509_get0_pubkey(left->front().get()), X509_get0_pubkey(right->front().get())) == 1;
  ERR_clear_error();
  return is_same;
}

}  // namespace hanse::x509
