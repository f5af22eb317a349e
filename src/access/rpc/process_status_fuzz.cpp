// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/process_status.hpp"
#include "base/fuzz_target.hpp"
#include "codec/tars_round_trip.hpp"

namespace hanse::rpc {
namespace {

// The input serves as both pages: the encoded status, and the text of /metrics.
FUZZ_TARGET(process_status, .per_byte = 512) {
  tars::round_trip<ProcessStatus>(input);
  CHECK(tars::round_trip<ProcessStatus>(tars::encode(status_from_metrics(as_text(input)))).has_value());
}

}  // namespace
}  // namespace hanse::rpc
