// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's web console (docs/develop/console.md): serves the page and /api/v1 on the console port. Page files are
// served on the I/O thread that read the request, and everything else on worker threads. It must stop before the
// groups.
#pragma once

#include "server/console/node_context.hpp"

namespace hanse::console {

class Database;

class Console {
 public:
  // Fails if the certificate cannot be loaded. If the database cannot be opened, the console raises an alert and uses
  // an in-memory database.
  static Result<std::unique_ptr<Console>> start(NodeContext node);
  ~Console();

  Database& database();
  rpc::Pages pages();  // The server that uses the result must stop before the console.
  // Reloads the certificate for browsers. Returns null if none is configured.
  Result<std::shared_ptr<const net::TlsContext>> read_tls() const;
  // Reloads the file that `[console] sign_in` names. If the file is faulty, the earlier settings stay in force, and the
  // console logs the error and raises an alert. The same happens at startup, when only local users can then log in.
  void reload();

 private:
  struct Impl;
  explicit Console(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::console
