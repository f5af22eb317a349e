// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/msp.hpp"

#include <openssl/x509v3.h>

#include <algorithm>

#include "base/check.hpp"
#include "base/display/printable.hpp"
#include "fabric/msp/go_certificates.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kGenerationSize = 5'000, kIdentityBytesMax = 16u << 10;

void free_stack(STACK_OF(X509) * stack) { sk_X509_free(stack); }  // Does not free the certificates.

Result<x509::X509Handle> read_one(std::string_view pem) {
  auto all = TRY(x509::read_certificates(pem));
  return std::move(all.front());
}

bool is_supported(Role role, NodeUnitSupport support) {
  if (support == NodeUnitSupport::client_and_peer) return role == Role::client || role == Role::peer;
  return support == NodeUnitSupport::all;
}

std::vector<Unit> units_in(const X509* certificate, const std::string& certifiers) {
  std::vector<Unit> units;
  const X509_NAME* subject = X509_get_subject_name(certificate);
  for (int at = -1; (at = X509_NAME_get_index_by_NID(subject, NID_organizationalUnitName, at)) >= 0;) {
    const ASN1_STRING* name = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at));
    const BytesView bytes(ASN1_STRING_get0_data(name), static_cast<std::size_t>(ASN1_STRING_length(name)));
    units.push_back({std::string(as_text(bytes)), certifiers});
  }
  return units;
}

constexpr unsigned bit_of(Role role) { return 1u << static_cast<unsigned>(role); }

}  // namespace

Msp Msp::idemix(std::string id) {
  Msp msp;
  msp.config_.name = std::move(id);
  return msp;
}

Result<Msp> Msp::from(FabricMspConfig config, MspRules rules) {
  Msp msp;
  msp.rules_ = rules;
  const auto reject = [&](std::string_view what, const Error& why) {
    return fail(Code::bad_config, "MSP {}: invalid {}: {}", printable(config.name), what, why.text);
  };
  if (config.name.empty() || config.root_certs.empty())
    return fail(Code::bad_config, "MSP {}: expected a name and at least one CA certificate", printable(config.name));
  const std::string family = config.crypto ? config.crypto->signature_hash_family : "";
  if (!family.empty() && family != "SHA2" && family != kSm3Family)
    return fail(Code::bad_config, "MSP {}: the hash family must be SHA2 or SM3", printable(config.name));
  msp.roots_.reset(X509_STORE_new());
  for (const auto* list : {&config.root_certs, &config.intermediate_certs})
    for (const std::string& pem : *list) {
      auto authority = read_one(pem);
      if (!authority) return reject("CA", authority.error());
      if (X509_check_ca(authority->get()) != 1) return reject("CA", {.text = "not a CA certificate"});
      if (list == &config.root_certs) X509_STORE_add_cert(msp.roots_.get(), authority->get());
      (list == &config.root_certs ? msp.root_list_ : msp.intermediates_).push_back(std::move(*authority));
    }
  for (const auto& authority : msp.intermediates_)
    if (const auto chain = msp.chain_of(authority.get()); !chain) return reject("intermediate CA", chain.error());
  for (const std::string& pem : config.revocation_lists) {
    auto lists = x509::read_revocation_lists(pem);
    if (!lists) return reject("revocation list", lists.error());
    std::ranges::move(*lists, std::back_inserter(msp.revocation_lists_));
  }
  for (const std::string& pem : config.admins) {
    const auto admin = read_one(pem);
    if (!admin) return reject("admin certificate", admin.error());
    msp.admins_.push_back(fingerprint_of(admin->get()));
  }
  for (const UnitIdentifier& identifier : config.units) {
    const auto unit = msp.unit_of(identifier);
    if (!unit) return reject("organisational unit", unit.error());
    msp.units_.push_back(*unit);
  }
  const NodeUnits nodes = config.node_units.value_or(NodeUnits());
  for (const auto& [role, identifier] : {std::pair(Role::client, nodes.client),
                                         {Role::peer, nodes.peer},
                                         {Role::admin, nodes.admin},
                                         {Role::orderer, nodes.orderer}}) {
    if (!nodes.enable || !identifier || identifier->unit.empty() || !is_supported(role, rules.node_units)) continue;
    const auto unit = identifier->certificate.empty() ? Unit{identifier->unit} : msp.unit_of(*identifier);
    if (!unit) return reject("NodeOUs", unit.error());
    msp.node_units_.emplace_back(role, *unit);
  }
  msp.config_ = std::move(config);
  return msp;
}

