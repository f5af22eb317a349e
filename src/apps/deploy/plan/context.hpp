// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The planner's inputs, and the queries that its parts share.
#pragma once

#include "admin/process/member_change.hpp"
#include "apps/deploy/plan/plan.hpp"

namespace hanse::deploy {

constexpr const char* kCertificateFile = "conf/tls.crt";
constexpr const char* kTrustFile = "conf/ca.crt";
constexpr const char* kRevocationFile = "conf/crl.pem";
constexpr const char* kSiteRevocationFile = "site/crl.pem";

// A group as one of the organisation's nodes reports it.
struct GroupView {
  const Process* node = nullptr;
  const GroupState* state = nullptr;

  bool has_member(const std::string& id) const { return state->sealers.contains(id) || state->observers.contains(id); }
};

struct Context {
  const Deployment& deployment;
  const LocalState& local;
  const Observations& hosts;
  const PlanOptions& options;

  bool is_known(const std::string& host) const { return hosts.at(host).error.empty(); }
  // Returns an empty state for a process that is absent or on an unknown host.
  const ProcessState& state_of(const Process& process) const;
  // Returns the view of a ready node if there is one, and otherwise that of the node with the most blocks.
  std::optional<GroupView> view_of(const std::string& group) const;
  // Returns a ready node on another host that can confirm what the view's node reports, or null. It has joined
  // `group`, if that is an added group.
  const Process* witness_for(const GroupView& view, const std::string& group = {}) const;
  // Returns the node's ID from its request, which a compromised host cannot change, or else from its host. It is empty
  // if the node has no key yet.
  std::string node_id(const Process& node, const std::string& group) const;
  // Does the same for a node by its name, which the file need not list any more.
  std::string node_id(const std::string& node, const std::string& group) const;
  // Returns the IDs of the groups of [chain], and then those of the added groups.
  std::vector<std::string> group_ids() const;
  // Returns why a node that is removed or no longer listed is still needed, or an empty string.
  std::string reason_to_stay(const std::string& node) const;
  // Returns the nodes whose role is not `removed`.
  std::vector<const Process*> active_nodes() const;
  // Returns true for a removed node and for its services.
  bool is_removed(const Process& process) const;
  bool accepts(Risk risk) const { return options.accepted.has(risk); }
  // Returns the name of the directory that the archive has on a host.
  std::string release_id(const std::string& archive) const;
};

// Adds a step that writes a file in the organisation's directory, unless the file already has this text.
void share_file(const Context& context, const std::string& name, std::string text, Plan& plan);

// Adds an error that concerns only this process, and so leaves the others their fallbacks.
void block_process(const std::string& process, std::string error, Plan& plan);

// Refuses the step, or notes the reason in its details if the operator has accepted the risk.
void refuse(const Context& context, Step& step, const std::string& reason, Risk risk);

// Returns true if the process's config.ini on its host lists the group.
bool lists_group(const ProcessState& state, const std::string& group);

using Settings = std::map<std::string, std::string>;  // by "section.key"
// These return no settings if config.ini is invalid or absent.
Settings settings_in(const std::string& config);
Settings settings_among(const Files& files);

// Returns the node's ID in the group, or an empty string.
std::string requested_id(const admin::NodeRequest& request, const std::string& group);

std::string genesis_file(const std::string& group);
// The file exists only while the group is stopped or removed.
std::string group_status_file(const std::string& group);

// These convert a view for the functions of member_change.hpp.
admin::Sealers sealers_of(const GroupState& group);
admin::Voting voting_of(const GroupState& group);
std::set<NodeId> node_ids_of(const std::set<std::string>& ids);

}  // namespace hanse::deploy
