// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/json_writer.hpp"
#include "management/admin/process/signer_service.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {
namespace {

Result<Answer> signer_add_key(const SignerOptions& options) {
  const auto [address, file] = TRY(add_signer_key(options));
  return Answer{fmt::format("{}\nnext: hanse signer allow {} NAME --as {}", address, options.folder, address),
                JsonWriter().begin_object().key("address").text(address).key("file").text(file).end_object().take()};
}

Result<Answer> signer_allow(const SignerOptions& options) {
  const std::string token = TRY(allow_caller(options));
  return Answer{
      fmt::format("token of {}, shown this once: {}\na signer that runs takes it at SIGHUP", options.caller, token),
      JsonWriter().begin_object().key("token").text(token).end_object().take()};
}

Result<Answer> signer_run(const SignerOptions& options, Format format) {
  const auto announce = [format](const RunningSigner& running) {
    const auto& [url, key_count, caller_count] = running;
    print_output(format == Format::json
                     ? JsonWriter().begin_object().key("url").text(url).end_object().take()
                     : fmt::format("{} key(s) sign for {} caller(s) at {}", key_count, caller_count, url));
  };
  return without_output(run_signer(options, announce, print_notice));
}

}  // namespace

void add_signer(Commands& commands) {
  Command& noun = commands.noun("signer", "a service that keeps keys and signs for callers, apart from any node");
  const auto options = std::make_shared<SignerOptions>();
  Command& adding = commands.add(noun, "add-key", "put a key into a signer's folder, under its password",
                                 "hanse signer add-key /tmp/signer --from governor.pem",
                                 [options](Format) { return signer_add_key(*options); });
  Command& allowing = commands.add(noun, "allow", "give a caller a token and its rights",
                                   "hanse signer allow /tmp/signer payments --as 0xf39f… --to 0x5fbd…",
                                   [options](Format) { return signer_allow(*options); });
  Command& running =
      commands.add(noun, "run", "run the service until SIGINT or SIGTERM; SIGHUP reads the callers again",
                   "hanse signer run /tmp/signer", [options](Format format) { return signer_run(*options, format); });
  for (Command* app : {&adding, &allowing, &running})
    app->add_option("DIR", options->folder, "the signer's folder")->required();
  for (Command* app : {&adding, &running})
    app->add_option("--password-file", options->password_file,
                    "its first line is the password; without it you are asked");
  adding.add_option("--from", options->from, "an address of `hanse account list` or a key file; without it a new key");
  adding.add_option("--accounts", options->accounts, "the folder that keeps the accounts")->capture_default_str();
  adding.add_flag("--sm", options->sm, "a key of SM2");
  allowing.add_option("NAME", options->caller, "the caller, as the log names it")->required();
  allowing.add_option("--as", options->signs_as, "accounts that sign for it")->required();
  allowing.add_option("--to", options->receivers,
                      "the only addresses that it may send to; without it any, and it may deploy");
  allowing.add_option("--value-max", options->value_max, "the most wei that one transaction may cost, with its fee")
      ->capture_default_str();
  allowing
      .add_flag("--unlimited", options->is_unlimited, "anything, also transactions of FISCO BCOS, as in groups of SM2")
      ->excludes("--to")
      ->excludes("--value-max");
}

}  // namespace hanse::cli
