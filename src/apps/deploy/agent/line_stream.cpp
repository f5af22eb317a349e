// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/line_stream.hpp"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <climits>

#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {
namespace {

Result<void> wait_for_descriptor(int descriptor, short event, std::chrono::seconds timeout) {
  pollfd polled{.fd = descriptor, .events = event, .revents = 0};
  int count = 0;
  do count = ::poll(&polled, 1, static_cast<int>(std::chrono::milliseconds(timeout).count()));
  while (count < 0 && errno == EINTR);
  if (count > 0) return {};
  return fail(Code::timeout, "no response within {} s", timeout.count());
}

}  // namespace

Result<std::string> LineStream::read_line(std::chrono::seconds timeout) {
  std::size_t end = buffer_.find('\n');
  while (end == buffer_.npos) {
    if (buffer_.size() > kMessageBytesMax) return fail(Code::too_large, "a message exceeds {} bytes", kMessageBytesMax);
    TRY(wait_for_descriptor(input_, POLLIN, timeout));
    std::array<char, 1 << 16> chunk;
    const ssize_t count = ::read(input_, chunk.data(), chunk.size());
    if (count < 0 && (errno == EINTR || errno == EAGAIN)) continue;
    if (count <= 0) return fail(Code::unreachable, "the connection was closed");
    const std::size_t searched = buffer_.size();
    buffer_.append(chunk.data(), static_cast<std::size_t>(count));
    end = buffer_.find('\n', searched);
  }
  std::string line = buffer_.substr(0, end);
  buffer_.erase(0, end + 1);
  return line;
}

Result<void> LineStream::write(std::string_view bytes, std::chrono::seconds timeout) const {
  while (!bytes.empty()) {
    TRY(wait_for_descriptor(output_, POLLOUT, timeout));
    ssize_t count = ::send(output_, bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
    // A pipe that is ready accepts PIPE_BUF bytes without blocking.
    if (count < 0 && errno == ENOTSOCK)
      count = ::write(output_, bytes.data(), std::min<std::size_t>(bytes.size(), PIPE_BUF));
    if (count < 0 && (errno == EINTR || errno == EAGAIN)) continue;
    if (count < 0) return fail(Code::unreachable, "the connection was closed");
    bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return {};
}

}  // namespace hanse::deploy
