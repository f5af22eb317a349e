// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves the deployment page (web/src/deploy) and its API on 127.0.0.1. Read page_access.hpp for who may use it.
#pragma once

#include <memory>

#include "apps/deploy/run/apply.hpp"

namespace hanse::deploy::page {

class PageServer {
 public:
  // `file` must exist, but may be invalid. With port 0, a free port is chosen. `report` is told of each step that the
  // page runs. Errors: not_found, io (the port is taken).
  static Result<std::unique_ptr<PageServer>> start(const std::string& file, std::uint16_t port, ReportProgress report);
  // Waits for the calls and the run that are in progress.
  ~PageServer();

  // Returns the link that opens the page once. Its token is in the fragment, which a browser does not send or refer to.
  std::string link() const;
  bool is_applying() const;

 private:
  struct Impl;
  explicit PageServer(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::deploy::page
