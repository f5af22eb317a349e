// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/certificate_trust.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "admin/layout/chain_files.hpp"
#include "admin/layout/client_files.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/pki/pki_change.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "keys/certificate_files.hpp"
#include "keys/pem_file.hpp"
#include "net/tls/tls.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// CA bundles with pending edits.
class Bundles {
 public:
  Result<std::string> text(const std::string& file) const {
    const auto changed = changed_.find(file);
    return changed == changed_.end() ? read_pem_file(file) : changed->second;
  }
  void set(const std::string& file, std::string text) { changed_[file] = std::move(text); }
  void write(CertificateChange& change) const {
    for (const auto& [file, text] : changed_) change.write(file, text, kPublicMode);
  }

 private:
  std::map<std::string, std::string> changed_;
};

// Returns the CA bundles of the nodes and of the clients in the directory.
std::vector<std::string> all_bundles(const Nodes& nodes, const std::string& folder) {
  std::vector<std::string> files = client_bundles(folder);
  for (const node::NodeConfig& node : nodes) std::ranges::move(bundles_of(node), std::back_inserter(files));
  return files;
}

Result<bool> trusts(const Bundles& bundles, const std::string& file, const x509::Certificate& authority) {
  const auto text = TRY(bundles.text(file));
  const auto present = x509::parse_certificates(text);
  if (!present) return fail(present.error(), "{}: {}", file, present.error().text);
  return std::ranges::find(*present, authority.fingerprint, &x509::Certificate::fingerprint) != present->end();
}

// Adds the CA to the bundle unless it is present. Errors: bad_certificate (not a CA certificate).
Result<void> add_trusted_authority(const std::string& file, const std::string& pem, Bundles& bundles) {
  const auto parsed = TRY(x509::parse_certificate(pem));
  if (!parsed.authority) return fail(Code::bad_certificate, "{} is not a CA certificate", parsed.name);
  if (!belongs_in(file, parsed.suite)) return {};
  if (TRY(trusts(bundles, file, parsed))) return {};
  std::string text = *bundles.text(file);
  if (!text.ends_with('\n')) text += '\n';
  bundles.set(file, text + pem);
  return {};
}

bool has_name(const x509::Certificate& certificate, const std::string& name) {
  return certificate.name == name || (name.size() >= 8 && to_hex(certificate.fingerprint).starts_with(name));
}

using IsMeant = std::function<bool(const x509::Certificate&)>;

Result<bool> remove_from_bundle(const std::string& file, const IsMeant& is_meant, Bundles& bundles) {
  const auto text = TRY(bundles.text(file));
  const auto all = x509::split_certificates(text);
  if (!all) return fail(all.error(), "{}: {}", file, all.error().text);
  std::string rest;
  bool found = false;
  for (const std::string& one : *all)
    if (is_meant(*x509::parse_certificate(one))) found = true;
    else rest += one;
  if (rest.empty())
    return fail(Code::bad_config, "{} would contain no CA; add the new CA first with `hanse certificate trust`", file);
  if (found) bundles.set(file, rest);
  return found;
}

// Returns the node's CAs, keyed by the file that holds their revocation lists.
Result<std::map<std::string, std::string>> by_list_file(const node::NodeConfig& node, const Bundles& bundles) {
  std::map<std::string, std::string> out;
  for (const std::string& file : bundles_of(node)) out[net::revocation_file(file)] += TRY(bundles.text(file)) + '\n';
  return out;
}

// Removes the revocation lists of CAs that are no longer trusted.
Result<void> prune_revocation_lists(const node::NodeConfig& node, const Bundles& bundles, CertificateChange& change) {
  const auto files = TRY(by_list_file(node, bundles));
  for (const auto& [file, authorities] : files) {
    const auto present = TRY(pem_if_present(file));
    const auto kept = x509::keep_lists_of(authorities, present);
    if (!kept) return fail(kept.error(), "{}: {}", file, kept.error().text);
    if (!present.empty()) change.write(file, *kept, kPublicMode);
  }
  return {};
}

// A node may accept clients only from its own organisation. That organisation's next CA belongs in those bundles too.
std::vector<std::string> client_bundles_for_successor(const Nodes& nodes, const x509::Certificate& authority) {
  const std::string organisation = organisation_of(authority.name);
  const auto is_predecessor = [&](const x509::Certificate& one) { return organisation_of(one.name) == organisation; };
  std::vector<std::string> files;
  for (const node::NodeConfig& node : nodes) {
    const auto own = x509::load_certificate(node.gateway.cert_file);
    if (!own || organisation_of(own->issuer) != organisation) continue;
    for (const std::string& file : bundles_of(node)) {
      const auto present = x509::load_certificates(file);
      if (file != node.gateway.ca_file && present && std::ranges::any_of(*present, is_predecessor))
        files.push_back(file);
    }
  }
  return files;
}

