// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whom nodes trust: `hanse certificate trust`, `distrust`, `new-authority` and `revoke`.
#pragma once

#include <functional>
#include <string>

#include "crypto/x509/x509.hpp"
#include "management/admin/pki/certificate_files.hpp"

namespace CLI {
class App;
}

namespace hanse::admin {

// Adds revocation lists to those of each node, as far as one of its authorities signed them. Errors: bad_certificate,
// also where none did.
Result<void> put_lists(const Nodes& nodes, const std::string& lists, CertificateChange& change);

// Merges `more` with all revocation lists that the nodes have, and returns those that one of `authorities` signed.
// Errors: io, bad_certificate.
Result<std::string> collect_revocation_lists(const Nodes& nodes, const std::string& authorities,
                                             const std::string& more = {});

// Takes the authorities that `is_meant` picks from whom the nodes trust, and the clients whose files lie in the folder,
// with their revocation lists: a node reads no list of whom it does not trust. Answers whether there was one. Errors:
// bad_config (nobody would be left).
Result<bool> take_out_authorities(const Nodes& nodes, const std::string& folder,
                                  const std::function<bool(const x509::Certificate&)>& is_meant,
                                  CertificateChange& change);

void add_certificate_trust(Commands& commands, CLI::App& certificate);

}  // namespace hanse::admin
