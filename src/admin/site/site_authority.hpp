// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A site's CA, whose certificates authenticate only the links between the site's processes. It plans changes to files
// (site_folder.hpp) and writes nothing itself.
#pragma once

#include "admin/site/site_change.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::admin {

// The name in a process's certificate. It begins with the role, while a node's folder may have any name and be renamed.
std::string certified_name(const LocalProcess& process);

class SiteAuthority {
 public:
  static Result<SiteAuthority> create(const std::string& site_folder, SiteChange& change);
  static Result<SiteAuthority> open(const std::string& site_folder);  // errors: io, bad_key

  // Gives a new process its folder site/.
  Result<void> certify(const LocalProcess& process, SiteChange& change) const;
  // Issues a new certificate for the key that the process has.
  Result<void> renew(const LocalProcess& process, std::int64_t days, SiteChange& change) const;
  // Revokes all certificates of that name. The other processes get the list, and the nodes are told to read it.
  Result<void> revoke(const std::string& name, SiteChange& change) const;

 private:
  std::string issued_file(const std::string& name) const;
  Result<std::string> issue(const LocalProcess& process, const std::string& key, std::int64_t days,
                            SiteChange& change) const;

  std::string site_folder_;
  x509::Identity identity_;
  std::string revocation_list_;  // PEM; empty: nothing is revoked
};

}  // namespace hanse::admin
