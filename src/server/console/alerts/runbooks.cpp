// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/alerts/alerts.hpp"

namespace hanse::console {
namespace {

constexpr std::pair<std::string_view, const char*> kRunbookBySubject[] = {
    {"no_quorum", "docs/operate/runbooks/consensus.md#no-quorum"},
    {"stalled", "docs/operate/runbooks/consensus.md#stalled-group"},
    {"halted", "docs/operate/runbooks/consensus.md#halted-group"},
    {"behind", "docs/operate/runbooks/consensus.md#lagging-node"},
    {"not_member", "docs/operate/runbooks/consensus.md#lagging-node"},
    {"votes_lost", "docs/operate/runbooks/consensus.md#non-voting-sealer"},
    {"misconduct", "docs/operate/runbooks/consensus.md#misconduct"},
    {"clock", "docs/operate/runbooks/consensus.md#clock-skew"},
    {"clock_off", "docs/operate/runbooks/consensus.md#clock-skew"},
    {"genesis", "docs/operate/runbooks/consensus.md#genesis-mismatch"},
    {"other_genesis", "docs/operate/runbooks/consensus.md#genesis-mismatch"},
    {"health", "docs/operate/runbooks/node.md#node-down"},
    {"config", "docs/operate/runbooks/node.md#invalid-configuration"},
    {"settings", "docs/operate/runbooks/node.md#setting-not-in-force"},
    {"access", "docs/operate/runbooks/node.md#file-permissions"},
    {"access_control", "docs/operate/runbooks/access.md#access-control-problem"},
    {"clients", "docs/operate/runbooks/access.md#access-control-problem"},
    {"port", "docs/operate/runbooks/node.md#port-in-use"},
    {"limits", "docs/operate/runbooks/node.md#resource-limits"},
    {"disk", "docs/operate/runbooks/node.md#low-disk-space"},
    {"disk_room", "docs/operate/runbooks/node.md#low-disk-space"},
    {"disk_failing", "docs/operate/runbooks/node.md#low-disk-space"},
    {"backup", "docs/operate/runbooks/node.md#failing-backups"},
    {"change", "docs/operate/runbooks/node.md#interrupted-command"},
    {"interrupted", "docs/operate/runbooks/node.md#interrupted-command"},
    {"version", "docs/operate/runbooks/node.md#version-mismatch"},
    {"peer", "docs/operate/runbooks/network.md#unreachable-peer"},
    {"no_peers", "docs/operate/runbooks/network.md#unreachable-peer"},
    {"duplicate_key", "docs/operate/runbooks/network.md#duplicate-node-key"},
    {"certificate", "docs/operate/runbooks/network.md#invalid-certificate"},
    {"key", "docs/operate/runbooks/network.md#key-unavailable"},
    {"key_service", "docs/operate/runbooks/network.md#key-unavailable"},
    {"data", "docs/operate/runbooks/recovery.md#damaged-database"},
    {"not_running", "docs/operate/runbooks/sites.md#service-down"},
    {"site_link", "docs/operate/runbooks/sites.md#site-link-down"},
    {"executor", "docs/operate/runbooks/sites.md#executor-failure"},
    {"failover", "docs/operate/runbooks/sites.md#no-standby"},
};

}  // namespace

std::string_view runbook_for(std::string_view subject) {
  for (const auto& [name, runbook] : kRunbookBySubject)
    if (name == subject) return runbook;
  return "docs/operate/troubleshooting.md";
}

std::string_view runbook_for(std::string_view kind, port::Severity severity, bool has_group) {
  if (kind == "certificate") return "docs/operate/runbooks/network.md#expiring-certificate";
  if (!has_group) {
    // Without a group, these kinds come from Fabric channels.
    if (kind == "halted" || kind == "disk_failing") return "docs/operate/runbooks/fabric.md#stopped-channel";
    for (const char* name : {"not_member", "behind", "no_quorum", "stalled", "votes_lost", "misconduct"})
      if (kind == name) return "docs/operate/runbooks/fabric.md#channel-problems";
    return runbook_for(kind);
  }
  // These kinds have several causes, which the severity tells apart.
  if (kind == "halted" && severity == port::Severity::error) return runbook_for("key");
  if (kind == "disk_failing" && severity == port::Severity::error) return runbook_for("data");
  if (kind == "disk_failing" && severity == port::Severity::not_ready)
    return "docs/operate/runbooks/sites.md#etcd-or-tikv-failure";
  return runbook_for(kind);
}

}  // namespace hanse::console
