// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node of the simulated chain: one computer, or a primary and a standby. To the others and to clients it is the
// computer whose host began last. A primary that was replaced and does not know it yet still hears and sends.
#pragma once

#include <memory>

#include "sim/whole/computer.hpp"
#include "sim/whole/pairing.hpp"
#include "sim/whole/site.hpp"

namespace hanse::whole {

class Node {
 public:
  Node(World& world, NodeNumber number);
  ~Node();
  Node(const Node&) = delete;

  const std::vector<std::unique_ptr<Computer>>& computers() const { return computers_; }
  void power_fails();                           // of all its computers
  void keep_off(bool off) { kept_off_ = off; }  // people work on its disk meanwhile
  bool is_kept_off() const { return kept_off_; }

  // From its computers.
  bool host_opens(Computer& computer);  // true: it stands for the node from now on
  void host_ends(Computer& computer);
  void loses_power();

  // From the world: through the site's services, where the node has some.
  void on_message(NodeNumber from, const Bytes& message);
  void on_peer(NodeNumber peer, bool connected);
  template <class Request>
  void ask(Request request, port::ReplyTo<Request> reply) {
    if (site_) site_->ask(std::move(request), std::move(reply));
    else service().handle(std::move(request), std::move(reply));
  }
  Site* site() { return site_.get(); }           // null: of the Air form
  Pairing* pairing() { return pairing_.get(); }  // null: it has no standby

  bool up() const { return life_ % 2 == 1 && active_->has_host(); }
  std::uint64_t life() const { return life_; }
  Computer& active() { return *active_; }
  node::GroupHost& host() { return active_->host(); }
  node::NodeService& service() { return active_->service(); }
  Disk& disk() { return active_->disk(); }
  NodeNumber number() const { return number_; }
  const NodeId& id() const;

 private:
  World& world_;
  const NodeNumber number_;
  std::uint64_t life_ = 0;  // rises when a host begins to stand for the node, and when it ends
  bool kept_off_ = false;
  std::unique_ptr<Site> site_;
  std::unique_ptr<Pairing> pairing_;
  std::vector<std::unique_ptr<Computer>> computers_;
  Computer* active_ = nullptr;
};

}  // namespace hanse::whole
