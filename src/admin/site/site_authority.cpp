// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/site_authority.hpp"

#include "admin/layout/chain_config.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/pki/identity_files.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/certificate_files.hpp"
#include "keys/pem_file.hpp"
#include "net/tls/tls.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

// The CA outlives its certificates, so that a renewal never has to reach all machines at the same time.
constexpr auto kSiteAuthorityValidity = x509::Validity::days(36'500);

Result<site::LinkSettings> link_files_of(const LocalProcess& process) {
  const auto config = TRY(load_process_config(process));
  if (const auto& link = config.link) return *link;
  return fail(Code::bad_config, "{}/config.ini has no port in [site]", process.folder);
}

}  // namespace

std::string certified_name(const LocalProcess& process) {
  if (process.role != Role::node) return process.name;
  const auto present = x509::load_certificate(process.folder + "/site/tls.crt");
  return present && number_in_name(present->name, Role::node) ? present->name : node_name(index_of(process.name));
}

Result<SiteAuthority> SiteAuthority::create(const std::string& site_folder, SiteChange& change) {
  const auto config = node::load_node_config(site_folder);
  const auto own = config ? read_pem_file(config->gateway.cert_file) : pass(config);
  auto identity = TRY(x509::create_authority(fmt::format("site{}-ca", index_of(site_folder)), kSiteAuthorityValidity,
                                             own ? x509::suite_of(*own) : Suite::standard));
  change.files.write(site_folder + "/site/ca.key", identity.key, kSecretMode);
  SiteAuthority authority;
  authority.site_folder_ = site_folder;
  authority.identity_ = std::move(identity);
  return authority;
}

Result<SiteAuthority> SiteAuthority::open(const std::string& site_folder) {
  const auto certificate = read_pem_file(site_folder + "/site/ca.crt");
  const auto key = read_open_key_file(site_folder + "/site/ca.key");
  const auto list = pem_if_present(site_folder + "/site/crl.pem");
  for (const auto* file : {&certificate, &key, &list})
    if (!*file) return fail(file->error(), "cannot load the site CA: {}", file->error().text);
  SiteAuthority authority;
  authority.site_folder_ = site_folder;
  authority.identity_ = {*certificate, *key};
  authority.revocation_list_ = *list;
  return authority;
}

std::string SiteAuthority::issued_file(const std::string& name) const {
  return fmt::format("{}/site/issued/{}.crt", site_folder_, name);
}

Result<std::string> SiteAuthority::issue(const LocalProcess& process, const std::string& key, std::int64_t days,
                                         SiteChange& change) const {
  TRY(check_may_issue(site_folder_, identity_.certificate, wall_clock_ms(), AuthorityKind::site));
  const std::string name = certified_name(process);
  const auto request = TRY(x509::make_request(name, key));
  const auto earlier = TRY(pem_if_present(issued_file(name)));
  auto certificate = x509::answer_request(identity_, request, name, x509::Usage::node, x509::Validity::days(days));
  if (certificate) change.files.write(issued_file(name), *certificate + earlier, kPublicMode);
  return certificate;
}

Result<void> SiteAuthority::certify(const LocalProcess& process, SiteChange& change) const {
  const std::string key = x509::create_key(x509::suite_of(identity_.certificate));
  const auto certificate = TRY(issue(process, key, kCertificateDays, change));
  change.new_folders.push_back(process.role == Role::node ? process.folder + "/site" : process.folder);
  change.files.write(process.folder + "/site/ca.crt", identity_.certificate, kPublicMode);
  change.files.write(process.folder + "/site/tls.crt", certificate, kPublicMode);
  change.files.write(process.folder + "/site/tls.key", key, kSecretMode);
  if (!revocation_list_.empty()) change.files.write(process.folder + "/site/crl.pem", revocation_list_, kPublicMode);
  return {};
}

Result<void> SiteAuthority::renew(const LocalProcess& process, std::int64_t days, SiteChange& change) const {
  const auto link = TRY(link_files_of(process));
  const auto key = TRY(read_open_key_file(link.key_file));
  const auto certificate = TRY(issue(process, key, days, change));
  change.files.write(link.cert_file, certificate, kPublicMode);
  change.reloads.push_back(process);
  change.report.done.push_back(fmt::format("{} is valid for {} day(s)", link.cert_file, days));
  return {};
}

Result<void> SiteAuthority::revoke(const std::string& name, SiteChange& change) const {
  const auto issued = read_pem_file(issued_file(name));
  if (!issued) return fail(issued.error(), "the site has no certificate for {}: {}", name, issued.error().text);
  const auto certificates = TRY(x509::split_certificates(*issued));
  std::set<std::string> files{site_folder_ + "/site/crl.pem"};
  for (const LocalProcess& process : processes_of_site(site_folder_)) {
    if (process.name == name) continue;
    const auto link = TRY(link_files_of(process));
    files.insert(net::revocation_file(link.ca_file));
    if (is_node(process.role)) change.reloads.push_back(process);
  }
  // The node's directory may have been restored, so its services can have revocations that the CA lacks.
  std::string earlier;
  for (const std::string& file : files)
    earlier += x509::keep_lists_of(identity_.certificate, pem_if_present(file).value_or("")).value_or("");
  const auto list = TRY(x509::revoke(identity_, earlier + revocation_list_, certificates, kSiteAuthorityValidity));
  for (const std::string& file : files) change.files.write(file, list, kPublicMode);
  change.files.remove(issued_file(name));
  change.report.done.push_back(fmt::format("revoked the certificate of {}", name));
  if (const auto error = find_clock_error(site_folder_, wall_clock_ms()))
    change.report.next.push_back("the revocation applies, but its date may be wrong: " + *error);
  return {};
}

}  // namespace hanse::admin
