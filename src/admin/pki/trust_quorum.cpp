// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/trust_quorum.hpp"

#include <algorithm>

#include "access/gateway/admission.hpp"
#include "access/gateway/peer_probe.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/quorum_check.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/certificate_files.hpp"
#include "keys/key_file.hpp"
#include "node/config/group_status.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::admin {
namespace {

using MemberCertificate = rpc::ProcessStatus::Certificate;
using IssuerAndSerial = std::pair<std::string, std::string>;

// What a node accepts now and will reject after the change.
struct TrustLoss {
  std::set<std::string> authorities;
  std::set<IssuerAndSerial> certificates;

  bool empty() const { return authorities.empty() && certificates.empty(); }
  bool covers(const MemberCertificate& member) const {
    return authorities.contains(member.issuer) || certificates.contains({member.issuer, member.serial});
  }
};

std::set<IssuerAndSerial> revoked_in(const net::TlsFiles& files) {
  std::set<IssuerAndSerial> revoked;
  if (const auto lists = x509::parse_revocation_lists(files.revocation_lists.text))
    for (const x509::RevocationList& list : *lists)
      for (const std::string& serial : list.serials) revoked.emplace(list.issuer, serial);
  return revoked;
}

TrustLoss compare_trust(const net::TlsFiles& current, const net::TlsFiles& next) {
  TrustLoss loss{.certificates = revoked_in(next)};
  for (const IssuerAndSerial& known : revoked_in(current)) loss.certificates.erase(known);
  const std::vector<x509::Certificate> none;
  const auto kept = x509::parse_certificates(next.authorities.text).value_or(none);
  for (const x509::Certificate& authority : x509::parse_certificates(current.authorities.text).value_or(none))
    if (std::ranges::count(kept, authority.fingerprint, &x509::Certificate::fingerprint) == 0)
      loss.authorities.insert(authority.name);
  return loss;
}

struct Acceptance {
  std::map<NodeId, bool> accepted;  // For each node id that can be identified, whether the node will still accept it.
  bool is_complete = true;          // False if the node may have sessions with other node ids.
};

// Later sources override earlier ones: open sessions, the certificates that peers present now, and the files of the
// local nodes.
Result<Acceptance> predict_acceptance(const LocalNode& node, const std::vector<LocalNode>& local_nodes) {
  Acceptance prediction;
  auto& [accepted, is_complete] = prediction;
  const auto current = gateway::read_tls(served_gateway(node.config));
  const auto next = TRY(read_staged_p2p_tls(node.config));
  if (!current) return prediction;  // the change repairs files that the node cannot load
  const TrustLoss loss = compare_trust((*current)->files(), next->files());
  if (loss.empty()) return prediction;
  if (is_node_running(node)) {
    const SessionCertificates sessions = query_session_certificates(node);
    TRY(reject_risks(sessions.errors));
    is_complete = sessions.is_complete;
    for (const MemberCertificate& member : sessions.certificates) accepted[member.node] = !loss.covers(member);
    std::vector<std::string> addresses = node.config.gateway.peers;
    for (const LocalNode& local : local_nodes)
      for (const net::HostPort& listener : p2p_listeners(local.config)) std::erase(addresses, dial_address(listener));
    for (const auto& [id, is_accepted] : gateway::probe_peers(addresses, *current, next)) accepted[id] = is_accepted;
  }
  for (const LocalNode& local : local_nodes) {
    const auto certificate = TRY(x509::load_certificate(local.config.gateway.cert_file));
    // validate_staged_tls() has made sure that the CAs of the local nodes stay.
    const bool is_revoked = loss.certificates.contains({certificate.issuer, certificate.serial});
    for (const node::GroupFolder& group : local.config.groups)
      if (const auto key = load_key_file(group.key_file)) accepted[key->public_key] = !is_revoked;
  }
  return prediction;
}

// A node that is the only member of all its groups needs no connections.
void drop_sole_members(const std::vector<LocalNode>& nodes, std::set<NodeId>& lost) {
  if (lost.empty()) return;
  const auto groups = query_running_groups(nodes);
  if (!groups) return;
  std::erase_if(lost, [&](const NodeId& id) {
    return std::ranges::none_of(*groups, [&](const RunningGroup& group) {
      return member_ids(group.members).contains(id) &&
             group.members.sealers.size() + group.members.observers.size() > 1;
    });
  });
}

std::set<std::string> unchecked_groups(const std::vector<LocalNode>& nodes) {
  std::set<std::string> ids;
  for (const LocalNode& node : nodes)
    for (const node::GroupFolder& group : node.config.groups)
      if (group.status != node::GroupStatus::removed) ids.insert(group.id);
  for (const LocalNode& node : nodes)
    if (is_node_running(node)) std::erase_if(ids, [&](const std::string& id) { return runs_group(node.config, id); });
  return ids;
}

}  // namespace

Result<void> check_staged_trust_keeps_quorums(const Nodes& nodes, CertificateReport& report) {
  std::vector<LocalNode> local_nodes;
  for (const node::NodeConfig& config : nodes) local_nodes.push_back({process_at(config.folder, Role::node), config});
  LostMembers change;
  std::set<NodeId> identified;
  bool is_complete = true;
  for (const LocalNode& node : local_nodes) {
    const Acceptance prediction = TRY(predict_acceptance(node, local_nodes));
    is_complete = is_complete && prediction.is_complete;
    for (const auto& [id, is_accepted] : prediction.accepted) {
      identified.insert(id);
      if (!is_accepted) change.lost.insert(id);
    }
  }
  if (identified.empty() && is_complete) return {};
  if (!is_complete) change.identified = std::move(identified);
  if (const auto ids = unchecked_groups(local_nodes); !ids.empty())
    report.next.push_back(fmt::format(
        "if this change rejects a sealer, check the quorum of these groups, which are not running locally: {}",
        fmt::join(ids, ", ")));
  drop_sole_members(local_nodes, change.lost);
  return check_quorums_without(local_nodes, change);
}

Result<std::vector<std::string>> groups_halted_by_access_lists(const node::NodeConfig& config) {
  std::vector<std::string> halted;
  if (config.gateway.allow.empty() && config.gateway.deny.empty()) return halted;
  const auto lists = TRY(gateway::AccessLists::parse(config.gateway.allow, config.gateway.deny));
  const LocalNode node{process_at(config.folder, Role::node), config};
  auto groups = TRY(query_running_groups({&node, 1}));
  if (groups.empty()) return halted;
  // One rejected id ends a process's session, and with it the process's part in all groups.
  const std::vector<MemberCertificate> sessions = query_session_certificates(node).certificates;
  TrustLoss loss;
  for (const MemberCertificate& member : sessions)
    if (!lists.check(member.node)) loss.certificates.emplace(member.issuer, member.serial);
  for (RunningGroup& group : groups) {
    GroupMembers& members = group.members;
    if (standstill(members.sealers, members.answering, members.voting)) continue;
    for (const MemberCertificate& member : sessions)
      if (loss.covers(member)) members.answering.erase(member.node);
    if (standstill(members.sealers, members.answering, members.voting)) halted.push_back(group.id);
  }
  return halted;
}

}  // namespace hanse::admin
