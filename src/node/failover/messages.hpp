// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a primary and its standby say to each other (docs/WIRE.md §9). Each message names a copy: one run of the
// standby, from nothing to being in step and on, which ends for good at its first trouble.
#pragma once

#include "access/port/wire.hpp"

namespace hanse::failover {

struct CopyMessage {
  static constexpr port::Delivery kDelivery{.is_ordered = true};
  std::uint64_t copy = 0;
};

struct Follow : CopyMessage {  // from the standby
  std::uint64_t primary = 0;   // the life that it found in etcd
  std::string identity;        // both must have the same: stored form, groups and node keys
  static void fields(auto& self, auto&& field) { field(1, self.copy), field(2, self.primary), field(3, self.identity); }
};

struct Row {
  BytesView key;
  std::optional<BytesView> value;  // none: it is erased
  static void fields(auto& self, auto&& field) { field(1, self.key), field(2, self.value); }
};

// One batch of a store, or with a range all that the store has there. Without either it shows that the primary lives.
struct Rows : CopyMessage {
  std::uint64_t sequence = 0;  // from 1, without a gap
  std::uint16_t store = 0;     // by the order of the groups' ids
  std::vector<Row> rows;
  std::optional<std::pair<Bytes, Bytes>> range;  // first <= key < second
  bool completes = false;                        // it is the last range of the last store
  std::uint64_t forgotten_below = 0;             // as KvStore has it
  static void fields(auto& self, auto&& field) {
    field(1, self.copy), field(2, self.sequence), field(3, self.store), field(4, self.rows), field(5, self.range);
    field(6, self.completes), field(7, self.forgotten_below);
  }
};

struct Stored : CopyMessage {  // from the standby
  std::uint64_t sequence = 0;
  static void fields(auto& self, auto&& field) { field(1, self.copy), field(2, self.sequence); }
};

struct End : CopyMessage {  // from either
  std::string reason;
  static void fields(auto& self, auto&& field) { field(1, self.copy), field(2, self.reason); }
};

using ReplicationWire = port::Wire<port::PortId::replication, std::tuple<Follow, Rows, Stored, End>>;

}  // namespace hanse::failover
