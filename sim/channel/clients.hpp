// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Simulates a channel's clients. They send configuration updates and envelopes: singly, in bursts, duplicated, to
// several orderers or invalid. A crash loses the pool, so after the faults they resend whatever is not in a block.
#pragma once

#include "sim/channel/channel.hpp"
#include "sim/clients.hpp"

namespace hanse::channel {

class ChannelClients final : public sim::Clients {
 public:
  ChannelClients(sim::World& world, Channel& channel, std::uint64_t seed)
      : world_(world), channel_(channel), prng_(seed) {}

  void act() override;
  bool finished() const override;
  sim::TimeUs next_in() override;
  void submit_last(const sim::Host& host) override;
  bool last_are_run() const override { return !last_at_.empty() && channel_.blocks.waiting().empty(); }

 private:
  const sim::Host& any();
  bool percent(int chance) { return prng_.chance(static_cast<std::uint64_t>(chance), 100); }
  void submit(const sim::Host& host, const std::string& envelope);
  const std::string& new_transaction();

  sim::World& world_;
  Channel& channel_;
  Prng prng_;
  int issued_ = 0;
  std::vector<std::string> sent_;
  std::set<NodeNumber> last_at_;  // who has been given a transaction after the faults
};

}  // namespace hanse::channel
