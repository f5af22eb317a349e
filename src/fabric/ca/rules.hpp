// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who may do what at a CA. The rules are Fabric CA's, except that a client cannot obtain a node's name or role. These
// functions are pure. They fail with the reasons of rejections.hpp.
#pragma once

#include <span>

#include "fabric/ca/records.hpp"
#include "fabric/ca/rejections.hpp"

namespace hanse::fabric::ca {

inline constexpr std::string_view kRoles = "hf.Registrar.Roles", kDelegateRoles = "hf.Registrar.DelegateRoles";
inline constexpr std::string_view kRegistrarAttributes = "hf.Registrar.Attributes", kRevoker = "hf.Revoker";
inline constexpr std::string_view kIntermediateCa = "hf.IntermediateCA", kGenerateCrl = "hf.GenCRL";
inline constexpr std::string_view kAffiliationManager = "hf.AffiliationMgr", kHosts = "hf.Hosts";
inline constexpr std::string_view kEnrollmentId = "hf.EnrollmentID", kType = "hf.Type", kAffiliation = "hf.Affiliation";

// Keeps a certificate small enough for a channel, which accepts identities of up to 16 KiB.
constexpr std::size_t kAttributeBytesMax = 8u << 10;

std::optional<bool> parse_flag(std::string_view text);  // Accepts 1, t, true, 0, f and false.
// Returns a serial number or key identifier in lower case, without colons and leading zeros.
std::string normalise_hex(std::string_view text);
std::int64_t revocation_reason(std::string_view name);  // An unknown name means "unspecified".

const Attribute* find_attribute(const Attributes& attributes, std::string_view name);
void set_attribute(Attributes& attributes, Attribute attribute);
// Sets each of the changes. An empty value removes the attribute.
void change_attributes(Attributes& attributes, const Attributes& changes);

// Returns an identity of the root affiliation that has every power.
Identity administrator(const std::string& id);

// Returns true if `affiliation` is `scope` or lies below it.
bool is_within(std::string_view affiliation, std::string_view scope);
Result<void> check_affiliation_name(std::string_view name, Reason reason);
// Checks the lengths and characters of the id, the type and the attributes.
Result<void> check_identity_fields(const Identity& identity, Reason reason);

// These fail with kUnauthorized.
Result<void> check_power(const Identity& caller, std::string_view flag_attribute);
Result<void> check_scope(const Identity& caller, std::string_view affiliation);
Result<std::vector<std::string>> managed_types(const Identity& caller);  // Returns an empty list for "all types".
Result<void> check_manages_type(const Identity& caller, std::string_view type);
Result<void> check_manages(const Identity& caller, const Identity& other);
// Checks that the registrar may set `changes` on an identity that has the `existing` attributes.
Result<void> check_may_set(const Identity& registrar, const Attributes& changes, const Attributes& existing);
// Checks that the registrar may set the other identity's secret, with which it could use that identity's powers to
// register nodes or obtain host names.
Result<void> check_may_set_secret(const Identity& registrar, const Identity& other);

// Returns true if the identity's certificates may name this DNS name or IP address. If the identity has hf.Hosts, that
// attribute must list the host. Otherwise the identity must be a peer or an orderer.
bool may_use_host(const Identity& identity, std::string_view host);
// Returns the organisational units of the identity's certificates. Fails with kCannotIssue if the affiliation would
// give the identity a role that its type does not.
Result<std::vector<std::string>> units_of(const Identity& identity);

// Returns the limit to store for a new identity. `requested` is 0 for the CA's limit.
Result<std::int64_t> enrollment_limit(std::int64_t requested, std::int64_t ca_limit);
// Checks that the identity is not revoked and has enrolments left.
Result<void> check_may_enroll(const Identity& identity, std::int64_t ca_limit);

struct AttributeRequest {
  std::string name;
  bool is_optional = false;
};
// Returns the attributes for a certificate, or nothing if the certificate needs no attribute extension.
Result<std::optional<Attributes>> select_attributes(const Identity& identity,
                                                    const std::optional<std::vector<AttributeRequest>>& requests);

}  // namespace hanse::fabric::ca
