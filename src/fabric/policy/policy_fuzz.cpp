// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A policy as text and as bytes: what the parser makes crosses the wire unchanged and is accepted, and whatever is
// accepted can be judged and put into words.
#include "base/fuzz_target.hpp"
#include "fabric/policy/policy.hpp"

FUZZ_TARGET(fabric_policy, .per_byte = 512, .fixed = 4u << 20) {
  using namespace hanse::fabric;
  const auto parsed = parse_policy(hanse::as_text(input));
  const auto envelope = decode<SignaturePolicyEnvelope>(parsed ? encode(*parsed) : std::string(hanse::as_text(input)));
  if (parsed) CHECK(envelope && *envelope == *parsed);
  const auto policy = envelope ? Policy::from(*envelope) : hanse::pass(envelope);
  CHECK(policy || !parsed);
  if (!policy) return;
  const Signers signers(std::make_shared<const Identity>(Identity{.msp_id = "A", .roles = 9}));
  CHECK(policy->is_satisfied_by(signers) == policy->check(signers).has_value() && !policy->text().empty());
}
