// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sd_notify.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstdlib>

#include "base/temporary_folder.hpp"

namespace hanse {
namespace {

// What systemd is to a service: a socket with a name, '@' for the zero byte of an abstract one.
class Listener {
 public:
  explicit Listener(std::string name) {
    sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
    name.copy(address.sun_path, name.size());
    if (name.front() == '@') address.sun_path[0] = '\0';
    const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size());
    CHECK(::bind(descriptor_, reinterpret_cast<const sockaddr*>(&address), size) == 0);
    ::setenv("NOTIFY_SOCKET", name.c_str(), 1);
  }
  ~Listener() {
    ::close(descriptor_);
    ::unsetenv("NOTIFY_SOCKET");
  }
  std::string heard() const {
    char text[64];
    const ssize_t size = ::recv(descriptor_, text, sizeof text, MSG_DONTWAIT);
    return size < 0 ? "nothing" : std::string(text, static_cast<std::size_t>(size));
  }

 private:
  const int descriptor_ = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
};

TEST(SdNotify, IsHeardAtAPathAndAtAnAbstractSocket) {
  const TemporaryFolder folder("notify");
  for (const std::string& name : {(folder.path() / "socket").string(), fmt::format("@hanse-test-{}", ::getpid())}) {
    const Listener systemd(name);
    EXPECT_TRUE(sd_notify("READY=1"));
    EXPECT_EQ(systemd.heard(), "READY=1");
    EXPECT_EQ(systemd.heard(), "nothing");
  }
}

TEST(SdNotify, NobodyListensAndNothingHappens) {
  ::unsetenv("NOTIFY_SOCKET");
  EXPECT_TRUE(sd_notify("READY=1"));
}

TEST(SdNotify, SaysWhyItIsNotHeard) {
  for (const std::string& name :
       {std::string("/no/such/socket"), std::string("vsock:2:1"), "/" + std::string(200, 'x')}) {
    ::setenv("NOTIFY_SOCKET", name.c_str(), 1);
    const auto told = sd_notify("READY=1");
    ASSERT_FALSE(told);
    EXPECT_NE(told.error().text.find(name), std::string::npos);
  }
  ::unsetenv("NOTIFY_SOCKET");
}

}  // namespace
}  // namespace hanse
