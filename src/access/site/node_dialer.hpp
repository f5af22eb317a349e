// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a service linked to one node: dials, and dials again whenever the link ends. Each link has io threads of its
// own, which a gateway shares and stops. What may block happens on the dialer's own thread, the control loop.
#pragma once

#include <condition_variable>

#include "access/site/site_link.hpp"
#include "net/address.hpp"

namespace hanse::site {

class NodeDialer {
 public:
  // `on_ended` runs on the control loop after each link or attempt, before its I/O threads are destroyed.
  NodeDialer(net::HostPort node, std::size_t thread_count, LinkSide side, std::function<void()> on_ended = [] {});
  ~NodeDialer() { stop(); }

  // Call this before start(). The two addresses are dialed alternately, and the current primary accepts.
  void add_standby(net::HostPort standby);
  void start();
  void stop();  // ends the link and its endpoint
  void post(net::Task task) { control_.post(std::move(task)); }
  void set_tls(std::shared_ptr<const net::TlsContext> tls);  // Applies to future links.

  // On the control loop.
  const std::shared_ptr<net::IoPool>& io() const { return io_; }
  void close(const Error& why);  // Closes the current link because of a persistent error.

  // Any thread. A link is ready when the service has all that it needs from the node.
  void set_ready();
  // Returns why the link is not ready, or nothing.
  std::optional<std::string> link_error() const;
  const std::string& address() const { return address_; }
  void wait_for_first_attempt(std::chrono::steady_clock::time_point until) const;

 private:
  struct Target {
    net::HostPort address;
    std::string link_error = {};  // as it was logged last
    std::chrono::steady_clock::time_point avoided_until = {};
  };

  void dial();
  std::chrono::milliseconds choose_next(const Error& why);  // Returns the delay before the next dial.
  void on_dialed(const std::shared_ptr<net::Link>& link);
  void on_ended(const Error& why);

  const std::string address_;
  const std::size_t thread_count_;
  const LinkSide side_;
  const std::function<void()> on_ended_;
  net::LinkConfig config_;           // Only the control loop uses this member and the next two.
  std::vector<Target> targets_;      // The first target is dialed next.
  std::shared_ptr<net::IoPool> io_;  // The second owner is a gateway.

  mutable std::mutex mutex_;  // Guards the next five members.
  mutable std::condition_variable changed_;
  std::shared_ptr<net::Link> link_;  // second owner: its pending operations
  std::optional<std::string> link_error_ = "not connected yet";
  bool has_tried_ = false;
  bool is_stopping_ = false;
  net::IoLoop control_;
};

}  // namespace hanse::site
