// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/inherited_access.hpp"

#include <ifaddrs.h>
#include <netdb.h>
#include <unistd.h>

#include <filesystem>

#include "access/rpc/access_config.hpp"
#include "admin/layout/policy_holders.hpp"
#include "admin/layout/starter_policy.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "crypto/x509/x509_server.hpp"
#include "net/address.hpp"
#include "net/tls/tls.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// Returns the machine's name and the addresses of its interfaces.
std::vector<std::string> hosts_of_machine() {
  constexpr std::size_t kHostCountMax = 32;
  std::array<char, NI_MAXHOST> text{};
  std::vector<std::string> hosts;
  if (::gethostname(text.data(), text.size() - 1) == 0) hosts.emplace_back(text.data());
  ifaddrs* interfaces = nullptr;
  if (::getifaddrs(&interfaces) != 0) return hosts;
  for (const ifaddrs* one = interfaces; one != nullptr && hosts.size() < kHostCountMax; one = one->ifa_next) {
    const int family = one->ifa_addr != nullptr ? one->ifa_addr->sa_family : AF_UNSPEC;
    if (family != AF_INET && family != AF_INET6) continue;
    const socklen_t size = family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
    if (::getnameinfo(one->ifa_addr, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) == 0)
      hosts.emplace_back(text.data());
  }
  ::freeifaddrs(interfaces);
  return hosts;
}

Result<std::vector<std::string>> hosts_for_new_node(const rpc::RpcConfig& model) {
  if (!model.web3_cert_file.empty()) return load_web3_hosts(model.web3_cert_file);
  auto hosts = model.allowed.hosts.value_or(std::vector<std::string>());
  if (net::reachable_host(model.listen_host) != model.listen_host)
    std::ranges::move(hosts_of_machine(), std::back_inserter(hosts));
  // This drops the pattern `*` and link-local addresses, which a certificate cannot list.
  std::erase_if(hosts, [](const std::string& host) { return !x509::normalise_host(host); });
  return hosts;
}

// Returns copies of the files of the node's policy, with paths relative to its directory.
Result<node::FileWrites> copies_of_policy(const node::NodeConfig& node) {
  const auto paths = TRY(policy_files_inside(node.rpc.access_policy_file, node.folder));
  node::FileWrites copies;
  for (const std::string& path : paths) {
    auto text = TRY(read_small_file(fs::path(node.folder) / path));
    copies.push_back({path, std::move(text), kSecretMode});
  }
  return copies;
}

Result<void> write_inherited_policy(node::FolderWriter& writer, const node::NodeConfig& model, bool is_required,
                                    node::NodeConfig& own) {
  node::FileWrites files;
  if (!model.rpc.access_policy_file.empty()) files = TRY(copies_of_policy(model));
  else if (is_required) files.push_back({kPolicyFile, starter_policy(false), kSecretMode});
  for (const node::FileWrite& file : files) writer.file(file.path, file.text, file.mode);
  if (!files.empty()) own.rpc.access_policy_file = fs::path(own.folder) / files.front().path;
  return {};
}

Result<void> write_inherited_web3_tls(node::FolderWriter& writer, const node::NodeConfig& model,
                                      const x509::Identity& authority, bool is_required, node::NodeConfig& own) {
  const fs::path folder = own.folder;
  if (const std::string bundle = path_inside(model.rpc.web3_ca_file, model.folder); !bundle.empty()) {
    writer.file(bundle, TRY(read_small_file(model.rpc.web3_ca_file)), kPublicMode);
    own.rpc.web3_ca_file = folder / bundle;
    const std::string lists = net::revocation_file(model.rpc.web3_ca_file);
    if (node::path_exists(lists))
      writer.file(path_inside(lists, model.folder), TRY(read_small_file(lists)), kPublicMode);
  }
  const std::string& certificate = model.rpc.web3_cert_file;
  if (certificate.empty() ? !is_required : path_inside(certificate, model.folder).empty()) return {};
  auto hosts = TRY(hosts_for_new_node(model.rpc));
  hosts = TRY(complete_web3_hosts(std::move(hosts), own.rpc.listen_host));
  const auto server = TRY(x509::issue_server(authority, web3_certificate_name(own.name), hosts,
                                             x509::Validity::days(kWeb3CertificateDays)));
  writer.file(kWeb3CertificateFile, server.certificate, kPublicMode);
  writer.file(kWeb3KeyFile, server.key, kSecretMode);
  own.rpc.web3_cert_file = folder / kWeb3CertificateFile;
  own.rpc.web3_key_file = folder / kWeb3KeyFile;
  return {};
}

Result<void> check_same_web3_tls(const node::NodeConfig& home, const node::NodeConfig& added) {
  if (home.rpc.web3_cert_file.empty() != added.rpc.web3_cert_file.empty())
    return fail(Code::refused,
                "only one of {} and {} has TLS on the Web3 port, but the nodes of a site must agree; first run: hanse "
                "certificate web3 {} --host NAME",
                home.folder, added.folder, home.rpc.web3_cert_file.empty() ? home.folder : added.folder);
  if (home.rpc.web3_ca_file.empty() == added.rpc.web3_ca_file.empty()) return {};
  return fail(Code::refused, "only one of {} and {} sets [rpc] web3_ca, but the nodes of a site must agree",
              home.folder, added.folder);
}

}  // namespace

Result<void> write_client_access(node::FolderWriter& writer, const node::NodeConfig& model,
                                 const x509::Identity& authority, node::NodeConfig& own) {
  const bool is_required = rpc::must_secure_clients(own.rpc);
  TRY(write_inherited_policy(writer, model, is_required, own));
  const bool needs_tls = is_required && own.rpc.web3_port && own.rpc.web3_plain != net::Plain::all;
  return write_inherited_web3_tls(writer, model, authority, needs_tls, own);
}

Result<std::vector<node::ConfigEdit>> plan_site_access(const node::NodeConfig& home, const node::NodeConfig& added,
                                                       SiteChange& change) {
  TRY(check_same_web3_tls(home, added));
  const std::string &ours = home.rpc.access_policy_file, &theirs = added.rpc.access_policy_file;
  if (ours.empty() && theirs.empty()) return std::vector<node::ConfigEdit>();
  if (ours.empty())
    return fail(Code::refused,
                "{0} has an access policy, which the site's RPC services would not enforce; copy it to {1}/{2}, then "
                "run: hanse client init {1}",
                added.folder, home.folder, kPolicyFile);
  if (!theirs.empty()) {
    const auto of_site = TRY(load_policy(ours));
    const auto of_node = TRY(load_policy(theirs));
    if (auth::fingerprint(of_site.files) == auth::fingerprint(of_node.files)) return std::vector<node::ConfigEdit>();
    return fail(Code::refused, "{} and {} differ, but the nodes of a site must have the same access policy", ours,
                theirs);
  }
  const auto copies = TRY(copies_of_policy(home));
  for (const node::FileWrite& copy : copies) {
    const std::string path = fs::path(added.folder) / copy.path;
    if (node::entry_exists(path) && read_small_file(path) != copy.text)
      return fail(Code::refused, "copying the site's access policy would overwrite {}; move that file first", path);
    change.files.write(path, copy.text, copy.mode);
  }
  change.report.done.push_back(fmt::format("{} now has the site's access policy", added.folder));
  return std::vector<node::ConfigEdit>{{"rpc", "access_policy", copies.empty() ? ours : copies.front().path}};
}

}  // namespace hanse::admin
