// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Settings that are accepted name a role, real ports, and addresses that can be dialled.
#include "base/fuzz_target.hpp"
#include "fabric/service/settings.hpp"

FUZZ_TARGET(fabric_settings, .per_byte = 512) {
  const auto settings = hanse::fabric::parse_settings(hanse::as_text(input), "/node");
  if (!settings) return;
  CHECK(settings->peer || settings->orderer);
  if (settings->peer) CHECK(settings->peer->port != 0 && settings->chaincode_port != 0);
  if (settings->orderer) CHECK(settings->orderer->port != 0 && settings->admin_port != 0);
  for (const std::string& address : settings->bootstrap) CHECK(hanse::net::parse_host_port(address).has_value());
}
