// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The implementation of NodeProcess. node_process.cpp starts its parts, settings_reload.cpp reconfigures them, and
// shutdown.cpp stops them.
#pragma once

#include "access/amop/amop.hpp"
#include "access/amop/list_store.hpp"
#include "access/gateway/device_identity.hpp"
#include "fabric/service/service.hpp"
#include "net/tls/tls.hpp"
#include "node/config/group_status.hpp"
#include "node/development/development.hpp"
#include "node/executors/executors.hpp"
#include "node/runtime/threads.hpp"
#include "node/settings/running_settings.hpp"
#include "server/backup/backup_schedule.hpp"
#include "server/console/console.hpp"
#include "server/console/methods.hpp"
#include "server/process/certificates_in_use.hpp"
#include "server/process/failover.hpp"
#include "server/process/group_slot.hpp"
#include "server/process/key_service_monitor.hpp"
#include "server/process/node_access.hpp"
#include "server/process/node_process.hpp"
#include "server/process/site_ports.hpp"
#include "server/process/takeover_check.hpp"

namespace hanse::node {

struct NodeProcess::Impl {
  // shutdown.cpp
  ~Impl();
  void hand_over();

  // node_process.cpp
  Result<void> open_all(const NodeConfig& config);
  Result<void> lead();
  Result<void> load_access_files();
  Result<void> serve_status();
  Result<void> serve_unless_refused();
  Result<void> serve(const NodeConfig& config);
  Result<void> serve_peers(const NodeConfig& config);
  Result<void> serve_clients(const NodeConfig& config);
  rpc::Pages console_pages();
  Result<void> divide_memory(const NodeConfig& config);
  Result<void> start_channels();
  Result<void> open_development(const GroupFolder& group);
  Result<GroupSlot*> slot_for(const GroupFolder& group);
  Result<void> start_group(const GroupFolder& group);
  void stop_group(GroupSlot& group);
  Result<void> restart_group(GroupSlot& group);
  Result<void> follow_folder(GroupsReport& report);
  gateway::NodeKeys node_keys();
  void add_web3_paths();
  void start_amop(const NodeConfig& config, const Hash& process);
  Result<void> start_gateway(const NodeConfig& config, std::shared_ptr<const net::TlsContext> tls);
  std::vector<console::Ledger> ledgers();
  Result<void> start_console(const NodeConfig& config);
  Result<void> start_rpc(const NodeConfig& config);
  Result<void> serve_rpc_services(const NodeConfig& config);
  std::vector<gateway::Neighbour> neighbours();
  void reload_lists();
  gateway::GatewayConfig with_record(gateway::GatewayConfig p2p) const;  // Adds the revoked nodes to its deny list.
  Result<void> reload_port_certificates();
  void reload_certificates(const Result<void>& recorded);
  void exchange_settings();
  void publish_settings();
  Network network_of(std::string group_id);
  std::vector<port::Problem> site_problems();
  bool stands_by() const { return failover && !is_leading; }

  NodeConfig settings;         // Those in force.
  ConfigValues fabric_values;  // Those in force.
  std::optional<RunningSettingsFile> running_settings;
  std::optional<DevelopmentPlan> development;
  Log log;
  MemoryBudget memory;                     // without the channels' part
  std::optional<std::size_t> channels_mb;  // Fixed at startup.
  fabric::ChannelMemory channel_memory;
  std::size_t catch_up_log_mb = 0;  // A failover pair's part.
  CertificatesInUse certificates;
  std::atomic<bool> is_leading = false;            // lead() has been called.
  std::atomic<Refusal> refusal = Refusal::nobody;  // What serve_unless_refused() has applied.
  TakeoverCheck takeover_check;                    // Used only on standby.
  std::optional<KeyServiceMonitor> key_service;    // none: the node is not encrypted
  Registry metrics;
  std::optional<BackupSchedule> backups;  // none: it is a development node
  std::optional<NodeAccess> access;       // It outlives every reply to a client.
  std::optional<Executors> executors;
  std::optional<SitePorts> site_ports;
  site::Hello hello;  // to its services
  Threads threads;
  std::optional<amop::ListStore> topic_lists;
  std::unique_ptr<Failover> failover;       // null: it has no standby
  std::unique_ptr<fabric::Service> fabric;  // null: it has no fabric.ini
  std::mutex groups_mutex;                  // for adding to the next one, and for reading it on other threads
  std::deque<GroupSlot> groups;
  std::vector<std::pair<port::GroupName, std::unique_ptr<Development>>> development_groups;  // instead of those
  GroupIndex development_index;
  std::optional<std::string> answered_token;
  DeviceRequests proofs;  // of node keys, for the gateway's sessions
  LifetimeGuard<gateway::PeerNetwork> to_gateway;
  std::optional<amop::Amop> amop;
  std::unique_ptr<gateway::PeerNetwork> gateway;
  gateway::Gateway* own_gateway = nullptr;  // the same, unless it has gateway services
  std::vector<console::Method> fabric_methods;
  std::unique_ptr<console::Console> console;  // null: it is off
  std::unique_ptr<rpc::Server> rpc;
};

}  // namespace hanse::node
