// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies the connection limits of fabric.ini to each of a node's Fabric ports.
#pragma once

#include "base/metrics.hpp"
#include "net/grpc/grpc.hpp"
#include "net/http/http_server.hpp"

namespace hanse::fabric {

enum class GrpcPort : std::uint8_t { peer, orderer, chaincode };

// Returns the port's limits, its methods for links between nodes, and its metrics, but no address or TLS context.
// `metrics` must outlive the server.
net::GrpcServerConfig limited_grpc_config(GrpcPort port, const net::GrpcLimits& limits, const net::GrpcMethods& methods,
                                          Registry& metrics);

// Lowers the limits of the osnadmin port, which serves HTTP, to `limits`.
net::HttpServerConfig limited_admin_config(net::HttpServerConfig config, const net::GrpcLimits& limits);

}  // namespace hanse::fabric
