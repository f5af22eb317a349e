// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/node_certificates.hpp"

#include <algorithm>

#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/pki_change.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/certificate_files.hpp"
#include "keys/pem_file.hpp"
#include "net/tls/tls.hpp"
#include "node/config/paths.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

Result<std::vector<CertificateEntry>> certificates_of_node(const node::NodeConfig& node) {
  const std::string& file = node.gateway.cert_file;
  const auto own = TRY(x509::load_own_certificates(file));
  const node::Revocations record = TRY(node::read_revocations(node.folder));
  std::vector<CertificateEntry> rows;
  for (const x509::Certificate& one : own)
    rows.push_back({node.name, "node", one.name, one.issuer, one.serial, file, one.valid_until_s, one.suite});
  if (const std::string& web3 = node.rpc.web3_cert_file; !web3.empty() && web3 != file) {
    const auto one = TRY(x509::load_certificate(web3));
    rows.push_back({node.name, "web3", one.name, one.issuer, one.serial, web3, one.valid_until_s, one.suite});
    rows.back().hosts = TRY(load_web3_hosts(web3));
  }
  for (const std::string& bundle : bundles_of(node)) {
    const auto authorities = TRY(x509::load_certificates(bundle));
    for (const x509::Certificate& one : authorities)
      rows.push_back({node.name, "authority", one.name, one.issuer, one.serial, bundle, one.valid_until_s, one.suite});
    const std::string path = net::revocation_file(bundle);
    node::Revocations revoked{.lists = TRY(x509::keep_lists_of(TRY(read_pem_file(bundle)), record.lists))};
    if (node::path_exists(path)) TRY(x509::load_revocation_lists(path));
    revoked.merge({.lists = TRY(pem_if_present(path))});
    if (revoked.lists.empty()) continue;
    const auto lists = TRY(x509::parse_revocation_lists(revoked.lists));
    for (const x509::RevocationList& one : lists) {
      rows.push_back(
          {node.name, "revoked", fmt::format("{} certificates", one.serials.size()), one.issuer, "", path, one.next_s});
      for (std::size_t i = 0; i < own.size(); ++i) rows[i].revoked |= x509::revokes(one, own[i]);
    }
  }
  return rows;
}

// Returns the name in the node's certificate, or the configured name if the certificate is unreadable.
std::string subject_name(const node::NodeConfig& node) {
  const auto certificate = x509::load_certificate(node.gateway.cert_file);
  return certificate && !certificate->name.empty() ? certificate->name : node.name;
}

Result<std::string> request_of(const node::NodeConfig& node, const std::string& key) {
  auto request = x509::make_request(subject_name(node), key);
  if (!request) return fail(request.error(), "{}: {}", node.gateway.key_file, request.error().text);
  return request;
}

// TiKV's client reads its key by itself, so that one is never encrypted.
void write_key(const node::NodeConfig& node, const std::string& key, CertificateChange& change) {
  if (node.gateway.key_file == node.tikv.key_file) change.write_as_is(node.gateway.key_file, key, kSecretMode);
  else change.write(node.gateway.key_file, key, kSecretMode);
}

// Returns the old certificates of suites that this CA does not issue. They come from another CA and are kept.
std::string not_renewed(const std::string& before, const std::string& renewed) {
  const std::vector<x509::Certificate> fresh = *x509::parse_certificates(renewed);
  std::string rest;
  for (const std::string& one : x509::split_certificates(before).value_or(std::vector<std::string>()))
    if (std::ranges::count(fresh, x509::suite_of(one), &x509::Certificate::suite) == 0) rest += one;
  return rest;
}

Result<void> plan_node_renewal(const NodeCertificateRequest& options, const Nodes& nodes, CertificateChange& change,
                               CertificateReport& report) {
  if (nodes.front().failover.begins_as_standby)
    return fail(
        Code::refused,
        "a standby uses its node's certificate; run `hanse certificate renew SITE`, then `hanse site sync SITE`");
  const auto authority = TRY(Authority::open(options.authority, options.folder));
  for (const node::NodeConfig& node : nodes) {
    const std::string before = read_pem_file(node.gateway.cert_file).value_or("");
    const x509::KeyType type = options.rsa ? x509::KeyType::rsa : x509::key_type_of(before);
    const bool was_revoked = authority.has_revoked(before);
    const bool is_new = options.new_key || was_revoked || type != x509::key_type_of(before);
    const auto present = TRY(is_new ? Result<std::string>(x509::create_key(Suite::standard, type))
                                    : read_open_key_file(node.gateway.key_file));
    const std::string key = x509::complete_key(present, authority.suite());
    const auto request = TRY(request_of(node, key));
    authority.keep(before, change);
    const auto certificate = TRY(authority.answer(request, "", x509::Usage::node, change));
    if (is_new || key != present) write_key(node, key, change);
    change.write(node.gateway.cert_file, certificate + not_renewed(before, certificate), kPublicMode);
    report.done.push_back(
        fmt::format("{}: renewed by {} until {}{}", node.name, authority.name(),
                    date_of(x509::parse_certificate(certificate)->valid_until_s),
                    was_revoked ? "; generated a new key because the old certificate was revoked" : ""));
    TRY(plan_web3_renewal(node, authority, change, report));
    if (options.new_key && !was_revoked)
      report.next.push_back(
          fmt::format("the old certificate of {} remains valid; if its key leaked, see "
                      "docs/operate/runbooks/network.md#leaked-tls-key",
                      node.name));
  }
  return {};
}

Result<node::NodeConfig> one_node(const std::string& folder) {
  auto nodes = TRY(nodes_in(folder));
  if (nodes.size() != 1)
    return fail(Code::bad_config, "{} contains {} nodes; specify a single node directory", folder, nodes.size());
  return std::move(nodes.front());
}

