// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses how a command that is given a directory reaches a node in it. Normally that is plain HTTP on loopback, with
// the owner's token from the process's directory. The environment can offer another credential. A directory may contain
// the nodes of several organisations, so an offered token is sent only to a node whose policy accepts it.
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

// Returns the native port of `listener`, which is `node` or one of its RPC services and runs in `folder`. It has those
// of the `offered` credentials that are meant for the node, and otherwise the owner's token if this user can read it.
// `node` is from served_rpc(). The listener must have a native port.
net::ServerUrl local_native_url(const std::string& folder, const rpc::RpcConfig& listener, const rpc::RpcConfig& node,
                                const net::ClientCredentials& offered);

}  // namespace hanse::admin
