// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/clients.hpp"

#include "sim/world.hpp"

namespace hanse::channel {

bool ChannelClients::finished() const { return issued_ >= world_.plan().load.transactions; }

sim::TimeUs ChannelClients::next_in() {
  return static_cast<sim::TimeUs>(prng_.between(0, 2 * static_cast<std::uint64_t>(world_.plan().load.interval)));
}

const sim::Host& ChannelClients::any() { return *world_.hosts()[prng_.below(world_.hosts().size())]; }

void ChannelClients::submit(const sim::Host& host, const std::string& envelope) {
  if (host.up()) world_.after(host, 0, sim::EnvelopeSubmitted{envelope});
}

const std::string& ChannelClients::new_transaction() {
  channel_.blocks.submitted(sent_.emplace_back(transaction_of(prng_.next(), Flaw::none)));
  return sent_.back();
}

// An honest orderer's Broadcast refuses a wrong signature and a large envelope, but it may be behind in who may write.
void ChannelClients::act() {
  ++issued_;
  const sim::LoadPlan& load = world_.plan().load;
  const sim::Host& host = any();
  const std::size_t sequence = channel_.blocks.sequence();
  if (!sent_.empty() && percent(load.repeat_percent)) return submit(host, sent_[prng_.below(sent_.size())]);
  if (percent(load.invalid_percent)) {
    const auto flaw = static_cast<Flaw>(prng_.between(1, host.honest() ? 2 : 4));
    return submit(host, transaction_of(prng_.next(), flaw));
  }
  if (load.reconfigure_every > 0 && issued_ % (load.reconfigure_every / 2 + 1) == 0 &&
      sequence < channel_.history.changes.size())
    return submit(host, sent_.emplace_back(channel_.history.changes[sequence]));
  for (std::uint64_t burst = percent(15) ? prng_.between(2, 5) : 1; burst > 0; --burst) {
    submit(host, new_transaction());
    if (percent(load.repeat_percent)) submit(any(), sent_.back());
  }
}

void ChannelClients::submit_last(const sim::Host& host) {
  if (!channel_.is_consenter(host.node())) return;
  if (last_at_.insert(host.node()).second) submit(host, new_transaction());
  for (const std::string& envelope : channel_.blocks.waiting())
    if (prng_.chance(1, channel_.blocks.config().consenters.size())) submit(host, envelope);
}

}  // namespace hanse::channel
