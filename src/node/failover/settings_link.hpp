// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Carries SettingsOffer messages over a pair's two links, alongside replication.
//
// A process sends its offer on the links that it has accepted, first when a link opens and then after each change. A
// standby replicates over the same link, so it has the offer before it has any row that was written later. Offers are
// accepted only on the dialed link, which leads to [failover] peer; any node of the site can open the other kind.
// Thread-safe.
#pragma once

#include <mutex>
#include <set>

#include "access/site/endpoint.hpp"
#include "node/failover/messages.hpp"

namespace hanse::failover {

class SettingsLink {
 public:
  // Returns an endpoint that passes all other messages on to `replication`. It must not outlive this object.
  std::unique_ptr<site::Endpoint> join(std::shared_ptr<port::Channel> channel, bool is_dialed,
                                       std::unique_ptr<site::Endpoint> replication);
  // These do nothing if the offer has not changed. Each keeps the part of the offer that the other one sets.
  void publish(SettingsOffer offer);
  void publish_topic_lists(const std::function<std::vector<Bytes>()>& read);  // No older lists follow newer ones.
  std::optional<SettingsOffer> take_received();  // Returns the newest offer once. It replaces any earlier one.
  bool is_linked() const;                        // Returns true while offers can arrive.

 private:
  class LinkEnd;

  mutable std::mutex mutex_;  // Guards the members below.
  int dialed_count_ = 0;
  SettingsOffer published_;
  std::optional<SettingsOffer> received_;
  std::set<std::shared_ptr<port::Channel>> accepted_;  // Shared with their links.
};

}  // namespace hanse::failover
