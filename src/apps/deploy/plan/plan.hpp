// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The planner: a pure function from the file, the organisation's directory and the state of the hosts to the steps that
// remain. Applying runs the first steps, observes the hosts again and plans again, so an
// interrupted run resumes wherever it stopped.
#pragma once

#include "admin/chain/invitation.hpp"
#include "admin/chain/node_request.hpp"
#include "admin/storage/backup_summary.hpp"
#include "apps/deploy/agent/messages.hpp"
#include "apps/deploy/file/deployment.hpp"

namespace hanse::deploy {

struct StoredRequest {
  admin::NodeRequest request;
  std::string text;
};

// A CA's copy of a certificate that is neither expired nor revoked.
struct IssuedCertificate {
  std::string name, issuer, text;
  std::int64_t valid_until_s = 0;
};

// What a request file says about the earlier CAs of its organisation.
struct FormerAuthorities {
  std::string trusted;            // PEM
  std::set<std::string> retired;  // by name
};

// The public contents of the organisation's directory.
struct LocalState {
  admin::NodeRequest draft;                           // from draft_request()
  std::map<std::string, std::string> archives;        // the SHA-256 of each archive, by path
  std::map<std::string, std::string> authorities;     // the certificates of each CA that exists, by directory
  std::string revocation_lists;                       // Their signatures have not been checked.
  std::map<std::string, std::string> site_lists;      // the revocation lists of each site's CA, by directory
  std::map<std::string, StoredRequest> own_requests;  // by node
  std::map<std::string, std::vector<admin::NodeRequest>> requests;  // by other organisation, if its file is present
  std::optional<admin::Invitation> invitation;
  Files shared_files;         // those written for other organisations
  ProcessState fabric_files;  // Only `files` and `certified_keys` are set, for the public files in fabric/.
  Files genesis_blocks;       // by channel
  std::map<std::string, std::set<std::string>> lost_nodes;  // by other organisation; see lost_nodes_in()
  std::vector<std::string> history;                         // see admin/layout/deployment_directory.hpp
  std::map<std::string, std::string> predecessors;  // the certificates of the CAs that ca/ has replaced, by name
  std::map<std::string, FormerAuthorities> former_authorities;   // by other organisation
  std::map<std::string, std::vector<IssuedCertificate>> issued;  // by the directory of ca/ and of each site's CA
  std::map<std::string, admin::NodeRequest> unlisted_requests;   // by own node that the file no longer lists

  // These are described in steps/backup_steps.hpp.
  std::string recovery_certificate;
  std::map<std::string, std::map<std::string, std::string>> sealed_keys;  // the node IDs, by node and group
  std::map<std::string, admin::BackupSummary> backups;                    // the newest, by node
};

struct HostObservation {
  std::string error;  // If set, nothing is known about the host.
  bool has_agent = false;
  HostState state;
  std::optional<std::int64_t> clock_ahead_ms = {};  // of the operator's clock
  bool has_wrong_key = false;                       // `error` is an unknown or changed ssh host key.
  // By group, those of features_in_doubt() that a current node on this host reports as enabled (releases.hpp).
  std::map<std::string, std::set<std::string>> enabled_features = {};
};
using Observations = std::map<std::string, HostObservation>;

enum class Goal : std::uint8_t {
  apply,     // Installed processes keep their release.
  upgrade,   // Every process gets the file's release.
  rollback,  // Upgraded processes get their previous release.
};

struct PlanOptions {
  Goal goal = Goal::apply;
  Risks accepted = {};
  std::int64_t now_ms = 0;
  std::string author = {};                   // who runs the command, and where
  std::vector<std::string> lifted = {};      // the revocations that may be undone, by name (revocations.hpp)
  std::vector<std::string> superseded = {};  // the revisions that may be replaced, by ID (revisions.hpp)
  bool needs_margin = true;                  // If false, a group's missing fault tolerance is only a note (facts.hpp).
};

// Steps run in this order.
enum class Action : std::uint8_t {
  upload,
  create_authority,
  create_identity,
  create_keys,
  write_file,
  back_up,
  start,
  reload,
  create_channel,
  join,
  vote,
  restart,
  stop,
  revoke
};

struct Step {
  Action action = Action::upload;
  std::string host, process;  // Both are empty for a step on the operator's machine.
  std::string summary;
  std::vector<std::string> details = {};
  std::string obstacle = {};  // If set, the step cannot run yet.
  bool is_refused = false;    // The obstacle is a danger to the chain, not an earlier step.
  Risks risks = {};           // Accepting these ends the refusal.

  // What the runner needs, depending on the action.
  std::string path = {};  // an archive, a CA's directory or a file for another organisation
  std::string text = {};
  Files files = {};  // If set, they are written instead of `path`.
  fabric::GenesisRequest genesis = {};
  InstallRequest install = {};
  std::vector<CertificateSpec> certificates = {};  // They are issued when the step runs, and added to `install`.
  std::string group = {};
  std::string witness = {};                          // a node on another host that must confirm what a vote is about
  std::vector<std::string> proposal = {};            // the arguments of `hanse proposal new`
  std::vector<std::string> revoked = {};             // certificates, as PEM
  std::map<std::string, std::string> node_ids = {};  // by group, the keys to copy
  bool restores = false;                             // The host restores a backup first, which may take hours.
  bool runs_alone = false;                           // It closes sessions, so other hosts must not run one meanwhile.
};

struct Plan {
  std::vector<Step> steps;
  std::vector<std::string> errors;      // While there is one, none of `steps` runs.
  std::vector<std::string> unknown;     // hosts that could not be observed
  std::vector<std::string> unhealthy;   // processes that should be ready and are not
  std::vector<std::string> waiting;     // what other organisations have to do
  std::vector<std::string> drift;       // how the hosts differ from what was applied, or from the file's release
  std::vector<std::string> mismatches;  // facts that contradict the file and that no step corrects; they block no step
  std::vector<std::string> warnings;    // what needs attention although the network matches the file
  std::vector<std::string> notes;
  std::string digest;                // of the steps and their contents
  std::string revision;              // what the directory and the hosts must record before a step changes a process
  std::vector<std::string> history;  // further lines for the directory's history

  // Reloads that can run although the plan cannot finish, so that a broken host holds up no revocation or renewal on
  // the others. A process may have several, of which the first that succeeds is enough.
  std::vector<Step> fallbacks;
  std::set<std::string> blocked;          // the processes that have an error of their own
  std::size_t contained_error_count = 0;  // If `errors` has any others, there are no fallbacks.
};

Plan make_plan(const Deployment& deployment, const LocalState& local, const Observations& hosts,
               const PlanOptions& options);

// Returns what the agent on `host` must report for make_plan().
ObserveRequest observe_request(const Deployment& deployment, const Host& host);
// Adds the groups that only the host's own files list. Returns true if the host has to be observed again.
bool add_unlisted_groups(const HostState& state, ObserveRequest& request);

std::string_view name_of(Action action);

}  // namespace hanse::deploy
