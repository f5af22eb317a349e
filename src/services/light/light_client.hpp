// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A JSON-RPC server that trusts only a group's genesis and verifies the responses of upstream nodes. One thread serves
// the sockets. A few worker threads handle requests, and block on the upstreams.
#pragma once

#include <memory>

#include "base/log.hpp"
#include "net/client/server_url.hpp"
#include "net/http/origin_policy.hpp"
#include "protocol/genesis.hpp"

namespace hanse::light {

struct LightConfig {
  Genesis genesis;
  std::vector<net::ServerUrl> upstreams;  // In order of preference.
  bool is_native = false;                 // True for native RPC ports, false for Web3 ports.
  std::string host = "127.0.0.1";
  std::uint16_t port = 0;  // 0 selects a free port.
  std::string folder;      // The directory of the epoch cache. Empty disables the cache.
  net::OriginPolicy allowed = {};
};

class LightClient {
 public:
  // Starts listening. No upstream is contacted before the first client request. Errors: bad_config, io, in_use.
  static Result<std::unique_ptr<LightClient>> start(const LightConfig& config, const Log& log);
  ~LightClient();

  std::uint16_t port() const;

 private:
  struct Impl;
  explicit LightClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::light
