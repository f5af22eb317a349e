// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The methods of /api/v1. One Method entry drives dispatch, validation, the audit trail and OpenAPI. Handlers run on
// the console's worker threads and may block.
#pragma once

#include "access/port/ask.hpp"
#include "access/rpc/call_list.hpp"
#include "access/rpc/jsonrpc.hpp"
#include "access/site/config.hpp"
#include "base/metrics.hpp"
#include "server/console/alerts/watch.hpp"
#include "server/console/amop_tester.hpp"
#include "server/console/arguments.hpp"
#include "server/console/sign_in/sign_in.hpp"
#include "server/console/tasks/task_jobs.hpp"

namespace hanse::console {

// The state that handlers keep between requests.
struct HandlerState {
  TaskJobs task_jobs;
  const TimeMs started_ms = wall_ms();
  std::mutex reconcile_mutex;                // Held by the running ReconcileJob.
  std::mutex compiler_mutex;                 // Held while compiling or verifying.
  std::mutex mutex;                          // Guards the members below.
  Registry unseen_metrics;                   // Keeps the console's RPC calls out of the client metrics.
  std::map<std::string, rpc::JsonRpc> web3;  // by group
  // Caches the last trace for pagination. Requests that are reading it share ownership.
  std::string traced;
  std::shared_ptr<const std::vector<rpc::TracedCall>> calls;
  std::chrono::steady_clock::time_point traced_at;
};

struct Services {
  const NodeContext& node;
  Database& database;
  Users& users;
  SignIn& sign_in;
  AuditTrail& trail;
  Watch& watch;
  AmopTester& amop;
  HandlerState& kept;
  std::stop_token stop;
};

struct Call : Services {
  const Visitor& visitor;
  const Arguments& arguments;
  Ledger ledger;    // Set if the method has a `group` argument.
  AuditNote& note;  // The handler may add to the request's audit record.

  template <class Request>
  Result<typename Request::Reply> ask(Request request) const {
    return port::ask(ledger.endpoint.node, std::move(request));
  }
};

enum class Effect : std::uint8_t {
  reads,    // by GET or POST
  relays,   // by GET or POST; the handler returns serialised JSON as a string
  acts,     // by POST, and audited only as a read, because an open page repeats it
  changes,  // by POST, and written to the audit trail
};

using Handler = Result<Json>(const Call& call);

struct Method {
  std::string_view name;
  Role role;
  Effect effect;
  std::vector<Field> fields;
  std::function<Handler> handle;
  std::string_view doc;
  std::string_view answer = "{}";  // The response's shape, in the notation of answer_schema.hpp.
};

std::vector<const Method*> methods_of(const NodeContext& node);  // Includes NodeContext::more_methods.

// chain_methods.cpp
Handler status, quorum, blocks, block, account, search, rebuild_index, web3, send;
// transaction_methods.cpp
Handler transactions, transaction, trace, contracts;
// token_methods.cpp
Handler tokens, holders, holdings;
// payment_methods.cpp
Handler payments;
// verification_methods.cpp
Handler compilers, compile, verify_contract, verified_source, remove_verification;
// user_methods.cpp
Handler session, log_in, log_out, list_users, save_user, remove_user, change_password;
// record_methods.cpp
Handler labels, set_label, contract, abi_entries, save_contract, sources, source, save_source, remove_source;
// sign_in_methods.cpp
Handler log_in_with_ldap, start_oidc_login, finish_oidc_login, list_external_users, end_sessions;
// audit_methods.cpp
Handler audit, audit_search, audit_verify, audit_acknowledge;
// wasm_methods.cpp
Handler check_wasm;
// node_methods.cpp
Handler network, logs, groups, change_group, site_processes, amop_listen, amop_publish;
// alert_methods.cpp
Handler samples, alerts, rules, save_rule, remove_rule, receivers, save_receiver, remove_receiver, test_receiver;
// exporter_methods.cpp
Handler exporters, save_exporter, remove_exporter;
// reconcile_methods.cpp
Handler reconcile_preview, reconcile_tables, reconcile_upload;
// tasks/task_methods.cpp
std::span<const Method> task_methods();
// open_api.cpp
Handler open_api;

constexpr std::int64_t kPageCountDefault = 25, kPageCountMax = 1'000;
std::int64_t page_count(const Call& call);                                // Returns the page size, from `count`.
Result<Json> page_of_rows(const Call& call, std::string_view selection);  // Sorts by descending ID.
Result<Json> remove_named(const Call& call, std::string_view table);
template <class Value>
Result<Json> empty_response(const Result<Value>& failed) {
  return failed ? Result<Json>(Json::object()) : pass(failed);
}

// Returns "evm", "stylus" or "liquid" for an account's code, or null if the code is empty.
Json contract_kind(BytesView code);

// Returns one row if the `address` argument was verified with this code, and otherwise none.
Result<Json> select_verified(const Call& call, BytesView code, std::string_view columns);

// Returns the services in the node's directory, by name.
std::map<std::string, site::ServiceConfig> services_in(const node::NodeConfig& config);

bool is_relayed(std::string_view web3_method);  // Returns true for the read-only methods that the console relays.
// Calls the group's Web3 API and returns the complete JSON-RPC response.
std::string call_web3(const Call& call, const std::string& method, const Json& params);

}  // namespace hanse::console
