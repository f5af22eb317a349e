// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "client/key_tools/certificate_details.hpp"
#include "client/key_tools/key_shares.hpp"
#include "crypto/bip32.hpp"
#include "crypto/bip39.hpp"

namespace hanse::key_tools {
namespace {

FUZZ_TARGET(key_words, .per_byte = 512, .fixed = 1u << 20) {
  const std::string text(as_text(input));
  if (const auto path = bip32::parse_path(text)) CHECK(bip32::parse_path(bip32::format_path(*path)) == *path);
  if (const auto seed = bip39::seed_of(text, "")) CHECK(seed->size() == 64);
  ShareCollection collection;
  if (!add_shares({"input", text}, collection)) return;
  for (const slip39::NamedShare& named : collection.shares)
    CHECK(slip39::decode_share(slip39::encode_share(named.share)) == named.share);
}

FUZZ_TARGET(certificate_details, .per_byte = 256, .fixed = 2u << 20) {
  auto certificates = decode_certificates(as_text(input));
  if (!certificates) return;
  X509* const first = certificates->front().get();
  const CertificateDetails details = describe_certificate(first);
  const auto chain = verify_chain(first, {.roots = std::move(*certificates), .time_s = details.valid_from_s});
  if (chain) CHECK(chain->certificates.front().fingerprint == details.fingerprint);
}

}  // namespace
}  // namespace hanse::key_tools
