// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The membership service providers of a channel: which certificates belong to which organisation, and in which role.
// Nothing here reads a clock, so all peers judge alike; expiry is checked where a request enters. Any thread.
#pragma once
#include <mutex>
#include <unordered_map>

#include "fabric/msp/identity.hpp"

namespace hanse::fabric {

class Msp {
 public:
  static Result<Msp> from(FabricMspConfig config);  // Errors: bad_config

  const FabricMspConfig& config() const { return config_; }
  const std::string& id() const { return config_.name; }
  Result<Identity> identify(std::string_view pem) const;  // also those that it does not accept
  std::string tls_authorities() const;                    // PEM

 private:
  using Chain = std::vector<x509::X509Handle>;  // from a certificate to its root

  Result<Chain> chain_of(X509* certificate) const;
  Result<Unit> unit_of(const UnitIdentifier& identifier) const;
  Result<void> validate(X509* certificate, Identity& identity) const;
  bool is_revoked(X509* certificate, X509* issuer) const;

  FabricMspConfig config_;
  OpensslHandle<X509_STORE, X509_STORE_free> roots_;
  std::vector<x509::X509Handle> intermediates_;
  std::vector<x509::CrlHandle> revocation_lists_;
  std::vector<Hash> admins_;
  std::vector<Unit> units_;
  std::vector<std::pair<Role, Unit>> node_units_;  // without certifiers: of any authority
};

class MspSet {
 public:
  MspSet(std::map<std::string, Msp> msps, bool allows_ed25519)
      : msps_(std::move(msps)), allows_ed25519_(allows_ed25519) {}

  // Of a SerializedIdentity. Errors: it is malformed, or of an unknown organisation.
  Result<IdentityPtr> identify(const std::string& serialized) const;
  const Msp* find(const std::string& id) const;

 private:
  const std::map<std::string, Msp> msps_;
  const bool allows_ed25519_;
  mutable std::mutex mutex_;
  mutable std::unordered_map<std::string, IdentityPtr> recent_, earlier_;  // two generations
};

}  // namespace hanse::fabric