// Verifies at one second after notBefore, so that the result does not depend on the clock.
Result<Msp::Chain> Msp::chain_of(X509* certificate) const {
  const OpensslHandle<STACK_OF(X509), free_stack> others(sk_X509_new_null());
  for (const auto& authority : intermediates_) CHECK(sk_X509_push(others.get(), authority.get()) > 0);
  const OpensslHandle<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
  CHECK(check && X509_STORE_CTX_init(check.get(), roots_.get(), certificate, others.get()) == 1);
  X509_STORE_CTX_set_time(check.get(), 0, x509::seconds_of(X509_get0_notBefore(certificate)) + 1);
  X509_STORE_CTX_set_verify_cb(check.get(), [](int is_good, X509_STORE_CTX* at) {
    return int{is_good != 0 || (X509_STORE_CTX_get_error_depth(at) == 0 &&
                                X509_STORE_CTX_get_error(at) == X509_V_ERR_CERT_HAS_EXPIRED)};
  });
  if (X509_verify_cert(check.get()) != 1) {
    ERR_clear_error();
    return fail(Code::bad_certificate, "the supplied identity is not valid: x509: {}",
                X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get())));
  }
  Chain chain;
  const STACK_OF(X509)* found = X509_STORE_CTX_get0_chain(check.get());
  for (int i = 0; i < sk_X509_num(found); ++i) X509_up_ref(chain.emplace_back(sk_X509_value(found, i)).get());
  return chain;
}

std::string Msp::certifiers_of(std::span<const x509::X509Handle> authorities) const {
  std::string all;
  for (std::size_t i = 0; i < authorities.size(); ++i) {
    const X509* const issuer = authorities[std::min(i + 1, authorities.size() - 1)].get();
    all += follows_fabric() ? sanitised_der(authorities[i].get(), issuer) : der_of(authorities[i].get());
  }
  return digest_of(all);
}

Result<Unit> Msp::unit_of(const UnitIdentifier& identifier) const {
  const auto authority = TRY(read_one(identifier.certificate));
  const auto chain = TRY(chain_of(authority.get()));
  return Unit{identifier.unit, certifiers_of(chain)};
}

bool Msp::is_revoked(X509* certificate, X509* issuer) const {
  return std::ranges::any_of(revocation_lists_, [&](const x509::CrlHandle& list) {
    X509_REVOKED* entry = nullptr;
    return X509_CRL_get0_by_serial(list.get(), &entry, X509_get0_serialNumber(certificate)) != 0 &&
           x509::is_signed_by(list.get(), X509_get0_pubkey(issuer));
  });
}

