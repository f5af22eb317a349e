// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns what a person writes for an address into that address: hex digits, a contract's name, a key file, or test0 to
// test9. Every command resolves names here.
#pragma once

#include "client/requests/account_store.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::shell {

struct AddressBook {
  client::Endpoint endpoint;  // This node confirms that a named contract still exists.
  std::string accounts = client::default_account_folder();
  std::vector<client::Endpoint> scopes = {endpoint};  // The contract names saved for these endpoints apply.
  std::optional<Suite> suite = {};                    // If absent, the node is queried when necessary.
  bool accepts_any_suite = false;                     // If set, `suite` applies only to test accounts.

  // Returns true if the text is a saved contract name, a test account or a file. It does not contact the node.
  bool has_name(const std::string& text) const;
  // Errors: bad_request (malformed or ambiguous), not_found, bad_key, and those of the node.
  Result<Address> resolve(const std::string& text) const;
};

}  // namespace hanse::shell
