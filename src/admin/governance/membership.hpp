// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Adds, promotes, demotes and removes nodes. Each step is a transaction of the group or a proposal of its committee,
// and is sent through a node that stays.
#pragma once

#include "admin/governance/member_order.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/process/node_client.hpp"
#include "base/notify.hpp"
#include "client/requests/account_store.hpp"

namespace hanse::admin {

struct MembershipRequest {
  std::string folder;
  std::string node;   // the name or index of a local node, or the id of a remote one
  std::string group;  // if empty, all groups that concern the node
  std::string from;   // the signer; if empty, the governor keys in the directory
  std::string accounts = client::default_account_folder();
  Weight weight = 1;
  Risks accepted = {};
  bool keeps_governor = false;  // Otherwise a governor leaves the committee together with its last local node.

  // These apply to a new node.
  bool seals = false;
  bool by_snapshot = false;
  SitePlan site;
  node::TikvSettings tikv_tls = {};
  std::optional<bool> secures_remote_clients = {};
};

// A group as it is before the change, and the id that the node has in it.
struct GroupSeat {
  std::string group;
  NodeId id;
  net::ServerUrl url;  // of a running node, if possible another one
  GroupMembers members;
};

struct MembershipResult {
  struct Group {
    GroupSeat before;
    Sealers sealers;                       // once the change takes effect
    std::optional<OpenProposal> proposal;  // set if governors still have to vote
    std::optional<Address> governor = {};  // leaves the committee with the node
  };
  std::string node;
  Step step = Step::observe;
  std::vector<Group> groups = {};
  bool has_remote_standby = false;    // the node was stopped, but its standby on another machine was not
  std::string unstarted_folder = {};  // of a new node that waits for a vote

  bool is_decided() const;
};

// Checks the quorum of every group before it changes the first. A local node that leaves all groups is stopped.
Result<MembershipResult> change_membership(const MembershipRequest& options, Step step);
// Creates a node, admits it as an observer, starts it and waits until it has caught up. It resumes an interrupted call.
Result<MembershipResult> add_chain_node(const MembershipRequest& options, const Notify& notify);

// Another organisation's node must not be admitted to a private group by accident. A member is changed in its own
// groups only, and a newcomer in the first group and in those with the same members.
void drop_private_groups(std::vector<GroupSeat>& seats);
Sealers sealers_after(const GroupSeat& seat, Step step, Weight weight);

}  // namespace hanse::admin
