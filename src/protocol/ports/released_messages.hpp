// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Error texts that are part of the protocol. Release 1303555a sends these errors without a distinct code, and its
// nodes, commands and light clients recognise them by their text. That forces us to keep the wording, and to match it.
//
// A sender builds its message from a constant below, and a receiver calls one of the functions where the message enters
// the process. Do not add to this list: give a new error its own Code or ProblemKind.
#pragma once

#include <string_view>

#include "base/error.hpp"

namespace hanse::released {

// Reasons in the Bye frame of a gateway session, which carries nothing but text.
inline constexpr char kOneKeyInTwoPlaces[] = "one node key runs in two places";
inline constexpr char kAnotherIsKept[] = "another session with this process is kept";
inline constexpr char kLeadsToItself[] = "that address leads to this very process";

// Returns redundant_session, duplicate_node_key or unspecified.
Cause cause_of_bye(std::string_view reason);

// JSON-RPC errors that share their code with others.
inline constexpr char kUnknownGroup[] = "does not exist on this node";
inline constexpr char kWeb3PoolFull[] = "txpool is full";  // This is also geth's wording.
inline constexpr char kUnknownTransaction[] = "no decided transaction has this hash";
inline constexpr char kUnknownBlock[] = "no block has this hash";
inline constexpr char kChainAtGenesis[] = "block 0 is the genesis";
inline constexpr char kTooManyEpochs[] = "too many for one answer: ask for block ";  // The block number follows.

// Converts a node's JSON-RPC error into an Error with Code::refused, the RPC code, and the cause if it is a known one.
Error error_from_rpc(std::int32_t rpc_code, std::string message);
// Returns true if the message says that the node knows no transaction or block with the requested hash.
bool is_unknown_hash(std::string_view message);

// Problems on a node's /problems page (ports/health_port.hpp) that share their kind with others.
inline constexpr char kEtcdLostData[] = "etcd has lost its data";  // Starts the text.
inline constexpr char kRestoreTikv[] = "bring TiKV back";          // Starts the fix.

// Returns true if the problem says that etcd has lost its data or that TiKV has failed.
bool is_cluster_failure(std::string_view text, std::string_view fix);
// Returns true if the text of a site_link problem is about the node at this address.
bool is_about_link_to(std::string_view text, std::string_view address);

}  // namespace hanse::released
