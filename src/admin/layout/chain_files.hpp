// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse chain new` and `hanse dev` make: a folder with everything that a chain of N nodes on one machine needs.
//
//   ca/ca.crt ca.key                  the chain's certificate authority
//   sdk/ca.crt sdk.crt sdk.key        for programs that connect over TLS: client_files.hpp
//   node<i>/config.ini                node/config/node_config.hpp
//   node<i>/conf/ca.crt tls.crt tls.key
//   node<i>/groups/<id>/genesis node.key       one folder a group; the node adds data/
//   node<i>/groups/<id>/governor.pem           in a governed group: signs for the node's organisation
//   node<i>/log/
//   node<i>/site/ rpc<j>/ gateway<j>/          in the Pro form: site_folder.hpp
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "crypto/suite.hpp"
#include "keys/encryption/key_service.hpp"
#include "node/config/node_config.hpp"
#include "protocol/consensus_kind.hpp"

namespace hanse::admin {

constexpr std::size_t kNodeCountMax = 64;
constexpr const char* kNativeHelp =
    "use FISCO BCOS semantics in contracts, such as timestamps in milliseconds; cannot be changed later";

struct GroupPlan {
  std::string id;
  Suite suite = Suite::standard;
};

enum class Form : std::uint8_t { air, pro, max };
constexpr std::array<std::string_view, 3> kFormNames{"air", "pro", "max"};
constexpr std::size_t kServiceCountMax = 64;  // of one role in a site

// The form of a new node. None and 0 stand for what nobody chose.
struct SitePlan {
  std::optional<Form> form;
  std::size_t rpc_count = 0, gateway_count = 0, executor_count = 0;
  std::uint16_t first_port = 0;   // of those that an Air node does not have
  std::vector<std::string> etcd;  // with it the node has a standby
  std::vector<std::string> tikv;  // with it the ledger is there
  std::string tikv_keyspace = {};
  node::EtcdCredentials etcd_credentials = {};  // The files are copied into the node's conf/.
  bool sync_config = true;                      // See [failover] sync_config.

  bool has_services() const { return form > Form::air; }

  std::size_t count_of(site::Role role) const {
    if (role == site::Role::executor && form != Form::max) return 0;
    const std::size_t count = role == site::Role::rpc       ? rpc_count
                              : role == site::Role::gateway ? gateway_count
                                                            : executor_count;
    return count == 0 ? 2 : count;
  }
};

struct ConsensusPlan {
  ConsensusKind kind = ConsensusKind::pbft;
  std::optional<std::uint32_t> seats, period;  // of a rotating committee; none: protocol/group_config.hpp
};

struct ChainPlan {
  std::string chain_id = "chain0";
  std::vector<GroupPlan> groups;
  std::size_t node_count = 4;
  std::uint64_t web3_chain_id = 0;  // 0: assign_chain_ids() chooses it
  bool is_for_development = false;
  bool fisco_permissions = false;  // Each group lacks Feature::explicit_grants.
  bool fund_test_accounts = false;
  bool governed = false;                                      // each node's organisation has a vote in the committee
  std::map<Address, U256> balances;                           // that each group begins with beside those
  std::optional<TimeMs> timestamp_ms;                         // of the genesis blocks; none: the present time
  std::optional<std::uint64_t> block_gas_limit;               // and of a transaction; none: protocol/group_config.hpp
  bool native_rules = false;                                  // of each group: Feature::native_rules
  bool fisco2_rules = false;                                  // of each group: Feature::fisco2_rules, and native_rules
  bool allows_any_origin = false;                             // any web page may call the RPC ports, by any host name
  bool secures_remote_clients = true;                         // [rpc] remote_clients
  std::uint32_t empty_blocks = 0, empty_block_period_ms = 0;  // of each group: protocol/group_config.hpp
  std::uint16_t p2p_port = 30300, rpc_port = 20200, web3_port = 8545, console_port = 8600;   // node i takes port + i
  std::uint16_t wasm_port = 0;                                                               // 0: disabled
  node::StorageEngine storage = node::StorageEngine::rocksdb;
  BlockNumber history_blocks = node::NodeConfig().history_blocks;
  std::string log_file = "log/node.log";
  std::int64_t certificate_days = 3650;
  Suite certificates = Suite::standard;  // sm: SM2 beside P-256, and nodes dial with TLCP
  node::ConsoleConfig console;
  std::optional<encryption::EncryptionPlan> encryption;  // of each node's disk
  SitePlan site;
  ConsensusPlan consensus;  // of each group

  bool is_test_chain() const { return is_for_development || fund_test_accounts; }
};

// "group0" or "group1:sm" or "group1:standard"; without a suffix the suite is `otherwise`.
Result<GroupPlan> parse_group(std::string_view text, Suite otherwise);

// FISCO BCOS 2.x has numbers as IDs, so for its applications this replaces the default IDs with numbers.
void number_default_ids(ChainPlan& plan);

// Chooses the IDs that the plan of a new chain leaves at their defaults. A development chain, or one with test
// accounts, gets the well-known IDs. Any other gets its own, from `founding`, which no other chain may share.
void assign_chain_ids(ChainPlan& plan, std::string_view founding);
void assign_random_chain_ids(ChainPlan& plan);

// Derives the Ethereum chain ID of a group from a text that identifies its chain. It fits the 31 bits of older tools.
std::uint64_t web3_chain_id_for(const std::string& chain, const std::string& group_id);

bool has_web3(const ChainPlan& plan);  // an sm group has no web3 port

// The folders node0, node1, … of a chain, in order; one that was moved away leaves a gap. Errors: io (none).
Result<std::vector<std::string>> chain_nodes(const std::string& chain_folder);
// The same, or the one folder of a node.
Result<std::vector<std::string>> node_folders(const std::string& folder);
// "node3" and 3 of /tmp/chain/node3; 0 where the folder has another name.
std::string folder_name(const std::string& folder);
std::size_t index_of(const std::string& node_folder);

}  // namespace hanse::admin
