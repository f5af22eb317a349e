// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which way a shared setting flows between the two processes of a pair. Each setting has a version vector, so
// an edit spreads from whichever process it was made on, and a process that was away never undoes it. Only if both have
// edited the same setting does the role matter: the primary's value wins. No clock is involved.
#pragma once

#include <map>

#include "node/failover/messages.hpp"

namespace hanse::failover {

class SettingVersions {
 public:
  static Result<SettingVersions> decode(BytesView saved);  // Errors: bad_encoding, too_large.
  Bytes encode() const;

  // Records the value that this process has now, and counts a change as an edit. A setting that has no version yet
  // counts as edited only in the node's own directory, which `hanse site sync` also treats as the original.
  void observe(const std::string& name, const SettingValue& value, bool is_node_directory);
  // Records that this process has the offered value, whether it already had it or has just taken it.
  void agree(const OfferedSetting& offered);

  // The remaining functions require that the setting has been observed.
  SettingVersion version_of(const std::string& name) const { return entries_.at(name).version; }
  // Returns true if the other process has had the observed value, so that replacing it loses no edit.
  bool is_shared(const std::string& name) const { return entries_.at(name).is_shared; }
  // Returns true if the offered value must replace a different one here. `loses_conflicts` breaks the tie.
  bool should_take(const OfferedSetting& offered, bool loses_conflicts) const;

 private:
  struct Entry {
    Hash digest;  // of the value
    SettingVersion version;
    bool is_shared = false;
    static void fields(auto& self, auto&& field) {
      field(1, self.digest);
      field(2, self.version);
      field(3, self.is_shared);
    }
  };
  struct Saved {
    std::vector<std::pair<std::string, Entry>> entries;
    static void fields(auto& self, auto&& field) { field(1, self.entries); }
  };

  std::map<std::string, Entry> entries_;
};

}  // namespace hanse::failover
