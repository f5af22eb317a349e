// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON-RPC methods of FISCO BCOS 2.x. They serve the groups whose ID is a number, which most methods take as their
// first parameter.
#pragma once

#include <span>

#include "access/rpc/fisco/groups.hpp"
#include "access/rpc/method_table.hpp"

namespace hanse::rpc::fisco2 {

using fisco::Group, fisco::Groups;

inline constexpr std::string_view kSendMethod = "sendRawTransaction";
inline constexpr std::string_view kSendAndProveMethod = "sendRawTransactionAndGetProof";
inline constexpr auth::Access kSendAndProve{auth::MethodClass::send, auth::Confined::denied};
inline constexpr std::string_view kReportedVersion = "2.11.0";  // Clients choose their features by it.

// With `waits`, the methods that send return the receipt, which a Channel session pushes. Otherwise they return the
// hash.
std::vector<Method<Groups>> methods(bool waits);
// Returns the error for a method that is left out, which names its replacement.
std::optional<RpcError> omission_of(std::string_view method);
// Returns true for a request of this API that cannot be one of the 3.x API, whose groups are strings.
bool is_only_2x(std::string_view method, const Params& params);

// Returns the lowest-numbered group, or null. It describes the process to methods that name no group.
const Group* first_group(const Groups& groups);

// ledger.cpp
void send_transaction(const Group& group, Params& params, Reply reply);
void send_and_wait(const Group& group, Params& params, Reply reply);
void send_and_prove(const Group& group, Params& params, Reply reply);
void call(const Group& group, Params& params, Reply reply);
void get_code(const Group& group, Params& params, Reply reply);
void get_transaction(const Group& group, Params& params, Reply reply);
void get_receipt(const Group& group, Params& params, Reply reply);
void get_transaction_proof(const Group& group, Params& params, Reply reply);
void get_receipt_proof(const Group& group, Params& params, Reply reply);
void get_pending_transactions(const Group& group, Params& params, Reply reply);
void get_block_number(const Group& group, Params& params, Reply reply);
// These take the block that the second parameter names.
void get_block(const Group& group, port::BlockRef block, Params& params, Reply reply);
void get_header(const Group& group, port::BlockRef block, Params& params, Reply reply);
void get_block_hash(const Group& group, port::BlockRef block, Params& params, Reply reply);
void get_transaction_at(const Group& group, port::BlockRef block, Params& params, Reply reply);
void get_receipts(const Group& group, port::BlockRef block, Params& params, Reply reply);
// Reads a decimal or hex number, as a JSON number or a string.
std::int64_t number_param(Params& params, std::size_t place, std::string_view name);

// status.cpp
void get_client_version(const Group& group, Params& params, Reply reply);
void get_node_info(const Group& group, Params& params, Reply reply);
void get_system_config(const Group& group, Params& params, Reply reply);
void get_sealers(const Group& group, Params& params, Reply reply);
void get_epoch_sealers(const Group& group, Params& params, Reply reply);
void get_observers(const Group& group, Params& params, Reply reply);
void get_members(const Group& group, Params& params, Reply reply);
void get_group_status(const Group& group, Params& params, Reply reply);
void get_view(const Group& group, Params& params, Reply reply);
void get_pending_count(const Group& group, Params& params, Reply reply);
void get_transaction_count(const Group& group, Params& params, Reply reply);
void get_sync_status(const Group& group, Params& params, Reply reply);
void get_consensus_status(const Group& group, Params& params, Reply reply);
void get_peers(const Groups& groups, Params& params, Reply reply);
void get_group_list(const Groups& groups, Params& params, Reply reply);

}  // namespace hanse::rpc::fisco2
