// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/organisation.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/chain/node_request.hpp"
#include "admin/layout/chain_config.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/certificate_files.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/pki/identity_files.hpp"
#include "base/utc_time.hpp"
#include "keys/key_file.hpp"
#include "keys/recovery_key.hpp"
#include "net/address.hpp"
#include "node/config/paths.hpp"
#include "node/journal/change_journal.hpp"
#include "os/files.hpp"
#include "os/private_files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// The public host may be a DNS name or behind NAT, so only a loopback address is known to be bindable.
std::string listen_host(const std::string& host) {
  if (host.starts_with("127.") || host == "::1" || host == "localhost") return host;
  return host.find(':') == host.npos ? "0.0.0.0" : "::";
}

Result<KeyPair> node_key_for(const GroupPlan& group, std::span<const KeyPair> given) {
  if (given.empty()) return KeyPair::generate(group.suite);
  if (std::ranges::count(given, group.suite, &KeyPair::suite) != 1)
    return fail(Code::bad_key, "group {} needs exactly one --key of the {} suite", group.id,
                group.suite == Suite::sm ? "sm" : "standard");
  return *std::ranges::find(given, group.suite, &KeyPair::suite);
}

// Returns the first unused node index. Fails if a node has joined a chain, which then grows with `hanse node add`.
Result<std::size_t> next_index(const std::string& folder, std::size_t index) {
  std::error_code failed;
  for (; fs::exists(fs::path(folder) / node_name(index), failed); ++index)
    for (const auto& group : fs::directory_iterator(fs::path(folder) / node_name(index) / "groups", failed))
      if (fs::exists(group.path() / "genesis", failed))
        return fail(Code::in_use,
                    "{0} has already joined a chain; add a node with `hanse node add {0}`. If none of its nodes is a "
                    "running member, repeat this command with a higher --index, and see "
                    "docs/operate/multi-org-network.md#replace-your-only-node",
                    folder);
  return index;
}

node::NodeConfig config_of(const Organisation& organisation, const ChainPlan& plan, const std::string& folder,
                           std::size_t index, const std::string& host) {
  node::NodeConfig config = planned_config(plan, folder, index);
  config.name = fmt::format("{}-{}", organisation.name, node_name(index));
  config.gateway.listen_host = listen_host(host);
  if (auto& names = config.rpc.allowed.hosts; names && host != "localhost" && net::is_host_pattern(host))
    names->push_back(host);
  config.gateway.peers = {};                             // known when the chain is assembled
  config.rpc.ca_file = folder + "/" + kClientAuthority;  // accepts only this organisation's clients
  return config;
}

Result<void> write_node(node::FolderWriter& writer, const Organisation& organisation, const node::NodeConfig& config,
                        const NodeRequest& request, const std::vector<GroupKeys>& keys) {
  const std::string& trusted = organisation.authority.certificate;
  TRY(write_node_identity(writer, "", organisation.authority, config.name, trusted,
                          x509::Validity::days(kCertificateDays)));
  writer.file(kClientAuthority, trusted, kPublicMode);
  if (const auto key = read_text_file(organisation.folder + "/" + kRecoveryKeyFile))
    writer.file(kRecoveryCertificateFile, TRY(recovery_certificate_in(*key)), kPublicMode);
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const std::string at = fmt::format("groups/{}/", request.groups[i].id);
    writer.file(at + "node.key", to_pem(keys[i].node), kSecretMode);
    writer.link(at + "governor.pem", "../../../" + governor_file(request.groups[i].suite));
  }
  write_node_config(writer, "", config);
  return writer.error() ? Result<void>() : record_node_certificate(organisation.folder, writer.root());
}

RequestedNode paths_of_node(const Organisation& organisation, const std::string& node) {
  const fs::path root = fs::absolute(organisation.folder).lexically_normal();
  return {root / node, root / fmt::format("{}-{}.request", organisation.name, node)};
}

// The journal's state is the node's name and its signed request. The request file is written last, so that it never
// names keys that do not exist. Returns nothing if the node's directory was not created.
Result<std::optional<RequestedNode>> finish_node_request(const Organisation& organisation,
                                                         node::ChangeJournal& journal) {
  const std::vector<std::string> state = journal.pending().value_or(node::JournalRecord()).state;
  if (state.size() != 2) return std::nullopt;
  RequestedNode paths = paths_of_node(organisation, state[0]);
  if (std::error_code ignored; !fs::exists(paths.folder, ignored)) return std::nullopt;
  CertificateChange change;
  change.write(paths.request_file, state[1], kPublicMode);
  TRY(change.apply({}));
  journal.finish();
  return paths;
}

}  // namespace

std::string governor_file(Suite suite) { return suite == Suite::sm ? "governor-sm.pem" : "governor.pem"; }

