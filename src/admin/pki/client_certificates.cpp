// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/client_certificates.hpp"

#include "admin/layout/client_files.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/pki_change.hpp"
#include "base/utc_time.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

void write_files(const std::string& folder, const std::vector<ClientFile>& files, CertificateChange& change) {
  for (const ClientFile& file : files) change.write(folder + "/" + file.name, file.text, file.mode);
}

// Returns a certificate request for the client's keys, and generates any that are missing.
Result<std::string> request_for(const std::string& folder, const std::string& name, const std::string& present,
                                Suite suite, bool is_rsa, CertificateChange& change) {
  const x509::KeyType type = is_rsa ? x509::KeyType::rsa : x509::KeyType::p256;
  const std::string key = present.empty() ? x509::create_key(suite, type) : x509::complete_key(present, suite);
  auto request = x509::make_request(name, key);
  if (request && key != present) write_files(folder, client_files("", "", key), change);
  return request;
}

// The CAs of the nodes that a client may connect to. Where the CA is kept apart, sdk/ or else ca/ has them.
Result<std::string> authorities_for_client(const std::string& folder, const Nodes& nodes, const Authority& authority) {
  std::string all;
  for (const node::NodeConfig& node : nodes) all += TRY(read_pem_file(node.gateway.ca_file)) + '\n';
  if (nodes.empty()) {
    for (const char* name : {"/sdk/ca.crt", "/sdk/sm_ca.crt"}) all += read_pem_file(folder + name).value_or("");
    all = all.empty() ? authority.generations() : all + '\n' + authority.certificate();
  }
  return add_authority("", all);
}

// Certifies the request and writes to `options.to` all that an SDK needs except the key. Returns the certificate.
Result<std::string> certify_request(const ClientCertificateRequest& options, const Authority& authority,
                                    const std::string& request, const Nodes& nodes, CertificateChange& change,
                                    CertificateReport& report) {
  authority.keep(read_client_certificates(options.to), change);
  auto certificate = TRY(authority.answer(request, options.name, x509::Usage::client, change));
  auto trusted = TRY(authorities_for_client(options.folder, nodes, authority));
  write_files(options.to, client_files(trusted, certificate, ""), change);
  const x509::Certificate issued = *x509::parse_certificate(certificate);
  report.done.push_back(fmt::format("{}: {} issued a certificate to client {}, valid until {}", options.to,
                                    authority.name(), issued.name, date_of(issued.valid_until_s)));
  note_unanswered_parts(request, certificate, report);
  return certificate;
}

// For a client whose keys are kept here. It gets new keys if `key` is empty or was revoked.
Result<void> certify_local_client(ClientCertificateRequest options, const std::string& key, const Nodes& nodes,
                                  CertificateChange& change, CertificateReport& report) {
  options.to = client_folder(options.folder, options.name);
  const auto authority = TRY(Authority::open(options.authority, options.folder));
  const std::string before = read_client_certificates(options.to);
  const bool is_rsa =
      options.rsa || (before.empty() ? authority.key_type() : x509::key_type_of(before)) == x509::KeyType::rsa;
  const std::string kept = authority.has_revoked(before) ? "" : key;
  const auto request = TRY(request_for(options.to, options.name, kept, authority.suite(), is_rsa, change));
  TRY(certify_request(options, authority, request, nodes, change, report));
  return {};
}

Result<void> plan_new_client(const ClientCertificateRequest& options, const Nodes& nodes, CertificateChange& change,
                             CertificateReport& report) {
  const std::string to = client_folder(options.folder, options.name);
  if (node::path_exists(to))
    return fail(Code::in_use, "{} already exists; use `hanse client renew` to issue a new certificate", to);
  report.next.emplace_back(
      "give that directory to the client as its SDK's certPath, and do not keep a copy of its keys");
  return certify_local_client(options, "", nodes, change, report);
}

Result<void> plan_client_renewal(const ClientCertificateRequest& options, const Nodes& nodes, CertificateChange& change,
                                 CertificateReport& report) {
  const auto key = read_client_keys(client_folder(options.folder, options.name));
  if (!key)
    return fail(key.error(), "{}; a client that holds its own key must use `hanse client request`", key.error().text);
  return certify_local_client(options, *key, nodes, change, report);
}

// Runs on the client's machine, and reuses its key if it has one.
Result<void> plan_client_request(const ClientCertificateRequest& options, const Nodes&, CertificateChange& change,
                                 CertificateReport& report) {
  const std::string key_file = options.to + "/sdk.key", file = options.to + "/sdk.csr";
  const auto key = TRY(node::path_exists(key_file) ? read_client_keys(options.to) : Result<std::string>(""));
  const Suite suite = options.sm ? Suite::sm : Suite::standard;
  const auto text = TRY(request_for(options.to, options.name, key, suite, options.rsa, change));
  change.write(file, text, kPublicMode);
  report.done.push_back(
      fmt::format("wrote certificate request {} for {}; the private key stays in {}", file, options.name, key_file));
  report.next.emplace_back(
      "ask the CA's operator to run: hanse client issue DIR sdk.csr OUT_DIR; then copy the files from OUT_DIR to the "
      "key's directory");
  return {};
}

Result<void> plan_client_issue(const ClientCertificateRequest& options, const Nodes& nodes, CertificateChange& change,
                               CertificateReport& report) {
  const auto asked = TRY(read_pem_file(options.file));
  const auto authority = TRY(Authority::open(options.authority, options.folder));
  const auto certificate = TRY(certify_request(options, authority, asked, nodes, change, report));
  report.next.push_back(
      fmt::format("send the certificates in {} to the client, to be stored next to its sdk.key", options.to));
  return options.accepted.has(Risk::revoked_key) ? Result<void>() : authority.check_key_not_revoked(certificate);
}

}  // namespace

Result<CertificateReport> create_client_certificate(const ClientCertificateRequest& options) {
  const PkiChange command{.folder = options.folder,
                          .operation = "client new " + options.name,
                          .scope = PkiScope::files,
                          .needs_nodes = false,
                          .runs_once = true};
  return run_pki_change(command, std::bind_front(plan_new_client, options));
}

Result<CertificateReport> renew_client_certificate(const ClientCertificateRequest& options) {
  const PkiChange command{.folder = options.folder,
                          .operation = "client renew " + options.name,
                          .scope = PkiScope::files,
                          .needs_nodes = false};
  return run_pki_change(command, std::bind_front(plan_client_renewal, options));
}

Result<CertificateReport> request_client_certificate(const ClientCertificateRequest& options) {
  TRY(node::create_parent_directories(options.to + "/sdk.csr"));
  const PkiChange command{
      .folder = options.to, .operation = "client request", .scope = PkiScope::files, .needs_nodes = false};
  return run_pki_change(command, std::bind_front(plan_client_request, options));
}

Result<CertificateReport> issue_client_certificate(const ClientCertificateRequest& options) {
  const PkiChange command{
      .folder = options.folder, .operation = "client issue", .scope = PkiScope::files, .needs_nodes = false};
  return run_pki_change(command, std::bind_front(plan_client_issue, options));
}

}  // namespace hanse::admin
