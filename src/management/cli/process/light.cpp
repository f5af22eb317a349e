// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse light run.
#include "management/cli/process/light.hpp"

#include <CLI/CLI.hpp>
#include <csignal>

#include "access/net/address.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/process/node_process.hpp"
#include "management/light/light_client.hpp"
#include "management/proof/proof_words.hpp"

namespace hanse::cli {
namespace {

struct LightOptions {
  std::string genesis_file, group;
  std::vector<std::string> origins, hosts;
  light::LightConfig config{.port = 8645};
};

// A light client has no configuration file to show that it predates the origin checks, so the genesis decides: releases
// without those checks could not set this feature.
bool predates_origin_checks(const Genesis& genesis) { return !genesis.config.features.has(Feature::execution_v2); }

Result<net::OriginPolicy> origin_policy_of(const LightOptions& options) {
  for (const std::string& origin : options.origins)
    if (!net::is_origin_pattern(origin))
      return fail(Code::bad_request,
                  "--allowed-origins {}: expected * or an origin without a path, such as https://app.example.com",
                  printable(origin));
  for (const std::string& host : options.hosts)
    if (!net::is_host_pattern(host))
      return fail(Code::bad_request, "--allowed-hosts {}: expected * or a host name without a port", printable(host));
  if (options.origins.empty() && options.hosts.empty() && predates_origin_checks(options.config.genesis))
    return net::OriginPolicy();
  std::vector<std::string> hosts = options.hosts;
  hosts.push_back(options.config.host);
  return net::OriginPolicy{.origins = options.origins, .hosts = std::move(hosts)};
}

Result<Answer> run_light(LightOptions options, Format format) {
  auto genesis = Genesis::load(options.genesis_file);
  if (!genesis) return pass(genesis);
  light::LightConfig& config = options.config;
  config.genesis = std::move(*genesis);
  config.is_native = !options.group.empty();
  const std::string& group = config.genesis.config.group_id;
  if (config.is_native && options.group != group)
    return fail(Code::bad_request, "{} is the genesis of {}, not of {}", options.genesis_file, group,
                printable(options.group));
  if (!config.is_native && config.genesis.config.suite == Suite::sm)
    return fail(Code::bad_request, "a group of the sm suite has no Web3 port: add --group {}, and name native ports",
                group);
  auto policy = origin_policy_of(options);
  if (!policy) return pass(policy);
  config.allowed = std::move(*policy);
  std::signal(SIGPIPE, SIG_IGN);
  const StopSignals stop;
  const auto log = Log::open({});
  const auto client = log ? light::LightClient::start(config, log->with("light", group)) : pass(log);
  if (!client) return pass(client);
  if (!config.allowed.origins)
    log->with("light", group)
        .warn("any web page can read the chain through this port; --allowed-hosts localhost prevents that");
  const std::string url = "http://" + net::to_text({config.host, (*client)->port()});
  const std::string fingerprint = proof::fingerprint_of(config.genesis.to_text());
  if (format == Format::json)
    fmt::print(
        "{}\n",
        JsonWriter().begin_object().key("url").text(url).key("fingerprint").text(fingerprint).end_object().take());
  else fmt::print("proven answers of {} at {}\nthe genesis has the fingerprint {}\n", group, url, fingerprint);
  std::fflush(stdout);
  stop.wait();
  return Answer{};
}

}  // namespace

void add_light(Commands& commands) {
  CLI::App& noun = commands.noun("light", "a JSON-RPC server that keeps no chain and checks what nodes answer");
  const auto options = std::make_shared<LightOptions>();
  CLI::App& run =
      commands.add(noun, "run", "serve proven answers until SIGINT or SIGTERM",
                   "hanse light run --genesis ./genesis --from http://10.0.0.1:8545 --from http://10.0.0.2:8545",
                   [options](Format format) { return run_light(*options, format); });
  light::LightConfig& config = options->config;
  run.add_option("--genesis", options->genesis_file, "the group's genesis file, from its members")->required();
  run.add_option("--from", config.upstreams, "a node's address; may be given several times")
      ->required()
      ->allow_extra_args(false);
  run.add_option("--group", options->group, "the addresses are FISCO BCOS ports, and this is the group");
  run.add_option("--host", config.host, "where to listen")->capture_default_str();
  run.add_option("--port", config.port, "0 takes any that is free")->capture_default_str();
  run.add_option("--allowed-origins", options->origins, "web pages that may call it, separated by commas; * allows all")
      ->delimiter(',');
  run.add_option("--allowed-hosts", options->hosts, "host names that clients may use besides localhost; * allows all")
      ->delimiter(',');
  run.add_option("--dir", config.folder, "a folder that remembers the changes of members across restarts");
}

}  // namespace hanse::cli
