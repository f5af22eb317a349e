// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The organisation's directory on the operator's machine. It is that of `hanse org new`, plus:
//
//   deploy.ini
//   requests/NODE.request     each own node's signed request, which also records the node's IDs
//   genesis/GROUP             each group's genesis, saved before the first node starts
//   NAME.request              the requests of one organisation, its own or another's
//   NAME.invitation           the reply to an organisation that joins
//   GROUP.genesis             the genesis that this organisation proposes for a new group
//   NAME.crl                  another organisation's revocation list
//   history                   what has been applied from this directory (plan/revisions.hpp, plan/revocations.hpp)
#pragma once

#include "apps/deploy/plan/plan.hpp"

namespace hanse::deploy {

// Loads deploy.ini, given its path or its directory. Errors: io, bad_config.
Result<Deployment> load_deployment(const std::string& path);
// Does the same for a text that is about to be saved at the path `file`.
Result<Deployment> load_deployment_text(std::string_view saved, const std::string& file);
// Returns the path of deploy.ini, given its path or its directory.
std::string deployment_file_at(const std::string& path);

// Returns the SHA-256 of each archive that the file names, and verifies its signature if the file has a release key. A
// host unpacks only bytes with the returned digest, so an archive that changes afterwards is not installed. Errors: io,
// bad_config (it is not the expected archive), and those of verify_release().
Result<std::map<std::string, std::string>> hash_archives(const Deployment& deployment);

// Errors: io, and those of read_request() and read_invitation().
Result<LocalState> load_local_state(const Deployment& deployment, std::map<std::string, std::string> archives);

// Parses a file with one or more requests of one organisation.
Result<std::vector<admin::NodeRequest>> read_requests(std::string_view saved, const std::string& name);

std::string own_request_path(const Deployment& deployment, const std::string& node);

}  // namespace hanse::deploy
