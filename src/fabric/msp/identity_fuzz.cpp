// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The input is a signature, which has one encoding, and a certificate in DER: one that an MSP takes for its only
// authority is no member of it, and nobody has signed with it by chance.
#include <openssl/pem.h>

#include "base/fuzz_target.hpp"
#include "fabric/msp/go_certificates.hpp"
#include "fabric/msp/msp.hpp"
#include "fabric/msp/signatures.hpp"

FUZZ_TARGET(fabric_identity, .per_byte = 1024, .fixed = 8u << 20) {
  using namespace hanse;
  using namespace hanse::fabric;
  const std::string bytes(as_text(input));
  if (const auto raw = raw_signature_of(bytes)) CHECK(der_of(*raw) == bytes);
  const x509::Bio text(BIO_new(BIO_s_mem()));
  PEM_write_bio(text.get(), "CERTIFICATE", "", as_bytes(bytes).data(), std::ssize(bytes));
  const std::string pem = x509::text_of(text);
  static SignatureCache cache;
  if (const auto identity = read_identity("A", pem)) CHECK(!cache.verify({*identity, {bytes}, "\x30\6\2\1\1\2\1\1"}));
  for (const std::string& saved : {bytes, pem})
    if (const auto plain = first_pem_certificate(saved)) CHECK(first_pem_certificate(*plain).value() == *plain);
  if (const auto strict = Msp::from({"A", {pem}}, {ValidationRules::fabric}))
    if (const auto identity = strict->identify(pem)) CHECK(!cache.verify({*identity, {bytes}, bytes}));
  auto msp = Msp::from({"A", {pem}});
  std::map<std::string, Msp> msps;
  if (msp) msps.emplace("A", std::move(*msp));
  const MspSet set(std::move(msps), true);
  for (const std::string& serialized : {bytes, encode(SerializedIdentity{"A", pem})})
    if (const auto identity = set.identify(serialized); identity && serialized != bytes)
      CHECK(!(*identity)->is_valid());
}
