// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who must have signed. A policy is judged on identities whose signatures were checked before.
#pragma once
#include <span>

#include "fabric/msp/identity.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kSignersMax = 256;  // further ones do not count
inline constexpr std::string_view kRoleNames[] = {"member", "admin", "client", "peer", "orderer"};

struct Principal {
  PrincipalKind kind = PrincipalKind::role;
  std::string msp_id;
  Role role = Role::member;
  Unit unit;
  Hash fingerprint;
  std::vector<Principal> all;  // of a combined one

  bool is(const Identity& identity) const;
};

// Valid identities, each once, in the order in which they signed.
class Signers {
 public:
  Signers() = default;
  explicit Signers(IdentityPtr one) { add(std::move(one)); }
  void add(IdentityPtr identity);
  const std::vector<IdentityPtr>& all() const { return all_; }

 private:
  std::vector<IdentityPtr> all_;
};

class Policy {
 public:
  // Errors: bad_config.
  static Result<Policy> from(const SignaturePolicyEnvelope& envelope);
  // Over the policies of that name in the groups below; null: a group has none.
  static Result<Policy> from(const ImplicitMetaPolicy& meta, std::vector<std::shared_ptr<const Policy>> below);

  bool is_satisfied_by(const Signers& signers) const;
  Result<void> check(const Signers& signers) const;  // refused, in Fabric's words
  std::string text() const;                          // "OutOf(2, 'Org1MSP.peer', …)"
  const std::vector<Principal>& principals() const { return principals_; }

 private:
  std::size_t count_satisfied(const Signers& signers) const;

  std::optional<SignaturePolicy> rule_;
  std::vector<Principal> principals_;
  std::string sub_policy_;
  std::size_t threshold_ = 0;
  std::vector<std::shared_ptr<const Policy>> below_;
};

using PolicyPtr = std::shared_ptr<const Policy>;  // shared by a configuration, the policies above, and definitions

MspPrincipal principal_of(const std::string& msp_id, Role role);
SignaturePolicyEnvelope n_out_of(std::size_t n, std::vector<MspPrincipal> principals);

}  // namespace hanse::fabric
