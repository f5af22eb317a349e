// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/light_service.hpp"

#include <csignal>

#include "base/text_encoding.hpp"
#include "net/address.hpp"
#include "net/client/credential_settings.hpp"
#include "node/proof/describe_proof.hpp"
#include "server/lock/node_lock.hpp"
#include "services/light/upstream_list.hpp"

namespace hanse::light {
namespace {

Result<net::OriginPolicy> origin_policy_of(const LightRequest& options) {
  for (const std::string& origin : options.origins)
    if (!net::is_origin_pattern(origin))
      return fail(Code::bad_request,
                  "--allowed-origins {}: expected * or an origin without a path, such as https://app.example.com",
                  printable(origin));
  for (const std::string& host : options.hosts)
    if (!net::is_host_pattern(host))
      return fail(Code::bad_request, "--allowed-hosts {}: expected * or a host name without a port", printable(host));
  std::vector<std::string> hosts = options.hosts;
  hosts.push_back(options.config.host);
  return net::OriginPolicy{.origins = options.origins, .hosts = std::move(hosts)};
}

Result<std::vector<net::ServerUrl>> upstreams_of(const LightRequest& options) {
  if (options.upstreams_file.empty())
    return upstreams_from_options(options.urls, options.credentials, net::credentials_in_environment());
  if (options.credentials != net::ClientCredentials())
    return fail(Code::bad_request, "the --rpc-* options apply only to --from; set credentials in {} instead",
                printable(options.upstreams_file));
  return load_upstreams(options.upstreams_file);
}

}  // namespace

Result<void> run_light(LightRequest options, const std::function<void(const RunningLightClient&)>& on_ready) {
  LightConfig& config = options.config;
  config.genesis = TRY(Genesis::load(options.genesis_file));
  config.upstreams = TRY(upstreams_of(options));
  config.is_native = !options.group.empty();
  const std::string& group = config.genesis.config.group_id;
  if (config.is_native && options.group != group)
    return fail(Code::bad_request, "{} is the genesis of {}, not of {}", options.genesis_file, group,
                printable(options.group));
  if (!config.is_native && config.genesis.config.suite == Suite::sm)
    return fail(Code::bad_request,
                "a group with the sm suite has no Web3 port; add --group {} and use the nodes' native RPC ports",
                group);
  config.allowed = TRY(origin_policy_of(options));
  std::signal(SIGPIPE, SIG_IGN);
  const node::StopSignals stop;
  const auto log = TRY(Log::open({}));
  const auto client = TRY(LightClient::start(config, log.with("light", group)));
  const std::string url = "http://" + net::to_text({config.host, client->port()});
  const std::string fingerprint = proof::fingerprint_of(config.genesis.to_text());
  on_ready({group, url, fingerprint});
  stop.wait();
  return {};
}

}  // namespace hanse::light
