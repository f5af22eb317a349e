// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the linker puts between the program and crypto/suite.hpp (ld --wrap); signature_cache.hpp says why.
#include "crypto/suite.hpp"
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
