// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/web3_certificates.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "admin/layout/site_addresses.hpp"
#include "admin/pki/pki_change.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_server.hpp"
#include "keys/certificate_files.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kWeb3NameSuffix = "-web3";
constexpr std::size_t kWeb3HostCountMax = 100;

bool is_web3_certificate_of(const Authority& authority, const x509::Certificate& certificate) {
  const auto generations = x509::parse_certificates(authority.generations());
  return certificate.name.ends_with(kWeb3NameSuffix) && generations &&
         std::ranges::count(*generations, certificate.issuer, &x509::Certificate::name) > 0;
}

Result<void> check_may_replace(const std::string& file, const Authority& authority) {
  const auto present = x509::load_certificate(file);
  if (!present || is_web3_certificate_of(authority, *present)) return {};
  return fail(Risk::overwrite, "{} was not issued by this command with CA {}; add --accept overwrite to replace it",
              file, authority.name());
}

// Plans the two files, and returns a description of the certificate.
Result<std::string> plan_web3_files(const std::string& node_name, const std::vector<std::string>& hosts,
                                    const rpc::RpcConfig& paths, const Authority& authority,
                                    CertificateChange& change) {
  auto server = TRY(authority.issue_server(web3_certificate_name(node_name), hosts, kWeb3CertificateDays, change));
  const auto issued = TRY(x509::parse_certificate(server.certificate));
  change.write(paths.web3_key_file, std::move(server.key), kSecretMode);
  change.write(paths.web3_cert_file, std::move(server.certificate), kPublicMode);
  return fmt::format("Web3 certificate from {} for {}, valid until {}", authority.name(), fmt::join(hosts, ", "),
                     date_of(issued.valid_until_s));
}

Result<std::vector<std::string>> choose_web3_hosts(const Web3CertificateRequest& request,
                                                   const node::NodeConfig& node) {
  auto hosts = request.hosts;
  if (hosts.empty()) hosts = load_web3_hosts(node.rpc.web3_cert_file).value_or(hosts);
  if (hosts.empty())
    return fail(Code::bad_request, "pass --host for each name or IP address that clients use to reach {}", node.name);
  hosts = TRY(complete_web3_hosts(std::move(hosts), node.rpc.listen_host));
  for (const site::ServiceConfig& service : services_of(node, Role::rpc))
    hosts = TRY(complete_web3_hosts(std::move(hosts), service.rpc.listen_host));
  return hosts;
}

Result<void> plan_web3_of_node(const Web3CertificateRequest& request, const node::NodeConfig& node,
                               const Authority& authority, CertificateChange& change, CertificateReport& report) {
  const fs::path folder = node.folder;
  const rpc::RpcConfig paths{.web3_cert_file = folder / kWeb3CertificateFile, .web3_key_file = folder / kWeb3KeyFile};
  if (!request.accepted.has(Risk::overwrite)) {
    TRY(check_may_replace(node.rpc.web3_cert_file, authority));
    TRY(check_may_replace(paths.web3_cert_file, authority));
  }
  const auto hosts = TRY(choose_web3_hosts(request, node));
  const auto description = TRY(plan_web3_files(node.name, hosts, paths, authority, change));
  report.done.push_back(fmt::format("{}: {}", node.name, description));
  TRY(change.edit_config(process_at(node.folder, Role::node),
                         {{"rpc", "web3_certificate", kWeb3CertificateFile}, {"rpc", "web3_key", kWeb3KeyFile}}));
  for (const site::ServiceConfig& service : services_of(node, Role::rpc))
    if (!service.rpc.web3_cert_file.empty())
      report.next.push_back(fmt::format("{} sets its own [rpc] web3_certificate, which is unchanged", service.folder));
  return {};
}

Result<void> plan_web3_of_nodes(const Web3CertificateRequest& request, const Nodes& nodes, CertificateChange& change,
                                CertificateReport& report) {
  if (nodes.front().failover.begins_as_standby)
    return fail(Code::refused, "a standby uses its node's Web3 certificate; run the command for the site's directory");
  const auto authority = TRY(Authority::open(request.authority, request.folder));
  for (const node::NodeConfig& node : nodes) TRY(plan_web3_of_node(request, node, authority, change, report));
  report.next.push_back(fmt::format("Web3 clients on other machines must use https:// or wss://, and trust {}",
                                    authority.file("ca.crt")));
  return {};
}

