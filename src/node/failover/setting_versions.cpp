// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/setting_versions.hpp"

#include "crypto/suite.hpp"

namespace hanse::failover {
namespace {

Hash digest_of_setting(const SettingValue& value) { return value ? sha256(as_bytes(*value)) : Hash(); }

}  // namespace

Result<SettingVersions> SettingVersions::decode(BytesView saved) {
  const auto decoded = TRY(tars::decode<Saved>(saved));
  SettingVersions versions;
  versions.entries_.insert(decoded.entries.begin(), decoded.entries.end());
  return versions;
}

Bytes SettingVersions::encode() const { return tars::encode(Saved{{entries_.begin(), entries_.end()}}); }

void SettingVersions::observe(const std::string& name, const SettingValue& value, bool is_node_directory) {
  const Hash digest = digest_of_setting(value);
  const auto [at, is_new] = entries_.try_emplace(name);
  Entry& entry = at->second;
  if (!is_new && entry.digest == digest) return;
  entry.digest = digest;
  entry.is_shared = false;
  if (!is_new || is_node_directory) ++entry.version.own;
}

void SettingVersions::agree(const OfferedSetting& offered) {
  Entry& entry = entries_[offered.name];
  entry.digest = digest_of_setting(offered.value);
  entry.version.own = std::max(entry.version.own, offered.version.other);
  entry.version.other = std::max(entry.version.other, offered.version.own);
  entry.is_shared = true;
}

bool SettingVersions::should_take(const OfferedSetting& offered, bool loses_conflicts) const {
  const SettingVersion mine = version_of(offered.name);
  const bool is_offer_ahead = offered.version.own > mine.other || offered.version.other > mine.own;
  const bool is_mine_ahead = mine.own > offered.version.other || mine.other > offered.version.own;
  return is_offer_ahead == is_mine_ahead ? loses_conflicts : is_offer_ahead;
}

}  // namespace hanse::failover
