// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The options by which people plan a chain, for the commands that share them.
#pragma once

#include "management/admin/chain/chain_files.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {

struct GroupOptions {
  std::vector<std::string> groups = {"group0"};
  bool sm = false;

  Result<std::vector<GroupPlan>> parse() const;
};
void add_group_options(Command& app, GroupOptions& options, ChainPlan& plan);  // --chain, --group, --sm

// --consensus, --epoch-sealers and --epoch-blocks; add_genesis_options includes them.
void add_consensus_options(Command& app, ConsensusPlan& plan);
void add_state_root_option(Command& app, ChainPlan& plan);  // add_genesis_options includes it too
// What holds for good. `open`: without a committee.
void add_genesis_options(Command& app, ChainPlan& plan, bool& open);

void add_port_options(Command& app, ChainPlan& plan);

void add_site_port_option(Command& app, SitePlan& plan);  // --site-port
void add_site_options(Command& app, SitePlan& plan);      // that, --rpcs and --gateways
void add_etcd_option(Command& app, SitePlan& plan);
// Those, --form, --executors and --tikv; `otherwise` tells people which form they get without it.
void add_form_options(Command& app, SitePlan& plan, const std::string& otherwise);

}  // namespace hanse::cli