Result<void> plan_trust(const TrustRequest& options, const Nodes& nodes, CertificateChange& change,
                        CertificateReport& report) {
  const auto pem = TRY(read_pem_file(options.file));
  const auto authorities = x509::split_certificates(pem);
  if (!authorities) return fail(authorities.error(), "{}: {}", options.file, authorities.error().text);
  std::vector<std::string> files = client_bundles(options.folder);
  for (const node::NodeConfig& node : nodes) files.push_back(node.gateway.ca_file);
  Bundles bundles;
  for (const std::string& one : *authorities) {
    for (const std::string& file : files) TRY(add_trusted_authority(file, one, bundles));
    const x509::Certificate parsed = *x509::parse_certificate(one);
    report.done.push_back(fmt::format("trusted: {} ({:.16}…), until {}", parsed.name, to_hex(parsed.fingerprint),
                                      date_of(parsed.valid_until_s)));
    for (const std::string& file : client_bundles_for_successor(nodes, parsed)) {
      TRY(add_trusted_authority(file, one, bundles));
      report.done.push_back(
          fmt::format("{} has the same name as your organisation, so {} accepts its clients", parsed.name, file));
    }
  }
  bundles.write(change);
  report.next.push_back(
      "verify the fingerprint in brackets with the CA's operator, and install its crl.pem if it has one");
  return {};
}

// Returns the fingerprints of the matching CAs in both suites. A CA's SM2 certificate follows its standard one.
Result<std::set<Hash>> authorities_named(const std::string& name, const Nodes& nodes, const std::string& folder) {
  std::set<Hash> found;
  for (const std::string& file : all_bundles(nodes, folder)) {
    const auto all = TRY(x509::load_certificates(file));
    const x509::Certificate* before = nullptr;
    for (const x509::Certificate& one : all) {
      if (has_name(one, name)) found.insert(one.fingerprint);
      const bool are_twins = before && before->name == one.name && before->suite < one.suite;
      if (are_twins && (has_name(one, name) || has_name(*before, name)))
        found.insert({before->fingerprint, one.fingerprint});
      before = &one;
    }
  }
  return found;
}

// Returns the directory's clients that have a certificate from one of these CAs.
std::set<std::string> clients_certified_by(const std::set<std::string>& issuers, const std::string& folder) {
  std::set<std::string> clients;
  for (const fs::path bundle : client_bundles(folder))
    if (const auto own = x509::parse_certificates(read_client_certificates(bundle.parent_path())))
      for (const x509::Certificate& certificate : *own)
        if (issuers.contains(certificate.issuer)) clients.insert(bundle.parent_path().filename());
  return clients;
}

Result<void> plan_distrust(const TrustRequest& options, const Nodes& nodes, CertificateChange& change,
                           CertificateReport& report) {
  const auto meant = TRY(authorities_named(options.name, nodes, options.folder));
  std::set<std::string> names;
  const auto is_meant = [&](const x509::Certificate& one) {
    if (meant.contains(one.fingerprint)) names.insert(one.name);
    return meant.contains(one.fingerprint);
  };
  const auto found = TRY(take_out_authorities(nodes, options.folder, is_meant, change));
  if (!found)
    return fail(Code::not_found, "no CA named {}; list the CAs with `hanse certificate show {}`", options.name,
                options.folder);
  if (nodes.empty())
    report.next.push_back(fmt::format(
        "only client files were changed. On each of your nodes, run: hanse certificate distrust DIR {}", options.name));
  else
    report.done.push_back(
        fmt::format("{} is no longer trusted; connections that use its certificates will be closed", options.name));
  for (const std::string& client : clients_certified_by(names, options.folder))
    report.next.push_back(fmt::format(
        "the client {0} has a certificate from this CA, and cannot connect until you run: hanse client renew "
        "{1} {0}",
        client, options.folder));
  report.next.push_back(
      fmt::format("ask the other organisations to run: hanse certificate distrust DIR {}", options.name));
  return {};
}

