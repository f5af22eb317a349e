// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The server certificate of a node's Web3 port. Web3 clients check the host name, which a node's own certificate does
// not contain, so the port has a certificate and key of its own. A node passes both to its RPC services.
#pragma once

#include "admin/pki/authority_files.hpp"

namespace hanse::admin {

constexpr const char* kWeb3CertificateFile = "conf/web3.crt";
constexpr const char* kWeb3KeyFile = "conf/web3.key";
constexpr std::int64_t kWeb3CertificateDays = 820;  // Apple's systems reject server certificates of over 825 days.

struct Web3CertificateRequest {
  std::string folder;
  std::vector<std::string> hosts;  // If empty, each node keeps the hosts of its current certificate.
  std::string output_folder;       // If set, the files are written there and no node changes.
  AuthorityOptions authority = {.days = kWeb3CertificateDays};
  Risks accepted = {};
};

// Gives each node in the directory a new Web3 certificate and key, and sets the keys in config.ini. Running nodes
// reload. Errors: those of run_pki_change(); bad_request (no hosts), bad_certificate (an invalid host), refused.
Result<CertificateReport> issue_web3_certificates(const Web3CertificateRequest& request);

// Plans a new certificate for the same hosts if the node's Web3 certificate came from `authority` or a predecessor.
// Otherwise it notes in `report` that the operator has to renew the certificate.
Result<void> plan_web3_renewal(const node::NodeConfig& node, const Authority& authority, CertificateChange& change,
                               CertificateReport& report);

std::string web3_certificate_name(const std::string& node_name);
Result<std::vector<std::string>> load_web3_hosts(const std::string& certificate_file);
// Appends the loopback names and a specific `listen_host`, normalises each host and removes duplicates.
// Errors: bad_certificate.
Result<std::vector<std::string>> complete_web3_hosts(std::vector<std::string> hosts, const std::string& listen_host);

}  // namespace hanse::admin
