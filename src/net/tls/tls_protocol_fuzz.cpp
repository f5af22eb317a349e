// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "net/tls/test_fisco2_client.hpp"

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

// What a stranger sends to a port that speaks every protocol: without a key it never gets in.
FUZZ_TARGET(tls_stranger, .fixed = 16u << 20) {
  static const std::shared_ptr<const TlsContext> context = listener();
  TlsEngine engine(context, TlsRole::accepted);
  engine.allow_fisco2();
  for (const BytesView part : {input.first(input.size() / 2), input.subspan(input.size() / 2)}) {
    engine.feed(part);
    const auto established = engine.handshake();
    if (!established) return;
    CHECK(!*established);
  }
}

// The input's first byte chooses a message of a valid client's handshake, or the records after it. The other bytes are
// XORed into that message or replace it. Any change fails, and so does any record that the client did not seal.
FUZZ_TARGET(tls_fisco2_sm, .fixed = 16u << 20) {
  using namespace fisco2;
  static const auto files = [] {
    auto made = std::make_unique<TestCertificates>(Suite::sm);
    made->issue("node");
    return made;
  }();
  static const auto context =
      TlsContext::from_files(files->path("ca.crt"), files->path("node.crt"), files->path("node.key")).value();
  if (input.empty()) return;
  constexpr MessageType kTargets[] = {MessageType::certificate, MessageType::client_key_exchange,
                                      MessageType::certificate_verify, MessageType::finished,
                                      MessageType::client_hello};
  const MessageType target = kTargets[input[0] % std::size(kTargets)];
  const BytesView noise = input.subspan(1);
  TestClient client(*files, "node");
  TlsEngine server(context, TlsRole::accepted);
  server.allow_fisco2();
  const Bytes hello = client.hello();
  server.feed(hello);
  CHECK(server.handshake() == false);
  bool is_changed = false;
  Bytes flight = client.answer(std::exchange(server.out(), {}), [&](MessageType type, Bytes& body) {
    if (type != target) return;
    const Bytes before = body;
    for (std::size_t i = 0; i < std::min(body.size(), noise.size()); ++i) body[i] ^= noise[i];
    if (input[0] >= 128) body = to_bytes(noise);
    // The client signs its own changes to the certificates, and DER has parts that no CA's signature covers.
    is_changed = body != before && type != MessageType::certificate;
  });
  if (target == MessageType::client_hello) append(flight, noise);
  server.feed(flight);
  Bytes plaintext(64);
  CHECK(server.read(plaintext).value_or(0) == 0);
  CHECK(!is_changed || !server.is_established());
  CHECK(target != MessageType::client_hello || server.is_established());
}

}  // namespace
}  // namespace hanse::net
