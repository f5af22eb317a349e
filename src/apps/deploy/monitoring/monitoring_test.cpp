// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/monitoring/monitoring.hpp"

#include <gtest/gtest.h>

#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/file/test_files.hpp"

namespace hanse::deploy {
namespace {

TEST(ScrapeTargets, UseTheAddressAtWhichEachProcessListens) {
  const std::vector<std::tuple<std::string, std::string, std::string, bool>> cases{
      {"10.0.0.1", "", "10.0.0.1:8600", true},
      {"127.0.0.1", "port_offset = 2", "127.0.0.1:8602", false},
      {"10.0.0.1", "rpc.listen_host = 0.0.0.0", "10.0.0.1:8600", false},
      {"10.0.0.1", "rpc.listen_host = 192.168.0.1", "192.168.0.1:8600", false},
      {"fd00::1", "rpc.listen_host = ::", "[fd00::1]:8600", false},
  };
  for (const auto& [address, line, expected, is_loopback_only] : cases) {
    const std::string text = fmt::format(
        "[deployment]\nrelease = a.tar.gz\n[host h]\naddress = {}\n[node gone]\nhost = h\nrole = removed\n"
        "port_offset = 9\n[node n]\nhost = h\nrpc.remote_clients = open\n{}\n",
        address, line);
    const auto targets = scrape_targets(parse_deployment(text, "deploy.ini", "bank-a", read_no_file).value());
    ASSERT_EQ(targets.size(), 1u);
    EXPECT_EQ(targets[0].address, expected);
    EXPECT_EQ(targets[0].is_loopback_only, is_loopback_only) << expected;
  }
}

}  // namespace
}  // namespace hanse::deploy
