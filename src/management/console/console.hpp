// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console of a node (docs/CONSOLE.md): the page and /api/v1, for the console port. Files of the page are answered
// on the io thread that read the request, all else on a few workers of its own. It stops before the groups do.
#pragma once

#include "management/console/surroundings.hpp"

namespace hanse::console {

class Console {
 public:
  // Errors: those of its certificate. A database that does not open is an alert, and one in memory stands in.
  static Result<std::unique_ptr<Console>> start(NodeContext node);
  ~Console();

  rpc::Pages pages();  // for a server that stops before the console does
  // Reads the certificate for browsers again; null: there is none.
  Result<std::shared_ptr<const net::TlsContext>> read_tls() const;

 private:
  struct Impl;
  explicit Console(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::console
