// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signature policies and implicit meta policies. They are evaluated on identities whose signatures are already
// verified.
#pragma once

#include <functional>

#include "fabric/msp/identity.hpp"
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kSignersMax = 256;  // The legacy rules ignore further signers.
inline constexpr unsigned kPolicyDepthMax = 100;
inline constexpr std::string_view kRoleNames[] = {"member", "admin", "client", "peer", "orderer"};

struct Principal {
  PrincipalKind kind = PrincipalKind::role;
  std::string msp_id;
  Role role = Role::member;
  Unit unit;
  Hash fingerprint;
  std::vector<Principal> all;       // The parts of a combined principal.
  bool needs_fabric_rules = false;  // True if it matches no identity under the legacy rules.

  bool is(const Identity& identity) const;
};

// A list of distinct identities in signing order. Under the legacy rules, add() ignores invalid ones. Under Fabric's
// rules it keeps them, because some principals match them.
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
  // Compiles a signature policy. Errors: bad_config.
  static Result<Policy> from(const SignaturePolicyEnvelope& envelope);
  // Compiles an implicit meta policy. `below` has each subgroup's policy of that name, or null if the subgroup has
  // none.
  static Result<Policy> from(const ImplicitMetaPolicy& meta, std::vector<std::shared_ptr<const Policy>> below);

  bool is_satisfied_by(const Signers& signers) const;
  Result<void> check(const Signers& signers) const;  // Fails with refused and Fabric's message unless satisfied.
  std::string text() const;                          // Returns a text such as "OutOf(2, 'Org1MSP.peer', …)".
  const std::vector<Principal>& principals() const { return principals_; }
  // Calls `visit` for each rule of this policy and its sub-policies, with the rule's principal or null for a threshold.
  void for_each_rule(const std::function<void(const Principal*)>& visit) const;

 private:
  std::size_t count_satisfied(const Signers& signers) const;

  std::optional<SignaturePolicy> rule_;
  std::vector<Principal> principals_;
  std::string sub_policy_;
  std::size_t threshold_ = 0;
  std::vector<std::shared_ptr<const Policy>> below_;
};

using PolicyPtr = std::shared_ptr<const Policy>;  // Shared by configurations, parent policies and definitions.

MspPrincipal principal_of(const std::string& msp_id, Role role);
SignaturePolicyEnvelope n_out_of(std::size_t n, std::vector<MspPrincipal> principals);

// Parses the text form of a signature policy: AND('Org1MSP.peer', OR('Org2MSP.member', OutOf(2, …))).
Result<SignaturePolicyEnvelope> parse_policy(std::string_view text);  // Fails with bad_config if malformed.

}  // namespace hanse::fabric
