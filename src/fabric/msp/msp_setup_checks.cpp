// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks of Fabric's msp/mspimplsetup.go that Msp::from() does not apply.
#include <openssl/x509v3.h>

#include <algorithm>

#include "base/encoding/utf8.hpp"
#include "fabric/msp/go_certificates.hpp"
#include "fabric/msp/msp.hpp"

namespace hanse::fabric {
namespace {

bool has_key_type(const X509* certificate, const char* type) {
  const EVP_PKEY* key = X509_get0_pubkey(certificate);
  return key && EVP_PKEY_is_a(key, type) == 1;
}

bool has_key_that_go_supports(const X509* certificate) {
  if (!has_key_type(certificate, "EC")) return has_key_type(certificate, "RSA") || has_key_type(certificate, "ED25519");
  char curve[32] = {};
  EVP_PKEY_get_group_name(X509_get0_pubkey(certificate), curve, sizeof curve, nullptr);
  constexpr int kCurves[] = {NID_secp224r1, NID_X9_62_prime256v1, NID_secp384r1, NID_secp521r1};
  return std::ranges::count(kCurves, OBJ_sn2nid(curve)) > 0;
}

// Fabric needs the issuer's key to normalise an ECDSA signature, and finds no issuer for such a root.
bool has_ecdsa_issuer(X509* root) {
  int key_type = NID_undef;
  OBJ_find_sigid_algs(X509_get_signature_nid(root), nullptr, &key_type);
  const bool is_self_signed = X509_verify(root, X509_get0_pubkey(root)) == 1;
  ERR_clear_error();
  return key_type == NID_X9_62_id_ecPublicKey && !is_self_signed;
}

Result<void> check_ca(X509* certificate, std::string_view kind) {
  if ((X509_get_extension_flags(certificate) & EXFLAG_CA) == 0)
    return fail(Code::bad_config, "lists a certificate as a {} that is not a CA certificate", kind);
  if (!X509_get0_subject_key_id(certificate))
    return fail(Code::bad_config, "has a {} without a subject key identifier", kind);
  if (!has_key_that_go_supports(certificate))
    return fail(Code::bad_config, "has a {} with an unsupported key type", kind);
  // OpenSSL sets all bits for a certificate without the extension.
  if ((X509_get_extended_key_usage(certificate) & (XKU_SSL_SERVER | XKU_ANYEKU)) == 0)
    return fail(Code::bad_config, "has a {} whose extended key usages do not include serverAuth", kind);
  if ((X509_get_extension_flags(certificate) & (EXFLAG_CRITICAL | EXFLAG_INVALID)) != 0)
    return fail(Code::bad_config, "has a {} with an invalid extension or an unknown critical extension", kind);
  return {};
}

bool is_listed(const X509* certificate, const std::vector<x509::X509Handle>& list) {
  return std::ranges::any_of(list, [&](const auto& one) { return X509_cmp(one.get(), certificate) == 0; });
}

}  // namespace

Result<void> Msp::check_admins() const {
  const bool has_admin_unit = std::ranges::count(node_units_, Role::admin, &std::pair<Role, Unit>::first) > 0;
  if (rules_.node_units == NodeUnitSupport::all && config_.admins.empty() && !has_admin_unit)
    return fail(Code::bad_config, "has no administrator: list one in admincerts, or enable the admin NodeOU");
  for (const std::string& pem : config_.admins) {
    const auto admin = identify(pem);
    if (!admin || (node_units_.empty() && !admin->is_valid()))
      return fail(Code::bad_config, "has an invalid certificate in admincerts: {}",
                  admin ? admin->problem : admin.error().text);
    const auto is_admins_unit = [&](const std::pair<Role, Unit>& one) {
      return (one.first == Role::client || one.first == Role::admin) &&
             std::ranges::count(admin->units, one.second.name, &Unit::name) > 0;
    };
    if (!node_units_.empty() && std::ranges::none_of(node_units_, is_admins_unit))
      return fail(Code::bad_config, "has a certificate in admincerts that is neither a client's nor an admin's");
  }
  return {};
}

Result<void> Msp::check_unit_cas() const {
  std::vector<UnitIdentifier> identifiers = config_.units;
  const NodeUnits nodes = config_.node_units.value_or(NodeUnits());
  for (const auto& one : {nodes.client, nodes.peer, nodes.admin, nodes.orderer})
    if (one && !one->unit.empty()) identifiers.push_back(*one);
  for (const UnitIdentifier& one : identifiers) {
    if (!is_utf8(one.unit)) return fail(Code::bad_config, "has an organisational unit that is not valid UTF-8");
    if (one.certificate.empty()) continue;  // Msp::from() allows this only for a NodeOU.
    const auto read = x509::read_certificates(one.certificate);
    if (!read || (!is_listed(read->front().get(), root_list_) && !is_listed(read->front().get(), intermediates_)))
      return fail(Code::bad_config, "has an organisational unit whose certificate is not one of its CAs");
  }
  return {};
}

// The TLS CAs must form chains in the same way as the CAs of identities.
Result<void> Msp::check_tls_cas() const {
  if (config_.tls_root_certs.empty() && config_.tls_intermediate_certs.empty()) return {};
  const auto tls = from({.name = "TLS",
                         .root_certs = config_.tls_root_certs,
                         .intermediate_certs = config_.tls_intermediate_certs,
                         .revocation_lists = config_.revocation_lists});
  if (!tls) return fail(Code::bad_config, "has invalid TLS CAs: {}", tls.error().text);
  return tls->check_cas("TLS CA");
}

Result<void> Msp::check_cas(std::string_view kind) const {
  for (const x509::X509Handle& one : root_list_) TRY(check_ca(one.get(), kind));
  for (const x509::X509Handle& one : intermediates_) {
    TRY(check_ca(one.get(), kind));
    const auto chain = TRY(chain_of(one.get()));
    if (const auto checked = check_chain_like_go(chain, root_list_, intermediates_); !checked)
      return fail(Code::bad_config, "has an invalid intermediate {}: {}", kind, checked.error().text);
    if (chain.size() > 1 && is_revoked(one.get(), chain[1].get()))
      return fail(Code::bad_config, "lists a revoked intermediate {}: remove it in the same update", kind);
  }
  return {};
}

Result<void> Msp::check_like_fabric(bool allows_ed25519) const {
  if (!roots_) return {};
  if (uses_sm3()) return fail(Code::bad_config, "uses SM2 and SM3");
  const std::string hash = config_.crypto.value_or(CryptoConfig()).identifier_hash_function;
  if (!hash.empty() && hash != "SHA256" && hash != "SHA384" && hash != "SHA3_256" && hash != "SHA3_384")
    return fail(Code::bad_config, "has an unknown identity identifier hash function");
  TRY(check_cas("CA"));
  if (std::ranges::any_of(root_list_, has_ecdsa_issuer, &x509::X509Handle::get))
    return fail(Code::bad_config, "has a root CA that is not self-signed: list it in intermediatecerts instead");
  const auto is_ed25519 = [](const x509::X509Handle& ca) { return has_key_type(ca.get(), "ED25519"); };
  if (!allows_ed25519 &&
      (std::ranges::any_of(root_list_, is_ed25519) || std::ranges::any_of(intermediates_, is_ed25519)))
    return fail(Code::bad_config, "has an Ed25519 CA, which requires the Channel capability V3_0");
  TRY(check_tls_cas());
  TRY(check_unit_cas());
  return check_admins();
}

}  // namespace hanse::fabric
