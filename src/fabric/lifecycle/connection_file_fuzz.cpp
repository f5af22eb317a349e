// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The input is a connection.json. One that can be installed has an address and a positive timeout.
#include "base/fuzz_target.hpp"
#include "fabric/lifecycle/connection_file.hpp"

FUZZ_TARGET(fabric_connection, .per_byte = 8192, .fixed = 1u << 20) {
  using namespace hanse::fabric;
  const auto service = parse_connection(hanse::as_text(input), {{"peer", "{{.peer}}"}, {"pem", "a\\nb"}});
  if (!service || !check_connection(*service)) return;
  CHECK(!service->address.empty());
  CHECK(service->dial_timeout_ms > 0);
}
