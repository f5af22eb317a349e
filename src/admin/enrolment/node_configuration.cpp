// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/enrolment/node_configuration.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "access/rpc/access_config.hpp"
#include "admin/chain/chain_entry.hpp"
#include "admin/enrolment/approved_chain.hpp"
#include "admin/layout/approval_files.hpp"
#include "admin/layout/policy_holders.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "base/config_list.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/pem_file.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"
#include "protocol/chain_name.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

constexpr std::string_view kGeneratedMark = "# `hanse node configure` overwrites this file, except for [groups].\n";
constexpr const char* kNewNodeConfig = "[p2p]\nca = conf/ca.crt\ncertificate = conf/tls.crt\nkey = conf/tls.key\n";
constexpr std::chrono::milliseconds kApprovalPollPeriod(500);

struct NodeApproval {
  Invitation chain;
  std::string tls_certificate, web3_certificate;
};

bool certifies_key_file(const std::string& certificate, const std::string& key_file) {
  const auto key = read_open_key_file(key_file);
  return key && !certificate.empty() && x509::certifies_key(certificate, *key);
}

// Returns nothing unless the approval has a chain, and certificates for this node's present keys.
Result<std::optional<NodeApproval>> load_node_approval(const ConfigureRequest& request) {
  const ApprovalFiles files{request.approval_folder};
  NodeApproval approval;
  approval.tls_certificate = TRY(pem_if_present(files.tls_certificate(request.name)));
  approval.web3_certificate = TRY(pem_if_present(files.web3_certificate(request.name)));
  if (!node::path_exists(files.invitation()) ||
      !certifies_key_file(approval.tls_certificate, request.folder + "/conf/tls.key") ||
      !certifies_key_file(approval.web3_certificate, request.folder + "/" + kWeb3KeyFile))
    return std::nullopt;
  const auto saved = TRY(read_small_file(files.invitation()));
  approval.chain = TRY(read_invitation(saved, files.invitation()));
  return approval;
}

// Returns false for a new node, and for a node whose key was replaced after it got its certificate.
bool can_start_from_own_files(const std::string& folder) {
  const auto fits = [&](const std::string& certificate_file, const std::string& key_file) {
    const auto certificate = read_pem_file(folder + "/" + certificate_file);
    const auto key = read_open_key_file(folder + "/" + key_file);
    return !certificate || !key || x509::certifies_key(*certificate, *key);  // The node reports unreadable files.
  };
  return node::path_exists(folder + "/config.ini") && fits("conf/tls.crt", "conf/tls.key") &&
         fits(kWeb3CertificateFile, kWeb3KeyFile);
}

Result<std::string> text_if_present(const std::string& file) {
  return node::path_exists(file) ? read_text_file(file) : Result<std::string>("");
}

// Returns the text to which the settings are applied.
Result<std::string> plan_original_config(const std::string& folder, const std::string& current,
                                         CertificateChange& change) {
  const std::string file = folder + "/config.ini.original";
  if (!current.empty() && !current.contains(kGeneratedMark)) {
    change.write(file, current, kPublicMode);
    return current;
  }
  return node::path_exists(file) ? read_text_file(file) : Result<std::string>(kNewNodeConfig);
}

Result<void> add_listed_peers(ConfigFile& file, Invitation& chain) {
  const auto peers = TRY(read_list(file, "p2p", "peers"));
  for (const std::string& address : peers) add_peer(chain, address);
  return {};
}

// Returns the text of config.ini. `chain` is empty without an approval, and receives all peers.
Result<std::string> plan_config_text(const ConfigureRequest& request, Invitation& chain, CertificateChange& change) {
  const std::string file = request.folder + "/config.ini";
  const auto current_text = TRY(text_if_present(file));
  const auto original = TRY(plan_original_config(request.folder, current_text, change));
  auto current = TRY(ConfigFile::parse(current_text, file));
  auto settings = TRY(ConfigFile::load(request.settings_file));

  std::vector<node::ConfigEdit> edits;
  if (node::path_exists(request.folder + "/" + kClientAuthority) || !chain.groups.empty())
    edits.push_back({"rpc", "ca", kClientAuthority});
  for (const std::string& section : settings.sections())
    for (const std::string& key : settings.keys(section)) edits.push_back({section, key, settings.find(section, key)});
  edits.push_back({"node", "name", request.name});
  const std::string known_chain = current.text_or("node", "chain", node::NodeConfig().chain_id);
  edits.push_back(
      {"node", "chain", chain.groups.empty() ? known_chain : chain_name_of(chain.groups.front().config.chain_id)});
  for (const Genesis& genesis : chain.groups)
    if (const std::string path = "groups/" + genesis.config.group_id;
        node::path_exists(fmt::format("{}/{}/node.key", request.folder, path)))
      edits.push_back({"groups", genesis.config.group_id, path});
  for (const std::string& id : current.keys("groups")) edits.push_back({"groups", id, current.find("groups", id)});
  if (chain.groups.empty()) TRY(add_listed_peers(current, chain));
  TRY(add_listed_peers(settings, chain));
  edits.push_back({"p2p", "peers", fmt::format("{}", fmt::join(chain.peers, ", "))});
  const auto text = TRY(node::edit_config(original, file, edits));
  return std::string(kGeneratedMark) + text;
}

