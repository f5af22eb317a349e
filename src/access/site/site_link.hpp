// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A link between a node and one of its services: mutual TLS under the site's own authority, a hello from each side,
// then a channel. It lives on the loop of its net::Link, which owns it until it closes.
#pragma once

#include "access/site/config.hpp"
#include "access/site/endpoint.hpp"
#include "access/site/messages.hpp"
#include "net/link/link.hpp"

namespace hanse::site {

struct Peer {
  std::string name;  // in its certificate
  Hello hello;
  std::shared_ptr<port::Channel> channel;
};

struct LinkSide {
  Hello hello;                  // our own
  Role peer_role = Role::node;  // The only role that is accepted.
  net::LinkConfig config;
  Registry& metrics;  // outlives the links
  Log log;
  // Without it, the link sends no hello and is closed as soon as the peer's progress has been checked.
  std::function<std::unique_ptr<Endpoint>(const Peer& peer)> on_open;
  std::function<std::vector<port::GroupName>()> groups = {};  // for the hello, where they change; any thread
  std::optional<ProgressExchange> progress = {};              // Set by a member of a failover pair.
  std::shared_ptr<Bytes> node_progress = {};  // Set by a service. Shared by its successive links to one node.
};

// Errors: those of net::TlsContext, and bad_certificate for a certificate of another role than `own`.
Result<net::LinkConfig> link_config(const LinkSettings& settings, Role own, Role peer);

void publish_expiry(const net::TlsContext& tls,
                    Registry& metrics);  // Publishes the earlier of the certificate's and the CA's expiry times.
Gauge& link_up_metric(Registry& metrics, const std::string& to);

// Runs a link; call it on the link's loop. `side` must outlive the link, and `label` names the peer in metrics.
// `on_closed` is called once, after the endpoint is destroyed; `was_open` tells whether an endpoint existed.
void run_link(const std::shared_ptr<net::Link>& link, const LinkSide& side, std::string label,
              std::function<void(const Error& why, bool was_open)> on_closed);

}  // namespace hanse::site
