// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "net/client/server_url.hpp"

// Nothing that is accepted can break an HTTP request line, and redaction is independent of the secrets.
FUZZ_TARGET(server_url) {
  using namespace hanse;
  const std::string_view text = as_text(input);
  CHECK(!net::redact_url(text).contains('@'));
  CHECK(net::redact_url(fmt::format("https://node/key/{}", text)).ends_with("***"));
  const auto split = net::split_url(text);
  if (!split) return;
  CHECK(split->url.target.starts_with('/'));
  CHECK((split->url.host + split->url.target).find_first_of(" \r\n") == std::string::npos);
}
