// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A link within a simulated site, with a real channel at each end. Frames arrive delayed and in order, as over TCP.
// After a cut nothing arrives, and each end detects the cut after its own delay.
#pragma once

#include <array>

#include "access/site/endpoint.hpp"
#include "sim/whole/schedule.hpp"

namespace hanse::whole {

// The site and the scheduled deliveries of frames share ownership.
class SiteLink : public std::enable_shared_from_this<SiteLink> {
 public:
  enum Side : std::uint8_t { kNode, kService };

  SiteLink(Schedule& schedule, Prng& prng, TimeUs delay_max = 400);
  const std::shared_ptr<port::Channel>& channel(Side side) const { return ends_[side].channel; }
  void open(Side side, std::unique_ptr<site::Endpoint> endpoint);
  bool is_open(Side side) const { return ends_[side].endpoint != nullptr; }

  void cut() { is_cut_ = true; }
  void close(Side side);
  void close_after(Side side, TimeUs delay);

 private:
  struct End {
    std::shared_ptr<port::Channel> channel;
    std::unique_ptr<site::Endpoint> endpoint;
    TimeUs last_arrival = 0;
  };
  bool write(Side to, BytesView head, port::SharedBytes body, port::Delivery);
  void tick_later(Side side);

  Schedule& schedule_;
  Prng& prng_;
  const TimeUs delay_max_;
  std::array<End, 2> ends_;
  bool is_cut_ = false;
};

}  // namespace hanse::whole
