// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The membership service providers (MSPs) of a channel map certificates to organisations and roles. They never read a
// clock, so all peers get the same result; expiry is checked where a request arrives. Thread-safe.
#pragma once
#include <mutex>
#include <unordered_map>

#include "fabric/msp/identity.hpp"

namespace hanse::fabric {

// The NodeOUs that Fabric recognises, which depend on the channel's capability.
enum class NodeUnitSupport : std::uint8_t { none, client_and_peer, all };

// The hash family of an MSP whose members may sign with SM2. Fabric and older releases reject such an MSP, so no two
// peers of a channel can disagree about these signatures.
inline constexpr const char* kSm3Family = "SM3";

struct MspRules {
  ValidationRules validation = ValidationRules::legacy;
  NodeUnitSupport node_units = NodeUnitSupport::all;
};

class Msp {
 public:
  // Fails with bad_config if the configuration is invalid.
  static Result<Msp> from(FabricMspConfig config, MspRules rules = {});
  // Returns a placeholder for an Idemix organisation. Its identify() always fails with not_supported.
  static Msp idemix(std::string id);

  const FabricMspConfig& config() const { return config_; }
  const std::string& id() const { return config_.name; }
  bool uses_sm3() const { return config_.crypto && config_.crypto->signature_hash_family == kSm3Family; }
  // Fails unless the certificate chains to a root CA. For all other rules, callers must check Identity::is_valid().
  Result<Identity> identify(std::string_view pem) const;
  std::string tls_authorities() const;  // Returns the TLS CA certificates as PEM.
  // Applies the checks with which Fabric sets up an MSP and that from() omits. The error, bad_config, has a message
  // that continues "the MSP".
  Result<void> check_like_fabric(bool allows_ed25519) const;

 private:
  using Chain = std::vector<x509::X509Handle>;  // Runs from a certificate to its root.

  Result<Chain> chain_of(X509* certificate) const;
  std::string certifiers_of(std::span<const x509::X509Handle> authorities) const;
  Result<Unit> unit_of(const UnitIdentifier& identifier) const;
  Result<void> validate(X509* certificate, Identity& identity) const;
  Result<void> check_cas(std::string_view kind) const;
  Result<void> check_admins() const;
  Result<void> check_unit_cas() const;
  Result<void> check_tls_cas() const;
  bool follows_fabric() const { return rules_.validation == ValidationRules::fabric; }
  bool is_revoked(X509* certificate, X509* issuer) const;

  FabricMspConfig config_;
  MspRules rules_;
  OpensslHandle<X509_STORE, X509_STORE_free> roots_;  // Null for an Idemix organisation.
  std::vector<x509::X509Handle> root_list_, intermediates_;
  std::vector<x509::CrlHandle> revocation_lists_;
  std::vector<Hash> admins_;
  std::vector<Unit> units_;
  std::vector<std::pair<Role, Unit>> node_units_;  // A unit without certifiers matches any CA.
};

class MspSet {
 public:
  MspSet(std::map<std::string, Msp> msps, bool allows_ed25519, ValidationRules rules = ValidationRules::legacy)
      : msps_(std::move(msps)), allows_ed25519_(allows_ed25519), rules_(rules) {}

  // Like Msp::identify(), for a SerializedIdentity. Fails if it is malformed or its organisation is unknown.
  Result<IdentityPtr> identify(const std::string& serialized) const;
  const Msp* find(const std::string& id) const;

 private:
  const std::map<std::string, Msp> msps_;
  const bool allows_ed25519_;
  const ValidationRules rules_;
  mutable std::mutex mutex_;
  mutable std::unordered_map<std::string, IdentityPtr> recent_, earlier_;  // A cache with two generations.
};

}  // namespace hanse::fabric
