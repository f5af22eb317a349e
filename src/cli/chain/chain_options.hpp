// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Options shared by the commands that create chains, groups and sites.
#pragma once

#include "admin/layout/chain_files.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

struct GroupOptions {
  std::vector<std::string> groups = {"group0"};
  bool sm = false;
  std::string chain;  // As given, or empty.

  Result<std::vector<GroupPlan>> parse() const;
};
void add_group_options(Command& app, GroupOptions& options, ChainPlan& plan);  // --chain, --group, --sm

void add_rules_options(Command& app, ChainPlan& plan);  // --native and --fisco2
// Adds the options that go into the genesis. `open` is set if the group is to have no committee.
void add_genesis_options(Command& app, ChainPlan& plan, bool& open);

void add_port_options(Command& app, ChainPlan& plan);
void add_wasm_port_option(Command& app, ChainPlan& plan);
// Adds --remote-clients. `set` receives true for `secured`. `otherwise` describes the default in help.
void add_remote_clients_option(Command& app, const std::function<void(bool)>& set, const std::string& otherwise);

void add_site_port_option(Command& app, SitePlan& plan);  // --site-port
void add_site_options(Command& app, SitePlan& plan);      // --site-port, --rpcs and --gateways
void add_etcd_option(Command& app, SitePlan& plan);
void add_tikv_tls_options(Command& app, node::TikvSettings& tikv);
// Adds the site and etcd options, --form, --executors and --tikv. `otherwise` describes the default mode in help.
void add_form_options(Command& app, SitePlan& plan, node::TikvSettings& tikv_tls, const std::string& otherwise);

}  // namespace hanse::cli