Result<void> plan_web3_export(const Web3CertificateRequest& request, const Nodes&, CertificateChange& change,
                              CertificateReport& report) {
  if (request.hosts.empty()) return fail(Code::bad_request, "pass --host for each name or IP address that clients use");
  const auto authority = TRY(Authority::open(request.authority, request.folder));
  const fs::path folder = request.output_folder;
  const rpc::RpcConfig paths{.web3_cert_file = folder / "web3.crt", .web3_key_file = folder / "web3.key"};
  if (!request.accepted.has(Risk::overwrite)) TRY(check_may_replace(paths.web3_cert_file, authority));
  const auto hosts = TRY(complete_web3_hosts(request.hosts, "localhost"));
  const auto description = TRY(plan_web3_files(hosts.front(), hosts, paths, authority, change));
  report.done.push_back(fmt::format("{}: {}", paths.web3_cert_file, description));
  report.next.push_back(
      fmt::format("move web3.crt and web3.key to the node's conf/, set [rpc] web3_certificate = {} and web3_key = {}, "
                  "and send the node SIGHUP",
                  kWeb3CertificateFile, kWeb3KeyFile));
  return {};
}

}  // namespace

std::string web3_certificate_name(const std::string& node_name) {
  constexpr std::size_t kNameSizeMax = 64;
  std::string name = node_name.substr(0, kNameSizeMax - kWeb3NameSuffix.size());
  std::ranges::replace_if(name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '.' && c != '_'; }, '-');
  return name.append(kWeb3NameSuffix);
}

Result<std::vector<std::string>> load_web3_hosts(const std::string& certificate_file) {
  const auto pem = TRY(read_pem_file(certificate_file));
  auto hosts = x509::hosts_of(pem);
  if (!hosts) return fail(hosts.error(), "{}: {}", certificate_file, hosts.error().text);
  return hosts;
}

Result<std::vector<std::string>> complete_web3_hosts(std::vector<std::string> hosts, const std::string& listen_host) {
  hosts.insert(hosts.end(), {net::reachable_host(listen_host), "localhost", "127.0.0.1", "::1"});
  std::vector<std::string> complete;
  for (const std::string& given : hosts) {
    auto host = TRY(x509::normalise_host(given));
    if (net::reachable_host(host) != host)
      return fail(Code::bad_certificate, "clients cannot connect to {}; specify the machine's own name or address",
                  host);
    if (std::ranges::count(complete, host) == 0) complete.push_back(std::move(host));
  }
  if (complete.size() > kWeb3HostCountMax)
    return fail(Code::bad_certificate, "a Web3 certificate can list at most {} hosts", kWeb3HostCountMax);
  return complete;
}

Result<void> plan_web3_renewal(const node::NodeConfig& node, const Authority& authority, CertificateChange& change,
                               CertificateReport& report) {
  const std::string& file = node.rpc.web3_cert_file;
  if (file.empty() || file == node.gateway.cert_file) return {};
  const auto present = x509::load_certificate(file);
  if (!present) {
    report.next.push_back(fmt::format("{}; restore the file, or run: hanse certificate web3 {} --host NAME",
                                      present.error().text, node.folder));
  } else if (!is_web3_certificate_of(authority, *present)) {
    report.next.push_back(fmt::format("{} was not renewed; get a new one from its issuer before {}, then send SIGHUP",
                                      file, date_of(present->valid_until_s)));
  } else {
    const auto hosts = TRY(load_web3_hosts(file));
    const auto description = TRY(plan_web3_files(node.name, hosts, node.rpc, authority, change));
    report.done.push_back(fmt::format("{}: {}", node.name, description));
  }
  return {};
}

Result<CertificateReport> issue_web3_certificates(const Web3CertificateRequest& request) {
  const bool is_export = !request.output_folder.empty();
  const PkiChange command{.folder = request.folder,
                          .operation = "certificate web3",
                          .scope = is_export ? PkiScope::files : PkiScope::membership,
                          .needs_nodes = !is_export};
  return run_pki_change(command, std::bind_front(is_export ? plan_web3_export : plan_web3_of_nodes, request));
}

}  // namespace hanse::admin
