// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a Link keeps beside its protocol: the socket, its buffers and its clocks.
#pragma once

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <boost/asio/steady_timer.hpp>
#include <chrono>

#include "net/address.hpp"
#include "net/io_context.hpp"
#include "net/link/link.hpp"
#include "net/rate_limit.hpp"

namespace hanse::net {

struct Link::Socket {
  explicit Socket(Tcp::socket connected) : tcp(std::move(connected)), opened(std::chrono::steady_clock::now()) {
    const int unsent_bytes_max = 128 << 10;   // else megabytes wait in the kernel, where nothing overtakes them
    ::setsockopt(tcp.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_bytes_max, sizeof unsent_bytes_max);
  }

  std::string remote() const {
    ErrorCode error;
    const auto endpoint = tcp.remote_endpoint(error);
    return error ? "a disconnected peer" : to_text({endpoint.address().to_string(), endpoint.port()});
  }

  // Returns how many bytes of `outgoing` the kernel took without blocking. Unlike an asynchronous write, this needs no
  // pass through the event loop. After an error it returns 0, and the next write fails too.
  std::size_t try_send() {
    const auto sent = ::send(tcp.native_handle(), outgoing.data(), outgoing.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    return sent < 0 ? 0 : static_cast<std::size_t>(sent);
  }

  Tcp::socket tcp;
  asio::steady_timer ticker{tcp.get_executor()};
  Bytes ciphertext = Bytes(64u << 10);   // as it came
  Bytes plaintext = Bytes(16u << 10);    // one record
  Bytes outgoing;                        // ciphertext that is being written
  std::chrono::steady_clock::time_point opened, ticked = opened, heard = opened, said = opened;
  TokenBucket bucket{0, opened};
};

}  // namespace hanse::net
