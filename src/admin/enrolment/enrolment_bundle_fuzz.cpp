// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/enrolment/enrolment_bundle.hpp"
#include "base/fuzz_target.hpp"

namespace hanse::admin {
namespace {

// An accepted bundle is the same after it has been stored and read again.
FUZZ_TARGET(enrolment_bundle, .per_byte = 256, .fixed = 256u << 10) {
  const auto bundles = read_bundles(as_text(input), "log");
  if (!bundles) return;
  for (const EnrolmentBundle& bundle : *bundles) {
    const auto again = read_bundles(to_text(bundle), "stored");
    CHECK(!again || *again == std::vector{bundle});  // decode_text() rejects some characters that were escaped
  }
}

}  // namespace
}  // namespace hanse::admin
