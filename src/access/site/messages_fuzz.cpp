// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/port/test_link.hpp"
#include "access/site/gateway_hub.hpp"
#include "base/fuzz_target.hpp"

namespace hanse::site {
namespace {

struct TakesAll {
  void handle(const auto&...) {}
};

// Messages inside a site, each as its place in its list, whether it is a call, its length and its body. All decoders
// get them, and a node's hub gets them from a gateway: when that has gone, no peer is left.
FUZZ_TARGET(site_messages, .per_byte = 256) {
  int peers = 0;
  const RelayedGroup group{{.group_id = "group0",
                            .is_member = [](const NodeId&) { return true; },
                            .on_message = [](const NodeId&, const Bytes&) {},
                            .on_peer = [&peers](const NodeId&, bool is_connected) { peers += is_connected ? 1 : -1; }},
                           [] { return std::nullopt; }};
  port::TestLink link;
  GatewayHub hub({}, nullptr, {{}, [](const auto&, auto reply) { reply(Bytes()); }}, {group}, {});
  auto gateway = hub.join(link.node.channel);
  for (; input.size() >= 3 && input.size() >= 3u + input[2]; input = input.subspan(3 + input[2])) {
    const auto head = [&](port::PortId id) { return port::Head{.port = id, .request = input[0]}; };
    const auto reply = [&] { return input[1] % 2 != 0 ? port::RawReply([](const auto&) {}) : port::RawReply(); };
    const BytesView body = input.subspan(3, input[2]);
    TakesAll service;
    LinkWire::serve(service, head(port::PortId::link), body, reply());
    AmopWire::serve(service, head(port::PortId::amop), body, reply());
    ToRpcWire::serve(service, head(port::PortId::to_rpc), body, reply());
    ToGatewayWire::serve(service, head(port::PortId::to_gateway), body, reply());
    gateway->serve(head(port::PortId::from_gateway), body, reply());
    gateway->tick();
    hub.outlook("group0");
  }
  gateway.reset();
  CHECK(peers == 0);
}

}  // namespace
}  // namespace hanse::site
