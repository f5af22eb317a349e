// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/json_writer.hpp"
#include "management/admin/process/light_service.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {
namespace {

Result<Answer> light_run(const LightRequest& options, Format format) {
  return without_output(run_light(options, [format](const RunningLightClient& running) {
    const auto& [group, url, fingerprint] = running;
    print_output(
        format == Format::json
            ? JsonWriter().begin_object().key("url").text(url).key("fingerprint").text(fingerprint).end_object().take()
            : fmt::format("proven answers of {} at {}\nthe genesis has the fingerprint {}", group, url, fingerprint));
  }));
}

}  // namespace

void add_light(Commands& commands) {
  Command& noun = commands.noun("light", "a JSON-RPC server that keeps no chain and checks what nodes answer");
  const auto options = std::make_shared<LightRequest>();
  Command& run =
      commands.add(noun, "run", "serve proven answers until SIGINT or SIGTERM",
                   "hanse light run --genesis ./genesis --from http://10.0.0.1:8545 --from http://10.0.0.2:8545",
                   [options](Format format) { return light_run(*options, format); });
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
