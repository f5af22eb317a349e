// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The output of the `hanse client` commands that work on the access policy.
#pragma once

#include "admin/access/policy_commands.hpp"
#include "admin/access/policy_queries.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

// The exit code is kFailed if the change is not completely in force. A new key is printed even then.
Answer render_client_change(const ClientReport& report);
Answer render_client_list(const PolicyListing& listing, TimeMs now_ms);
// Explains the query under each policy. The exit code is kFailed if any of them denies it.
Result<Answer> render_explanations(const PolicyListing& listing, const AccessQuery& query, TimeMs now_ms);

}  // namespace hanse::cli
