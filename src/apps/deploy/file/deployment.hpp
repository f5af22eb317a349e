// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What one organisation wants to run, as read from its deploy.ini (docs/reference/deployment-file.md). Every kind of
// section becomes a Process, so the planner and the agent treat nodes and services alike. Nothing here is secret.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "admin/channels/provisioning.hpp"
#include "admin/layout/chain_files.hpp"
#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

using Files = std::map<std::string, std::string>;  // contents by relative path

constexpr const char* kConfigFile = "config.ini";
constexpr std::string_view kConfigHeader = "# Written by `hanse deploy`. Edit deploy.ini instead.\n";
constexpr const char* kPolicyFile = "conf/access.ini";
constexpr const char* kOrganisationCa = "ca";
constexpr const char* kSiteAuthorities = "sites/";  // It contains the CA of each node that has services.
constexpr const char* kSiteCaFile = "site/ca.crt";
constexpr const char* kSiteKeyFile = "site/tls.key";
// In a Process's command, this stands for its directory on the host.
constexpr std::string_view kDirectoryPlaceholder = "{directory}";

struct Host {
  std::string name;
  std::string ssh;      // the destination, as for ssh(1)
  std::string address;  // where other hosts and members reach it
  std::string zone;     // Hosts in one zone may fail together.
  std::string release;  // the path of an archive on the operator's machine
  bool uses_sudo = true;
  std::string install_directory, data_directory;  // If empty, the defaults apply.
};

enum class CertificateUse : std::uint8_t { node, client, server, fabric };

// A key that is generated on the host, and the certificate that the operator's machine issues for it.
struct CertificateSpec {
  std::string key_file, file;
  std::string name;
  std::string authority = kOrganisationCa;  // the CA's directory, relative to the organisation's directory
  CertificateUse use = CertificateUse::node;
  std::vector<std::string> hosts = {};  // of a server, or of a Fabric node's TLS certificate
  std::string unit = {};                // the role in a Fabric signing certificate
  bool may_replace_key = false;         // No installed process uses the key, so a revoked key is replaced.
};

struct Port {
  std::string purpose;  // the setting that chooses it, such as "p2p.listen_port"
  std::string listen_host;
  std::uint16_t number = 0;
};

// The order is that of a rolling restart.
enum class Kind : std::uint8_t { node, executor, gateway, rpc, signer, exporter, standby };
enum class Role : std::uint8_t { sealer, observer, removed };

// One systemd unit and its directory.
struct Process {
  Kind kind = Kind::node;
  std::string name, host;
  std::string node;                  // the node that it serves; a node names itself
  std::vector<std::string> command;  // the arguments of `hanse`
  Files files;                       // The planner adds the files that depend on the chain, and the certificates.
  std::map<std::string, std::string> authority_files;  // by path, the CA directory whose certificate is copied there
  std::vector<CertificateSpec> certificates;
  std::vector<Port> ports;
  std::string monitoring;  // HOST:PORT of its health checks, as seen from its host; may be empty
  std::vector<std::string> ready_paths = {"/readyz"};
  std::string source;  // the process that an exporter reads from, if the file lists it

  // These apply to nodes and standbys.
  EncryptionSpec encryption;
  std::map<Suite, std::string> key_uris;          // of the consensus keys that are in devices
  std::vector<std::string> writable_directories;  // outside the process's own

  // These apply to nodes.
  bool must_exist = false;  // It was installed by hand, so it must not get new keys.
  Role role = Role::sealer;
  Weight weight = 1;
  std::vector<std::string> p2p_addresses;  // Other organisations are given the first one.
  fabric::SettingsSummary fabric_settings;

  bool runs_groups() const { return kind == Kind::node || kind == Kind::standby; }
  bool has_peer() const { return fabric_settings.peer_port != 0; }
  bool has_orderer() const { return fabric_settings.orderer_port != 0; }
};

// A Fabric channel.
struct Channel {
  std::string name;
  std::string block_file;  // If set, the genesis block was created elsewhere, and the settings below do not apply.
  std::optional<ConsensusKind> consensus = {};
  std::uint32_t block_size = 0;
  std::vector<std::string> nodes = {};

  bool is_shared() const { return !block_file.empty(); }
};

// A group that is added to the running chain.
struct AddedGroup {
  std::string id;
  Suite suite = Suite::standard;
  std::string key_group;  // the group of [chain] whose node keys and governors it uses
  std::string genesis;    // If set, another organisation created the group, and the settings below do not apply.
  ConsensusKind consensus = ConsensusKind::pbft;
  std::vector<std::string> members = {};  // the other organisations
};

// How far the replacement of one of the organisation's CAs should go. Each stage includes the earlier ones.
enum class AuthorityStage : std::uint8_t { trust, renew, retire };

// Another organisation whose membership this organisation votes on.
struct Member {
  std::string name;
  Role role = Role::observer;
};

struct TimeWindow {
  int from_minute = 0, until_minute = 0;  // of a day in UTC; the window may span midnight
};

struct Deployment {
  std::string file, directory;  // deploy.ini and the organisation's directory
  std::string organisation;
  std::string text;  // of deploy.ini
  std::string ssh_config;
  std::int64_t certificate_days = 0, renew_days = 0;
  std::uint32_t ready_seconds = 0;
  std::optional<TimeWindow> upgrade_window;
  std::map<std::string, std::string> expected_digests;  // by archive
  std::vector<std::string> release_keys;  // OpenSSH public keys. If there are any, one must have signed each archive.

  admin::ChainPlan chain;
  std::vector<std::string> founders;  // the other founding organisations
  std::string invitation;             // If set, the organisation joins an existing chain.
  std::vector<Member> members;
  std::vector<AddedGroup> added_groups;
  std::map<std::string, AuthorityStage> replaced_authorities;  // by the CA's name

  std::string peer_msp_id, orderer_msp_id;
  std::vector<Channel> channels;

  std::vector<Host> hosts;
  std::vector<Process> processes;

  // These return null if there is no such name.
  const Host* find_host(std::string_view name) const;
  const Process* find_process(std::string_view name) const;
  const AddedGroup* find_added_group(std::string_view id) const;
  // Returns a node's standby or a standby's node, or null.
  const Process* find_partner(const Process& process) const;
};

// Returns the name of the kind's section, such as "node".
std::string_view name_of(Kind kind);

}  // namespace hanse::deploy
