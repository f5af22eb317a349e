// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/console_client.hpp"

#include <nlohmann/json.hpp>

#include "admin/process/node_pair.hpp"
#include "base/text_encoding.hpp"
#include "keys/password.hpp"
#include "net/address.hpp"
#include "net/http/http_client.hpp"
#include "node/config/node_config.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

Result<std::string> console_value(const std::string& name, const std::string& text) {
  if (text.starts_with("@@")) return text.substr(1);
  const bool is_secret = name.ends_with("password") || name == "login" || name == "url";
  if (is_secret && (text == "-" || text.starts_with('@'))) {
    const auto secret = read_password(text.substr(1), true);
    if (secret) return secret->text;
    if (text != "-") return pass(secret);
    return fail(secret.error(), "cannot read {0} from the terminal; use {0}=@FILE", name);
  }
  return text.starts_with('@') ? read_text_file(text.substr(1)) : text;
}

Result<std::string> console_body(const std::vector<std::string>& arguments) {
  nlohmann::json body = nlohmann::json::object();
  for (const std::string& argument : arguments) {
    const std::size_t sign = argument.find('=');
    if (sign == std::string::npos)
      return fail(Code::bad_request, "invalid argument \"{}\": expected NAME=VALUE", printable(argument));
    auto value = TRY(console_value(argument.substr(0, sign), argument.substr(sign + 1)));
    if (!is_utf8(value)) return fail(Code::bad_encoding, "{} is not valid UTF-8", printable(argument.substr(0, sign)));
    body[argument.substr(0, sign)] = value;
  }
  return body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

// Only the primary of a pair serves a console.
Result<node::NodeConfig> find_console_config(const ConsoleRequest& options, const Notify& notify) {
  const auto named = TRY(load_node(options.folder));
  const LocalNode active = active_member(named);
  if (stands_by(active))
    return fail(Code::refused, "{} is a standby; run this command on the primary's machine", active.folder);
  if (active.config.failover.port)
    notify(
        fmt::format("note: this is the console of {}. The primary and the standby have separate users, tokens and "
                    "alert settings; repeat any changes after `hanse site switch`",
                    active.config.name));
  return active.config;
}

}  // namespace

Result<std::string> call_console(const ConsoleRequest& options, const Notify& notify) {
  const auto config = TRY(find_console_config(options, notify));
  const auto token = read_text_file(node::console_token_file(config.folder));
  if (!token && !config.console.enabled)
    return fail(Code::not_supported,
                "this node has no console; set [console] enabled = yes in config.ini and restart the node");
  if (!token) return fail(Code::io, "cannot reach the console: {}; is the node running?", token.error().text);
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("-_./").contains(static_cast<char>(c));
  };
  if (!std::ranges::all_of(options.method, is_plain))
    return fail(Code::unknown_method, "unknown method; see `openapi.json` for the list");
  const auto body = TRY(console_body(options.arguments));
  net::IoPool io(1);
  net::HttpClient client(io, {.host = net::reachable_host(config.rpc.listen_host),
                              .port = config.rpc.console_port.value_or(0),
                              .connection_count = 1,
                              .timeout_ms = 70'000,
                              .bearer_token = std::string(trimmed(*token))});
  const auto response = client.post_and_wait("/api/v1/" + options.method, body);
  if (!response)
    return fail(response.error(), "cannot reach the console: {}; is the node running?", response.error().text);
  const auto answer = nlohmann::json::parse(response->body, nullptr, false);
  if (answer.is_discarded()) return fail(Code::refused, "{}", printable(trimmed(response->body)));
  if (response->status == 200) return response->body;
  const nlohmann::json& fields = answer.at("error");
  Error error{static_cast<Code>(fields.value("code", 1)), printable(fields.value("text", ""))};
  for (const std::string& risk : fields.value("risks", std::vector<std::string>())) error.risks.add(risk);
  return std::unexpected(std::move(error));
}

}  // namespace hanse::admin
