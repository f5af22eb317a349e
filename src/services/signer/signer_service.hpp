// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sets up and runs the signing service of services/signer.
#pragma once

#include <functional>
#include <vector>

#include "base/notify.hpp"
#include "client/requests/account_store.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::signer {

struct SignerOptions {
  std::string folder;
  std::string password_file;  // if empty, the password is read from the terminal

  // These describe a key to add. If `from` is empty, a key is generated.
  std::string from, accounts = client::default_account_folder();
  bool sm = false;

  // These describe a caller and its rights.
  std::string caller, value_max = "0";
  std::vector<std::string> signs_as, receivers;
  bool is_unlimited = false, may_read = false, may_omit_ids = false, is_approver = false;
  std::vector<std::string> functions, payees;
  std::string token;
  std::optional<std::string> amount_max, approval_above, daily_max;

  client::Endpoint endpoint;  // for serve_application(), and for the decimals of `token`
};

struct SignerKeyFile {
  std::string address, file;
};
// Stores a key under the password that all keys of the signer share. A key in a device is stored as a reference.
Result<SignerKeyFile> add_signer_key(const SignerOptions& options);
// Adds a caller and returns its token, of which only the hash is stored. Fails with in_use if the name is taken.
Result<std::string> allow_caller(const SignerOptions& options);

struct RunningSigner {
  std::string url;
  std::size_t key_count = 0, caller_count = 0;
  std::vector<Address> accounts = {};
};
// Serves until SIGINT or SIGTERM. SIGHUP reloads the callers.
Result<void> run_signer(const SignerOptions& options, const std::function<void(const RunningSigner&)>& on_ready,
                        const Notify& notify);
// Serves one application, which may do anything with the accounts in `signs_as`, or else with the key in the
// environment. The URL contains its token. It ends when standard input is closed.
Result<void> serve_application(const SignerOptions& options, const std::function<void(const RunningSigner&)>& on_ready);

}  // namespace hanse::signer
