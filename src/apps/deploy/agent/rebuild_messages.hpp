// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The agent's requests for rebuilding a lost node, and for restoring a group's quorum (rebuild.hpp).
#pragma once

#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

constexpr const char* kRebuildDirectory = "rebuild";  // In the node's directory. It receives the uploaded backup.
// While this file exists, the node has keys but no safe databases. The next installation creates them.
constexpr const char* kRebuildFile = "rebuild/request";

// Writes a part of a file in kRebuildDirectory. Offset 0 starts the file again.
struct UploadRequest {
  static constexpr std::string_view kName = "upload";
  using Response = Done;
  std::string process, name;
  std::uint64_t offset = 0;
  std::string data;  // base64
};

// Prepares the directory of a lost node, before it receives its keys. The note names the backup that will be restored.
struct RebuildRequest {
  static constexpr std::string_view kName = "rebuild";
  using Response = Done;
  std::string process;
  std::map<std::string, std::string> node_ids;  // by group
  bool copies_standby = false;                  // The standby has the ledger and the votes, so nothing is restored.
  std::set<std::string> rolled_back_groups;     // No sealer of these is left, so they resume from the backups.
  std::string backup_directory;                 // That of the node's schedule, whose volume may have survived.
  std::string secrets;                          // Those of the uploaded backup, encrypted for the agent's recipient.
  std::map<std::string, std::string> files;     // They tell the planner of the groups that [chain] does not list.
  EncryptionSpec encryption;
};

struct RecoveryReply {
  std::string lost;       // The ID of the node's consensus log, if that is lost.
  std::string statement;  // base64; empty if the node is not a sealer
  std::uint64_t view = 0;
};

// Stops a node, and runs one step of `hanse recover`: `apply` if there are statements, `collect` if there are lost
// logs, and otherwise `lost`. Without a group, it only stops the process.
struct RecoverRequest {
  static constexpr std::string_view kName = "recover";
  using Response = RecoveryReply;
  std::string process, group;
  std::vector<std::string> lost = {}, statements = {};
  std::uint64_t view = 0;  // 0: the node chooses it
  bool accepts_data_loss = false;
};

// What an organisation contributes to the recovery of one group.
struct GroupRecovery {
  std::vector<std::string> lost, statements;
  std::uint64_t view = 0;
};

// The file ORGANISATION.recovery. It has no secrets, and the nodes verify the statements' signatures.
struct RecoveryFile {
  std::map<std::string, GroupRecovery> groups;
};

}  // namespace hanse::deploy