// Returns the CAs of the organisation that issued `certificate`. Other members' clients are not accepted.
Result<std::string> client_authorities(const std::string& certificate, const Invitation& chain) {
  const auto own = TRY(x509::parse_certificate(certificate));
  std::string authorities;
  for (const std::string& pem : split_certificates(chain.authorities))
    if (organisation_of(TRY(x509::parse_certificate(pem)).name) == organisation_of(own.issuer)) authorities += pem;
  if (authorities.empty()) return fail(Code::bad_certificate, "the approval does not trust {}", printable(own.issuer));
  return authorities;
}

Result<void> plan_policy_copy(const ConfigureRequest& request, CertificateChange& change) {
  const ApprovalFiles files{request.approval_folder};
  const auto names = TRY(policy_files_inside(files.policy(), files.folder));
  for (const std::string& name : names) {
    const std::string target = fmt::format("{}/conf/{}", request.folder, name);
    if (name.ends_with(".key") || name == "crl.pem" ||
        std::ranges::count(change.files(), target, &node::FileWrite::path) > 0)
      return fail(Code::bad_config, "{} refers to {}, a name reserved for the node's own files; rename that file",
                  files.policy(), name);
    auto text = TRY(read_small_file(fmt::format("{}/{}", files.folder, name)));
    change.write_as_is(target, std::move(text), kSecretMode);
  }
  return {};
}

Result<void> plan_approved_files(const ConfigureRequest& request, const NodeApproval& approval,
                                 CertificateChange& change) {
  const auto of_clients = TRY(client_authorities(approval.tls_certificate, approval.chain));
  change.write(request.folder + "/conf/ca.crt", approval.chain.authorities, kPublicMode);
  change.write(request.folder + "/conf/tls.crt", approval.tls_certificate, kPublicMode);
  change.write(request.folder + "/" + kWeb3CertificateFile, approval.web3_certificate, kPublicMode);
  change.write(request.folder + "/" + kClientAuthority, of_clients, kPublicMode);
  return plan_policy_copy(request, change);
}

Result<void> check_client_files(const node::NodeConfig& config, const CertificateChange& change) {
  for (const std::string& file : {config.rpc.access_policy_file, config.rpc.web3_cert_file})
    if (!file.empty() && !node::path_exists(file) &&
        std::ranges::count(change.files(), file, &node::FileWrite::path) == 0)
      return fail(Code::bad_config,
                  "the settings secure the client ports with {}, which does not exist; approve the node, or leave the "
                  "ports unsecured",
                  file);
  return rpc::check_clients_secured(config.rpc, !config.rpc.access_policy_file.empty(),
                                    !config.rpc.web3_cert_file.empty());
}

// A group that the node joined later is not in the approval, and keeps its genesis.
Result<void> add_later_groups(const node::NodeConfig& config, Invitation& chain) {
  for (const node::GroupFolder& group : config.groups)
    if (std::ranges::count(chain.groups, group.id, [](const Genesis& one) { return one.config.group_id; }) == 0)
      chain.groups.push_back(TRY(Genesis::load(group.genesis_file)));
  return {};
}

std::string absolute_folder(const std::string& folder) {
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(folder, ignored), ignored);
}

}  // namespace

Result<Configured> configure_node(const ConfigureRequest& given) {
  ConfigureRequest request = given;
  request.folder = absolute_folder(given.folder);
  request.approval_folder = absolute_folder(given.approval_folder);
  if (!node::path_exists(request.folder))
    return fail(Code::io, "{} does not exist; create the node's keys with `hanse node enrol`", request.folder);
  if (node::running_process(request.folder)) return fail(Code::in_use, "{} is running; stop it first", request.folder);
  const auto approval = TRY(load_node_approval(request));
  if (!approval && !can_start_from_own_files(request.folder)) return Configured::not_yet;

  CertificateChange change;
  Invitation chain = approval ? approval->chain : Invitation();
  if (approval) TRY(plan_approved_files(request, *approval, change));
  const auto text = TRY(plan_config_text(request, chain, change));
  const auto config = TRY(node::parse_node_config(text, request.folder));
  TRY(check_client_files(config, change));
  if (approval) TRY(add_later_groups(config, chain));
  change.write(request.folder + "/config.ini", text, kPublicMode);
  TRY(change.apply({}));
  if (!approval) return Configured::from_own_files;
  TRY(enter_chain(request.folder, chain, {Risk::outage}));  // A stopped node cannot check the quorum.
  return Configured::from_approval;
}

Result<Configured> configure_node_when_approved(const ConfigureRequest& request) {
  const node::StopSignals signals;  // A container's first process ignores signals that it does not wait for.
  for (;;) {
    auto configured = configure_node(request);
    if (!configured || *configured != Configured::not_yet) return configured;
    if (signals.wait_for(kApprovalPollPeriod)) return fail(Code::unreachable, "stopped while waiting for approval");
  }
}

}  // namespace hanse::admin
