// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Accepts a node's services of one role. Any process with a certificate for that role from the site's CA is accepted,
// so services can be added or moved without reconfiguring the node.
#pragma once

#include <condition_variable>
#include <set>

#include "access/gateway/refusal_lines.hpp"
#include "access/site/site_link.hpp"

namespace hanse::site {

class ServiceListener {
 public:
  // Errors: bad_config (host), io (the port is taken).
  static Result<std::unique_ptr<ServiceListener>> start(const std::string& host, std::uint16_t port,
                                                        std::size_t thread_count, LinkSide side);
  ~ServiceListener();  // ends every link and its endpoint

  void set_tls(const std::shared_ptr<const net::TlsContext>& tls);  // Also closes the links that `tls` rejects.
  net::IoLoop& first_loop() { return io_.at(0); }
  std::uint16_t port() const { return listener_->port(); }

 private:
  ServiceListener(std::size_t thread_count, LinkSide side) : io_(thread_count), side_(std::move(side)) {}
  void accept(const std::shared_ptr<net::Link>& link);
  void log_refusal(const std::string& text);

  net::IoPool io_;  // Declared first, so that it outlives everything on its loops.
  const LinkSide side_;
  std::mutex mutex_;  // Guards the next four members.
  std::condition_variable link_ended_;
  std::set<std::shared_ptr<net::Link>> links_;  // second owner: their pending operations
  gateway::RefusalLines refusal_lines_{std::chrono::steady_clock::now()};
  bool is_stopping_ = false;
  std::unique_ptr<net::LinkListener> listener_;
};

}  // namespace hanse::site
