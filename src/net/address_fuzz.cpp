// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "net/address.hpp"

// An address that is accepted, written again, is the same.
FUZZ_TARGET(address) {
  using namespace hanse;
  const std::string_view text = as_text(input);
  if (const auto address = net::parse_host_port(text)) {
    const auto again = net::parse_host_port(net::to_text(*address));
    CHECK(again && again->host == address->host && again->port == address->port);
  }
  if (const auto url = net::parse_url(text)) {
    const auto again = net::parse_url(fmt::format("http://{}{}", net::to_text({url->host, url->port}), url->target));
    CHECK(again && again->host == url->host && again->port == url->port && again->target == url->target);
  }
}
