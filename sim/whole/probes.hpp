// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Situations that long runs must reach; counted, printed at the end.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace hanse::whole {

enum class Probe : std::uint8_t {
  crash_before_write,
  crash_written,
  crash_synced,
  crash_before_send,
  crash_sent,  // in the order of Boundary
  crash_of_all,
  lost_writes,
  lost_visible_block,
  write_refused,
  stopped_in_order,
  told,
  told_again,
  read,
  rival_refused,
  duplicate_payment,
  contract_run,
  served_blocks,
  view_changed,
  block_in_parts,
  epoch_ended,
  sealers_changed,
  removed_came_back,
  proposal_passed,
  changes_together,
  governor_left,
  vote_of_several,
  sealer_suspended,
  disk_lost,
  quorum_recovered,
  stood_still,
  site_link_broke,
  call_lost_its_link,
  peer_handed_over,
  rotated,  // from here on: of rotating committees
  vacancy_filled,
  turn_missed,
  claim_refused,
  rotation_switched_on,
  standby_took_over,  // from here on: of nodes with a standby
  two_hosts,
  deposed_voted,
  primary_resigned,
  late_put,
  standby_caught_up,
  standby_diverged,
  count
};
constexpr auto kProbes = static_cast<std::size_t>(Probe::count);
inline constexpr std::string_view kProbeTexts[kProbes] = {
    "power failed before a write",
    "power failed between a write and its sync",
    "power failed after a sync",
    "power failed between a record and its message",
    "power failed after a message",
    "power failed everywhere",
    "writes were lost",
    "a block that readers had seen was lost by its node",
    "a disk refused a write",
    "a node was stopped in order",
    "receipts told",
    "receipts told again elsewhere",
    "reads checked",
    "one of two rivals was refused",
    "a duplicate payment reached a block",
    "a contract was run",
    "a node fetched blocks",
    "a block of a later view",
    "a block executed in parts at once",
    "a block changed the configuration",
    "a block changed who seals",
    "a node that was removed came back",
    "a proposal passed",
    "several changes were made together",
    "a governor left",
    "several people made up a vote",
    "a sealer was suspended",
    "a disk was lost",
    "a node went on with the statements of others",
    "a group stood still, whose sealers had lost too many votes",
    "a link inside a site broke",
    "a call lost its link to the node",
    "a peer was handed to another gateway",
    "a seat changed hands",
    "a vacant seat was taken",
    "a candidate missed its turn",
    "a claim of a seat was refused",
    "a group began to rotate",
    "a standby took over",
    "it did so while the old primary still ran",
    "a primary sent a vote after it was replaced",
    "a primary resigned",
    "a put landed in etcd after its sender had given up",
    "a standby began to catch up",
    "a standby was copied because it had writes that the primary lacked",
};

struct Probes {
  std::array<std::uint64_t, kProbes> counts{};
  void hit(Probe probe, std::uint64_t times = 1) { counts[static_cast<std::size_t>(probe)] += times; }
  void add(const Probes& other) {
    for (std::size_t i = 0; i < kProbes; ++i) counts[i] += other.counts[i];
  }
};

}  // namespace hanse::whole
