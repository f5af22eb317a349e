// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "net/tls/test_certificates.hpp"
#include "net/tls/tls.hpp"

namespace hanse::net {
namespace {

// Once the bytes have told a protocol, more of them tell no other; and one record is enough.
FUZZ_TARGET(tls_hello) {
  std::optional<TlsProtocol> told;
  for (std::size_t size = 0; size <= std::min<std::size_t>(input.size(), 2'000); ++size) {
    const auto protocol = protocol_of_hello(input.first(size));
    CHECK(!told || protocol == told);
    told = protocol;
  }
  CHECK(protocol_of_hello(input) || input.size() < 5 + (1u << 14));
}

std::shared_ptr<const TlsContext> listener() {
  TestCertificates files(Suite::sm);
  files.issue("node");
  return TlsContext::from_files(files.path("ca.crt"), files.path("node.crt"), files.path("node.key")).value();
}

// What a stranger sends to a port that speaks all three: without a key it never gets in.
FUZZ_TARGET(tls_stranger, .fixed = 16u << 20) {
  static const std::shared_ptr<const TlsContext> context = listener();
  TlsEngine engine(context, TlsRole::accepted);
  for (const BytesView part : {input.first(input.size() / 2), input.subspan(input.size() / 2)}) {
    engine.feed(part);
    const auto established = engine.handshake();
    if (!established) return;
    CHECK(!*established);
  }
}

}  // namespace
}  // namespace hanse::net
