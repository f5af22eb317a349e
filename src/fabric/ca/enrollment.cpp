// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The routes cainfo, enroll and reenroll.
#include <openssl/x509v3.h>

#include "base/encoding/base64.hpp"
#include "fabric/ca/call.hpp"

namespace hanse::fabric::ca {
namespace {

// The version of Fabric CA whose API this is. The Java client chooses its token format by it.
constexpr const char* kApiVersion = "1.5.15";
constexpr std::size_t kCertificateBytesMax = 40u << 10;  // Its token must fit into a request's header.

Result<Profile> parse_profile(const std::string& name) {
  if (name.empty()) return Profile::enrollment;
  if (name == "tls") return Profile::tls;
  if (name == "ca") return Profile::authority;
  return reject(kCannotIssue, "Invalid profile: '{:.255}'", name);
}

std::int64_t valid_hours(const Settings& settings, Profile profile) {
  if (profile == Profile::authority) return settings.ca_hours;
  return profile == Profile::tls ? settings.tls_hours : settings.enrollment_hours;
}

Result<void> check_authority_request(const Call& call, Profile profile) {
  TRY(check_power(call.caller, kIntermediateCa));
  if (profile != Profile::authority)
    return reject(kCannotIssue, "Certificate signing failure: a CA certificate needs the profile 'ca'");
  if (!call.issuer.may_issue_authorities())
    return reject(kCannotIssue, "Certificate signing failure: this CA's path length does not allow intermediate CAs");
  return {};
}

// Returns the requested names that the caller may have. fabric-ca-client adds its machine's name to every request, so a
// forbidden host is an error only where a TLS certificate is requested for it.
Result<std::vector<x509::AlternativeName>> select_names(const Call& call, const SigningRequest& request,
                                                        Profile profile) {
  const auto hosts = TRY(call.body.texts("hosts"));
  const auto requested = call.body.has("hosts") ? TRY(parse_hosts(hosts)) : request.hosts;
  std::vector<x509::AlternativeName> names;
  for (const x509::AlternativeName& name : requested) {
    if ((name.kind != GEN_DNS && name.kind != GEN_IPADD) || may_use_host(call.caller, name.value))
      names.push_back(name);
    else if (profile == Profile::tls && call.body.has("hosts"))
      return reject(kBadRequestField,
                    "'{}' cannot have the host name {}. For a TLS client certificate, pass --csr.hosts ''. For a "
                    "server, a registrar must list the name in the attribute {}",
                    call.caller.id, name.value, kHosts);
  }
  // Without a DNS name, OpenSSL and Node.js would accept the common name as a host name.
  if (!may_use_host(call.caller, call.caller.id) &&
      std::ranges::count(names, GEN_DNS, &x509::AlternativeName::kind) == 0)
    names.push_back({GEN_DNS, "no-host.invalid"});
  return names;
}

Result<Json> issue_to_caller(Call& call) {
  const std::string pem = TRY(call.body.text("certificate_request"));
  const SigningRequest request = TRY(parse_signing_request(pem));
  const Identity& caller = call.caller;
  if (request.common_name != caller.id)
    return reject(kWrongCommonName, "The CSR subject common name must equal the enrollment ID");
  const Profile profile = TRY(parse_profile(TRY(call.body.text("profile"))));
  if (request.is_for_authority || profile == Profile::authority) TRY(check_authority_request(call, profile));

  const auto units = TRY(units_of(caller));
  x509::CertificateTemplate fields{subject_of(request.subject, caller.id, units), call.now_s - kBackdatingS,
                                   call.now_s + valid_hours(call.settings, profile) * kHourS, extensions_of(profile)};
  if (profile != Profile::authority) fields.alternative_names = TRY(select_names(call, request, profile));
  const auto requested = TRY(call.body.attribute_requests("attr_reqs"));
  if (const auto attributes = TRY(select_attributes(caller, requested)))
    fields.raw_extensions.push_back(attribute_extension(*attributes));

  CertificateRecord record = TRY(call.issuer.issue(std::move(fields), request.key.get(), call.now_s));
  if (record.pem.size() > kCertificateBytesMax)
    return reject(kBadRequestField, "The certificate would be too large; request fewer hosts or attributes");
  record.owner = caller.id;
  TRY(call.registry.add_certificate(record));
  call.subject = record.id.serial;
  Json info = TRY(get_info(call));
  return Json{{"Cert", to_base64(record.pem)}, {"ServerInfo", std::move(info)}};
}

}  // namespace

// The Node client decodes the Idemix keys even if they are empty.
Result<Json> get_info(Call& call) {
  return Json{{"CAName", call.settings.name},
              {"CAChain", to_base64(call.issuer.chain())},
              {"IssuerPublicKey", ""},
              {"IssuerRevocationPublicKey", ""},
              {"Version", kApiVersion}};
}

Result<Json> enroll(Call& call) {
  ++call.caller.enrollments;
  TRY(call.registry.save_identity(call.caller));
  return issue_to_caller(call);
}

Result<Json> reenroll(Call& call) { return issue_to_caller(call); }

}  // namespace hanse::fabric::ca
