// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sys/socket.h>

#include "base/fuzz_target.hpp"
#include "net/grpc/grpc_connection.hpp"

namespace hanse::net {

// Whatever a client says after HTTP/2's greeting, each call that began ends once, and nothing stays counted.
FUZZ_TARGET(grpc_calls, .per_byte = 512, .fixed = 2u << 20) {
  static IoLoop loop;
  std::size_t open_count = 0;
  const auto shared = std::make_shared<GrpcShared>(GrpcShared{{.incoming_bytes_max = 1u << 10}});
  const auto echo = [&open_count](const GrpcStreamPtr& stream) {
    ++open_count;
    stream->on_message = [stream](const std::string& text) {
      if (text.starts_with('c')) stream->cancel();
      else if (text.starts_with('f')) stream->finish({GrpcCode::aborted, text, text});
      else stream->send(text);
    };
    stream->on_half_close = [stream] { stream->finish(); };
    stream->on_end = [&open_count](const GrpcStatus&) { CHECK(open_count-- > 0); };
  };
  shared->methods = {{"/", echo}};
  std::array<int, 2> ends{};
  CHECK(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0);
  const std::string said = NGHTTP2_CLIENT_MAGIC + std::string(as_text(input).substr(0, 32u << 10));
  CHECK(::write(ends[0], said.data(), said.size()) == std::ssize(said) && ::shutdown(ends[0], SHUT_WR) == 0);
  loop.run_and_wait([&] {
    std::make_shared<GrpcConnection>(loop, TlsRole::accepted, shared)
        ->begin(Tcp::socket(loop.context().io, Tcp::v4(), ends[1]));
  });
  for (std::array<char, 4096> heard{}; ::read(ends[0], heard.data(), heard.size()) > 0;) continue;
  ::close(ends[0]);
  loop.run_and_wait([&] { CHECK(open_count == 0 && shared->incoming_bytes == 0 && shared->connections.empty()); });
}

}  // namespace hanse::net
