// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two processes that stand in front of a site's nodes. Neither has a disk or a node key. Each starts without its
// nodes, dials them, and says at /readyz which are missing. Signals and waiting are the caller's.
#pragma once

#include "access/site/config.hpp"

namespace hanse::site {

class Service {
 public:
  // When it returns, the service listens and is linked to the nodes that answered at once. Errors: bad_config,
  // bad_certificate, io (a taken port, named).
  static Result<std::unique_ptr<Service>> start(const ServiceConfig& config);
  virtual ~Service() = default;  // an RPC service first answers the requests that it has taken

  // Reads the files of TLS again, and goes on in a new log file if the present one was moved away. An error is logged
  // and changes nothing.
  virtual void reload() = 0;
  // An RPC service serves the groups of `config` from now on, beside those that it has.
  virtual void add_groups(const ServiceConfig& /*config*/) {}
};

}  // namespace hanse::site
