// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The certificates that a node's own organisations have revoked, whether or not a channel lists them yet. Nodes know
// different sets, so this decides whose requests a node serves, and never whether a block or a transaction is valid.
#pragma once
#include <set>
#include <tuple>

#include "crypto/x509/x509_revocation.hpp"
#include "fabric/msp/identity.hpp"

namespace hanse::fabric {

class RevokedCertificates {
 public:
  // Adds the entries of PEM revocation lists. The caller must have checked that the organisation's CAs signed them.
  void add(const std::string& msp_id, std::string_view lists) {
    if (const auto parsed = x509::parse_revocation_lists(lists))
      for (const x509::RevocationList& list : *parsed)
        for (const std::string& serial : list.serials) entries_.emplace(msp_id, list.issuer, serial);
  }

  bool contains(const std::string& msp_id, const std::string& issuer, const std::string& serial) const {
    return entries_.contains(std::tie(msp_id, issuer, serial));
  }
  bool contains(const Identity& identity) const { return contains(identity.msp_id, identity.issuer, identity.serial); }
  std::size_t size() const { return entries_.size(); }

 private:
  std::set<std::tuple<std::string, std::string, std::string>, std::less<>> entries_;
};

}  // namespace hanse::fabric
