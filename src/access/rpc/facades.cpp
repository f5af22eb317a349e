// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/facades.hpp"

#include "access/rpc/checked_call.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "access/rpc/fisco2/handlers.hpp"
#include "access/rpc/fisco2/session.hpp"
#include "access/rpc/fisco2/shapes.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/filters.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/news.hpp"

namespace hanse::rpc {
namespace {

const std::string kWeb3 = "web3";
constexpr Described kDiscover{
    "rpc.discover", classes::kStatus, {}, Type::any, "Returns this port's methods as an OpenRPC document", kNever,
    "0.1"};

template <class Context>
std::vector<Described> described_each(std::span<const Method<Context>> methods) {
  std::vector<Described> all;
  for (const auto& method : methods) all.push_back(described(method));
  return all;
}

template <class Context>
std::vector<Described> all_described(std::span<const Method<Context>> methods) {
  std::vector<Described> all = described_each(methods);
  all.insert(all.begin(), kDiscover);
  return all;
}

// The next functions adapt each API to the access policy: which group a request is for, and what its handler may see.

std::optional<std::string> requested_group(const web3::Group& group, const Described&, Params&) { return group.id; }

std::optional<std::string> requested_group(const fisco::Groups&, const Described& method, Params& params) {
  const Param& first = method.params.front();
  if (first.name != "group") return std::nullopt;
  return first.type == Type::number ? std::to_string(params.integer(0, "group")) : params.text(0, "group");
}

std::optional<web3::Group> restricted(const web3::Group& group, const auth::ClientPtr&, CheckedCall& call) {
  if (!call.needs_view()) return std::nullopt;
  web3::Group own = group;
  own.node = call.view_of(group.node, Suite::standard);
  own.confinement = call.confinement(Suite::standard);
  return own;
}

Neighbours in_visible_groups(const Neighbours& neighbours, const auth::ClientPtr& client) {
  if (!neighbours) return {};
  return [neighbours, client] {
    std::vector<gateway::Neighbour> processes = neighbours();
    for (gateway::Neighbour& process : processes)
      std::erase_if(process.nodes, [&](const auto& node) { return !client->sees_group(node.first); });
    return processes;
  };
}

std::optional<fisco::Groups> restricted(const fisco::Groups& all, const auth::ClientPtr& client, CheckedCall& call) {
  if (!call.needs_view() && !client->caller().role->groups) return std::nullopt;
  fisco::Groups own{{}, in_visible_groups(all.neighbours, client)};
  for (const fisco::Group& group : all.groups) {
    if (!client->sees_group(group.group_id) || call.group().value_or(group.group_id) != group.group_id) continue;
    fisco::Group& copy = own.groups.emplace_back(group);
    copy.as_web3.node = copy.node = call.view_of(group.node, group.suite);
    copy.as_web3.confinement = call.confinement(group.suite);
  }
  return own;
}

// What the façades of one port share.
template <class Context>
struct Served {
  MethodTable<Context> table;
  std::string open_rpc;
  int limit_code = 0;  // The API's error code for a rate limit.

  void dispatch(const Context& context, std::string_view name, Params& params, Reply reply) const {
    const Described* const method = !params.client() ? nullptr : name == kDiscover.name ? &kDiscover : table.find(name);
    if (!method) {
      if (params.client()) params.client()->charge_rejected(params.bytes());
      run(context, name, params, std::move(reply));
      return;
    }
    const auto call = CheckedCall::admit(*method, params, requested_group(context, *method, params), limit_code);
    if (!call) {
      reply(std::unexpected(call.error()));
      return;
    }
    const std::optional<Context> own = restricted(context, params.client(), **call);
    run(own ? *own : context, name, params, (*call)->settling(std::move(reply)));
  }

