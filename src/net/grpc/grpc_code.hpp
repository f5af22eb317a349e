// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The status codes of gRPC. This header includes no I/O, so cores may use it.
#pragma once
#include <cstdint>

namespace hanse::net {

enum class GrpcCode : std::uint8_t {
  ok = 0,
  cancelled = 1,
  unknown = 2,
  invalid_argument = 3,
  deadline_exceeded = 4,
  not_found = 5,
  permission_denied = 7,
  resource_exhausted = 8,
  failed_precondition = 9,
  aborted = 10,
  unimplemented = 12,
  internal = 13,
  unavailable = 14,
};

}  // namespace hanse::net
