// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "cli/usage_error.hpp"
#include "codec/json_writer.hpp"
#include "services/light/light_service.hpp"

namespace hanse::cli {
namespace {

Result<Answer> light_run(const light::LightRequest& options, Format format) {
  if (options.urls.empty() && options.upstreams_file.empty())
    return usage_error("hanse light run", "--rpc or --upstreams is required");
  return without_output(light::run_light(options, [format](const light::RunningLightClient& running) {
    const auto& [group, url, fingerprint] = running;
    print_output(
        format == Format::json
            ? JsonWriter().begin_object().key("url").text(url).key("fingerprint").text(fingerprint).end_object().take()
            : fmt::format("serving verified responses for {} at {}\ngenesis fingerprint: {}", group, url, fingerprint));
  }));
}

}  // namespace

void add_light(Commands& commands) {
  Command& noun = commands.noun("light", "run a light client, which verifies node responses without storing the chain");
  const auto options = std::make_shared<light::LightRequest>();
  Command& run =
      commands.add(noun, "run", "serve verified JSON-RPC responses until SIGINT or SIGTERM",
                   "hanse light run --genesis ./genesis --rpc http://10.0.0.1:8545 --rpc http://10.0.0.2:8545",
                   [options](Format format) { return light_run(*options, format); });
  light::LightConfig& config = options->config;
  run.add_option("--genesis", options->genesis_file, "trusted genesis file, obtained from the group's members")
      ->required();
  const Option* from = run.add_option("--rpc,--from", options->urls,
                                      "upstream node URL; repeatable; required unless --upstreams is given")
                           ->allow_extra_args(false);
  run.add_option("--upstreams", options->upstreams_file,
                 "file containing the URL and credentials of each upstream node")
      ->excludes(from);
  run.add_option("--group", options->group, "access this group through the FISCO BCOS API");
  run.add_option("--listen,--host", config.host, "address to listen on")->capture_default_str();
  run.add_option("--port", config.port, "port to listen on; 0 picks a free port")->capture_default_str();
  run.add_option("--allowed-origins", options->origins, "comma-separated browser origins to allow; * allows all")
      ->delimiter(',');
  run.add_option("--allowed-hosts", options->hosts, "host names that clients may use besides localhost; * allows all")
      ->delimiter(',');
  run.add_option("--dir", config.folder, "directory for caching membership changes across restarts");
  add_credential_options(run, options->credentials);
}

}  // namespace hanse::cli