  void run(const Context& context, std::string_view method, Params& params, Reply reply) const {
    if (method == kDiscover.name) return reply(open_rpc);
    table.dispatch(context, method, params, std::move(reply));
  }
};

template <class Context>
std::shared_ptr<const Served<Context>> served(std::span<const Method<Context>> methods, const std::string& name,
                                              int limit_code, const RpcConfig& config, Registry& metrics) {
  return std::make_shared<const Served<Context>>(MethodTable<Context>(methods, name, metrics, name == kWeb3),
                                                 open_rpc(config.client_version, all_described(methods)), limit_code);
}

// Hardhat's helpers, OpenZeppelin's upgrades, Ape and Wake look at the beginning of a node's name, or for "anvil" in
// it, before they use the methods of a development node.
std::string node_name(const std::string& version, bool is_development) {
  return is_development ? "anvil/" + version : version;
}

template <class Context>
JsonRpc facade_of(JsonRpcRules rules, std::shared_ptr<const Served<Context>> served, Context context,
                  std::shared_ptr<ClientTraffic> traffic) {
  return JsonRpc(rules, [served = std::move(served), context = std::move(context), traffic = std::move(traffic)](
                            std::string_view method, Params& params, Reply reply) {
    served->dispatch(context, method, params, counted(traffic, params.bytes(), std::move(reply)));
  });
}

Listener counting(Listener listener, std::shared_ptr<ClientTraffic> traffic) {
  listener.tell = [tell = std::move(listener.tell), traffic = std::move(traffic)](std::string message, auto gone) {
    traffic->bytes_out.add(message.size());
    tell(std::move(message), std::move(gone));
  };
  return listener;
}

fisco2::GroupsDispatch fisco2_dispatch(bool waits, const RpcConfig& config, Registry& metrics) {
  const auto table = served<fisco::Groups>(fisco2::methods(waits), "fisco2", fisco2::kRateLimited, config, metrics);
  return [table](const fisco::Groups& groups, std::string_view method, Params& params, Reply reply) {
    table->dispatch(groups, method, params,
                    [omission = fisco2::omission_of(method), reply = std::move(reply)](Outcome outcome) mutable {
                      if (omission) outcome = std::unexpected(*omission);
                      else if (!outcome && outcome.error().code == kAccessDenied)
                        outcome.error().code = fisco2::kDenied;
                      reply(std::move(outcome));
                    });
  };
}

}  // namespace

Web3Facade web3_facade(const RpcConfig& config, const GroupEndpoint& group, Registry& metrics,
                       port::Caller<port::DevelopmentPort> development) {
  const JsonRpcRules rules{config.batch_count_max, config.batch_reply_bytes_max, true};
  std::vector<Method<web3::Group>> methods(web3::methods().begin(), web3::methods().end());
  if (development) std::ranges::copy(web3::development_methods(), std::back_inserter(methods));
  const auto table = served<web3::Group>(methods, kWeb3, web3::kLimitExceeded, config, metrics);
  const auto news = std::make_shared<web3::News>(group.node, group.feed);
  const web3::Group context{group.node,
                            node_name(config.client_version, static_cast<bool>(development)),
                            std::make_shared<web3::Filters>(),
                            nullptr,
                            std::move(development),
                            config.javascript_tracers,
                            group.index,
                            group.group_id};
  return {facade_of(rules, table, context, group.traffic), [=, traffic = group.traffic](Listener listener) {
            web3::Group own = context;
            own.subscriber = std::make_shared<web3::Subscriber>(news, counting(std::move(listener), traffic));
            return facade_of(rules, table, std::move(own), traffic);
          }};
}

NativeFacade native_facade(const RpcConfig& config, const std::vector<GroupEndpoint>& groups, amop::Broker& amop,
                           Registry& metrics, Log log, Neighbours neighbours, bool is_wasm_port) {
  const auto directory =
      std::make_shared<fisco::GroupDirectory>(config.receipt_timeout_ms, std::move(neighbours), is_wasm_port);
  for (const GroupEndpoint& group : groups) directory->add(group);
  // FISCO BCOS uses Ethereum's code for a limit to mean that a group does not exist.
  const auto table = served(fisco::methods(), "native", static_cast<int>(Code::rate_limited), config, metrics);
  const JsonRpc jsonrpc({config.batch_count_max, config.batch_reply_bytes_max, false},
                        [table, directory](std::string_view method, Params& params, Reply reply) {
                          table->dispatch(*directory->snapshot(), method, params, std::move(reply));
                        });
  const auto shared = std::make_shared<const fisco::Served>(jsonrpc, directory, amop, std::move(log));
  const auto session = [shared](Listener listener, std::string peer, auth::ClientPtr client) {
    return std::make_shared<fisco::Session>(shared, std::move(listener), std::move(peer), std::move(client));
  };
  return {jsonrpc, session, directory};
}

fisco2::Facade fisco2::facade(const RpcConfig& config, const std::shared_ptr<fisco::GroupDirectory>& groups,
                              amop::Broker& broker, Registry& metrics, Timer timer, Log log) {
  const auto over_http = [groups, dispatch = fisco2_dispatch(false, config, metrics)](std::string_view method,
                                                                                      Params& params, Reply reply) {
    dispatch(*groups->snapshot(), method, params, std::move(reply));
  };
  return {JsonRpc({.notifications = false}, over_http),
          std::make_shared<const Service>(groups, fisco2_dispatch(true, config, metrics), broker, std::move(timer),
                                          config.body_bytes_max, std::move(log))};
}

std::vector<Described> all_methods() {
  std::vector<Described> all = all_described(web3::methods());
  std::ranges::copy(described_each(fisco::methods()), std::back_inserter(all));
  std::ranges::copy(fisco::kSessionMethods, std::back_inserter(all));
  std::ranges::copy(described_each(web3::development_methods()), std::back_inserter(all));
  for (const auto& method : fisco2::methods(false))
    if (std::ranges::count(all, method.name, &Described::name) == 0) all.push_back(described(method));
  return all;
}

std::vector<std::string_view> method_names() {
  std::vector<std::string_view> names;
  for (const Described& method : all_methods()) names.push_back(method.name);
  return names;
}

std::string methods_page() {
  constexpr std::string_view kPage = R"(# JSON-RPC reference

This page lists every JSON-RPC method. It is generated from the source by `./dev docs`. Parameters are positional, and
those in brackets are optional. See also [limits](limits.md), [compatibility](compatibility.md) and the
[proof format](proof-format.md).

The Class column names the class that a [role](access-policy.md#roles) needs for the method. A dagger (†) marks the
methods that [confined readers](../operate/access-control.md#confine-a-reader-to-its-own-data) may call.

The Errors column of each table refers to these codes:

{}
## Ethereum API

Served on port 8545 by default. To connect a client, see the [Ethereum guide](../develop/ethereum.md).

{}
## FISCO BCOS API

Served on port 20200 by default. To connect an SDK, see the [FISCO BCOS guide](../develop/fisco-bcos.md).
The [WASM port](../develop/liquid.md) serves the same methods to clients of Liquid contracts.

{}
A role controls the messages of an SDK's WebSocket connection under these names. They are not JSON-RPC methods.

{}
## FISCO BCOS 2.x API

Served on the FISCO BCOS port, over the Channel protocol and at the HTTP path `/v2`. See the
[FISCO BCOS 2.x guide](../develop/fisco-bcos-2.md), which also lists this API's error codes.

{}
## Development methods

Served on the Ethereum port, and only by [`hanse dev`](../getting-started.md) with a single node and without `--dir`.

{})";
  return fmt::format(kPage, page_of_errors(), page(all_described(web3::methods())),
                     page(all_described(fisco::methods())), page(fisco::kSessionMethods),
                     page(all_described<fisco::Groups>(fisco2::methods(false))),
                     page(described_each(web3::development_methods())));
}

}  // namespace hanse::rpc
