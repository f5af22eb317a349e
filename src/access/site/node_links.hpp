// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A service's dialers, one for each configured node.
#pragma once

#include "access/site/node_dialer.hpp"
#include "access/site/service.hpp"

namespace hanse::site {

class NodeLinks {
 public:
  struct Callbacks {  // See LinkSide and NodeDialer. `node` is the index in the configuration.
    std::function<std::unique_ptr<Endpoint>(std::size_t node, NodeDialer& dialer, const Peer& peer)> on_open;
    std::function<void(std::size_t node)> on_ended = [](std::size_t) {};
  };

  // Creates the dialers without dialing. `metrics` must outlive them. Fails with bad_config or bad_certificate.
  Result<void> open(const ServiceConfig& config, std::size_t threads_per_link, Registry& metrics, const Log& log,
                    const Callbacks& callbacks);
  void start();  // Blocks until each node has been tried once.
  void stop();   // Closes all links. problems() remains usable.
  Result<void> reload_certificates(const ServiceConfig& config);

  std::vector<port::Problem> problems(port::Severity severity) const;  // one for each node without a link

 private:
  std::vector<std::unique_ptr<NodeDialer>> dialers_;
};

Result<std::unique_ptr<Service>> start_rpc_service(const ServiceConfig& config, const Log& log);
Result<std::unique_ptr<Service>> start_gateway_service(const ServiceConfig& config, const Log& log);

}  // namespace hanse::site
