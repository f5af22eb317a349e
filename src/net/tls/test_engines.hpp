// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Two engines that hand each other their bytes, for tests.
#pragma once

#include <deque>

#include "net/tls/tls.hpp"

namespace hanse::net {

struct Pair {
  Pair(std::shared_ptr<const TlsContext> a, std::shared_ptr<const TlsContext> b,
       std::uint64_t records_per_key = TlsEngine::kRecordsPerKey)
      : client(std::move(a), TlsRole::dialed, records_per_key),
        server(std::move(b), TlsRole::accepted, records_per_key) {}

  // Runs both to the end; what each side says of it.
  std::pair<Result<bool>, Result<bool>> handshake() {
    Result<bool> at_client = client.handshake(), at_server = false;
    for (int i = 0; i < 5; ++i) {
      if (at_server && !*at_server) at_server = step(client, server);
      if (at_client && !*at_client) at_client = step(server, client);
    }
    return {at_client, at_server};
  }
  Result<bool> step(TlsEngine& from, TlsEngine& to) {
    wire.push_back(std::move(from.out()));
    from.out().clear();
    to.feed(wire.back());
    return to.handshake();
  }
  Result<std::size_t> carry(TlsEngine& from, TlsEngine& to, std::span<std::uint8_t> into) {
    wire.push_back(std::move(from.out()));
    from.out().clear();
    to.feed(wire.back());
    return to.read(into);
  }

  TlsEngine client, server;
  std::deque<Bytes> wire;
};

}  // namespace hanse::net
