// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Exchanges messages over a socket as length(4) ‖ bytes. Memory is allocated only as data arrives.
#pragma once

#include <chrono>
#include <optional>

#include "base/bytes.hpp"
#include "base/result.hpp"

namespace hanse::trace_process {

class Channel {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // Takes ownership of the socket. Without a deadline, calls may block indefinitely.
  explicit Channel(int socket, std::optional<Time> deadline = {}) : socket_(socket), deadline_(deadline) {}
  ~Channel();
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  // Errors: timeout, unreachable (the other side is gone), too_large.
  Result<void> send(BytesView message) const;
  Result<Bytes> receive(std::size_t size_max) const;

 private:
  Result<void> wait_for(short event) const;
  Result<void> receive(std::span<std::uint8_t> part) const;
  Result<void> send_all(BytesView bytes) const;

  const int socket_;
  const std::optional<Time> deadline_;
};

}  // namespace hanse::trace_process