// The new CA is added to every bundle that contains its predecessor.
Result<void> plan_new_authority(const TrustRequest& options, const Nodes& nodes, CertificateChange& change,
                                CertificateReport& report) {
  const auto authority = TRY(Authority::open(options.authority, options.folder));
  const auto next = TRY(authority.replace(options.sm ? Suite::sm : authority.suite(), change));
  const std::vector<x509::Certificate> before = *x509::parse_certificates(authority.certificate());
  const std::vector<std::string> parts = *x509::split_certificates(next.certificate);
  Bundles bundles;
  for (const std::string& file : all_bundles(nodes, options.folder)) {
    const auto part = std::ranges::find_if(before, [&](const auto& one) { return belongs_in(file, one.suite); });
    const auto trusted = TRY(part == before.end() ? Result<bool>(false) : trusts(bundles, file, *part));
    for (const std::string& one : parts) TRY(trusted ? add_trusted_authority(file, one, bundles) : Result<void>());
  }
  bundles.write(change);
  report.done.push_back(fmt::format("{} now issues certificates instead of {}{}",
                                    x509::parse_certificate(next.certificate)->name, authority.name(),
                                    nodes.empty() ? "" : "; the local nodes trust both"));
  if (is_deployment_directory(fs::path(authority.file("..")).lexically_normal())) {
    report.next.push_back(
        fmt::format("add [ca {}] with stage = trust to deploy.ini, and run: hanse deploy apply", authority.name()));
    return {};
  }
  const std::string renewal = nodes.empty() ? "hanse certificate request, issue and install for each node"
                                            : "hanse certificate renew " + options.folder;
  report.next.push_back(
      fmt::format("on your other machines and at other organisations, run: hanse certificate trust DIR {}; give remote "
                  "clients the new sdk/ca.crt",
                  authority.file("ca.crt")));
  report.next.push_back(fmt::format(
      "once everyone trusts the new CA: {}, and hanse client renew {} NAME for each client", renewal, options.folder));
  if (std::ranges::any_of(nodes, [](const node::NodeConfig& node) { return !node.rpc.web3_cert_file.empty(); }))
    report.next.push_back(fmt::format("before you renew, have Web3 clients trust {} too", authority.file("ca.crt")));
  if (std::ranges::any_of(nodes, [](const node::NodeConfig& node) { return !node.rpc.access_policy_file.empty(); }))
    report.next.push_back(
        fmt::format("the access policy lists certificates by CA name, so list each renewed client certificate: hanse "
                    "client add {} NAME --role ROLE --certificate FILE",
                    options.folder));
  report.next.push_back(fmt::format("once no certificate from the old CA is in use: hanse certificate distrust {} {}",
                                    options.folder, authority.name()));
  return {};
}

// Expands a directory name to the name in the certificate: node0 of bank-a is bank-a-node0.
std::string full_name(const std::string& who, const Nodes& nodes) {
  const auto node = std::ranges::find(
      nodes, who, [](const node::NodeConfig& one) { return fs::path(one.folder).filename().string(); });
  return node == nodes.end() ? who : node->name;
}

// The certificates in a file, and those that were issued with them.
Result<std::vector<std::string>> with_other_parts(const std::string& file, const Authority& authority) {
  const auto pem = TRY(read_pem_file(file));
  std::vector<std::string> all{pem};
  const auto first = x509::parse_certificate(pem);
  if (!first) return all;
  auto known = TRY(authority.issued_to(first->name));
  known.push_back(read_client_certificates(fs::absolute(file).parent_path().string()));
  for (const std::string& text : known)
    if (const auto parts = x509::parse_certificates(text);
        parts && std::ranges::count(*parts, first->fingerprint, &x509::Certificate::fingerprint) > 0)
      all.push_back(text);
  return all;
}

// Returns the certificates in the file `who`, or all certificates of the node or client with that name.
Result<std::vector<std::string>> certificates_of(const std::string& who, const Nodes& nodes, const std::string& folder,
                                                 const Authority& authority) {
  std::error_code none;
  if (fs::is_regular_file(who, none)) return with_other_parts(who, authority);
  const auto issued_to = [&](const std::string& name) -> Result<std::vector<std::string>> {
    auto all = TRY(authority.issued_to(name));
    std::ranges::move(TRY(authority.issued_to(web3_certificate_name(name))), std::back_inserter(all));
    return all;
  };
  auto found = TRY(issued_to(who));
  if (std::string own = read_client_certificates(client_folder(folder, who)); !own.empty())
    found.push_back(std::move(own));
  for (const node::NodeConfig& node : nodes)
    if (node.name == who && fs::exists(node.gateway.cert_file, none))
      found.push_back(TRY(read_pem_file(node.gateway.cert_file)));
  // A process on another machine has its organisation's name in its certificates.
  if (found.empty() && (number_in_name(who, Role::node) || is_deployment_directory(folder)))
    found = TRY(issued_to(fmt::format("{}-{}", organisation_of(authority.name()), who)));
  if (found.empty())
    return fail(Code::not_found,
                "{} is neither a file nor the name of a node or client known to CA {}; specify its certificate file",
                who, authority.name());
  return found;
}

