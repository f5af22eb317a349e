// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The clients of a channel, and the end of a run: all that they submitted is ordered, and every consenter has it.
#include "sim/channel/world.hpp"

namespace hanse::channel {
namespace {

constexpr TimeUs kInsistEvery = 200'000, kOrderedWithin = 30'000'000;

}  // namespace

// An honest orderer's Broadcast refuses a wrong signature and a large envelope, but it may be behind in who may write.
void World::act_as_client(int left) {
  if (left == 0 || is_healed_) return;
  schedule_.after(between(0, 2 * plan_.load.interval), [this, left] { act_as_client(left - 1); });
  Orderer& orderer = any();
  const int change_every = plan_.load.reconfigure_every;
  if (!sent_.empty() && percent(plan_.load.repeat_percent)) return submit(orderer, sent_[prng_.below(sent_.size())]);
  if (percent(plan_.load.invalid_percent))
    return submit(orderer, transaction_of(prng_.next(), static_cast<Flaw>(between(1, orderer.byzantine ? 4 : 2))));
  if (change_every > 0 && left % (change_every / 2 + 1) == 0 && blocks_.sequence() < history_.changes.size())
    return submit(orderer, sent_.emplace_back(history_.changes[blocks_.sequence()]));
  for (TimeUs burst = percent(15) ? between(2, 5) : 1; burst > 0; --burst) {
    blocks_.submitted(sent_.emplace_back(transaction_of(prng_.next(), Flaw::none)));
    submit(orderer, sent_.back());
    if (percent(plan_.load.repeat_percent)) submit(any(), sent_.back());
  }
}

void World::submit(Orderer& orderer, const std::string& envelope) {
  at(orderer, 0, [this, &orderer, envelope] {
    trace(fmt::format("n{} <- client, {} bytes", orderer.node, envelope.size()));
    if (orderer.byzantine) orderer.byzantine->holds(as_bytes(envelope));
    std::vector<fabric::Consenter::Submission> one;
    one.push_back({envelope, [](Result<void>) {}});
    orderer.process->consenter->submit(std::move(one));
  });
}

// A pool is lost in a crash, so clients send again what they do not see in a block.
void World::insist() {
  std::vector<Orderer*> honest;
  for (const auto& one : orderers_)
    if (!one->byzantine && names(blocks_.config(), one->node)) honest.push_back(one.get());
  is_level_ = blocks_.waiting().empty() && std::ranges::all_of(honest, [this](const Orderer* one) {
                return one->process && one->process->checked_height == blocks_.height() &&
                       one->process->consenter->status().pending == 0;
              });
  if (!is_level_ && schedule_.now() > plan_.faults.end + kOrderedWithin)
    violations_.add("liveness", "{} s after healing: {}", kOrderedWithin / 1'000'000, where_everybody_is());
  for (const std::string& envelope : blocks_.waiting()) submit(*honest[prng_.below(honest.size())], envelope);
  schedule_.after(kInsistEvery, [this] { insist(); });
}

std::string World::where_everybody_is() const {
  std::string text =
      fmt::format("the chain is at n{}, and lacks {} envelope(s)", blocks_.height() - 1, blocks_.waiting().size());
  for (const auto& one : orderers_) {
    if (!one->process) continue;
    const group::GroupStatus status = one->process->consenter->status();
    text += fmt::format("; n{}{} at n{} e{} v{}{}, condition {}, {} wait", one->node,
                        one->byzantine ? " (byzantine)" : "", status.decided, status.epoch, status.view,
                        status.in_view ? "" : " asked for", static_cast<int>(status.condition), status.pending);
  }
  return text;
}

}  // namespace hanse::channel