Result<void> Msp::validate(X509* certificate, Identity& identity) const {
  const auto chain = TRY(chain_of(certificate));
  if (follows_fabric()) TRY(check_chain_like_go(chain, root_list_, intermediates_));
  const bool is_listed_admin = std::ranges::count(admins_, identity.fingerprint) > 0;
  // With NodeOUs, Fabric does not validate an administrator in `admincerts`, so revoking one has no effect.
  if (follows_fabric() && is_listed_admin && !node_units_.empty()) identity.roles = bit_of(Role::admin);
  identity.units = units_in(certificate, certifiers_of(std::span(chain).subspan(1)));
  const auto reject = [&](std::string why) {
    identity.problem = std::move(why);
    return Result<void>();
  };
  const bool is_ca =
      follows_fabric() ? (X509_get_extension_flags(certificate) & EXFLAG_CA) != 0 : X509_check_ca(certificate) == 1;
  if (is_ca || chain.size() < 2) return reject("a CA certificate cannot be an identity");
  X509* const issuer = chain[1].get();
  if (std::ranges::any_of(intermediates_,
                          [&](const auto& one) { return X509_check_issued(issuer, one.get()) == X509_V_OK; }))
    return reject("the issuing CA has intermediate CAs, so it cannot issue identities directly");
  for (std::size_t i = 0; i + 1 < chain.size(); ++i)
    if (is_revoked(chain[i].get(), chain[i + 1].get())) return reject("the certificate has been revoked");
  if (!units_.empty() && std::ranges::find_first_of(identity.units, units_) == identity.units.end())
    return reject("the identity is not in any organisational unit of its MSP");
  unsigned roles = bit_of(Role::member), count = 0;
  for (const Unit& unit : identity.units)
    for (const auto& [role, wanted] : node_units_) {
      if (unit.name != wanted.name) continue;
      if (!wanted.certifiers.empty() && wanted.certifiers != unit.certifiers)
        return reject("NodeOUs requires a different CA for this role");
      roles |= bit_of(role);
      ++count;
    }
  if (!node_units_.empty() && count != 1)
    return reject("the identity must be exactly one of client, peer, admin or orderer");
  identity.roles = roles | (is_listed_admin ? bit_of(Role::admin) : 0);
  return {};
}

Result<Identity> Msp::identify(std::string_view pem) const {
  if (!roots_) return fail(Code::not_supported, "MSP {:.200} uses Idemix, which is not supported", printable(id()));
  const std::string certificate = follows_fabric() ? TRY(first_pem_certificate(pem)) : std::string(pem);
  auto identity = TRY(read_identity(id(), certificate));
  identity.rules = rules_.validation;
  identity.signs_with_sm2 = uses_sm3() && x509::is_sm2(identity.key.get());
  TRY(validate(read_one(certificate)->get(), identity));
  return identity;
}

std::string Msp::tls_authorities() const {
  std::string all;
  for (const auto* list : {&config_.tls_root_certs, &config_.tls_intermediate_certs})
    for (const std::string& pem : *list) all += pem + "\n";
  return all;
}

const Msp* MspSet::find(const std::string& id) const {
  const auto found = msps_.find(id);
  return found == msps_.end() ? nullptr : &found->second;
}

Result<IdentityPtr> MspSet::identify(const std::string& serialized) const {
  const bool is_large = serialized.size() > kIdentityBytesMax;
  if (is_large && rules_ == ValidationRules::legacy) return fail(Code::too_large, "the identity exceeds 16 KiB");
  std::unique_lock lock(mutex_);
  if (const auto found = recent_.find(serialized); found != recent_.end()) return found->second;
  if (recent_.size() >= kGenerationSize) earlier_ = std::exchange(recent_, {});
  if (const auto found = earlier_.find(serialized); found != earlier_.end()) return recent_[serialized] = found->second;
  lock.unlock();
  const auto named = decode_under<SerializedIdentity>(rules_, serialized);
  if (!named) return within("could not deserialize a SerializedIdentity", named.error());
  const Msp* msp = find(named->msp_id);
  if (!msp) return fail(Code::not_found, "MSP {:.200} is not defined on channel", printable(named->msp_id));
  auto identity = TRY(msp->identify(named->certificate));
  identity.serialized = serialized;
  if (!allows_ed25519_ && EVP_PKEY_is_a(identity.key.get(), "ED25519") == 1) {
    identity.problem = "Ed25519 needs the channel capability V3_0";
    identity.roles = 0;
  }
  auto shared = std::make_shared<const Identity>(std::move(identity));
  if (is_large) return shared;  // Caching it would let a client fill the memory.
  lock.lock();
  return recent_[serialized] = std::move(shared);
}

}  // namespace hanse::fabric
