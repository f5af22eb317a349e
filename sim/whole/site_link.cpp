// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/site_link.hpp"

namespace hanse::whole {

SiteLink::SiteLink(Schedule& schedule, Prng& prng, TimeUs delay_max)
    : schedule_(schedule), prng_(prng), delay_max_(delay_max) {
  ends_[kNode].channel = std::make_shared<port::Channel>(std::bind_front(&SiteLink::write, this, kService));
  ends_[kService].channel = std::make_shared<port::Channel>(std::bind_front(&SiteLink::write, this, kNode));
}

void SiteLink::open(Side side, std::unique_ptr<site::Endpoint> endpoint) {
  ends_[side].endpoint = std::move(endpoint);
  tick_later(side);
}

bool SiteLink::write(Side to, BytesView head, port::SharedBytes body, port::Delivery) {
  End& end = ends_[to];
  end.last_arrival = std::max(end.last_arrival, schedule_.now() + between(prng_, 20, delay_max_));
  schedule_.after(end.last_arrival - schedule_.now(), [self = shared_from_this(), &end, head = to_bytes(head),
                                                       body = std::move(body)] {
    if (self->is_cut_ || !end.endpoint) return;
    const auto taken = end.channel->receive(head, *body, std::bind_front(&site::Endpoint::serve, end.endpoint.get()));
    CHECK(taken);
  });
  return true;
}

void SiteLink::tick_later(Side side) {
  schedule_.after(site::kTickMs * 1'000, [self = shared_from_this(), side] {
    if (!self->is_open(side)) return;
    self->ends_[side].channel->advance(site::kTickMs);
    self->ends_[side].endpoint->tick();
    self->tick_later(side);
  });
}

void SiteLink::close(Side side) {
  ends_[side].endpoint.reset();
  ends_[side].channel->close("the link has ended");
}

void SiteLink::close_after(Side side, TimeUs delay) {
  schedule_.after(delay, [self = shared_from_this(), side] { self->close(side); });
}

}  // namespace hanse::whole
