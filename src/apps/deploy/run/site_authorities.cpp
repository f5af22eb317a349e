// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/site_authorities.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/pki/authority_files.hpp"
#include "base/utc_time.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse::deploy {

Result<SiteAuthorityState> load_site_authority(const std::string& directory) {
  SiteAuthorityState site{.revocation_lists = TRY(admin::pem_if_present(directory + "/crl.pem"))};
  std::vector<x509::RevocationList> lists;
  if (!site.revocation_lists.empty()) lists = TRY(x509::parse_revocation_lists(site.revocation_lists));
  std::error_code absent;
  for (std::filesystem::directory_iterator one(directory + "/issued", absent), end; one != end; one.increment(absent)) {
    if (one->path().extension() != ".crt") continue;
    const auto text = TRY(read_pem_file(one->path()));
    const auto certificate = x509::parse_certificate(text);
    if (!certificate) return fail(certificate.error(), "{}: {}", one->path().string(), certificate.error().text);
    const auto revokes_it = [&](const x509::RevocationList& list) { return x509::revokes(list, *certificate); };
    if (certificate->valid_until_s > wall_clock_ms() / 1000 && std::ranges::none_of(lists, revokes_it))
      site.certified_names.insert(certificate->name);
  }
  return site;
}

Result<void> revoke_site_certificates(const std::string& directory, const std::vector<std::string>& names) {
  auto authority = TRY(admin::Authority::open({.folder = directory, .days = kSiteAuthorityDays}, directory));
  std::vector<std::string> certificates;
  for (const std::string& name : names)
    std::ranges::move(TRY(authority.issued_to(name)), std::back_inserter(certificates));
  const auto lists = TRY(authority.revoke(certificates));
  return write_small_file(authority.file("crl.pem"), lists, kPublicMode);
}

}  // namespace hanse::deploy
