// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests that the operator's machine sends to the agent on a host, and their responses. A request is one line,
// `NAME JSON`, and a response is `ok JSON` or `error JSON`. An empty line is a heartbeat. No message holds a readable
// private key.
//
// A host keeps its agent until it is upgraded, so fields may only be added, and a missing field takes its default. An
// incompatible change needs a new kProtocol, which makes hosts install the agent again.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "keys/encryption/key_service.hpp"

namespace hanse::deploy {

constexpr int kProtocol = 1;
constexpr int kAgentLevel = 2;  // An agent with a lower level would ignore fields that it must not, so it is not used.
constexpr std::string_view kGreeting = "hanse-deploy agent";
constexpr std::size_t kMessageBytesMax = 64u << 20;
constexpr unsigned kEncryptionSecondsMax = 7 * 86'400;  // Encrypting a ledger rewrites all of it.
constexpr int kSilenceSecondsMax = 20;  // An agent that hears nothing for this long exits, which releases its lock.
// This is followed by a Fabric channel's name. Such a check decides a rollback, but not whether the node serves its
// groups.
constexpr const char* kChannelReadyPath = "/readyz?channel=";

// An agent reports this instead of a file that holds a private key.
constexpr const char* kWithheldText = "(withheld, because it contains a key)";

// These are instantiated for each message by DEPLOY_MESSAGE (json_codec.hpp). Errors: bad_encoding.
template <class Message>
std::string encode(const Message& message);
template <class Message>
Result<Message> decode(std::string_view json);

struct Done {
  std::string note;
};

struct Failure {
  int code = 0;
  std::string text;
  std::int32_t rpc_code = 0;
};

struct ReleaseInfo {
  std::string version;
  int protocol = 0;
  std::set<int> store_formats;
  bool is_damaged = false;  // Set only if ObserveRequest::verifies_releases is.
  // Release 0.4.0 and its agent do not report these (plan/releases.hpp).
  std::set<std::string> features = {};
  std::int64_t outbox_format = 0;
};

// How a node's data is encrypted. Its paths are on the node's host.
struct EncryptionSpec {
  encryption::KeyService service;
  std::string cipher;

  bool is_set() const { return !cipher.empty(); }
  bool operator==(const EncryptionSpec&) const = default;
};

// What was last applied to a process. Its host stores it, so the operator's machine needs no state.
struct Record {
  std::string organisation, kind;
  std::string release, previous_release;       // names of directories in releases/
  std::map<std::string, std::string> digests;  // SHA-256 of each managed file
  std::string unit_digest;
  std::string monitoring;
  std::vector<std::string> ready_paths;
  std::string node;                            // the node that it serves
  std::map<std::string, std::uint16_t> ports;  // by the setting that chooses each
  std::vector<std::string> p2p_addresses;      // those that a node had when it was last started
};

struct ProposalState {
  std::uint64_t id = 0;
  std::string key;  // proposal_key() of its changes
  std::string text;
  std::set<std::string> voters;
};

// A group as one node sees it. Node IDs and accounts are hex.
struct GroupState {
  std::string node_id;  // empty if the node has no key
  std::string error;    // If set, the node could not be queried and the remaining fields are empty.
  std::int64_t block = 0;
  bool leads = false;
  std::string consensus;
  std::map<std::string, std::uint64_t> sealers;  // with their weights
  std::set<std::string> working, observers, answering, governors;
  std::map<std::string, std::int64_t> peer_blocks;
  std::vector<ProposalState> open_proposals;
  std::string key_uri = {};  // set if a device has the node's key, even if `error` is set
};

// A Fabric channel that a node has joined.
struct ChannelState {
  bool has_peer = false, has_orderer = false;  // the roles that have joined
  bool has_first_config = false;               // The orderer has seen no configuration update.
  std::string genesis;                         // the block that the agent joined it with, in base64; may be empty
  std::string not_ready;                       // why not; empty if the node is ready on this channel
};

struct ProcessState {
  Record record;  // `release` is empty if nothing was applied. For an interrupted change, this is its target.
  bool is_interrupted = false;
  bool awaits_restart = false;               // The interrupted change had not restarted the process yet.
  std::map<std::string, std::string> files;  // those that exist
  std::set<std::string> certified_keys;      // the certificate files that match their keys
  std::string unit;
  bool is_running = false, is_starting = false, is_enabled = false;
  std::uint64_t crashes = 0;  // since it was last started by a command
  std::string running_release;
  std::string not_ready;  // why not; empty if the process is ready
  std::vector<std::string> problems;
  std::string rejection;  // Why it could not load its certificates or its policy.
  std::map<std::string, GroupState> groups;
  std::set<std::string> connected_peers;                // the first 16 digits of the ID of each node with a P2P session
  std::map<std::string, std::int64_t> site_links;       // by the other end's name; 1 if the link is up
  std::map<std::string, std::int64_t> channel_margins;  // how many more orderers may fail
  std::map<std::string, std::int64_t> unavailable_consenters;  // by channel
  std::map<std::string, ChannelState> channels;
  std::vector<std::string> unapplied_settings;  // the keys of config.ini that the running process does not use
  EncryptionSpec encryption;                    // These two are set only if ProcessQuery::checks_encryption is.
  bool is_partly_encrypted = false;
  bool runs_outside_unit = false;  // It was started by hand, and nothing has been applied to it yet.
  std::string version;             // as the running process reports it
  bool is_primary = false, stands_by = false, is_in_sync = false;  // All are false outside a running pair.

