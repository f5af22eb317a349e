// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the linker puts between the program and crypto/suite.hpp (ld --wrap); signature_cache.hpp says why. So it is
// with certificates: each consenter of a channel reads the same ones at each start and configuration.
#include <map>

#include "crypto/suite.hpp"
#include "crypto/x509/x509_text.hpp"
#include "sim/whole/signature_cache.hpp"

// clang-format off: CMake reads these lines
#define HANSE_RECOVER_ALL \
  "_ZN5hanse11recover_allENS_5SuiteESt4spanIKNS_12SignedDigestELm18446744073709551615EENS_5LanesE"
#define HANSE_VERIFY_ALL \
  "_ZN5hanse10verify_allENS_5SuiteESt4spanIKNS_8SignedByELm18446744073709551615EENS_5LanesE"
#define HANSE_VERIFY \
  "_ZN5hanse6verifyENS_5SuiteERKNS_10FixedBytesILm64EEERKNS1_ILm32EEESt4spanIKhLm18446744073709551615EE"
#define HANSE_RECOVER \
  "_ZN5hanse7recoverENS_5SuiteERKNS_10FixedBytesILm32EEESt4spanIKhLm18446744073709551615EEb"
#define HANSE_READ_CERTIFICATES \
  "_ZN5hanse4x50917read_certificatesESt17basic_string_viewIcSt11char_traitsIcEE"
// clang-format on

namespace hanse::whole {

using Signers = std::vector<Result<PublicKey>>;
using Verdicts = std::vector<Result<void>>;

Signers real_recover_all(Suite, std::span<const SignedDigest>, Lanes) asm("__real_" HANSE_RECOVER_ALL);
Verdicts real_verify_all(Suite, std::span<const SignedBy>, Lanes) asm("__real_" HANSE_VERIFY_ALL);
Signers cached_recover_all(Suite, std::span<const SignedDigest>, Lanes) asm("__wrap_" HANSE_RECOVER_ALL);
Verdicts cached_verify_all(Suite, std::span<const SignedBy>, Lanes) asm("__wrap_" HANSE_VERIFY_ALL);
Result<PublicKey> cached_recover(Suite, const Hash&, BytesView, bool) asm("__wrap_" HANSE_RECOVER);
Result<void> cached_verify(Suite, const PublicKey&, const Hash&, BytesView) asm("__wrap_" HANSE_VERIFY);

using Certificates = Result<std::vector<x509::X509Handle>>;

Certificates real_read_certificates(std::string_view) asm("__real_" HANSE_READ_CERTIFICATES);
Certificates cached_read_certificates(std::string_view) asm("__wrap_" HANSE_READ_CERTIFICATES);

Certificates cached_read_certificates(std::string_view pem) {
  constexpr std::size_t kKeptMax = 1'000;
  thread_local std::map<std::string, Certificates, std::less<>> cache;
  if (cache.size() > kKeptMax) cache.clear();
  auto kept = cache.find(pem);
  if (kept == cache.end()) kept = cache.emplace(pem, real_read_certificates(pem)).first;
  if (!kept->second) return pass(kept->second);
  std::vector<x509::X509Handle> shared;
  for (const x509::X509Handle& one : *kept->second) {
    X509_up_ref(one.get());
    shared.emplace_back(one.get());
  }
  return shared;
}

Signers cached_recover_all(Suite suite, std::span<const SignedDigest> signatures, Lanes lanes) {
  thread_local AnswerCache<Result<PublicKey>> cache;
  const auto key_of = [suite](const SignedDigest& one) {
    std::string key{static_cast<char>(suite), static_cast<char>(one.low_s_only), static_cast<char>(!one.named_signer)};
    if (one.named_signer) key += as_text(*one.named_signer);
    return key.append(as_text(one.digest)).append(as_text(one.signature));
  };
  return cache.answer(signatures, key_of, [=](auto fresh) { return real_recover_all(suite, fresh, lanes); });
}

Verdicts cached_verify_all(Suite suite, std::span<const SignedBy> signatures, Lanes lanes) {
  thread_local AnswerCache<Result<void>> cache;
  const auto key_of = [suite](const SignedBy& one) {
    std::string key{static_cast<char>(suite)};
    return key.append(as_text(one.signer)).append(as_text(one.digest)).append(as_text(one.signature));
  };
  return cache.answer(signatures, key_of, [=](auto fresh) { return real_verify_all(suite, fresh, lanes); });
}

Result<PublicKey> cached_recover(Suite suite, const Hash& digest, BytesView signature, bool low_s_only) {
  return cached_recover_all(suite, {{{digest, signature, low_s_only}}}, Lanes::none).front();
}

Result<void> cached_verify(Suite suite, const PublicKey& key, const Hash& digest, BytesView signature) {
  return cached_verify_all(suite, {{{key, digest, signature}}}, Lanes::if_able).front();
}

}  // namespace hanse::whole
