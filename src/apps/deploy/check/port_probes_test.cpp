// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/check/port_probes.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/temporary_folder.hpp"

namespace hanse::deploy {
namespace {

// The socket reserves a port for the test. It does not listen, so the agent can bind the same port.
struct PortProbes : testing::Test {
  void SetUp() override {
    const int yes = 1;
    sockaddr_in bound{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t size = sizeof bound;
    ASSERT_EQ(::setsockopt(reserved, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes), 0);
    ASSERT_EQ(::bind(reserved, reinterpret_cast<sockaddr*>(&bound), size), 0);
    ASSERT_EQ(::getsockname(reserved, reinterpret_cast<sockaddr*>(&bound), &size), 0);
    port = ntohs(bound.sin_port);
  }
  void TearDown() override { ::close(reserved); }

  Result<PortStates> listen(bool is_probed = true) {
    return listeners.replace(layout, {{{"test-node", "127.0.0.1", port, is_probed}}, "right"});
  }
  std::string failure(const std::string& token) const {
    const std::string address = fmt::format("127.0.0.1:{}", port);
    return probe_ports({{{address, token}}}).failures[address];
  }

  const int reserved = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  std::uint16_t port = 0;
  TemporaryFolder directory{"probes"};
  const HostLayout layout{.install_directory = directory.path()};
  TemporaryListeners listeners;
};

TEST_F(PortProbes, PassOnlyWhileTheRightListenerIsOpen) {
  EXPECT_EQ(listen().value().ports.at(port).use, PortUse::agent);
  EXPECT_EQ(failure("right"), "");
  EXPECT_EQ(failure(""), "");
  EXPECT_TRUE(failure("wrong").starts_with("Another machine"));
  EXPECT_EQ(listen(false).value().ports.at(port).use, PortUse::free);
  EXPECT_EQ(failure(""), "Connection refused");
}

TEST_F(PortProbes, NameTheProgramThatUsesAPort) {
  ASSERT_EQ(::listen(reserved, 1), 0);
  const PortState state = listen().value().ports.at(port);
  EXPECT_EQ(state.use, PortUse::foreign);
  EXPECT_TRUE(state.detail.ends_with(fmt::format("(process {})", ::getpid()))) << state.detail;
}

TEST_F(PortProbes, ExcludeCommandsThatChangeTheHost) {
  std::filesystem::create_directories(layout.state(""));
  const int lock = ::open(layout.state("lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  ASSERT_TRUE(listen());
  EXPECT_NE(::flock(lock, LOCK_EX | LOCK_NB), 0);
  ASSERT_TRUE(listeners.replace(layout, {}));
  EXPECT_EQ(::flock(lock, LOCK_EX | LOCK_NB), 0);
  const auto refused = listen();
  ::close(lock);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::in_use);
}

}  // namespace
}  // namespace hanse::deploy
