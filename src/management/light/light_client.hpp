// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The light client: a JSON-RPC server that knows a group's genesis, asks nodes, and believes none of them. One thread
// serves the sockets, and a few answer requests, each waiting for the upstreams that it asks.
#pragma once

#include <memory>

#include "access/net/http/origin_policy.hpp"
#include "base/log.hpp"
#include "protocol/genesis.hpp"

namespace hanse::light {

struct LightConfig {
  Genesis genesis;
  std::vector<std::string> upstreams;  // URLs, in the order in which they are asked
  bool is_native = false;              // they are native ports, not Web3 ports
  std::string host = "127.0.0.1";
  std::uint16_t port = 0;  // 0: any that is free
  std::string folder;      // where epochs are remembered; empty: nowhere
  net::OriginPolicy allowed = {};
};

class LightClient {
 public:
  // It asks nobody before a client does. Errors: bad_config, io, in_use.
  static Result<std::unique_ptr<LightClient>> start(const LightConfig& config, const Log& log);
  ~LightClient();

  std::uint16_t port() const;

 private:
  struct Impl;
  explicit LightClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::light
