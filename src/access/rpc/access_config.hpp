// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies the access settings of `[rpc]`, for a node and for an RPC service alike.
#pragma once

#include "access/auth/gate.hpp"
#include "access/rpc/server.hpp"

namespace hanse::rpc {

// Reads the policy that the configuration names into the gate. If it names none, the gate keeps its policy: only a
// restart turns access control off. On an error the previous policy stays in force.
Result<void> load_policy(auth::Gate& gate, const RpcConfig& config);

// Copies the settings that SIGHUP may change. A policy or certificate that is in use is never unset.
void update_access_settings(RpcConfig& current, const RpcConfig& read);

// Returns the allowed origins and host names. They include `listen_host`, by which local commands connect.
net::OriginPolicy origin_policy_of(const RpcConfig& config);

// Returns true if other machines can reach the client ports, unless the operator has set `remote_clients = open`.
bool must_secure_clients(const RpcConfig& config);
// Fails with bad_config if the ports must be secured and are not.
Result<void> check_clients_secured(const RpcConfig& config, bool has_policy, bool has_web3_tls);

}  // namespace hanse::rpc
