// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The built-in sample chaincode. It manages assets with the function names of Fabric's asset-transfer-basic, and uses
// the shim protocol like any other chaincode.
#pragma once
#include "net/grpc/grpc.hpp"

namespace hanse::fabric {

inline constexpr const char* kSampleType = "sample";

// Registers under `name` and serves invocations until the stream ends.
void run_sample(const net::GrpcStreamPtr& stream, const std::string& name);

}  // namespace hanse::fabric