Result<void> plan_revoke(const TrustRequest& options, const Nodes& nodes, CertificateChange& change,
                         CertificateReport& report) {
  auto authority = TRY(Authority::open(options.authority, options.folder));
  std::vector<std::string> certificates;
  for (const std::string& who : options.who) {
    const auto found = TRY(certificates_of(full_name(who, nodes), nodes, options.folder, authority));
    certificates.insert(certificates.end(), found.begin(), found.end());
    report.done.push_back(fmt::format("revoked: {}", who));
  }
  const auto lists = TRY(authority.revoke(certificates));
  if (options.who.empty()) report.done.push_back(fmt::format("{} re-signed its revocation list", authority.name()));
  if (const auto error = find_clock_error(options.folder, wall_clock_ms()))
    report.next.push_back(
        fmt::format("the list applies, but its dates may be wrong: {}. Correct the clock, then run: hanse certificate "
                    "revoke {}",
                    *error, options.folder));
  const std::string file = authority.file("crl.pem");
  for (const std::string& certificate : certificates) authority.keep(certificate, change);
  change.write(file, lists, kPublicMode);
  TRY(nodes.empty() ? Result<void>() : put_lists(nodes, lists, change));
  if (is_deployment_directory(options.folder))
    report.next.push_back("the list is NOT IN FORCE until you run: hanse deploy apply " + options.folder);
  else if (nodes.empty() && !node_folders(options.folder))
    report.next.emplace_back("this directory has no nodes, so NO NODE ENFORCES THIS LIST YET");
  report.next.push_back(
      fmt::format("on your other machines and at other organisations, run: hanse certificate install DIR {}", file));
  if (!options.who.empty())
    report.next.push_back(
        "a revoked node remains a member of its groups; reconnect it with `hanse certificate renew`, or remove it with "
        "`hanse node remove`");
  return {};
}

}  // namespace

Result<void> put_lists(const Nodes& nodes, const std::string& lists, CertificateChange& change) {
  bool taken = false;
  for (const node::NodeConfig& node : nodes) {
    const auto files = TRY(by_list_file(node, {}));
    for (const auto& [file, authorities] : files) {
      const auto ours = TRY(x509::keep_lists_of(authorities, lists));
      const auto present = TRY(pem_if_present(file));
      if (ours.empty()) continue;
      auto merged = x509::merge_revocation_lists(present, ours);
      if (!merged) return fail(merged.error(), "{}: {}", file, merged.error().text);
      change.write(file, std::move(*merged), kPublicMode);
      taken = true;
    }
  }
  return taken ? Result<void>()
               : fail(Code::bad_certificate, "found no revocation list signed by a CA that the nodes trust");
}

Result<std::string> collect_revocation_lists(const Nodes& nodes, const std::string& authorities,
                                             const std::string& more) {
  std::string all = more;
  for (const node::NodeConfig& node : nodes)
    for (const std::string& bundle : bundles_of(node)) {
      const auto lists = TRY(pem_if_present(net::revocation_file(bundle)));
      all = TRY(x509::merge_revocation_lists(all, lists));
    }
  return x509::keep_lists_of(authorities, all);
}

Result<bool> take_out_authorities(const Nodes& nodes, const std::string& folder, const IsMeant& is_meant,
                                  CertificateChange& change) {
  Bundles bundles;
  bool found = false;
  for (const std::string& file : all_bundles(nodes, folder)) found |= TRY(remove_from_bundle(file, is_meant, bundles));
  bundles.write(change);
  for (const node::NodeConfig& node : nodes) TRY(prune_revocation_lists(node, bundles, change));
  return found;
}

Result<CertificateReport> trust_authority(const TrustRequest& options) {
  const PkiChange command{.folder = options.folder,
                          .operation = "certificate trust",
                          .needs_nodes = client_bundles(options.folder).empty()};
  return run_pki_change(command, std::bind_front(plan_trust, options));
}

Result<CertificateReport> distrust_authority(const TrustRequest& options) {
  const PkiChange command{.folder = options.folder,
                          .operation = "certificate distrust " + options.name,
                          .needs_nodes = client_bundles(options.folder).empty(),
                          .runs_once = true,
                          .accepted = options.accepted,
                          .revokes = true};
  return run_pki_change(command, std::bind_front(plan_distrust, options));
}

Result<CertificateReport> rotate_authority(const TrustRequest& options) {
  const PkiChange command{
      .folder = options.folder, .operation = "certificate new-authority", .needs_nodes = false, .runs_once = true};
  return run_pki_change(command, std::bind_front(plan_new_authority, options));
}

Result<CertificateReport> revoke_certificates(const TrustRequest& options) {
  const PkiChange command{.folder = options.folder,
                          .operation = fmt::format("certificate revoke {}", fmt::join(options.who, " ")),
                          .needs_nodes = false,
                          .accepted = options.accepted,
                          .revokes = true};
  return run_pki_change(command, std::bind_front(plan_revoke, options));
}

}  // namespace hanse::admin
