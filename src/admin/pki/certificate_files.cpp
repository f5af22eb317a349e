// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/certificate_files.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/layout/chain_files.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/reload.hpp"
#include "admin/process/node_pair.hpp"
#include "keys/pem_file.hpp"
#include "net/tls/tls.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// Returns the staged version of the file if there is one. The result has no path if the file will not exist.
Result<net::PemFile> read_next_version(const std::string& path, Result<std::string> (*read)(const std::string&)) {
  std::error_code ignored;
  const std::string staged = node::staged_path(path);
  if (fs::is_empty(staged, ignored)) return net::PemFile();
  auto text = TRY(read(fs::exists(staged, ignored) ? staged : path));
  return net::PemFile{path, std::move(text)};
}

// `port` is a GatewayConfig or an RpcConfig. The CAs in `other_bundle` share its file of revocation lists.
Result<std::shared_ptr<const net::TlsContext>> read_staged_tls(const auto& port, const std::string& other_bundle,
                                                               net::TlsPeers peers) {
  net::TlsFiles files{.authorities = {port.ca_file}, .certificate = {port.cert_file}, .key = {port.key_file}};
  if (!port.protocols.empty()) files.protocols = port.protocols;
  if (const std::string lists = net::revocation_file(port.ca_file);
      node::path_exists(lists) || node::path_exists(node::staged_path(lists))) {
    files.revocation_lists.path = lists;
    files.other_authorities.path = other_bundle;
  }
  for (net::PemFile* file :
       {&files.authorities, &files.certificate, &files.key, &files.revocation_lists, &files.other_authorities}) {
    if (file->path.empty()) continue;
    *file = TRY(read_next_version(file->path, file == &files.key ? read_open_key_file : read_pem_file));
  }
  return net::TlsContext::from(std::move(files), peers);
}

// The other RPC services get the files for clients from their node.
std::vector<site::ServiceConfig> rpc_services_with_own_tls(const node::NodeConfig& node) {
  std::vector<site::ServiceConfig> services = services_of(node, Role::rpc);
  std::erase_if(services, [](const site::ServiceConfig& service) { return service.rpc.ca_file.empty(); });
  return services;
}

}  // namespace

Result<Nodes> nodes_in(const std::string& folder) {
  const auto folders = TRY(node_folders(folder));
  Nodes nodes;
  for (const std::string& one : folders) nodes.push_back(TRY(node::load_node_config(one)));
  return nodes;
}

std::vector<std::string> bundles_of(const node::NodeConfig& node) {
  std::vector<std::string> files{node.gateway.ca_file};
  if (const std::string of_clients = served_rpc(node).ca_file; of_clients != files[0]) files.push_back(of_clients);
  if (const std::string& of_web3 = node.rpc.web3_ca_file; !of_web3.empty() && std::ranges::count(files, of_web3) == 0)
    files.push_back(of_web3);
  for (const site::ServiceConfig& service : rpc_services_with_own_tls(node))
    if (std::ranges::count(files, service.rpc.ca_file) == 0) files.push_back(service.rpc.ca_file);
  return files;
}

void CertificateChange::write(const std::string& path, std::string text, unsigned mode) {
  files_.push_back({path, std::move(text), mode});
}

void CertificateChange::write_as_is(const std::string& path, std::string text, unsigned mode) {
  files_.push_back({path, std::move(text), mode, true});
}

Result<void> CertificateChange::edit_config(const LocalProcess& process, const std::vector<node::ConfigEdit>& edits) {
  std::error_code failed;
  const std::string file = fs::weakly_canonical(process.folder + "/config.ini", failed).string();
  const auto saved = TRY(read_small_file(file));
  auto text = TRY(node::edit_config(saved, file, edits));
  if (is_node(process.role)) TRY(node::parse_node_config(text, process.folder));
  else TRY(node::parse_service_config(text, process.folder));
  write(file, std::move(text), static_cast<unsigned>(fs::status(file, failed).permissions() & fs::perms::all));
  return {};
}

Result<CertificateChange> CertificateChange::inverse() const {
  CertificateChange before;
  for (const node::FileWrite& file : files_) {
    std::error_code ignored;
    const auto text = TRY(fs::exists(file.path, ignored) ? read_small_file(file.path) : Result<std::string>(""));
    before.write_as_is(file.path, text,
                       static_cast<unsigned>(fs::status(file.path, ignored).permissions() & fs::perms::all));
  }
  return before;
}

Result<void> CertificateChange::apply(const Nodes& nodes) const {
  const auto plan = TRY(node::plan_staging(files_, "/"));
  auto done = node::stage_files(files_);
  if (done) done = validate_staged_tls(nodes);
  if (done) done = node::install_staged(plan, "/");
  if (!done) node::discard_staged(plan, "/");
  return done;
}

Result<std::shared_ptr<const net::TlsContext>> read_staged_p2p_tls(const node::NodeConfig& node) {
  return read_staged_tls(node.gateway, served_rpc(node).ca_file, net::TlsPeers::nodes);
}

Result<void> validate_staged_tls(const Nodes& nodes) {
  for (const node::NodeConfig& node : nodes) {
    const auto for_nodes = TRY(read_staged_p2p_tls(node));
    if (!for_nodes->is_own_authority_known())
      return fail(Code::bad_certificate, "none of the CAs in {} issued {}; renew that certificate first",
                  node.gateway.ca_file, node.gateway.cert_file);
    if (!node.rpc.native_port && !node.site.rpc_port) continue;
    TRY(read_staged_tls(served_rpc(node), node.gateway.ca_file, net::TlsPeers::clients));
  }
  return {};
}

void CertificateReport::tell(const Nodes& nodes) {
  for (const node::NodeConfig& node : nodes) {
    sync_standby(node.folder, *this);
    reload_process({node.name, node.folder}, *this);
    for (const site::ServiceConfig& service : rpc_services_with_own_tls(node))
      reload_process(process_at(service.folder, Role::rpc), *this);
  }
}

// AMOP clients prove their keys against the certificate that their node started with.
void CertificateReport::tell_of_own_certificates(const Nodes& nodes) {
  tell(nodes);
  for (const node::NodeConfig& node : nodes)
    if (std::ranges::count(told, node.name) > 0 && node::path_exists(node.folder + "/amop"))
      next.push_back(
          fmt::format("{} has private AMOP topics: restart it when convenient; until then, some nodes reject its "
                      "clients' private messages",
                      node.name));
}

std::string CertificateReport::text() const {
  std::string lines;
  for (const std::string& line : done) lines += line + '\n';
  if (!told.empty()) lines += fmt::format("reload requested: {}\n", fmt::join(told, ", "));
  for (const std::string& line : next) lines += "next: " + line + '\n';
  return lines;
}

Result<std::string> pem_if_present(const std::string& file) {
  return node::path_exists(file) ? read_pem_file(file) : Result<std::string>("");
}

}  // namespace hanse::admin
