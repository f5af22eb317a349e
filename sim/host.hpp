// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A machine and the process on it, as the world, its faults, its misbehaving sealers and its checkers see them. In a
// group it is a ModelHost, in a Fabric channel an Orderer (sim/channel).
#pragma once

#include <memory>
#include <variant>
#include <vector>

#include "scheduling/group/group_core.hpp"
#include "sim/disk.hpp"
#include "sim/plan.hpp"
#include "sim/wire.hpp"

namespace hanse::sim {

class World;

struct TickDue {};
struct SyncDone {};
struct Arrived { WirePtr wire; };
struct OwnVote { WirePtr wire; };                      // comes back once it has left
struct Checked { std::uint64_t token = 0; bool good = false; };
struct ExecutionDone { Hash proposal; std::uint64_t ticket = 0; };
struct Submitted { ModelTransaction transaction; };   // by a client, here
struct EnvelopeSubmitted {
  std::string envelope;
};  // by a client of a channel

using Happening =
    std::variant<TickDue, SyncDone, Arrived, OwnVote, Checked, ExecutionDone, Submitted, EnvelopeSubmitted>;

class Host {
 public:
  Host(const Host&) = delete;
  virtual ~Host() = default;

  virtual void boot() = 0;
  virtual void crash() = 0;
  virtual void begin_handover() = 0;
  virtual void lose_disk(bool comes_back) = 0;
  virtual void happen(const Happening& what) = 0;
  virtual void peer_changed(NodeNumber peer, bool connected) = 0;

  virtual bool up() const = 0;
  bool honest() const { return honest_; }
  NodeNumber node() const { return node_; }
  std::size_t instance() const { return instance_; }
  std::uint64_t life() const { return life_; }  // counts boots
  const Disk& disk() const { return disk_; }
  TimeUs now() const;
  BlockNumber decided() const { return decided_; }  // the last number appended, durable or not
  bool disk_is_lost() const { return disk_is_lost_; }
  bool has_lost_votes() const { return has_lost_votes_; }
  bool disk_refuses() const { return disk_refuses_; }
  virtual bool is_level(BlockNumber head) const = 0;  // It has that block, knows it is the last, and is idle.

  // While it is up:
  virtual group::GroupStatus status() const = 0;
  virtual std::shared_ptr<const Outcome> executed(const Hash& proposal) const = 0;  // null: not here
  virtual std::vector<Hash> held_bodies() const = 0;                                // in the order of their hashes
  // What a block gives upon its parent, which is durable here. None: its transactions cannot be read.
  virtual std::optional<Hash> header_of(const CertifiedBlock& block) const = 0;

 protected:
  Host(World& world, NodeNumber node, std::size_t instance);
  void count_boot();
  std::size_t crash_disk();  // returns how many of the queued writes reached it
  void replace_disk(bool comes_back);

  World& world_;
  const NodeNumber node_;
  const std::size_t instance_;
  const bool honest_;
  Disk disk_;
  BlockNumber decided_ = 0;
  bool disk_refuses_ = false;  // until the node starts again

 private:
  std::uint64_t life_ = 0;
  bool disk_is_lost_ = false;
  bool has_lost_votes_ = false;  // ever
  std::uint64_t restarts_in_a_row_ = 0;
  TimeUs booted_at_ = 0;
};

}  // namespace hanse::sim
