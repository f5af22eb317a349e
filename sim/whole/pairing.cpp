// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/pairing.hpp"

#include "node/failover/messages.hpp"
#include "sim/whole/world.hpp"
#include "storage/ledger/trie_follower.hpp"

namespace hanse::whole {
namespace {

std::vector<std::pair<Bytes, Bytes>> replicated_rows(const kv::KvStore& store) {
  std::vector<std::pair<Bytes, Bytes>> rows;
  const auto scanned = store.snapshot()->scan({}, Bytes{kv::kFormatTag}, [&](BytesView key, BytesView value) {
    if (!ledger::is_checkpoint_row(key, false)) rows.emplace_back(to_bytes(key), to_bytes(value));
    return true;
  });
  CHECK(scanned);
  return rows;
}

// A paused machine is a frozen process: its link's thread does not send signs of life either.
class PausableEnd final : public site::Endpoint {
 public:
  PausableEnd(Probes& probes, Computer& computer, std::shared_ptr<port::Channel> channel, bool is_dialed)
      : probes_(probes), computer_(computer), end_(computer.pair()->join(std::move(channel), is_dialed)) {}

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    if (head.request == failover::ReplicationWire::index_of<failover::Rows>()) {
      const auto rows = tars::decode<failover::Rows>(body).value();
      probes_.hit(Probe::standby_caught_up, rows.catches_up);
      probes_.hit(Probe::standby_diverged, rows.copy_reason.contains("the primary lacks"));
    }
    end_->serve(head, body, std::move(reply));
  }
  void tick() override {
    if (computer_.is_on() && !computer_.machine().is_paused()) end_->tick();
  }

 private:
  Probes& probes_;
  Computer& computer_;
  const std::unique_ptr<site::Endpoint> end_;
};

}  // namespace

Pairing::Pairing(World& world, Node& node) : world_(world), node_(node) {
  dial_for_ever(0);
  dial_for_ever(1);
}

TimeUs Pairing::silence() const { return world_.plan().pair_silence_ms * 1'000; }

bool Pairing::is_cut(std::size_t line) const { return !world_.healed() && world_.schedule().now() < cut_until_[line]; }

void Pairing::dial_for_ever(std::size_t dialer) {
  world_.schedule().after(between(world_.prng(), 2'000, 30'000), [this, dialer] { dial_for_ever(dialer); });
  std::erase_if(links_, [](const Link& one) {
    return !one.link->is_open(SiteLink::kNode) && !one.link->is_open(SiteLink::kService);
  });
  Computer &from = *node_.computers()[dialer], &to = *node_.computers()[1 - dialer];
  const auto is_its = [dialer](const Link& one) {
    return one.dialer == dialer && one.link->is_open(SiteLink::kService);
  };
  if (!from.pair() || !to.pair() || is_cut(kBetween) || std::ranges::any_of(links_, is_its)) return;
  const TimeUs delay_max = world_.prng().chance(1, 3) ? silence() / 4 : 400;
  const auto link = std::make_shared<SiteLink>(world_.schedule(), world_.prng(), delay_max);
  link->open(SiteLink::kNode,
             std::make_unique<PausableEnd>(world_.probes(), to, link->channel(SiteLink::kNode), false));
  link->open(SiteLink::kService,
             std::make_unique<PausableEnd>(world_.probes(), from, link->channel(SiteLink::kService), true));
  links_.push_back({link, dialer});
}

void Pairing::process_ends(const Computer& computer) {
  for (const auto& [link, dialer] : links_) {
    const bool has_dialed = dialer == computer.place();
    link->close(has_dialed ? SiteLink::kService : SiteLink::kNode);
    link->close_after(has_dialed ? SiteLink::kNode : SiteLink::kService, between(world_.prng(), 0, 2'000));
  }
}

void Pairing::cut_links() {
  for (const auto& [link, dialer] : links_) {
    link->cut();
    for (const auto side : {SiteLink::kNode, SiteLink::kService})
      link->close_after(side, between(world_.prng(), 0, world_.prng().chance(1, 2) ? 2 * silence() : 1'000));
  }
}

void Pairing::cut_lines() {
  const std::uint64_t lines = world_.prng().between(1, 7);
  world_.trace("node {}: lines {:03b} of its pair are cut", node_.number(), lines);
  for (std::size_t line = 0; line < cut_until_.size(); ++line)
    if ((lines >> line & 1) != 0) cut_until_[line] = world_.schedule().now() + between(world_.prng(), 0, 6 * silence());
  if ((lines >> kBetween & 1) != 0) cut_links();
}

TimeUs Pairing::time_to_etcd() {
  return between(world_.prng(), 100, !world_.healed() && world_.prng().chance(1, 12) ? 4 * silence() : 3'000);
}

failover::Etcd Pairing::etcd_for(const Computer& computer) {
  return std::bind_front(&Pairing::exchange, this, computer.place());
}

void Pairing::exchange(std::size_t from, std::optional<failover::Revision> swap,
                       port::OneReply<failover::Revision> reply) {
  // Shared by the answer and by the timeout: the first of them replies.
  const auto owed = std::make_shared<port::OneReply<failover::Revision>>(std::move(reply));
  world_.schedule().after(silence(), [owed] {
    if (*owed) (*owed)(fail(Code::timeout, "no answer"));
  });
  if (is_cut(from) || !node_.computers()[from]->is_on()) return;
  world_.schedule().after(time_to_etcd(), [this, from, owed, swap = std::move(swap)] {
    if (swap && swap->number == revision_.number) {
      revision_ = {revision_.number + 1, swap->row};
      world_.trace("etcd: {} leads in term {}{}", swap->row->primary, swap->row->term,
                   swap->row->standby != 0 ? ", with a standby" : "");
      world_.probes().hit(Probe::late_put, !*owed);
      after_put();
    }
    world_.schedule().after(time_to_etcd(), [this, from, owed, answer = revision_] {
      if (*owed && !is_cut(from)) (*owed)(answer);
    });
  });
}

void Pairing::after_put() {
  if (world_.healed() || !world_.prng().chance(1, 4)) return;
  if (world_.prng().chance(1, 3)) cut_lines();
  else node_.computers()[world_.prng().below(2)]->power_fails();
}

bool Pairing::names_primary(const Computer& computer) const {
  return revision_.row && revision_.row->primary == computer.name();
}

bool Pairing::is_in_sync() {
  const auto& both = node_.computers();
  if (!revision_.row || revision_.row->standby == 0 || both[0]->has_host() == both[1]->has_host()) return false;
  if (world_.schedule().now() < next_comparison_) return false;
  if (replicated_rows(both[0]->disk().rows()) == replicated_rows(both[1]->disk().rows())) return true;
  next_comparison_ = world_.schedule().now() + 200'000;
  return false;
}

}  // namespace hanse::whole
