// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "codec/json_writer.hpp"
#include "services/signer/signer_service.hpp"

namespace hanse::cli {
namespace {

Result<Answer> signer_add_key(const signer::SignerOptions& options) {
  const auto [address, file] = TRY(signer::add_signer_key(options));
  return Answer{fmt::format("{}\nnext: hanse signer allow {} NAME --as {}", address, options.folder, address),
                JsonWriter().begin_object().key("address").text(address).key("file").text(file).end_object().take()};
}

Result<Answer> signer_allow(const signer::SignerOptions& options) {
  const std::string token = TRY(signer::allow_caller(options));
  return Answer{fmt::format("token for {} (shown only once): {}\nsend SIGHUP to a running signer to activate it",
                            options.caller, token),
                JsonWriter().begin_object().key("token").text(token).end_object().take()};
}

Result<Answer> signer_run(const signer::SignerOptions& options, Format format) {
  const auto announce = [format](const signer::RunningSigner& running) {
    const auto& [url, key_count, caller_count, accounts] = running;
    print_output(format == Format::json
                     ? JsonWriter().begin_object().key("url").text(url).end_object().take()
                     : fmt::format("serving {} key(s) to {} caller(s) at {}", key_count, caller_count, url));
  };
  return without_output(signer::run_signer(options, announce, print_notice));
}

Result<Answer> signer_serve(const signer::SignerOptions& options) {
  return without_output(signer::serve_application(options, [](const signer::RunningSigner& running) {
    JsonWriter json;
    json.begin_object().key("url").text(running.url).key("accounts").begin_array();
    for (const Address& account : running.accounts) json.hex(account);
    print_output(json.end_array().end_object().take());
  }));
}

void add_token_limits(Command& command, signer::SignerOptions& options) {
  const Option* token =
      command
          .add_option("--token", options.token, "allow only transfers and approvals of this token, by address or name")
          ->check([](const std::string& value) { return value.empty() ? "must not be empty" : ""; });
  command.add_option("--payees", options.payees, "allowed payees and spenders (default: all)")->needs(token);
  command.add_option("--amount-max", options.amount_max, "most tokens per transaction, such as \"500.00 EUR\"")
      ->needs(token);
  command.add_option("--daily-max", options.daily_max, "most tokens that the account may spend in 24 hours")
      ->needs(token);
  command.add_option("--approval-above", options.approval_above, "hold larger transactions for a second caller")
      ->needs(token);
  add_node_options(command, options.endpoint);
}

}  // namespace

void add_signer(Commands& commands) {
  Command& noun = commands.noun("signer", "run a service that keeps keys, and sends each payment exactly once");
  const auto options = std::make_shared<signer::SignerOptions>();
  Command& adding = commands.add(noun, "add-key", "add a key, encrypted with the signer's password",
                                 "hanse signer add-key /tmp/signer --from governor.pem",
                                 [options](Format) { return signer_add_key(*options); });
  Command& allowing = commands.add(noun, "allow", "issue an access token and set its permissions",
                                   "hanse signer allow /tmp/signer payments --from 0xf39f… --to 0x5fbd…",
                                   [options](Format) { return signer_allow(*options); });
  Command& running =
      commands.add(noun, "run", "run the service in the foreground; SIGHUP reloads access tokens",
                   "hanse signer run /tmp/signer", [options](Format format) { return signer_run(*options, format); });
  Command& serving =
      commands.add(noun, "serve", "serve the application that starts it, until standard input is closed",
                   "hanse signer serve /tmp/signer --from test0", [options](Format) { return signer_serve(*options); });
  for (Command* app : {&adding, &allowing, &running, &serving})
    app->add_option("DIR", options->folder, "signer directory")->required();
  for (Command* app : {&adding, &running})
    app->add_option("--password-file", options->password_file,
                    "read the password from the first line of this file instead of prompting");
  adding.add_option("--from", options->from,
                    "address shown by `hanse account list`, or a key file (default: generate a key)");
  serving
      .add_option("--from", options->signs_as,
                  "signing account; repeatable (default: the key in $HANSE_PRIVATE_KEY_FILE or $HANSE_PRIVATE_KEY)")
      ->allow_extra_args(false);
  for (Command* app : {&adding, &serving})
    app->add_option("--accounts", options->accounts, "directory containing account keys")->capture_default_str();
  add_node_options(serving, options->endpoint);
  adding.add_flag("--sm", options->sm, "use an SM2 key, for SM groups");
  allowing.add_option("NAME", options->caller, "caller name, used in the log")->required();
  allowing.add_option("--from,--as", options->signs_as, "accounts the caller may sign with")->required();
  allowing.add_option("--to", options->receivers,
                      "allowed recipient addresses (by default, all addresses and contract deployments are allowed)");
  allowing.add_option("--value-max", options->value_max, "maximum value plus fee per transaction, in wei")
      ->capture_default_str();
  allowing
      .add_flag("--unlimited", options->is_unlimited,
                "allow any transaction, including FISCO BCOS transactions; required for SM groups")
      ->excludes("--to")
      ->excludes("--value-max");
  allowing.add_flag("--reads", options->may_read, "pass the caller's read requests on to the node");
  allowing.add_flag("--allow-missing-ids", options->may_omit_ids,
                    "accept payments with neither an ID nor a nonce, which are made again if a library retries");
  allowing.add_option("--function", options->functions, "signatures of the functions that it may call (default: all)");
  allowing.add_flag("--approves", options->is_approver, "let it approve other callers' payments, and make none");
  add_token_limits(allowing, *options);
}

}  // namespace hanse::cli
