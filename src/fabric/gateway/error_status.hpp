// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The status of a failed gateway call, with one detail for each peer or orderer that returned an error.
#pragma once
#include <span>

#include "fabric/wire/services.hpp"
#include "net/grpc/grpc.hpp"

namespace hanse::fabric {

// Returns a status whose net::encoded_size() is at most `bytes_max`. Messages stay whole if all fit. Otherwise the
// longest are truncated between two characters and marked, and if that is not enough, the last details are dropped.
net::GrpcStatus error_status(net::GrpcCode code, const std::string& message, std::span<const ErrorDetail> details,
                             std::size_t bytes_max);

}  // namespace hanse::fabric
