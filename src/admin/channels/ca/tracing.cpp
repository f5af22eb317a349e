// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/ca/tracing.hpp"

#include "base/lower_case.hpp"
#include "fabric/ca/pseudonyms.hpp"
#include "fabric/msp/go_certificates.hpp"
#include "fabric/msp/signatures.hpp"
#include "fabric/wire/envelopes.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse::fabric::ca {
namespace {

// A creator can contain several certificates, of which a peer and OpenSSL may each read a different one.
Result<std::string> read_unambiguous_certificate(const std::string& file) {
  auto pem = TRY(read_pem_file(file));
  const auto saved = TRY(read_small_file(file));
  const auto ours = x509::parse_certificate(pem);
  const auto peers = x509::parse_certificate(first_pem_certificate(saved).value_or(""));
  if (ours && peers && ours->fingerprint != peers->fingerprint)
    return fail(Code::bad_certificate, "{} contains more than one certificate; trace the transaction with --tx", file);
  return pem;
}

// Returns the creator's certificate if the envelope has this ID and that certificate's key signed it.
// Errors: bad_signature if only the signature is wrong.
Result<std::string> verified_creator(std::string_view bytes, const std::string& tx_id, ValidationRules rules) {
  const auto envelope = TRY(decode_under<Envelope>(rules, bytes));
  const auto payload = TRY(open_payload(envelope.payload, rules));
  if (tx_id_of(payload.signer) != tx_id) return fail(Code::not_found, "the envelope is another transaction");
  const auto creator = TRY(decode_under<SerializedIdentity>(rules, payload.signer.creator));
  std::string pem = creator.certificate;
  if (rules == ValidationRules::fabric) pem = TRY(first_pem_certificate(creator.certificate));
  fabric::Identity signer = TRY(read_identity(creator.msp_id, pem));
  signer.rules = rules;
  if (!SignatureCache().verify(SignatureCheck(signer, {envelope.payload}, envelope.signature)))
    return fail(Code::bad_signature, "the creator of transaction {} did not sign it", tx_id);
  return pem;
}

// The ID is a hash of the creator, and the creator signs the payload, so the block itself need not be trusted.
Result<std::string> read_creator(const std::string& file, const std::string& tx_id) {
  const auto saved = TRY(hanse::read_whole_file(file));
  auto block = decode<Block>(saved);
  // `hanse chaincode query` ends its output with a line break.
  if (!block && saved.ends_with('\n')) block = decode<Block>(std::string_view(saved).substr(0, saved.size() - 1));
  if (!block || !block->data) return fail(Code::bad_encoding, "{} is not a Fabric block in binary form", file);
  Result<std::string> failure = fail(Code::not_found, "the block in {} has no transaction {}", file, tx_id);
  for (const std::string& envelope : block->data->envelopes)
    for (const ValidationRules rules : {ValidationRules::fabric, ValidationRules::legacy}) {
      auto creator = verified_creator(envelope, tx_id, rules);
      if (creator) return creator;
      if (creator.error().code == Code::bad_signature) failure = std::move(creator);
    }
  return failure;
}

}  // namespace

Result<std::string> trace_certificate(const TraceOptions& options) {
  if (options.folder.empty() == options.auditor_key_file.empty())
    return fail(Code::bad_request, "give either --dir or --auditor-key");
  if (options.folder.empty() && options.issuer_file.empty())
    return fail(Code::bad_request,
                "give the certificate of the pseudonym's CA with --ca-cert; take it from the channel's configuration");
  const auto certificate = TRY(options.tx_id.empty() ? read_unambiguous_certificate(options.file)
                                                     : read_creator(options.file, in_lower_case(options.tx_id)));
  if (!options.folder.empty()) {
    const Settings settings = TRY(load_settings(options.folder));
    Authority authority = TRY(Authority::open(settings));
    return trace_as_authority(certificate, authority);
  }
  const auto key = TRY(read_open_key_file(options.auditor_key_file));
  const auto issuer = TRY(read_pem_file(options.issuer_file));
  return trace_as_auditor(certificate, key, issuer);
}

}  // namespace hanse::fabric::ca
