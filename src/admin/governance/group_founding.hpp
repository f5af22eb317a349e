// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates a group: writes its genesis, has another group's committee approve it, and joins local nodes to it.
#pragma once

#include "admin/governance/group_target.hpp"
#include "admin/layout/chain_config.hpp"
#include "admin/layout/chain_files.hpp"

namespace hanse::admin {

struct FoundingRequest : GroupTarget {
  ChainPlan plan;
  std::vector<std::string> sealers, observers, governors, settings;
  std::string file, agreed_in;
  bool sm = false, open = false, web3 = false, without_proposal = false, waits = false;

  Suite suite() const { return sm ? Suite::sm : Suite::standard; }
};

struct FoundedGroup {
  Genesis genesis;
  std::string file;
  std::optional<std::uint64_t> proposal;  // empty if no committee has voted
  std::string state;                      // "proposal 3 of group0 is open"
  std::optional<std::string> open_votes;  // set while the proposal is open; no node has joined then
  std::vector<ListedNode> nodes;
  std::string next_steps;
};

// Returns the node ids and governor accounts that the nodes use in new groups, and creates missing keys.
Result<Founders> group_key(const FoundingRequest& request, const Notify& notify);
// Writes and proposes the genesis. The nodes join unless the proposal needs more votes.
Result<FoundedGroup> group_new(const FoundingRequest& given, const Notify& notify);
// Votes for the genesis in `request.file`. The nodes join unless the proposal needs more votes.
Result<FoundedGroup> group_join(const FoundingRequest& request, const Notify& notify);
// Blocks until the proposal is decided, then joins. Calls `on_wait` first if the proposal is open. Returns `first` if
// there is no proposal.
Result<FoundedGroup> join_once_decided(FoundingRequest request, FoundedGroup first,
                                       const std::function<void()>& on_wait, const Notify& notify);

}  // namespace hanse::admin
