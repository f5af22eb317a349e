// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sys/socket.h>

#include "base/fuzz_target.hpp"
#include "net/grpc/grpc_connection.hpp"

namespace hanse::net {
namespace {

// Sends `greeting` and `input` to a new connection, and waits until it has closed and released what it counted.
// `prepare` runs on the loop before the connection reads.
void feed_connection(TlsRole role, const std::shared_ptr<GrpcShared>& shared, const std::string& greeting,
                     BytesView input, const std::function<void(GrpcConnection&)>& prepare) {
  static IoLoop loop;
  std::array<int, 2> ends{};
  CHECK(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0);
  const std::string sent = greeting + std::string(as_text(input).substr(0, 32u << 10));
  CHECK(::write(ends[0], sent.data(), sent.size()) == std::ssize(sent) && ::shutdown(ends[0], SHUT_WR) == 0);
  loop.run_and_wait([&] {
    const auto connection = std::make_shared<GrpcConnection>(loop, role, shared);
    prepare(*connection);
    connection->begin(Tcp::socket(loop.context().io, Tcp::v4(), ends[1]));
  });
  for (std::array<char, 4096> heard{}; ::read(ends[0], heard.data(), heard.size()) > 0;) continue;
  ::close(ends[0]);
  loop.run_and_wait([&] { CHECK(shared->incoming_bytes == 0 && shared->connections.empty()); });
}

}  // namespace

// Whatever a client says after HTTP/2's greeting, each call that began ends once, and nothing stays counted.
FUZZ_TARGET(grpc_calls, .per_byte = 512, .fixed = 2u << 20) {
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
  feed_connection(TlsRole::accepted, shared, NGHTTP2_CLIENT_MAGIC, input, [](GrpcConnection&) {});
  CHECK(open_count == 0);
}

// The input is what a server sends to a client with two calls: stream 1 has sent its request, and stream 3 is still
// open. Each call ends once, and receives no message afterwards.
FUZZ_TARGET(grpc_responses, .per_byte = 512, .fixed = 2u << 20) {
  std::array<int, 2> end_counts{};
  const auto open_calls = [&end_counts](GrpcConnection& connection) {
    for (int& end_count : end_counts) {
      const GrpcStreamPtr stream = connection.open("/", std::nullopt);
      stream->on_message = [&end_count, stream](const std::string& text) {
        CHECK(end_count == 0 && text.size() <= kGrpcMessageBytesMax);
        if (text.starts_with('c')) stream->cancel();
      };
      stream->on_end = [&end_count](const GrpcStatus&) { ++end_count; };
      stream->send("request");
      if (&end_count == end_counts.data()) stream->finish();
    }
  };
  feed_connection(TlsRole::dialed, std::make_shared<GrpcShared>(), "", input, open_calls);
  CHECK(end_counts[0] == 1 && end_counts[1] == 1);
}

}  // namespace hanse::net
