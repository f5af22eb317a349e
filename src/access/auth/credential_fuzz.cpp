// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/credential.hpp"
#include "base/fuzz_target.hpp"
#include "net/http/http_parse.hpp"

namespace hanse::auth {

// No header or path makes a remote plain-text request private.
FUZZ_TARGET(credential) {
  net::HttpRequestParser parser({});
  if (!parser.put(as_text(input)) || !parser.done()) return;
  net::HttpRequest request = parser.take();
  request.peer = "192.0.2.1:4711";
  const Credential direct = credential_of(request, Port::native, {});
  CHECK(!direct.is_private && direct.address == "192.0.2.1");
  const std::string proxies[] = {"192.0.2.1"};
  const Credential proxied = credential_of(request, Port::native, proxies);
  CHECK(proxied.token == direct.token);
}

}  // namespace hanse::auth
