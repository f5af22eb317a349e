// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages between a primary and its standby (docs/internals/wire/site.md). The first four name a "copy":
// one replication session, which starts with a catch-up or a full transfer, then stays in sync, and ends permanently at
// its first error.
#pragma once

#include "access/port/wire.hpp"
#include "node/failover/history.hpp"

namespace hanse::failover {

struct CopyMessage {
  static constexpr port::Delivery kDelivery{.is_ordered = true};
  std::uint64_t copy = 0;
};

// What a standby already has.
struct Holdings {
  std::uint64_t generation = 0;
  std::vector<Position> written = {};  // The last batch of each database. Empty databases are left out.
  std::string copy_reason = {};        // If it is set, the standby cannot catch up.

  std::uint64_t batch_of(const std::string& database) const {
    const auto found = std::ranges::find(written, database, &Position::database);
    return found == written.end() ? 0 : found->batch;
  }
  static void fields(auto& self, auto&& field) {
    field(1, self.generation);
    field(2, self.written);
    field(3, self.copy_reason);
  }
};

struct Follow : CopyMessage {  // from the standby
  std::uint64_t primary = 0;   // The PairRow::life that the standby read from etcd.
  std::string identity;        // The storage format, groups and node keys. Both sides must match.
  bool keeps_tries = false;    // The standby can write its own checkpoints.
  Holdings holdings = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.copy), field(2, self.primary), field(3, self.identity);
    field(4, tars::required(self.keeps_tries));
    field(5, self.holdings);
  }
};

struct Row {
  BytesView key;
  std::optional<BytesView> value;  // Absent if the key is deleted.
  static void fields(auto& self, auto&& field) { field(1, self.key), field(2, self.value); }
};

// Carries one write batch or, with `range`, all entries in that range. A message with neither is a heartbeat.
struct Rows : CopyMessage {
  std::uint64_t sequence = 0;  // Consecutive, starting at 1.
  std::uint16_t store = 0;     // The database's index: first the groups by ID, then `attached`.
  std::vector<Row> rows;
  std::optional<std::pair<Bytes, Bytes>> range;      // first <= key < second
  bool completes = false;                            // True for the last message of a transfer or catch-up.
  std::uint64_t forgotten_below = 0;                 // See KvStore::forgotten_below().
  std::optional<std::vector<std::string>> attached;  // Only in the first message, and only if there are any.
  std::optional<WriteCount> count;                   // The database's.
  std::optional<Lineage> lineage;                    // Only in the first message.
  // Only with `completes`. If true, later batches lack the checkpoints of tries that the standby has by then.
  std::optional<bool> omits_checkpoints;
  bool catches_up = false;  // Only in the first message: the batches after Follow::holdings come instead of ranges.
  std::string copy_reason;  // Only in the first message of a full transfer.
  static void fields(auto& self, auto&& field) {
    field(1, self.copy), field(2, self.sequence), field(3, self.store), field(4, self.rows), field(5, self.range);
    field(6, self.completes), field(7, self.forgotten_below), field(8, self.attached);
    field(9, self.count);
    field(10, self.lineage);
    field(11, self.omits_checkpoints);
    field(12, self.catches_up);
    field(13, self.copy_reason);
  }
};

struct Stored : CopyMessage {  // from the standby
  std::uint64_t sequence = 0;
  bool is_verifying = false;  // The standby has yet to finish reading its databases back.
  std::string obstacle = {};  // Why the standby could not serve after a takeover, if there is a reason.
  static void fields(auto& self, auto&& field) {
    field(1, self.copy);
    field(2, self.sequence);
    field(3, self.is_verifying);
    field(4, self.obstacle);
  }
};

struct End : CopyMessage {  // from either
  std::string reason;
  static void fields(auto& self, auto&& field) { field(1, self.copy), field(2, self.reason); }
};

// A version vector: how often the process that has it, and the other process, have edited a setting.
struct SettingVersion {
  std::uint64_t own = 0, other = 0;
  bool operator==(const SettingVersion&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.own);
    field(2, self.other);
  }
};

using SettingValue = std::optional<std::string>;  // A key's value or a file's text. Absent if the key is not set.

struct OfferedSetting {
  std::string name;  // Never a path: the receiver decides where the setting is stored.
  SettingValue value;
  SettingVersion version;
  bool operator==(const OfferedSetting&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.name);
    field(2, self.value);
    field(3, self.version);
  }
};

using Fingerprints = std::vector<std::pair<std::string, std::string>>;  // The description and digest of each file.

// All shared settings of the sender, which may have either role.
struct SettingsOffer {
  static constexpr port::Delivery kDelivery{.is_ordered = true};  // It arrives before the rows that are sent after it.
  bool is_primary = false;
  std::vector<OfferedSetting> settings = {};
  std::vector<std::string> revocation_lists = {};  // The text of each crl.pem.
  Fingerprints fingerprints = {};                  // Of the files that a takeover needs, whether shared or not.
  std::vector<Bytes> topic_lists = {};             // The signed access lists of private AMOP topics.
  bool operator==(const SettingsOffer&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.is_primary);
    field(2, self.settings);
    field(3, self.revocation_lists);
    field(4, self.fingerprints);
    field(5, self.topic_lists);
  }
};

// Sent on the dialed link when it opens, and before each Follow.
struct Testify : Testimony {
  static constexpr port::Delivery kDelivery{.is_ordered = true};
};

// From either side: the sender is still working on this copy (pulse.hpp). It overtakes queued rows.
struct Alive {
  std::uint64_t copy = 0;
  static void fields(auto& self, auto&& field) { field(1, self.copy); }
};

using ReplicationWire =
    port::Wire<port::PortId::replication, std::tuple<Follow, Rows, Stored, End, SettingsOffer, Testify, Alive>>;

}  // namespace hanse::failover
