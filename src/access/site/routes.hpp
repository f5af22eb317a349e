// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which gateways of a site have a session with which peer. The one that had it first carries the messages, so that they
// keep their order. Two sites may have a second session between two other gateways, which is a spare. A value.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hanse::site {

using GatewayId = std::uint64_t;  // of one link

template <class PeerId>
class Routes {
 public:
  enum class Change : std::uint8_t { none, came, moved, gone };

  Change set(const PeerId& peer, GatewayId gateway, bool is_connected) {
    const auto before = carrier_of(peer);
    std::vector<GatewayId>& holders = holders_[peer];
    if (!is_connected) std::erase(holders, gateway);
    else if (std::ranges::count(holders, gateway) == 0) holders.push_back(gateway);
    if (holders.empty()) holders_.erase(peer);
    const auto after = carrier_of(peer);
    return before == after ? Change::none : !before ? Change::came : after ? Change::moved : Change::gone;
  }

  std::optional<GatewayId> carrier_of(const PeerId& peer) const {
    const auto found = holders_.find(peer);
    return found == holders_.end() ? std::nullopt : std::optional(found->second.front());
  }
  std::size_t size() const { return holders_.size(); }
  std::vector<PeerId> all() const {
    return where([](GatewayId) { return true; });
  }
  std::vector<PeerId> held_by(GatewayId gateway) const {
    return where([gateway](GatewayId one) { return one == gateway; });
  }
  std::vector<PeerId> held_beside(GatewayId gateway) const {
    return where([gateway](GatewayId one) { return one != gateway; });
  }

 private:
  std::vector<PeerId> where(const auto& is_wanted) const {
    std::vector<PeerId> peers;
    for (const auto& [peer, holders] : holders_)
      if (std::ranges::any_of(holders, is_wanted)) peers.push_back(peer);
    return peers;
  }

  std::map<PeerId, std::vector<GatewayId>> holders_;  // never empty
};

}  // namespace hanse::site
