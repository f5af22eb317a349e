// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaces a node's keys in place: its node keys, its TLS key, and the governor keys that its directory leads to. The
// node keeps its ledger, address, role and weight.
//
// Each group decides two proposals. The first exchanges the governor keys and admits the new node ID as an observer.
// The second gives that ID the sealer's weight and removes the old ID, so the group's total weight never changes. The
// node keeps signing with the old key until then. Each call works out the remaining steps from the files and the
// groups, so it resumes an interrupted call as well as one that had to wait for other people.
#pragma once

#include "admin/governance/next_keys.hpp"
#include "admin/pki/certificate_files.hpp"
#include "admin/process/node_client.hpp"
#include "client/requests/account_store.hpp"
#include "protocol/committee.hpp"

namespace hanse::admin {

struct KeyReplacementRequest {
  std::string folder;  // of the node
  std::string from;    // the proposer; if empty, the governor keys of the node and its neighbours
  std::string accounts = client::default_account_folder();
  std::string password_file;  // of the CA's key
};

struct KeyReplacement {
  CertificateReport report;
  bool is_finished = false;  // If false, `report.next` says what must happen before the next call.
};

// Errors: not_supported (a standby, TiKV, or a group whose committee cannot make the change), unreachable (a group is
// not running), in_use (another node's keys are being replaced), io.
Result<KeyReplacement> replace_node_keys(const KeyReplacementRequest& request);

// Returns the arguments of `hanse proposal new` for the next proposal that passes the roles and weights of the old keys
// in a group to the new keys. The result is empty if a proposal has nothing to change. Pure.
std::vector<std::string> replacement_arguments(std::span<const NextKey> keys, const GroupMembers& members,
                                               const Committee& committee);

}  // namespace hanse::admin
