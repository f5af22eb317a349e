// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A named connection: a node, the files with its credentials, and the account that signs.
#pragma once

#include "client/requests/account_store.hpp"
#include "client/requests/group_client.hpp"
#include "client/shell/named_files.hpp"

namespace hanse::shell {

struct Profile {
  client::Endpoint endpoint;
  std::string from;  // As find_account() accepts it. Empty if the profile has no account.
  std::string accounts = client::default_account_folder();
};

inline NamedFiles profile_files() { return {user_directory() + "/profiles", ".ini", "profile"}; }

// Creates or replaces a profile, with absolute paths. It does not contact the node, and never stores a secret.
// Errors: bad_request, bad_config, io, and those of find_account().
Result<void> save_profile(const std::string& name, const Profile& profile);
Result<Profile> load_profile(const std::string& name);  // Errors: bad_request, not_found, bad_config, io.

}  // namespace hanse::shell
