// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode that is part of this program, for a first try: assets with a colour, a size, an owner and a value, under
// the function names of Fabric's asset-transfer-basic. It reaches its peer as any other does, by the shim protocol.
#pragma once
#include "access/net/grpc/grpc.hpp"

namespace hanse::fabric {

inline constexpr const char* kSampleType = "sample";

// It registers under that name, and serves until the stream ends.
void run_sample(const net::GrpcStreamPtr& stream, const std::string& name);

}  // namespace hanse::fabric