Result<KeyPair> load_governor(const std::string& folder, Suite suite) {
  const std::string file = (fs::path(folder) / governor_file(suite)).string();
  if (node::path_exists(file)) return load_key_file(file);
  KeyPair made = KeyPair::generate(suite);
  TRY(save_key_file(file, made));
  return made;
}

Result<std::string> own_certificates(std::string_view chain) {
  const auto parsed = TRY(x509::parse_certificates(chain));
  const std::vector<std::string> all = split_certificates(chain);
  const bool has_twin = parsed.size() > 1 && parsed[0].suite == Suite::standard && parsed[1].suite == Suite::sm;
  return has_twin ? all[0] + all[1] : all.front();
}

Result<void> write_organisation(const std::string& folder, const std::string& name, const std::vector<Suite>& suites) {
  TRY(check_organisation_name(name));
  TRY(check_issuing_clock(folder, wall_clock_ms()));
  return node::write_folder(folder, true, [&](node::FolderWriter& writer) -> Result<void> {
    TRY(make_shared_directory(writer.root()));  // Its nodes may run as other users.
    TRY(write_authority(writer, name + "-ca", x509::Validity::days(kCertificateDays), std::ranges::max(suites)));
    writer.file(kRecoveryKeyFile, TRY(create_recovery_key()), kSecretMode);
    for (const Suite suite : suites) writer.file(governor_file(suite), to_pem(KeyPair::generate(suite)), kSecretMode);
    return {};
  });
}

Result<Organisation> load_organisation(const std::string& folder) {
  auto authority = load_authority(folder);
  if (!authority)
    return fail(authority.error(), "{} is not an organisation directory (see `hanse org new`): {}", folder,
                authority.error().text);
  const auto certificate = TRY(x509::parse_certificate(authority->certificate));
  std::string name = organisation_of(certificate.name);
  TRY(check_organisation_name(name));
  return Organisation{folder, std::move(name), std::move(*authority)};
}

Result<RequestedNode> request_node(const Organisation& organisation, ChainPlan plan, const std::string& host,
                                   TimeMs now_ms, std::span<const KeyPair> node_keys, std::size_t first_index) {
  if (std::ranges::count(host, ':') == 1)
    return fail(Code::bad_config, "host \"{}\" must not include a port; use --p2p-port", host);
  if (net::reachable_host(host) != host)
    return fail(Code::bad_config, "other nodes cannot connect to {}; specify the machine's own address", host);
  auto journal = TRY(node::ChangeJournal::open(organisation.folder, "node-request"));
  const std::string operation = "node request --host " + host;
  const bool is_repeated = journal.pending().value_or(node::JournalRecord()).operation == operation;
  const auto resumed = TRY(finish_node_request(organisation, journal));
  if (const auto& node = resumed; node && is_repeated) return *node;
  TRY(check_may_issue(organisation.folder, organisation.authority.certificate, wall_clock_ms()));
  const auto index = TRY(next_index(organisation.folder, first_index));
  plan.node_count = index + 1;
  TRY(check_plan(plan));
  std::ranges::sort(plan.groups, {}, &GroupPlan::id);
  const auto port = static_cast<std::uint16_t>(plan.p2p_port + index);
  const auto authority = TRY(own_certificates(organisation.authority.certificate));
  NodeRequest request{.chain_id = plan.chain_id,
                      .organisation = organisation.name,
                      .node = node_name(index),
                      .address = net::to_text({host, port}),
                      .time_ms = now_ms,
                      .groups = {},
                      .authority = authority};
  std::vector<GroupKeys> keys;
  for (const GroupPlan& group : plan.groups) {
    const auto governor = TRY(load_governor(organisation.folder, group.suite));
    const auto key = TRY(node_key_for(group, node_keys));
    const GroupKeys& own = keys.emplace_back(key, governor);
    request.groups.push_back({.id = group.id,
                              .suite = group.suite,
                              .node = own.node.public_key,
                              .governor = address_of(group.suite, governor.public_key)});
  }
  for (std::size_t i = 0; i < keys.size(); ++i)  // reject an invalid plan before the request is shared
    TRY(planned_genesis(plan, i, {{request.groups[i].node}, {}}, now_ms));
  const auto text = TRY(sign_request(request, keys));
  TRY(journal.commit(operation, {request.node, text}));
  RequestedNode paths = paths_of_node(organisation, request.node);
  const std::string& folder = paths.folder;
  const node::NodeConfig config = config_of(organisation, plan, folder, index, host);
  TRY(node::write_folder(folder, true, [&](node::FolderWriter& writer) {
    return write_node(writer, organisation, config, request, keys);
  }));
  TRY(finish_node_request(organisation, journal));
  return paths;
}

}  // namespace hanse::admin
