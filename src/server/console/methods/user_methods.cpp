// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for sessions and users.
#include "net/address.hpp"
#include "server/console/methods.hpp"
#include "server/console/named_record.hpp"

namespace hanse::console {
namespace {

// Adds the RPC addresses of the node or, failing that, of one of its RPC services.
void add_client_addresses(const node::NodeConfig& config, Json& answer) {
  const auto add = [&](const rpc::RpcConfig& rpc) {
    for (const auto& [name, port] : {std::pair{"web3", rpc.web3_port}, {"native", rpc.native_port}})
      if (port.value_or(0) != 0) answer.emplace(name, net::to_text({net::reachable_host(rpc.listen_host), *port}));
  };
  add(config.rpc);
  for (const auto& [name, service] : services_in(config)) add(service.rpc);
}

Json ledgers_json(const Call& call) {
  Json all = Json::array();
  for (const Ledger& ledger : call.node.ledgers()) {
    const auto info = port::ask(ledger.endpoint.node, port::GetGroupInfo{});
    if (!info) continue;
    if (const auto genesis = port::ask(ledger.endpoint.node, port::GetBlock{info->genesis_number}))
      all.push_back(
          {{"id", ledger.id()}, {"is_sm", ledger.endpoint.suite == Suite::sm}, {"genesis", to_hex0x(genesis->hash)}});
  }
  return all;
}

// Fails unless an administrator remains when user `name` is no longer one.
Result<void> check_administrator_remains(const Call& call, const std::string& name) {
  const Risks accepted = TRY(accepted_risks_of(call.arguments));
  const auto admins = TRY(call.database.run("SELECT name = ?1 AS leaves FROM users WHERE role = 'admin'", {name}));
  if (admins.size() != 1 || admins.front().at("leaves") == 0 || accepted.has(Risk::lockout)) return {};
  return fail(Risk::lockout,
              "'{}' is the last local administrator, and creating another may need a shell on the node's machine",
              name);
}

}  // namespace

Result<Json> session(const Call& call) {
  Json answer{{"name", call.visitor.name}, {"role", node::role_name(call.visitor.role)}};
  if (const auto providers = call.sign_in.labels(); !providers.empty()) answer["sign_in"] = providers;
  if (call.visitor.role == Role::none) return answer;
  if (call.visitor.is_external) answer["external_name"] = call.visitor.external_name;
  const node::NodeConfig& config = call.node.config;
  answer.update({{"node", config.name},
                 {"folder", config.folder},
                 {"version", kVersion},
                 {"groups", ledgers_json(call)},
                 {"is_development", config.console.is_development},
                 {"is_site", config.site.has_services()},
                 {"signers", config.console.signers}});
  answer["more_methods"] = Json::array();
  for (const Method& one : call.node.more_methods) answer["more_methods"].push_back(one.name);
  add_client_addresses(config, answer);
  // The web3 port serves the first standard group that is listed.
  for (const Ledger& ledger : call.node.ledgers())
    if (ledger.id() == config.groups.front().id && ledger.endpoint.suite == Suite::standard)
      answer["web3_group"] = ledger.id();
  return answer;
}

Result<Json> log_in(const Call& call) {
  const TimeMs now_ms = wall_ms(), until_ms = now_ms + TimeMs{60'000} * call.node.config.console.session_minutes;
  const auto token = TRY(call.users.log_in(call.arguments.text("name"), call.arguments.text("password"),
                                           call.visitor.address, now_ms, until_ms));
  const Visitor user = TRY(call.users.visitor_with(token, now_ms));
  call.note = {user.name, fmt::format("role: {}", node::role_name(user.role))};
  return Json{{"token", token}, {"until_ms", until_ms}};
}

Result<Json> log_out(const Call& call) {
  const Visitor& visitor = call.visitor;
  return empty_response(visitor.is_external ? call.sign_in.log_out(visitor.token) : call.users.log_out(visitor.token));
}

Result<Json> change_password(const Call& call) {
  const Visitor& visitor = call.visitor;
  if (visitor.name.empty()) return fail(Code::bad_request, "you are not logged in");
  if (visitor.is_external) return fail(Code::bad_request, "change your password at your identity provider");
  TRY(call.users.log_in(visitor.name, call.arguments.text("password"), visitor.address, wall_ms(), 0));
  return empty_response(call.users.save(visitor.name, visitor.role, call.arguments.text("new_password")));
}

Result<Json> list_users(const Call& call) { return call.database.run("SELECT name, role FROM users ORDER BY name"); }

Result<Json> save_user(const Call& call) {
  const Arguments& arguments = call.arguments;
  const std::string name = arguments.text("name");
  if (is_external_name(name) && !call.node.config.console.sign_in_file.empty())
    return fail(Code::bad_request, "names that start with oidc: or ldap: are reserved for external users");
  const std::lock_guard lock(call.kept.mutex);
  const auto stored = TRY(call.database.run("SELECT name, role FROM users WHERE name = ?1", {name}));
  const auto update = TRY(plan_record_update("user", stored, arguments, {{"role", "viewer"}, {"password", "", true}}));
  const Role role = node::console_role(update.values.value("role", "")).value_or(Role::none);
  if (role != Role::admin) TRY(check_administrator_remains(call, name));
  TRY(call.users.save(name, role, arguments.text("password")));
  call.note.detail = update.summary;
  return Json::object();
}

Result<Json> remove_user(const Call& call) {
  const std::lock_guard lock(call.kept.mutex);
  TRY(check_administrator_remains(call, call.arguments.text("name")));
  return remove_named(call, "users");
}

}  // namespace hanse::console
