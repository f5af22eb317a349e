// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a peer's channel is current: it has committed all blocks that its source of blocks had ten seconds
// ago. A report includes the age of the source's own knowledge, so the bound holds along a chain of peers. Under load
// the newest report is always ahead of the ledger, so all recent reports are kept.
//
// The tracker also decides when to probe which orderer. It stays with an orderer for as long as that one confirms.
// Orderers that send no HeadReport are taken at their word. It has no clock or socket.
#pragma once
#include <map>

#include "fabric/transport/head_report.hpp"
#include "fabric/wire/services.hpp"
#include "protocol/types.hpp"

namespace hanse::fabric {

// The channel had at most `height` final blocks at `time_ms`, on this peer's steady clock.
struct Confirmation {
  static Confirmation of(const HeadReport& report, TimeMs requested_ms);

  std::uint64_t height = 0;
  TimeMs time_ms = 0;
};

class HeadTracker {
 public:
  struct Ledger {
    std::uint64_t height = 0;
    std::uint64_t received_height = 0;  // It includes the blocks that are not committed yet.
    bool has_remote_orderer = false;    // If false, reports arrive without probes.
  };
  struct Probe {
    SeekInfo seek;
    std::size_t orderer = 0;  // an index, modulo the number of orderers
    std::uint64_t height = 0;
    TimeMs sent_ms = 0;
  };

  explicit HeadTracker(TimeMs started_ms) : started_ms_(started_ms) {}

  void add(const Confirmation& confirmation);
  // Returns the Deliver request that the caller must send, if one is due. Call it several times per second.
  std::optional<Probe> next_probe(const Ledger& ledger, TimeMs now_ms);
  // Takes the first response to a probe. A probe that fails needs no call.
  void on_response(const Probe& probe, std::string_view message);

  HeadReport report(std::uint64_t height, TimeMs now_ms) const;
  // Returns true if the peer is not current, but has started so recently that requests should wait.
  bool is_starting(std::uint64_t height, TimeMs now_ms) const;
  // Returns true if the peer will soon be stale, because it has not received blocks that an orderer has reported.
  bool misses_blocks(const Ledger& ledger, TimeMs now_ms) const;
  bool has_reached_orderer() const { return has_reached_orderer_; }

 private:
  TimeMs started_ms_;
  std::map<std::uint64_t, TimeMs> confirmed_ms_;  // by height
  std::optional<TimeMs> probed_ms_;
  std::size_t orderer_ = 0;
  std::uint64_t orderer_height_ = 0;  // what `orderer_` reported last, or 0
  bool awaits_confirmation_ = false;
  bool has_reached_orderer_ = false;
};

}  // namespace hanse::fabric
