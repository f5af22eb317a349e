// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the light client of services/light.
#pragma once

#include <functional>

#include "services/light/light_client.hpp"

namespace hanse::light {

struct LightRequest {
  std::string genesis_file, group;
  std::vector<std::string> origins, hosts;
  std::vector<std::string> urls;  // Upstreams that use `credentials` and the environment.
  net::ClientCredentials credentials;
  std::string upstreams_file;  // Upstreams with their own credentials.
  LightConfig config{.port = 8645};
};

struct RunningLightClient {
  std::string group, url, fingerprint;
};

// Serves until SIGINT or SIGTERM. With a `group`, the upstreams are FISCO BCOS ports; otherwise they are Web3 ports.
Result<void> run_light(LightRequest options, const std::function<void(const RunningLightClient&)>& on_ready);

}  // namespace hanse::light