  bool is_installed() const { return !record.release.empty(); }
  bool is_ready() const { return is_running && not_ready.empty(); }
};

// A node's or standby's directory that has no record and was not asked for.
struct Volume {
  std::string node_name;  // as in its config.ini
  bool has_keys = false, is_running = false;
};

struct HostState {
  std::string install_directory, data_directory;
  std::map<std::string, ReleaseInfo> releases;
  std::map<std::string, ProcessState> processes;  // those that were asked for, and all that have a record
  std::string revision;                           // that of the organisation's last RevisionRequest; may be empty
  int agent_level = 0;
  std::map<std::string, Volume> other_volumes;  // by the directory's name
};

struct ProcessQuery {
  std::vector<std::string> files;                   // in addition to those in the record
  std::map<std::string, std::string> certificates;  // the key file of each certificate file
  std::vector<std::string> groups;
  std::string monitoring;  // used if the process has no record
  bool checks_encryption = false;
};

struct ObserveRequest {
  static constexpr std::string_view kName = "observe";
  using Response = HostState;
  std::map<std::string, ProcessQuery> processes;
  bool verifies_releases = false;
  std::string organisation = {};
};

// Takes the host's lock until the agent exits. Requests that change the host require it.
struct LockRequest {
  static constexpr std::string_view kName = "lock";
  using Response = Done;
  std::string owner;
};

// Stores which revision of the organisation's directory is about to be applied (plan/revisions.hpp).
struct RevisionRequest {
  static constexpr std::string_view kName = "revision";
  using Response = Done;
  std::string organisation, revision;
};

struct Text {
  std::string text;
};

struct EnrolledGroup {
  std::string id, governor;
  bool is_sm = false;
  std::string key_uri = {};  // If set, a missing key is created in this device.
};

// Creates a node's missing consensus keys, and returns its enrolment (admin/chain/node_enrolment.hpp).
struct EnrolRequest {
  static constexpr std::string_view kName = "enrol";
  using Response = Text;
  std::string process, chain_id, organisation, address, authority;
  std::int64_t time_ms = 0;
  std::vector<EnrolledGroup> groups;
  EncryptionSpec encryption = {};  // It applies only to a new directory.
};

// Creates a TLS key if it is missing, and returns a PKCS#10 request for it.
struct CertifyRequest {
  static constexpr std::string_view kName = "certify";
  using Response = Text;
  std::string process, key_file, name;
  bool is_sm = false;
  bool replaces_key = false;
};

// Writes a process's files and unit and puts them into effect, or else restores the previous ones (installation.hpp).
struct InstallRequest {
  static constexpr std::string_view kName = "install";
  using Response = Done;
  std::string process;
  Record record;  // The agent fills in the digests and the previous release.
  std::map<std::string, std::string> files;
  std::string unit;
  bool restarts = false;  // If false, a running process is only reloaded.
  std::uint32_t ready_seconds = 0;
  std::uint32_t watch_seconds = 1;  // A process that was running must stay ready for this long.
  bool is_rollback = false;         // The record gets no previous release, so a second rollback does nothing.
  // These hand over ports during a restart. A rollback starts the displaced processes and uninstalls the companions.
  std::vector<std::string> displaced;                  // processes to stop before this one starts
  std::vector<InstallRequest> companions;              // new processes to start once this one has released their ports
  EncryptionSpec encryption = {};                      // If set, the data is encrypted while the process is stopped.
  std::vector<std::string> writable_directories = {};  // Missing ones are created.
  bool takes_over = false;                             // The node was installed by hand, and may run outside its unit.
  bool leaves_pair = false;                            // The node is the primary, and its standby has been removed.
  std::string revocations = {};  // It is merged into the process's record (node::revocations_text()).
};

// Stops a process and removes its unit and record. Its directory is kept, except for the key of its site link.
struct UninstallRequest {
  static constexpr std::string_view kName = "uninstall";
  using Response = Done;
  std::string process;
};

// Joins a running node to a Fabric channel. Joining the same channel again changes nothing.
struct JoinRequest {
  static constexpr std::string_view kName = "join";
  using Response = Done;
  std::string process, genesis;  // The block is in base64.
};

// Starts another group on a running node, with the key that the node has in `key_group`. Repeating it changes nothing.
struct AddGroupRequest {
  static constexpr std::string_view kName = "add-group";
  using Response = Done;
  std::string process, genesis, key_group;
};

// The next three requests give a standby its node's keys (key_transfer.hpp).

// Returns a certificate for a new key that exists only in the memory of the standby's agent.
struct RecipientRequest {
  static constexpr std::string_view kName = "recipient";
  using Response = Text;
  std::string process;
};

// Returns the node's key in one group, encrypted for the recipient.
struct SealKeyRequest {
  static constexpr std::string_view kName = "seal-key";
  using Response = Text;
  std::string process, group, recipient;
};

// Stores the key if it has this node ID. It comes from the envelope, or stays in the device at `key_uri`.
struct StoreKeyRequest {
  static constexpr std::string_view kName = "store-key";
  using Response = Done;
  std::string process, group, node_id, envelope, key_uri;
  EncryptionSpec encryption;
};

// Calls a JSON-RPC method on a node's native port, and returns the result.
struct CallRequest {
  static constexpr std::string_view kName = "call";
  using Response = Text;
  std::string process, method, params;
};

// Returns the line for a response's JSON or for an error.
std::string response_line(const Result<std::string>& json);
// Reverses response_line(). Returns nothing for any other line.
std::optional<Result<std::string>> parse_response(std::string_view line);

// Returns the name of a release's directory on a host, given the SHA-256 of its archive.
inline std::string release_id_of(const std::string& sha256) { return sha256.substr(0, 16); }

// Returns the SHA-256 of a file's content, in hex.
std::string content_digest(std::string_view content);

}  // namespace hanse::deploy
