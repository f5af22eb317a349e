// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists of writers, which the Permission contract manages. A table with an empty list is open to everyone; otherwise
// the list must contain the transaction's signer. A change applies from the next call on.
#pragma once

#include "computing/fisco2/context.hpp"

namespace hanse::precompiled::fisco2 {

// The lists of the system tables, which the SDKs call managers.
constexpr std::string_view kDeployerList = "_sys_tables_";  // Contracts and tables.
constexpr std::string_view kPermissionList = "_sys_table_access_";
constexpr std::string_view kCnsList = "_sys_cns_";
constexpr std::string_view kConsensusList = "_sys_consensus_";
constexpr std::string_view kConfigList = "_sys_config_";

// `list` is one of the names above, or the stored name of a user table.
Result<bool> may_write(Context& call, std::string_view list);

// Returns false if the group has a committee, and its rule for deployments excludes the caller.
bool committee_lets_deploy(Context& call);

// These end a call whose signer is not on the list with ReturnCode::permission_denied.
Result<void> return_denied(Context& call, std::string_view list);
std::unexpected<Error> revert_denied(Context& call, std::string_view list);

}  // namespace hanse::precompiled::fisco2
