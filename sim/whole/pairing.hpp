// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connects a node's two machines to each other and to a simulated etcd. Each of the three lines can be cut separately.
// A put may be applied long after its sender timed out, and faults are more likely just after a put.
#pragma once

#include "node/failover/election.hpp"
#include "sim/whole/site_link.hpp"

namespace hanse::whole {

class Computer;
class Node;
class World;

class Pairing {
 public:
  Pairing(World& world, Node& node);

  failover::Etcd etcd_for(const Computer& computer);
  bool names_primary(const Computer& computer) const;
  void process_ends(const Computer& computer);
  void cut_links();   // Closes the open links. New links can still be opened.
  void cut_lines();   // Cuts some of the three lines temporarily.
  bool is_in_sync();  // Also requires both disks to hold the same entries, apart from trie checkpoints.

 private:
  static constexpr std::size_t kBetween = 2;  // the other lines are from each computer to etcd
  struct Link {
    std::shared_ptr<SiteLink> link;
    std::size_t dialer = 0;
  };

  void dial_for_ever(std::size_t dialer);
  void exchange(std::size_t from, std::optional<failover::Revision> swap, port::OneReply<failover::Revision> reply);
  void after_put();
  bool is_cut(std::size_t line) const;
  TimeUs silence() const;
  TimeUs time_to_etcd();

  World& world_;
  Node& node_;
  failover::Revision revision_;
  std::vector<Link> links_;
  std::array<TimeUs, 3> cut_until_{};
  TimeUs next_comparison_ = 0;  // Comparing the disks is slow, and a difference may be permanent.
};

}  // namespace hanse::whole
