// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a service linked to one node: dials, and dials again whenever the link ends. Each link has io threads of its
// own, which a gateway shares and stops. What may block happens on the dialer's own thread, the control loop.
#pragma once

#include <condition_variable>

#include "access/net/address.hpp"
#include "access/site/site_link.hpp"

namespace hanse::site {

class NodeDialer {
 public:
  // `on_ended` is called on the control loop after each link or attempt, before its io threads go.
  NodeDialer(net::HostPort node, std::size_t thread_count, LinkSide side, std::function<void()> on_ended = [] {});
  ~NodeDialer() { stop(); }

  void add_standby(net::HostPort standby);  // before start(): the two are dialed in turn, and the primary answers
  void start();
  void stop();  // ends the link and its endpoint
  void post(net::Task task) { control_.post(std::move(task)); }
  void set_tls(std::shared_ptr<const net::TlsContext> tls);  // of later links

  // On the control loop.
  const std::shared_ptr<net::IoPool>& io() const { return io_; }
  void close(const Error& why);  // the present link, for a cause that will not pass soon

  // Any thread. A link is ready when the service has all that it needs from the node.
  void set_ready();
  std::optional<std::string> trouble() const;  // none: it is ready. The commands look for "host:port:" in it
  void wait_for_first_attempt(std::chrono::steady_clock::time_point until) const;

 private:
  struct Target {
    net::HostPort address;
    std::string trouble = {};  // as it was logged last
    std::chrono::steady_clock::time_point avoided_until = {};
  };

  void dial();
  std::chrono::milliseconds choose_next(const Error& why);  // answers when to dial it
  void on_dialed(const std::shared_ptr<net::Link>& link);
  void on_ended(const Error& why);

  const std::string address_;
  const std::size_t thread_count_;
  const LinkSide side_;
  const std::function<void()> on_ended_;
  net::LinkConfig config_;           // of the control loop
  std::vector<Target> targets_;      // the same; the first is dialed next
  std::shared_ptr<net::IoPool> io_;  // the same; second owner: a gateway

  mutable std::mutex mutex_;  // of the next five
  mutable std::condition_variable changed_;
  std::shared_ptr<net::Link> link_;  // second owner: its pending operations
  std::optional<std::string> trouble_ = "not linked yet";
  bool has_tried_ = false;
  bool is_stopping_ = false;
  net::IoLoop control_;
};

}  // namespace hanse::site