Result<void> plan_node_request(const NodeCertificateRequest& options, const Nodes&, CertificateChange& change,
                               CertificateReport& report) {
  const auto node = TRY(one_node(options.folder));
  const auto present = TRY(read_open_key_file(node.gateway.key_file));
  const std::vector<CertificateEntry> rows = certificates_of_node(node).value_or(std::vector<CertificateEntry>());
  const bool was_revoked = std::ranges::any_of(rows, &CertificateEntry::revoked);
  // After an earlier request the key no longer fits the revoked certificate, and that request must stay valid.
  const std::string before = read_pem_file(node.gateway.cert_file).value_or("");
  const bool needs_new_key = was_revoked && x509::certifies_key(before, present);
  const std::string kept =
      needs_new_key ? x509::create_key(x509::suite_of(before), x509::key_type_of(before)) : present;
  const std::string key = x509::complete_key(kept, options.sm ? Suite::sm : Suite::standard);
  const auto text = TRY(request_of(node, key));
  if (key != present) write_key(node, key, change);
  change.write(options.file, text, kPublicMode);
  report.done.push_back(fmt::format("wrote certificate request {} for {}; the {} stays in the node directory",
                                    options.file, subject_name(node),
                                    was_revoked ? "old key was revoked, and the new key" : "key"));
  report.next.push_back(
      fmt::format("ask the CA's operator to run: hanse certificate issue DIR {} CERT_FILE; then run: hanse certificate "
                  "install {} CERT_FILE",
                  options.file, options.folder));
  return {};
}

Result<void> plan_install_lists(const std::string& file, const std::string& pem, const Nodes& nodes,
                                CertificateChange& change, CertificateReport& report) {
  if (const auto put = put_lists(nodes, pem, change); !put) return fail(put.error(), "{}: {}", file, put.error().text);
  report.done.push_back(fmt::format("{}: installed; the certificates that it revokes are now rejected", file));
  return {};
}

Result<void> plan_install_certificate(const std::string& file, const std::string& pem, Risks accepted,
                                      const Nodes& nodes, CertificateChange& change, CertificateReport& report) {
  const auto certificate = x509::parse_certificate(pem);
  if (!certificate) return fail(certificate.error(), "{}: {}", file, certificate.error().text);
  if (!accepted.has(Risk::outage) && certificate->valid_from_s > wall_clock_ms() / 1000)
    return fail(Error{.code = Code::bad_certificate, .risks = {Risk::outage}},
                "{} is not valid before {}, so peers would reject the node. Compare the clocks of this machine and the "
                "CA's, and request another certificate; or add --accept outage",
                file, utc_text(certificate->valid_from_s * 1000));
  change.write(nodes.front().gateway.cert_file, pem, kPublicMode);
  report.done.push_back(fmt::format("{}: installed a certificate from {}, valid until {}", nodes.front().name,
                                    certificate->issuer, date_of(certificate->valid_until_s)));
  return {};
}

}  // namespace

Result<std::vector<CertificateEntry>> list_certificates(const std::string& folder) {
  const Nodes nodes = TRY(nodes_in(folder));
  std::vector<CertificateEntry> all;
  for (const node::NodeConfig& node : nodes) {
    const auto entries = TRY(certificates_of_node(node));
    all.insert(all.end(), entries.begin(), entries.end());
  }
  return all;
}

Result<CertificateReport> renew_node_certificates(const NodeCertificateRequest& options) {
  const PkiChange command{.folder = options.folder, .operation = "certificate renew", .scope = PkiScope::certificates};
  return run_pki_change(command, std::bind_front(plan_node_renewal, options));
}

Result<CertificateReport> request_node_certificate(const NodeCertificateRequest& options) {
  const PkiChange command{.folder = options.folder, .operation = "certificate request", .scope = PkiScope::files};
  return run_pki_change(command, std::bind_front(plan_node_request, options));
}

Result<CertificateReport> issue_node_certificate(const NodeCertificateRequest& options) {
  const auto authority = TRY(Authority::open(options.authority, options.folder));
  const auto asked = TRY(read_pem_file(options.file));
  CertificateChange change;
  const auto certificate = authority.answer(asked, "", x509::Usage::node, change);
  if (!certificate) return fail(certificate.error(), "{}: {}", options.file, certificate.error().text);
  if (const auto fresh = authority.check_key_not_revoked(*certificate);
      !fresh && !options.accepted.has(Risk::revoked_key))
    return pass(fresh);
  change.write(options.output_file, *certificate, kPublicMode);
  TRY(change.apply({}));
  const x509::Certificate issued = *x509::parse_certificate(*certificate);
  CertificateReport report{
      {fmt::format("{}: {} issued a certificate to {}, valid until {}", options.output_file, authority.name(),
                   issued.name, date_of(issued.valid_until_s))},
      {},
      {fmt::format("on the requesting node, run: hanse certificate install DIR {}", options.output_file)}};
  note_unanswered_parts(asked, *certificate, report);
  return report;
}

Result<CertificateReport> install_certificate_file(const NodeCertificateRequest& options) {
  const auto pem = TRY(read_pem_file(options.file));
  PkiChange command{.folder = options.folder, .operation = "certificate install", .accepted = options.accepted};
  command.revokes = pem.contains("BEGIN X509 CRL");
  if (command.revokes) return run_pki_change(command, std::bind_front(plan_install_lists, options.file, pem));
  TRY(one_node(options.folder));
  command.scope = PkiScope::certificates;
  return run_pki_change(command, std::bind_front(plan_install_certificate, options.file, pem, options.accepted));
}

}  // namespace hanse::admin
