// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sd_notify.hpp"

#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

namespace hanse {

Result<void> sd_notify(std::string_view state) {
  const char* name = std::getenv("NOTIFY_SOCKET");
  if (!name || !*name) return {};
  const std::string_view path(name);
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  if ((path.front() != '/' && path.front() != '@') || path.size() >= sizeof address.sun_path)
    return fail(Code::io, "NOTIFY_SOCKET={}: expected an absolute path or an abstract socket", path);
  path.copy(address.sun_path, path.size());
  if (path.front() == '@') address.sun_path[0] = '\0';
  const int descriptor = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (descriptor < 0) return fail(Code::io, "NOTIFY_SOCKET={}: {}", path, std::strerror(errno));
  const timeval timeout{.tv_sec = 1, .tv_usec = 0};
  ::setsockopt(descriptor, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  const bool sent = ::sendto(descriptor, state.data(), state.size(), MSG_NOSIGNAL,
                             reinterpret_cast<const sockaddr*>(&address), size) >= 0;
  const int reason = errno;
  ::close(descriptor);
  if (!sent) return fail(Code::io, "NOTIFY_SOCKET={}: cannot send {}: {}", path, state, std::strerror(reason));
  return {};
}

}  // namespace hanse
