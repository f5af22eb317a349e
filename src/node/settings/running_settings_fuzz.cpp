// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Neither a damaged node.running nor a damaged policy can crash its reader, and the latter never adds a right.
#include "access/auth/policy/policy_file.hpp"
#include "base/fuzz_target.hpp"
#include "codec/tars.hpp"
#include "node/revocation/damaged_policy.hpp"
#include "node/settings/running_settings.hpp"

FUZZ_TARGET(running_settings, .per_byte = 512) {
  using namespace hanse;
  if (const auto running = tars::decode<node::RunningSettings>(input)) (void)running->value_of("[rpc] plain");
  const auth::PolicyFiles in_force{"access.ini",
                                   "[role r]\n[client a]\nrole = r\nkeys = sha256:" + std::string(64, '1')};
  const auto policy = auth::parse_policy(node::with_revocations(in_force, as_text(input)).value());
  CHECK(policy && policy->clients.size() == 1 && policy->clients.at("a").keys.size() <= 1);
}
