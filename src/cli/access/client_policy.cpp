// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/utc_time.hpp"
#include "cli/access/client_output.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kPolicyFolderHelp = "chain, organisation, site or node directory";

// An unset shell variable must not turn `--key "$ID"` into a command that revokes the whole client.
std::string reject_empty_value(const std::string& value) { return value.empty() ? "must not be empty" : ""; }

Result<Answer> answer_from_policy(const Result<PolicyReport>& report) {
  if (!report) return pass(report);
  return render_client_change({*report});
}

void add_key_options(Command& app, ClientRequest& request) {
  const Option* const days = app.add_option("--days", request.days, "validity period of the new key, in days")
                                 ->check(Range(std::int64_t{1}, kKeyDaysMax))
                                 ->capture_default_str();
  app.add_flag("--no-expiry", request.never_expires, "create a key that never expires")->excludes(days);
  app.add_option("--key-file", request.key_file, "write the key to this file, with mode 0600, instead of printing it")
      ->check(reject_empty_value);
}

void add_client_changes(Commands& commands, Command& client) {
  const auto request = std::make_shared<ClientRequest>();
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<ClientReport> (*run)(const ClientRequest&, TimeMs)) -> Command& {
    Command& app = commands.add(client, verb, description, example, [request, run](Format) {
      return render_with(render_client_change, run(*request, wall_clock_ms()));
    });
    app.add_option("DIR", request->folder, kPolicyFolderHelp)->required();
    app.add_option("NAME", request->name, "client name")->required();
    return app;
  };
  Command& added = add("add", "add a client to the access policy, with a new API key or an existing certificate",
                       "hanse client add ./mychain payments --role app\n"
                       "  hanse client add ./mychain sdk --role app --certificate ./mychain/sdk/sdk.crt",
                       add_policy_client);
  added.add_option("--role", request->role, "role defined in the policy, such as admin, app or reader")->required();
  added.add_option("--account", request->accounts, "address of an account that the client owns; repeatable")
      ->allow_extra_args(false);
  add_key_options(added, *request);
  added
      .add_option("--certificate", request->certificate_file,
                  "accept this client certificate instead of creating a key")
      ->check(reject_empty_value)
      ->excludes("--days")
      ->excludes("--no-expiry")
      ->excludes("--key-file");
  Command& rotated =
      add("rotate", "give a client a new API key; its older keys stop working, unless you pass --overlap",
          "hanse client rotate ./mychain payments --overlap 2h", rotate_client_key);
  rotated
      .add_option("--overlap", request->overlap,
                  "how long older keys stay valid: 0, or a duration such as 30s, 10m, 2h or 7d")
      ->capture_default_str();
  add_key_options(rotated, *request);
  add("revoke", "reject all of a client's credentials, or remove one of its API keys",
      "hanse client revoke ./mychain payments\n  hanse client revoke ./mychain payments --key 3f9a1c07",
      revoke_policy_client)
      .add_option("--key", request->key_id, "remove only the key with this ID, as shown by `hanse client list`")
      ->check(reject_empty_value);
}

void add_client_queries(Commands& commands, Command& client) {
  const auto folder = std::make_shared<std::string>();
  commands
      .add(client, "list", "list the clients in the access policy, with their roles, key IDs and certificates",
           "hanse client list ./mychain",
           [folder](Format) -> Result<Answer> {
             return render_client_list(TRY(list_policies(*folder)), wall_clock_ms());
           })
      .add_option("DIR", *folder, kPolicyFolderHelp)
      ->required();
  const auto query = std::make_shared<AccessQuery>();
  Command& app =
      commands.add(client, "explain", "show whether the policy allows a call, and why; exit with status 1 if not",
                   "hanse client explain ./mychain eth_sendRawTransaction --client payments",
                   [folder, query](Format) -> Result<Answer> {
                     return render_explanations(TRY(list_policies(*folder)), *query, wall_clock_ms());
                   });
  app.add_option("DIR", *folder, kPolicyFolderHelp)->required();
  app.add_option("METHOD", query->method, "JSON-RPC method")->required();
  app.add_option("--client", query->client, "the calling client's name; either this or --role is required");
  app.add_option("--role", query->role, "the caller's role")->excludes("--client");
  app.add_option("--group", query->group, "group that the call is sent to");
  app.add_option("--from,--sender", query->sender, "address of the account that sends the transaction");
  app.add_option("--topic", query->topic, "AMOP topic");
}

}  // namespace

void add_client_policy(Commands& commands, Command& client) {
  const auto folder = std::make_shared<std::string>();
  const auto only_logs = std::make_shared<bool>();
  Command& init = commands.add(client, "init", "turn on access control, with a starter policy in conf/access.ini",
                               "hanse client init ./mychain --log-only", [folder, only_logs](Format) {
                                 return answer_from_policy(init_policy(*folder, *only_logs));
                               });
  init.add_option("DIR", *folder, kPolicyFolderHelp)->required();
  init.add_flag("--log-only", *only_logs, "log the requests that the policy would deny, but serve them");
  add_client_changes(commands, client);
  add_client_queries(commands, client);
  commands
      .add(client, "reload", "validate and apply the edited access policy", "hanse client reload ./mychain",
           [folder](Format) { return answer_from_policy(reload_policy(*folder)); })
      .add_option("DIR", *folder, kPolicyFolderHelp)
      ->required();
}

}  // namespace hanse::cli
