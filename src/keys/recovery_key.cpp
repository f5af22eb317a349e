// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/recovery_key.hpp"

#include <openssl/cms.h>

#include "base/encoding/base64.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "crypto/x509/x509_text.hpp"

namespace hanse {
namespace {

using CmsEnvelope = OpensslHandle<CMS_ContentInfo, CMS_ContentInfo_free>;

}  // namespace

Result<x509::Identity> create_recipient(std::string_view name) {
  constexpr std::int64_t kRecipientDays = 36'500;
  return x509::create_authority(name, x509::Validity::days(kRecipientDays));
}

Result<std::string> seal_envelope(std::string_view secret, std::string_view certificate) {
  const auto certificates = TRY(x509::read_certificates(certificate));
  const x509::Bio input = x509::reader(secret), output(BIO_new(BIO_s_mem()));
  const CmsEnvelope envelope(CMS_encrypt(nullptr, nullptr, EVP_aes_256_gcm(), CMS_BINARY | CMS_PARTIAL));
  if (!envelope || CMS_add1_recipient_cert(envelope.get(), certificates.front().get(), 0) == nullptr ||
      CMS_final(envelope.get(), input.get(), nullptr, CMS_BINARY) != 1 ||
      i2d_CMS_bio(output.get(), envelope.get()) != 1)
    return fail(Code::bad_certificate, "cannot encrypt the keys: {}", take_openssl_reason());
  return to_base64(x509::text_of(output));
}

Result<std::string> open_envelope(std::string_view envelope, std::string_view key) {
  const auto keys = TRY(x509::read_keys(key));
  const auto bytes = TRY(from_base64(envelope));
  const x509::Bio input = x509::reader(bytes), output(BIO_new(BIO_s_mem()));
  const CmsEnvelope parsed(d2i_CMS_bio(input.get(), nullptr));
  if (!parsed || CMS_decrypt(parsed.get(), keys.front().get(), nullptr, nullptr, output.get(), CMS_BINARY) != 1)
    return fail(Code::bad_key, "cannot decrypt the keys, which are damaged or encrypted for another key: {}",
                take_openssl_reason());
  return x509::text_of(output);
}

Result<std::string> create_recovery_key() {
  const x509::Identity identity = TRY(create_recipient("recovery"));
  return identity.key + identity.certificate;
}

Result<std::string> recovery_certificate_in(std::string_view key_file) {
  const auto certificates = x509::split_certificates(key_file);
  if (certificates && !certificates->empty() && x509::certifies_key(certificates->front(), key_file))
    return certificates->front();
  return fail(Code::bad_key, "{} must contain an unencrypted private key and its certificate", kRecoveryKeyFile);
}

}  // namespace hanse
