// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses how a command that is given a directory reaches a node in it. Normally that is plain HTTP on loopback, where
// the policy's `local` role applies. The environment can add a credential. A directory may contain the nodes of several
// organisations, so a token is sent only to a node whose policy accepts it.
#pragma once

#include "access/rpc/rpc_config.hpp"
#include "net/client/server_url.hpp"

namespace hanse::admin {

// Return true if this machine may connect to the port without TLS.
bool native_port_allows_plain(const rpc::RpcConfig& config);
bool web3_port_allows_plain(const rpc::RpcConfig& config);

// Returns the ports of the process in `folder`. An RPC service without a Web3 certificate of its own uses its node's.
rpc::RpcConfig with_inherited_web3_tls(rpc::RpcConfig ports, const std::string& folder);

// Returns the URL by which this machine reaches a port of the process.
std::string local_url(const rpc::RpcConfig& config, std::uint16_t port, bool is_plain);

// Returns the native port of `listener`, which is `node` or one of its RPC services, with those of the `offered`
// credentials that are meant for the node. `node` is from served_rpc(). The listener must have a native port.
net::ServerUrl local_native_url(const rpc::RpcConfig& listener, const rpc::RpcConfig& node,
                                const net::ClientCredentials& offered);

}  // namespace hanse::admin
